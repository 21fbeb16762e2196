// The JavaScript client. Tools/sdk/pack replaces this file with its bundle.
export * from '../../../../Sources/Client/PageFiles/www/js/client/index.js';
