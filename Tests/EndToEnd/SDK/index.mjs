// `check` runs this file in a project that has installed the packed SDK. The tests share two
// chains, and the first ones expect their genesis balances.

import './sdk.test.mjs';
import './reads.test.mjs';
import './signing.test.mjs';
import './committees.test.mjs';
import './payments.test.mjs';
import './source.test.mjs';
import './genesis.test.mjs';
import './power.test.mjs';
import './approval.test.mjs';
import './cumulative.test.mjs';
import './oversight.test.mjs';
import './restart.test.mjs';
