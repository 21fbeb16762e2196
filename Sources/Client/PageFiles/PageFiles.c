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
    {"js/app.js", (const unsigned char[]){
#embed "www/js/app.js" suffix(, 0)
    }},
    {"js/client/accounts/authority.js", (const unsigned char[]){
#embed "www/js/client/accounts/authority.js" suffix(, 0)
    }},
    {"js/client/accounts/invitations.js", (const unsigned char[]){
#embed "www/js/client/accounts/invitations.js" suffix(, 0)
    }},
    {"js/client/accounts/joining.js", (const unsigned char[]){
#embed "www/js/client/accounts/joining.js" suffix(, 0)
    }},
    {"js/client/accounts/passkeys.js", (const unsigned char[]){
#embed "www/js/client/accounts/passkeys.js" suffix(, 0)
    }},
    {"js/client/accounts/signers.js", (const unsigned char[]){
#embed "www/js/client/accounts/signers.js" suffix(, 0)
    }},
    {"js/client/accounts/staking.js", (const unsigned char[]){
#embed "www/js/client/accounts/staking.js" suffix(, 0)
    }},
    {"js/client/address.js", (const unsigned char[]){
#embed "www/js/client/address.js" suffix(, 0)
    }},
    {"js/client/bulk/guests.js", (const unsigned char[]){
#embed "www/js/client/bulk/guests.js" suffix(, 0)
    }},
    {"js/client/bulk/journal.js", (const unsigned char[]){
#embed "www/js/client/bulk/journal.js" suffix(, 0)
    }},
    {"js/client/bulk/overlap.js", (const unsigned char[]){
#embed "www/js/client/bulk/overlap.js" suffix(, 0)
    }},
    {"js/client/bulk/sender.js", (const unsigned char[]){
#embed "www/js/client/bulk/sender.js" suffix(, 0)
    }},
    {"js/client/bulk/status.js", (const unsigned char[]){
#embed "www/js/client/bulk/status.js" suffix(, 0)
    }},
    {"js/client/bytes.js", (const unsigned char[]){
#embed "www/js/client/bytes.js" suffix(, 0)
    }},
    {"js/client/clock.js", (const unsigned char[]){
#embed "www/js/client/clock.js" suffix(, 0)
    }},
    {"js/client/codec.js", (const unsigned char[]){
#embed "www/js/client/codec.js" suffix(, 0)
    }},
    {"js/client/governance/attachments.js", (const unsigned char[]){
#embed "www/js/client/governance/attachments.js" suffix(, 0)
    }},
    {"js/client/governance/ballot-csv.js", (const unsigned char[]){
#embed "www/js/client/governance/ballot-csv.js" suffix(, 0)
    }},
    {"js/client/governance/delegates.js", (const unsigned char[]){
#embed "www/js/client/governance/delegates.js" suffix(, 0)
    }},
    {"js/client/governance/draft.js", (const unsigned char[]){
#embed "www/js/client/governance/draft.js" suffix(, 0)
    }},
    {"js/client/governance/election.js", (const unsigned char[]){
#embed "www/js/client/governance/election.js" suffix(, 0)
    }},
    {"js/client/governance/governance.js", (const unsigned char[]){
#embed "www/js/client/governance/governance.js" suffix(, 0)
    }},
    {"js/client/governance/proposals.js", (const unsigned char[]){
#embed "www/js/client/governance/proposals.js" suffix(, 0)
    }},
    {"js/client/governance/ranking.js", (const unsigned char[]){
#embed "www/js/client/governance/ranking.js" suffix(, 0)
    }},
    {"js/client/governance/replies.js", (const unsigned char[]){
#embed "www/js/client/governance/replies.js" suffix(, 0)
    }},
    {"js/client/governance/roles.js", (const unsigned char[]){
#embed "www/js/client/governance/roles.js" suffix(, 0)
    }},
    {"js/client/governance/tally.js", (const unsigned char[]){
#embed "www/js/client/governance/tally.js" suffix(, 0)
    }},
    {"js/client/governance/thread.js", (const unsigned char[]){
#embed "www/js/client/governance/thread.js" suffix(, 0)
    }},
    {"js/client/keys.js", (const unsigned char[]){
#embed "www/js/client/keys.js" suffix(, 0)
    }},
    {"js/client/light/account.js", (const unsigned char[]){
#embed "www/js/client/light/account.js" suffix(, 0)
    }},
    {"js/client/light/answers.js", (const unsigned char[]){
#embed "www/js/client/light/answers.js" suffix(, 0)
    }},
    {"js/client/light/archive.js", (const unsigned char[]){
#embed "www/js/client/light/archive.js" suffix(, 0)
    }},
    {"js/client/light/blocks.js", (const unsigned char[]){
#embed "www/js/client/light/blocks.js" suffix(, 0)
    }},
    {"js/client/light/chain.js", (const unsigned char[]){
#embed "www/js/client/light/chain.js" suffix(, 0)
    }},
    {"js/client/light/committees.js", (const unsigned char[]){
#embed "www/js/client/light/committees.js" suffix(, 0)
    }},
    {"js/client/light/community.js", (const unsigned char[]){
#embed "www/js/client/light/community.js" suffix(, 0)
    }},
    {"js/client/light/genesis.js", (const unsigned char[]){
#embed "www/js/client/light/genesis.js" suffix(, 0)
    }},
    {"js/client/light/proposals.js", (const unsigned char[]){
#embed "www/js/client/light/proposals.js" suffix(, 0)
    }},
    {"js/client/light/receipts.js", (const unsigned char[]){
#embed "www/js/client/light/receipts.js" suffix(, 0)
    }},
    {"js/client/light/result.js", (const unsigned char[]){
#embed "www/js/client/light/result.js" suffix(, 0)
    }},
    {"js/client/light/seal.js", (const unsigned char[]){
#embed "www/js/client/light/seal.js" suffix(, 0)
    }},
    {"js/client/lists/account-list.js", (const unsigned char[]){
#embed "www/js/client/lists/account-list.js" suffix(, 0)
    }},
    {"js/client/lists/amount.js", (const unsigned char[]){
#embed "www/js/client/lists/amount.js" suffix(, 0)
    }},
    {"js/client/lists/cells.js", (const unsigned char[]){
#embed "www/js/client/lists/cells.js" suffix(, 0)
    }},
    {"js/client/lists/checks.js", (const unsigned char[]){
#embed "www/js/client/lists/checks.js" suffix(, 0)
    }},
    {"js/client/lists/columns.js", (const unsigned char[]){
#embed "www/js/client/lists/columns.js" suffix(, 0)
    }},
    {"js/client/lists/csv.js", (const unsigned char[]){
#embed "www/js/client/lists/csv.js" suffix(, 0)
    }},
    {"js/client/lists/entries.js", (const unsigned char[]){
#embed "www/js/client/lists/entries.js" suffix(, 0)
    }},
    {"js/client/lists/layout.js", (const unsigned char[]){
#embed "www/js/client/lists/layout.js" suffix(, 0)
    }},
    {"js/client/lists/skipping.js", (const unsigned char[]){
#embed "www/js/client/lists/skipping.js" suffix(, 0)
    }},
    {"js/client/mnemonic.js", (const unsigned char[]){
#embed "www/js/client/mnemonic.js" suffix(, 0)
    }},
    {"js/client/node.js", (const unsigned char[]){
#embed "www/js/client/node.js" suffix(, 0)
    }},
    {"js/client/protocol.js", (const unsigned char[]){
#embed "www/js/client/protocol.js" suffix(, 0)
    }},
    {"js/client/refresh.js", (const unsigned char[]){
#embed "www/js/client/refresh.js" suffix(, 0)
    }},
    {"js/client/session.js", (const unsigned char[]){
#embed "www/js/client/session.js" suffix(, 0)
    }},
    {"js/client/storage.js", (const unsigned char[]){
#embed "www/js/client/storage.js" suffix(, 0)
    }},
    {"js/client/text/diff.js", (const unsigned char[]){
#embed "www/js/client/text/diff.js" suffix(, 0)
    }},
    {"js/client/text/export.js", (const unsigned char[]){
#embed "www/js/client/text/export.js" suffix(, 0)
    }},
    {"js/client/text/format.js", (const unsigned char[]){
#embed "www/js/client/text/format.js" suffix(, 0)
    }},
    {"js/client/text/labels.js", (const unsigned char[]){
#embed "www/js/client/text/labels.js" suffix(, 0)
    }},
    {"js/client/text/lookalikes.js", (const unsigned char[]){
#embed "www/js/client/text/lookalikes.js" suffix(, 0)
    }},
    {"js/client/text/markdown.js", (const unsigned char[]){
#embed "www/js/client/text/markdown.js" suffix(, 0)
    }},
    {"js/client/text/numbers.js", (const unsigned char[]){
#embed "www/js/client/text/numbers.js" suffix(, 0)
    }},
    {"js/client/transactions/actions.js", (const unsigned char[]){
#embed "www/js/client/transactions/actions.js" suffix(, 0)
    }},
    {"js/client/transactions/attempts.js", (const unsigned char[]){
#embed "www/js/client/transactions/attempts.js" suffix(, 0)
    }},
    {"js/client/transactions/fees.js", (const unsigned char[]){
#embed "www/js/client/transactions/fees.js" suffix(, 0)
    }},
    {"js/client/transactions/lanes.js", (const unsigned char[]){
#embed "www/js/client/transactions/lanes.js" suffix(, 0)
    }},
    {"js/client/transactions/outcome.js", (const unsigned char[]){
#embed "www/js/client/transactions/outcome.js" suffix(, 0)
    }},
    {"js/client/transactions/pending.js", (const unsigned char[]){
#embed "www/js/client/transactions/pending.js" suffix(, 0)
    }},
    {"js/client/transactions/transaction.js", (const unsigned char[]){
#embed "www/js/client/transactions/transaction.js" suffix(, 0)
    }},
    {"js/client/treasury/report.js", (const unsigned char[]){
#embed "www/js/client/treasury/report.js" suffix(, 0)
    }},
    {"js/client/treasury/statement-csv.js", (const unsigned char[]){
#embed "www/js/client/treasury/statement-csv.js" suffix(, 0)
    }},
    {"js/client/treasury/statements.js", (const unsigned char[]){
#embed "www/js/client/treasury/statements.js" suffix(, 0)
    }},
    {"js/client/treasury/streams.js", (const unsigned char[]){
#embed "www/js/client/treasury/streams.js" suffix(, 0)
    }},
    {"js/client/treasury/treasury.js", (const unsigned char[]){
#embed "www/js/client/treasury/treasury.js" suffix(, 0)
    }},
    {"js/client/wire.js", (const unsigned char[]){
#embed "www/js/client/wire.js" suffix(, 0)
    }},
    {"js/client/wordlist.js", (const unsigned char[]){
#embed "www/js/client/wordlist.js" suffix(, 0)
    }},
    {"js/components/cash-flow.js", (const unsigned char[]){
#embed "www/js/components/cash-flow.js" suffix(, 0)
    }},
    {"js/components/comments.js", (const unsigned char[]){
#embed "www/js/components/comments.js" suffix(, 0)
    }},
    {"js/components/committees.js", (const unsigned char[]){
#embed "www/js/components/committees.js" suffix(, 0)
    }},
    {"js/components/content-editor.js", (const unsigned char[]){
#embed "www/js/components/content-editor.js" suffix(, 0)
    }},
    {"js/components/costs.js", (const unsigned char[]){
#embed "www/js/components/costs.js" suffix(, 0)
    }},
    {"js/components/details.js", (const unsigned char[]){
#embed "www/js/components/details.js" suffix(, 0)
    }},
    {"js/components/documents.js", (const unsigned char[]){
#embed "www/js/components/documents.js" suffix(, 0)
    }},
    {"js/components/dom.js", (const unsigned char[]){
#embed "www/js/components/dom.js" suffix(, 0)
    }},
    {"js/components/downloads.js", (const unsigned char[]){
#embed "www/js/components/downloads.js" suffix(, 0)
    }},
    {"js/components/drafts.js", (const unsigned char[]){
#embed "www/js/components/drafts.js" suffix(, 0)
    }},
    {"js/components/earlier-lists.js", (const unsigned char[]){
#embed "www/js/components/earlier-lists.js" suffix(, 0)
    }},
    {"js/components/election.js", (const unsigned char[]){
#embed "www/js/components/election.js" suffix(, 0)
    }},
    {"js/components/forms.js", (const unsigned char[]){
#embed "www/js/components/forms.js" suffix(, 0)
    }},
    {"js/components/intents.js", (const unsigned char[]){
#embed "www/js/components/intents.js" suffix(, 0)
    }},
    {"js/components/invitation-review.js", (const unsigned char[]){
#embed "www/js/components/invitation-review.js" suffix(, 0)
    }},
    {"js/components/list-form.js", (const unsigned char[]){
#embed "www/js/components/list-form.js" suffix(, 0)
    }},
    {"js/components/list-review.js", (const unsigned char[]){
#embed "www/js/components/list-review.js" suffix(, 0)
    }},
    {"js/components/markdown.js", (const unsigned char[]){
#embed "www/js/components/markdown.js" suffix(, 0)
    }},
    {"js/components/motions.js", (const unsigned char[]){
#embed "www/js/components/motions.js" suffix(, 0)
    }},
    {"js/components/options.js", (const unsigned char[]){
#embed "www/js/components/options.js" suffix(, 0)
    }},
    {"js/components/outcome.js", (const unsigned char[]){
#embed "www/js/components/outcome.js" suffix(, 0)
    }},
    {"js/components/parts.js", (const unsigned char[]){
#embed "www/js/components/parts.js" suffix(, 0)
    }},
    {"js/components/people.js", (const unsigned char[]){
#embed "www/js/components/people.js" suffix(, 0)
    }},
    {"js/components/period.js", (const unsigned char[]){
#embed "www/js/components/period.js" suffix(, 0)
    }},
    {"js/components/prefill.js", (const unsigned char[]){
#embed "www/js/components/prefill.js" suffix(, 0)
    }},
    {"js/components/profile.js", (const unsigned char[]){
#embed "www/js/components/profile.js" suffix(, 0)
    }},
    {"js/components/proposal-types.js", (const unsigned char[]){
#embed "www/js/components/proposal-types.js" suffix(, 0)
    }},
    {"js/components/proposals.js", (const unsigned char[]){
#embed "www/js/components/proposals.js" suffix(, 0)
    }},
    {"js/components/ranking-form.js", (const unsigned char[]){
#embed "www/js/components/ranking-form.js" suffix(, 0)
    }},
    {"js/components/recipients.js", (const unsigned char[]){
#embed "www/js/components/recipients.js" suffix(, 0)
    }},
    {"js/components/recovery-phrase.js", (const unsigned char[]){
#embed "www/js/components/recovery-phrase.js" suffix(, 0)
    }},
    {"js/components/results.js", (const unsigned char[]){
#embed "www/js/components/results.js" suffix(, 0)
    }},
    {"js/components/revisions.js", (const unsigned char[]){
#embed "www/js/components/revisions.js" suffix(, 0)
    }},
    {"js/components/rights.js", (const unsigned char[]){
#embed "www/js/components/rights.js" suffix(, 0)
    }},
    {"js/components/say.js", (const unsigned char[]){
#embed "www/js/components/say.js" suffix(, 0)
    }},
    {"js/components/spend-import.js", (const unsigned char[]){
#embed "www/js/components/spend-import.js" suffix(, 0)
    }},
    {"js/components/statements.js", (const unsigned char[]){
#embed "www/js/components/statements.js" suffix(, 0)
    }},
    {"js/components/stream-actions.js", (const unsigned char[]){
#embed "www/js/components/stream-actions.js" suffix(, 0)
    }},
    {"js/components/stream-payments.js", (const unsigned char[]){
#embed "www/js/components/stream-payments.js" suffix(, 0)
    }},
    {"js/components/stream-table.js", (const unsigned char[]){
#embed "www/js/components/stream-table.js" suffix(, 0)
    }},
    {"js/components/tasks.js", (const unsigned char[]){
#embed "www/js/components/tasks.js" suffix(, 0)
    }},
    {"js/components/unavailable.js", (const unsigned char[]){
#embed "www/js/components/unavailable.js" suffix(, 0)
    }},
    {"js/components/upgrades.js", (const unsigned char[]){
#embed "www/js/components/upgrades.js" suffix(, 0)
    }},
    {"js/components/verification.js", (const unsigned char[]){
#embed "www/js/components/verification.js" suffix(, 0)
    }},
    {"js/load-failure.js", (const unsigned char[]){
#embed "www/js/load-failure.js" suffix(, 0)
    }},
    {"js/screens/account.js", (const unsigned char[]){
#embed "www/js/screens/account.js" suffix(, 0)
    }},
    {"js/screens/assets.js", (const unsigned char[]){
#embed "www/js/screens/assets.js" suffix(, 0)
    }},
    {"js/screens/ballots.js", (const unsigned char[]){
#embed "www/js/screens/ballots.js" suffix(, 0)
    }},
    {"js/screens/blocks.js", (const unsigned char[]){
#embed "www/js/screens/blocks.js" suffix(, 0)
    }},
    {"js/screens/book.js", (const unsigned char[]){
#embed "www/js/screens/book.js" suffix(, 0)
    }},
    {"js/screens/bulk.js", (const unsigned char[]){
#embed "www/js/screens/bulk.js" suffix(, 0)
    }},
    {"js/screens/committee.js", (const unsigned char[]){
#embed "www/js/screens/committee.js" suffix(, 0)
    }},
    {"js/screens/committees.js", (const unsigned char[]){
#embed "www/js/screens/committees.js" suffix(, 0)
    }},
    {"js/screens/confirm.js", (const unsigned char[]){
#embed "www/js/screens/confirm.js" suffix(, 0)
    }},
    {"js/screens/contracts.js", (const unsigned char[]){
#embed "www/js/screens/contracts.js" suffix(, 0)
    }},
    {"js/screens/deeds.js", (const unsigned char[]){
#embed "www/js/screens/deeds.js" suffix(, 0)
    }},
    {"js/screens/delegates.js", (const unsigned char[]){
#embed "www/js/screens/delegates.js" suffix(, 0)
    }},
    {"js/screens/devnet.js", (const unsigned char[]){
#embed "www/js/screens/devnet.js" suffix(, 0)
    }},
    {"js/screens/discover.js", (const unsigned char[]){
#embed "www/js/screens/discover.js" suffix(, 0)
    }},
    {"js/screens/epoch.js", (const unsigned char[]){
#embed "www/js/screens/epoch.js" suffix(, 0)
    }},
    {"js/screens/home.js", (const unsigned char[]){
#embed "www/js/screens/home.js" suffix(, 0)
    }},
    {"js/screens/invitations.js", (const unsigned char[]){
#embed "www/js/screens/invitations.js" suffix(, 0)
    }},
    {"js/screens/invite.js", (const unsigned char[]){
#embed "www/js/screens/invite.js" suffix(, 0)
    }},
    {"js/screens/keys.js", (const unsigned char[]){
#embed "www/js/screens/keys.js" suffix(, 0)
    }},
    {"js/screens/leave.js", (const unsigned char[]){
#embed "www/js/screens/leave.js" suffix(, 0)
    }},
    {"js/screens/missing.js", (const unsigned char[]){
#embed "www/js/screens/missing.js" suffix(, 0)
    }},
    {"js/screens/motion.js", (const unsigned char[]){
#embed "www/js/screens/motion.js" suffix(, 0)
    }},
    {"js/screens/network.js", (const unsigned char[]){
#embed "www/js/screens/network.js" suffix(, 0)
    }},
    {"js/screens/parameters.js", (const unsigned char[]){
#embed "www/js/screens/parameters.js" suffix(, 0)
    }},
    {"js/screens/payroll.js", (const unsigned char[]){
#embed "www/js/screens/payroll.js" suffix(, 0)
    }},
    {"js/screens/picker.js", (const unsigned char[]){
#embed "www/js/screens/picker.js" suffix(, 0)
    }},
    {"js/screens/profile.js", (const unsigned char[]){
#embed "www/js/screens/profile.js" suffix(, 0)
    }},
    {"js/screens/proposal.js", (const unsigned char[]){
#embed "www/js/screens/proposal.js" suffix(, 0)
    }},
    {"js/screens/proposals.js", (const unsigned char[]){
#embed "www/js/screens/proposals.js" suffix(, 0)
    }},
    {"js/screens/propose.js", (const unsigned char[]){
#embed "www/js/screens/propose.js" suffix(, 0)
    }},
    {"js/screens/recovery.js", (const unsigned char[]){
#embed "www/js/screens/recovery.js" suffix(, 0)
    }},
    {"js/screens/report.js", (const unsigned char[]){
#embed "www/js/screens/report.js" suffix(, 0)
    }},
    {"js/screens/represent.js", (const unsigned char[]){
#embed "www/js/screens/represent.js" suffix(, 0)
    }},
    {"js/screens/restart.js", (const unsigned char[]){
#embed "www/js/screens/restart.js" suffix(, 0)
    }},
    {"js/screens/review.js", (const unsigned char[]){
#embed "www/js/screens/review.js" suffix(, 0)
    }},
    {"js/screens/search.js", (const unsigned char[]){
#embed "www/js/screens/search.js" suffix(, 0)
    }},
    {"js/screens/send.js", (const unsigned char[]){
#embed "www/js/screens/send.js" suffix(, 0)
    }},
    {"js/screens/sent.js", (const unsigned char[]){
#embed "www/js/screens/sent.js" suffix(, 0)
    }},
    {"js/screens/sign.js", (const unsigned char[]){
#embed "www/js/screens/sign.js" suffix(, 0)
    }},
    {"js/screens/statement.js", (const unsigned char[]){
#embed "www/js/screens/statement.js" suffix(, 0)
    }},
    {"js/screens/streams.js", (const unsigned char[]){
#embed "www/js/screens/streams.js" suffix(, 0)
    }},
    {"js/screens/submission.js", (const unsigned char[]){
#embed "www/js/screens/submission.js" suffix(, 0)
    }},
    {"js/screens/token.js", (const unsigned char[]){
#embed "www/js/screens/token.js" suffix(, 0)
    }},
    {"js/screens/transaction.js", (const unsigned char[]){
#embed "www/js/screens/transaction.js" suffix(, 0)
    }},
    {"js/screens/treasury.js", (const unsigned char[]){
#embed "www/js/screens/treasury.js" suffix(, 0)
    }},
    {"js/screens/validators.js", (const unsigned char[]){
#embed "www/js/screens/validators.js" suffix(, 0)
    }},
    {"js/screens/wallet.js", (const unsigned char[]){
#embed "www/js/screens/wallet.js" suffix(, 0)
    }},
};

const struct PageFile *const pageFiles = files;
const size_t pageFileCount = sizeof files / sizeof *files;
