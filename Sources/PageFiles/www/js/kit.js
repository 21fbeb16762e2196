// What pages are made of, under one name.

export * from './client/address.js';
export * from './client/bytes.js';
export * from './components/dom.js';
export * from './client/format.js';
export * from './components/forms.js';
export * from './client/keys.js';
export * as check from './client/light/answers.js';
export * from './client/light/seal.js';
export * from './client/node.js';
export * from './components/parts.js';
export * from './components/proposals.js';
export * from './components/say.js';
export * from './client/session.js';
export * from './client/tally.js';
