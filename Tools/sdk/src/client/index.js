// The JavaScript client. Tools/sdk/pack replaces this file with its bundle.
export * from '../../../../Sources/Client/WebApp/www/js/client/index.js';
