// The page that nodes serve, as its files are in `www`. They are part of the program, so that
// every node has the page of its own version.

#include "PageFiles.h"

// A zero ends each text.
static const struct PageFile files[] = {
    {"index.html", (const unsigned char[]){
#embed "www/index.html" suffix(, 0)
    }},
    {"icon.svg", (const unsigned char[]){
#embed "www/icon.svg" suffix(, 0)
    }},
    {"app.webmanifest", (const unsigned char[]){
#embed "www/app.webmanifest" suffix(, 0)
    }},
    {"style.css", (const unsigned char[]){
#embed "www/style.css" suffix(, 0)
    }},
    {"js/actions.js", (const unsigned char[]){
#embed "www/js/actions.js" suffix(, 0)
    }},
    {"js/address.js", (const unsigned char[]){
#embed "www/js/address.js" suffix(, 0)
    }},
    {"js/app.js", (const unsigned char[]){
#embed "www/js/app.js" suffix(, 0)
    }},
    {"js/attachments.js", (const unsigned char[]){
#embed "www/js/attachments.js" suffix(, 0)
    }},
    {"js/bytes.js", (const unsigned char[]){
#embed "www/js/bytes.js" suffix(, 0)
    }},
    {"js/clock.js", (const unsigned char[]){
#embed "www/js/clock.js" suffix(, 0)
    }},
    {"js/codec.js", (const unsigned char[]){
#embed "www/js/codec.js" suffix(, 0)
    }},
    {"js/deeds.js", (const unsigned char[]){
#embed "www/js/deeds.js" suffix(, 0)
    }},
    {"js/details.js", (const unsigned char[]){
#embed "www/js/details.js" suffix(, 0)
    }},
    {"js/documents.js", (const unsigned char[]){
#embed "www/js/documents.js" suffix(, 0)
    }},
    {"js/dom.js", (const unsigned char[]){
#embed "www/js/dom.js" suffix(, 0)
    }},
    {"js/draft.js", (const unsigned char[]){
#embed "www/js/draft.js" suffix(, 0)
    }},
    {"js/fees.js", (const unsigned char[]){
#embed "www/js/fees.js" suffix(, 0)
    }},
    {"js/format.js", (const unsigned char[]){
#embed "www/js/format.js" suffix(, 0)
    }},
    {"js/forms.js", (const unsigned char[]){
#embed "www/js/forms.js" suffix(, 0)
    }},
    {"js/governance.js", (const unsigned char[]){
#embed "www/js/governance.js" suffix(, 0)
    }},
    {"js/intents.js", (const unsigned char[]){
#embed "www/js/intents.js" suffix(, 0)
    }},
    {"js/keys.js", (const unsigned char[]){
#embed "www/js/keys.js" suffix(, 0)
    }},
    {"js/kit.js", (const unsigned char[]){
#embed "www/js/kit.js" suffix(, 0)
    }},
    {"js/lanes.js", (const unsigned char[]){
#embed "www/js/lanes.js" suffix(, 0)
    }},
    {"js/light/answers.js", (const unsigned char[]){
#embed "www/js/light/answers.js" suffix(, 0)
    }},
    {"js/light/blocks.js", (const unsigned char[]){
#embed "www/js/light/blocks.js" suffix(, 0)
    }},
    {"js/light/chain.js", (const unsigned char[]){
#embed "www/js/light/chain.js" suffix(, 0)
    }},
    {"js/light/genesis.js", (const unsigned char[]){
#embed "www/js/light/genesis.js" suffix(, 0)
    }},
    {"js/light/rights.js", (const unsigned char[]){
#embed "www/js/light/rights.js" suffix(, 0)
    }},
    {"js/light/seal.js", (const unsigned char[]){
#embed "www/js/light/seal.js" suffix(, 0)
    }},
    {"js/light/state.js", (const unsigned char[]){
#embed "www/js/light/state.js" suffix(, 0)
    }},
    {"js/lookalikes.js", (const unsigned char[]){
#embed "www/js/lookalikes.js" suffix(, 0)
    }},
    {"js/mnemonic.js", (const unsigned char[]){
#embed "www/js/mnemonic.js" suffix(, 0)
    }},
    {"js/node.js", (const unsigned char[]){
#embed "www/js/node.js" suffix(, 0)
    }},
    {"js/numbers.js", (const unsigned char[]){
#embed "www/js/numbers.js" suffix(, 0)
    }},
    {"js/outcome.js", (const unsigned char[]){
#embed "www/js/outcome.js" suffix(, 0)
    }},
    {"js/pages/account.js", (const unsigned char[]){
#embed "www/js/pages/account.js" suffix(, 0)
    }},
    {"js/pages/assets.js", (const unsigned char[]){
#embed "www/js/pages/assets.js" suffix(, 0)
    }},
    {"js/pages/blocks.js", (const unsigned char[]){
#embed "www/js/pages/blocks.js" suffix(, 0)
    }},
    {"js/pages/book.js", (const unsigned char[]){
#embed "www/js/pages/book.js" suffix(, 0)
    }},
    {"js/pages/contracts.js", (const unsigned char[]){
#embed "www/js/pages/contracts.js" suffix(, 0)
    }},
    {"js/pages/devnet.js", (const unsigned char[]){
#embed "www/js/pages/devnet.js" suffix(, 0)
    }},
    {"js/pages/discover.js", (const unsigned char[]){
#embed "www/js/pages/discover.js" suffix(, 0)
    }},
    {"js/pages/epoch.js", (const unsigned char[]){
#embed "www/js/pages/epoch.js" suffix(, 0)
    }},
    {"js/pages/home.js", (const unsigned char[]){
#embed "www/js/pages/home.js" suffix(, 0)
    }},
    {"js/pages/keys.js", (const unsigned char[]){
#embed "www/js/pages/keys.js" suffix(, 0)
    }},
    {"js/pages/leave.js", (const unsigned char[]){
#embed "www/js/pages/leave.js" suffix(, 0)
    }},
    {"js/pages/missing.js", (const unsigned char[]){
#embed "www/js/pages/missing.js" suffix(, 0)
    }},
    {"js/pages/network.js", (const unsigned char[]){
#embed "www/js/pages/network.js" suffix(, 0)
    }},
    {"js/pages/parameters.js", (const unsigned char[]){
#embed "www/js/pages/parameters.js" suffix(, 0)
    }},
    {"js/pages/proposal.js", (const unsigned char[]){
#embed "www/js/pages/proposal.js" suffix(, 0)
    }},
    {"js/pages/proposals.js", (const unsigned char[]){
#embed "www/js/pages/proposals.js" suffix(, 0)
    }},
    {"js/pages/propose.js", (const unsigned char[]){
#embed "www/js/pages/propose.js" suffix(, 0)
    }},
    {"js/pages/represent.js", (const unsigned char[]){
#embed "www/js/pages/represent.js" suffix(, 0)
    }},
    {"js/pages/review.js", (const unsigned char[]){
#embed "www/js/pages/review.js" suffix(, 0)
    }},
    {"js/pages/search.js", (const unsigned char[]){
#embed "www/js/pages/search.js" suffix(, 0)
    }},
    {"js/pages/send.js", (const unsigned char[]){
#embed "www/js/pages/send.js" suffix(, 0)
    }},
    {"js/pages/sign.js", (const unsigned char[]){
#embed "www/js/pages/sign.js" suffix(, 0)
    }},
    {"js/pages/streams.js", (const unsigned char[]){
#embed "www/js/pages/streams.js" suffix(, 0)
    }},
    {"js/pages/token.js", (const unsigned char[]){
#embed "www/js/pages/token.js" suffix(, 0)
    }},
    {"js/pages/transaction.js", (const unsigned char[]){
#embed "www/js/pages/transaction.js" suffix(, 0)
    }},
    {"js/pages/treasury.js", (const unsigned char[]){
#embed "www/js/pages/treasury.js" suffix(, 0)
    }},
    {"js/pages/validators.js", (const unsigned char[]){
#embed "www/js/pages/validators.js" suffix(, 0)
    }},
    {"js/pages/wallet.js", (const unsigned char[]){
#embed "www/js/pages/wallet.js" suffix(, 0)
    }},
    {"js/parts.js", (const unsigned char[]){
#embed "www/js/parts.js" suffix(, 0)
    }},
    {"js/passkeys.js", (const unsigned char[]){
#embed "www/js/passkeys.js" suffix(, 0)
    }},
    {"js/proposals.js", (const unsigned char[]){
#embed "www/js/proposals.js" suffix(, 0)
    }},
    {"js/protocol.js", (const unsigned char[]){
#embed "www/js/protocol.js" suffix(, 0)
    }},
    {"js/recipients.js", (const unsigned char[]){
#embed "www/js/recipients.js" suffix(, 0)
    }},
    {"js/rights.js", (const unsigned char[]){
#embed "www/js/rights.js" suffix(, 0)
    }},
    {"js/say.js", (const unsigned char[]){
#embed "www/js/say.js" suffix(, 0)
    }},
    {"js/session.js", (const unsigned char[]){
#embed "www/js/session.js" suffix(, 0)
    }},
    {"js/signers.js", (const unsigned char[]){
#embed "www/js/signers.js" suffix(, 0)
    }},
    {"js/tally.js", (const unsigned char[]){
#embed "www/js/tally.js" suffix(, 0)
    }},
    {"js/transaction.js", (const unsigned char[]){
#embed "www/js/transaction.js" suffix(, 0)
    }},
    {"js/wire.js", (const unsigned char[]){
#embed "www/js/wire.js" suffix(, 0)
    }},
    {"js/wordlist.js", (const unsigned char[]){
#embed "www/js/wordlist.js" suffix(, 0)
    }},
};

const struct PageFile *const pageFiles = files;
const size_t pageFileCount = sizeof files / sizeof *files;
