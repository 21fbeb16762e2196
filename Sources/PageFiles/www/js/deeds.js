// Everything that one can sign on this page, by the name in its path: `#/do/vote?id=5&answer=yes`.
// A link opens the review and signs nothing.

export { call, claimStream as 'claim-stream', send, token } from './deeds/money.js';
export { collect, delegate, leave, move, putBack as return } from './deeds/stake.js';
export { cancel, claimDeposit as 'claim-deposit', deposit, execute, petition, propose, represent,
  vote } from './deeds/votes.js';
