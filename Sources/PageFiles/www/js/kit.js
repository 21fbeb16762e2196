// What pages are made of, under one name.

export * from './address.js';
export * from './bytes.js';
export * from './dom.js';
export * from './format.js';
export * from './forms.js';
export * from './keys.js';
export * as check from './light/answers.js';
export * from './light/seal.js';
export * from './node.js';
export * from './parts.js';
export * from './proposals.js';
export * from './say.js';
export * from './session.js';
export * from './tally.js';
