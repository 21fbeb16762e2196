import Chain

/// The words for every reason: why something was refused, failed or ended, and what one can do.
///
/// No block commits to them, so they may be worded better at any time. The form is that of
/// `SentenceTable`.
public enum Sentences {
    /// The sentence and the hint for a reason; nil if there are none. The pool shares two codes
    /// with the ledger, and has its own sentence where it knows fewer facts.
    public static func find(
        _ reason: Reason, _ fact: (Sentence.Place) -> String?
    ) -> (text: String, hint: String)? {
        ofLedger.find(reason, fact) ?? ofNode.find(reason, fact)
    }

    /// Each code of `Rejection.reason`, and of the steps of proposals, has an entry. Those for
    /// steps are half sentences, since they follow a status.
    public static let ofLedger = SentenceTable(ofAccounts + ofCommunity + ofCommittees + ofTheRest)

    private static let ofTheRest = """
        tx.oversized
            The transaction has {bytes} bytes; at most {limit} are allowed.
            - Split it into several transactions.
        tx.wrong_chain
            The transaction is for the chain {found}, and this is {expected}.
            - Check the node's address and the chain of your wallet.
        tx.expired
            The transaction was valid until height {validUntil}; the next block is {height}.
            - Check that it was not executed earlier, then create and sign a new one.
        tx.expired
            The transaction expired on {expiresAt}.
            - Check that it was not executed earlier, then create and sign a new one.
        tx.validity_too_long
            The transaction is valid until height {validUntil}; its lane allows {limit}.
            - Use a lower height, or lane 0.
        tx.sequence_too_low
            The sequence {found} was used already; the next one is {expected}.
            - This very transaction may have used it. Check the history, or you may pay twice.
        tx.sequence_too_high
            The sequence is {found}; the next one is {expected}.
            - Submit the transactions with earlier sequences first.
        tx.too_many_lanes
            The account already has the maximum of {limit} live lanes.
            - Use one of the live lanes, or wait until one expires.
        tx.no_actions
            The transaction has no action.
            - Add an action.
        tx.too_many_actions
            The transaction has {count} actions; at most {limit} are allowed.
            - Split it into several transactions.
        tx.memo_too_long
            The memo has {bytes} bytes; at most {limit} are allowed.
            - Shorten the memo.
        tx.wrong_signers
            The signatures do not match the signers of {account}.
            - Sign with only the required keys, in order: sender, fee payer, new signers.
        tx.bad_signature
            A signature is missing, or does not match the transaction and its key.
            - Check the genesis hash. P-256 requires a low s, and a passkey user verification.
        tx.module_cannot_sign
            The account {account} is a module account and has no keys.
            - Use a proposal or, for a committee, a motion.
        tx.action_not_allowed
            The action {action} is for proposals, not for transactions.
            - Put it into a proposal.
        tx.needs_version
            This requires protocol {version}, which the chain has not activated.
            - Wait for the protocol upgrade, or propose one if none is scheduled.
        fee.gas_limit_zero
            The gas limit is 0.
            - Raise the gas limit.
        fee.gas_limit_too_low
            The gas limit is {limit}; the transaction needs at least {needed}.
            - Raise the gas limit.
        fee.gas_limit_too_high
            The gas limit is {limit}; the block gas limit is {blockLimit}.
            - Lower the gas limit.
        fee.below_floor
            The maximum fee is {maxFee}; for this gas limit at least {needed} is needed.
            - Raise the maximum fee.
        fee.cannot_pay
            The account {account} has {balance}; the fee may be up to {needed}.
            - Fund the account, or claim any refunds and rewards that it is owed.
        fee.out_of_gas
            The transaction ran out of gas at its limit of {limit}.
            - Retry with a new gas estimate or fewer actions. A contract may be stuck in a loop.
        block.full
            The block has no room for the transaction.
            - Wait for the next block.
        bank.unknown_asset
            There is no asset {asset}.
            - Check the asset's number.
        bank.insufficient_funds
            The account {account} has {balance}; {needed} is needed.
            - Fund the account, or claim any refunds and rewards that it is owed.
        bank.amount_zero
            The amount is 0.
            - Use an amount above 0.
        bank.balance_overflow
            The account {account} cannot hold so much of asset {asset}.
            - Send a smaller amount.
        bank.recipient_is_module
            The account {account} is a module account and cannot receive transfers.
            - Check the recipient's address.
        bank.recipient_is_contract
            The account {contract} is a contract, where a plain payment would be lost.
            - Pay it with a call. `contract inspect` lists its methods.
        tx.action_removed
            This chain's protocol version has removed the action {action}.
            - A committee can hand over to one member, and a vote can pause all contracts.
        bank.balance_too_small
            The account {account} would have {found}; the minimum nonzero balance is {minimum}.
            - Send at least the minimum to a new account. Keep as much yourself, or send all.
        staking.unknown_validator
            The account {validator} is not a validator operator.
            - See the list of validators.
        staking.not_an_operator
            The account {validator} has no validator.
            - Sign with the operator's account.
        staking.validator_exists
            The account {validator} has a validator already.
            - Edit it, or wait until it is removed.
        staking.invalid_key
            The key {key} is not a valid Ed25519 key.
            - Use a new key.
        staking.key_taken
            The key {key} has already been used by a validator.
            - Use a new key.
        staking.bad_proof
            The proof is not a signature of {key} for this chain and operator.
            - Make the proof with this key, for this chain and this operator.
        staking.key_dead
            The key {key} double-signed and can never be used again.
            - Rotate to a new key first.
        staking.invalid_field field=networkKey
            The network key is not a valid Ed25519 key.
            - Use the key that `init` made.
        staking.invalid_field field=endpoint
            The endpoint is not host:port.
            - Use the node's public address, like validator.example.org:26656.
        staking.invalid_field field=moniker
            The moniker must have 1 to 64 bytes and no control characters.
            - Choose another name.
        staking.invalid_field
            The {field} has more than 128 bytes or control characters.
            - Shorten it, or leave it out.
        staking.commission_too_high
            The commission would be {found}; at most {limit} is allowed now.
            - A commission rises by at most one percentage point at a time.
        staking.commission_too_low
            The commission would be {found}; the minimum is {limit}.
            - See the parameter staking.commissionFloor.
        staking.self_bond_too_low
            The self-bond would be {found}; at least {minimum} is needed.
            - Keep a larger self-bond, or retire the validator.
        staking.nothing_to_change
            The action changes nothing.
            - Specify at least one change.
        staking.not_jailed
            The validator {validator} is not jailed.
            - No action is needed.
        staking.jailed
            The validator is jailed until {until}.
            - Wait until then.
        staking.moniker_taken
            The moniker {moniker} is taken by the validator {validator}.
            - Choose another name.
        staking.validator_leaving
            The validator {validator} is leaving.
            - It is retiring permanently and accepts no stake. Choose another validator.
        staking.validator_barred
            The validator {validator} is jailed for double-signing and accepts no stake.
            - Choose another validator.
        staking.pool_empty
            The stake pool of {validator} is empty, and its operator must bond first.
            - Wait for the operator, or choose another validator.
        staking.same_validator
            The stake is with {validator} already.
            - Choose another validator.
        staking.self_bond_stays
            The self-bond of {validator} cannot be redelegated.
            - Undelegate it.
        staking.lot_bound
            The stake can still be slashed for {validator} and can only be redelegated back there.
            - Wait until the redelegation completes, move it back, or undelegate it.
        staking.stake_above_backing
            {validator} would have {found} of stake, above the {limit} that its self-bond allows.
            - Delegate less or elsewhere. As the operator, keep a larger self-bond or retire.
        staking.no_position
            The account has no such stake.
            - See the list of your stake.
        staking.amount_too_small
            The amount is {found}; at least {minimum} is needed.
            - Use a larger amount, or all.
        staking.amount_above_stake
            The amount is {found}; the stake there is worth {stake}.
            - Use a smaller amount, or all.
        staking.no_shares
            The amount {found} is worth less than one share of this stake pool.
            - Use a larger amount.
        staking.too_many_positions
            The account already has the maximum of {limit} staking positions.
            - Use a validator that you delegate to already.
        staking.too_many_places
            The account's recent stake history already has the maximum of {limit} positions.
            - Wait some days, or use a validator that you delegate to already.
        staking.already_in_mode
            Rewards of this stake are {mode} already.
            - No action is needed.
        staking.unknown_escrow
            There is no escrow {escrow}.
            - See the list of escrows.
        staking.not_returned
            No proposal has refunded the stake in escrow {escrow}.
            - Propose a refund while the escrow is held, or wait for the vote.
        staking.return_over
            The stake in escrow {escrow} has gone to the treasury.
            - Nothing can be claimed any more.
        staking.nothing_to_return
            The account has no slashed stake in escrow {escrow}.
            - Sign with the account whose stake was slashed.
        staking.return_claimed
            The account has claimed its part of escrow {escrow}.
            - No action is needed.
        gov.title_empty
            The proposal has no title.
            - Add a title.
        gov.title_too_long
            The title has {characters} characters; at most 140 are allowed.
            - Shorten the title.
        gov.document_count
            The proposal has {count} documents; this action takes 1 to 8.
            - Put several files into one archive, or propose without documents.
        gov.document_name
            The name of document {number} must be 1 to 64 bytes of plain text.
            - Give the file another name.
        gov.duplicate_document
            Two documents are called {name}.
            - Give one of the files another name.
        gov.document_empty
            The document {name} is empty.
            - Leave it out.
        gov.documents_too_large
            The documents have {bytes} bytes together; at most 10 MiB are allowed.
            - Make the files smaller, or leave some out.
        gov.action_not_allowed
            The action {action} cannot be part of a proposal.
            - Send it as a transaction.
        gov.mixed_topics
            The actions are of more than one topic.
            - Make a proposal for each topic.
        gov.unknown_parameter
            There is no parameter {name}.
            - See the list of parameters.
        gov.duplicate_parameter
            The parameter {parameter} is changed twice.
            - Change each parameter once.
        gov.parameter_invalid rule=number
            The value of {parameter} must be a number.
            - See the parameter's bounds.
        gov.parameter_invalid rule=ratio
            The value of {parameter} must be a ratio.
            - See the parameter's bounds.
        gov.parameter_invalid rule=bounds
            The change of {parameter} is not valid: {broken} would be {value}; it must be between
            {least} and {most}.
            - See the parameter's bounds.
        gov.parameter_invalid rule=above
            The change of {parameter} is not valid: {broken} would be above {other}.
            - Change both, or choose another value.
        gov.parameter_invalid rule=aboveHalf
            The change of {parameter} is not valid: {broken} would be above half of {other}.
            - Change both, or choose another value.
        gov.parameter_invalid rule=aboveTwice
            The change of {parameter} is not valid: {broken} would be above twice {other}.
            - Change both, or choose another value.
        gov.parameter_invalid rule=below
            The change of {parameter} is not valid: {broken} would be below {other}.
            - Change both, or choose another value.
        gov.parameter_invalid rule=belowVote
            The change of {parameter} is not valid: {broken} would be less than {other} and the
            delay after it.
            - Opponents of a proposal must have time to leave before it executes.
        gov.parameter_invalid rule=epochLength
            The change of {parameter} is not valid: an epoch could last longer than 6 hours.
            - Choose another value.
        gov.parameter_invalid rule=deposit
            The change of {parameter} is not valid: {broken} would ask for {deposit}, above 0.1 % of
            the supply.
            - Choose another value.
        gov.parameter_invalid
            The change of {parameter} is not valid.
            - See the parameter's bounds.
        gov.expected_differs
            The parameter {parameter} is {current} by now, and the change expects {expected}.
            - Read the parameter's value again.
        gov.expected_differs
            The parameter {parameter} does not have the expected value.
            - Read the parameter's value again.
        gov.payment_count
            There are {count} payments; 1 to 16 are allowed.
            - Correct the payments.
        gov.payment_zero
            A payment is 0.
            - Correct the payments.
        gov.payment_to_module
            The account {account} is a module account or a contract, and cannot receive this.
            - Correct the payments.
        gov.treasury_too_small
            The treasury has {balance}; {needed} is needed.
            - Spend less.
        gov.duplicate_escrow
            The escrow {escrow} is named twice.
            - Name each escrow once.
        gov.escrow_not_held
            The stake in escrow {escrow} can no longer be refunded.
            - See the list of escrows for their deadlines.
        gov.deposit_too_low
            The deposit of {deposit} is below the minimum of {minimum}.
            - Deposit at least the minimum.
        gov.deposit_too_high
            The deposit of {deposit} exceeds the remaining {missing}.
            - Deposit no more than the remaining amount.
        gov.deposit_complete
            The deposit of proposal {proposal} is complete.
            - Wait for the vote.
        gov.too_many_depositors
            The proposal already has the maximum of {limit} depositors.
            - Ask one of the depositors to add to theirs.
        gov.nothing_to_claim
            There is nothing to claim from proposal {proposal}.
            - Each depositor claims once, after the vote; the proposal shows what is left.
        gov.unknown_proposal
            There is no proposal {proposal}.
            - See the list of proposals.
        gov.not_in_deposit
            Nobody can add to the deposit of proposal {proposal} now: {status}.
            - `gov show` gives its state, and `gov list` the other proposals.
        gov.not_voting status=voting
            The vote on proposal {proposal} is over.
            - `althing gov list` shows the open votes.
        gov.not_voting
            Nobody can vote on proposal {proposal} now: {status}.
            - `althing gov list` shows the open votes.
        gov.not_proposer
            Only the proposer can cancel or revise proposal {proposal}.
            - Ask the proposer, or vote against it.
        gov.too_late_to_cancel
            Proposal {proposal} can no longer be cancelled: {status}.
            - `gov show` gives its state, and `gov list` the other proposals.
        gov.content_differs
            The signed content hash does not match proposal {proposal}.
            - It may have been revised. Read it, then sign again.
        gov.weights_incomplete
            The weights sum to {sum} instead of 10000.
            - Give weights in basis points that sum to 10000.
        gov.reason_too_long
            The reason has {characters} characters; at most 280 are allowed.
            - Shorten the reason.
        gov.no_power
            The account {account} has no voting power on this proposal (snapshot: block {snapshot}).
            - Stake tokens to vote on later proposals: stake and vote delegations count only in
            votes that open after their warm-up. Stake that unbonds before the deadline may not.
        gov.too_many_representatives
            {count} representatives are named; at most 4 are allowed.
            - Name fewer representatives.
        gov.represents_itself
            An account cannot be its own representative.
            - You keep any voting power that you do not delegate.
        gov.duplicate_representative
            The account {account} is named twice.
            - Name each representative once.
        gov.representative_without_weight
            The account {account} would represent nothing.
            - Give it at least one basis point, or leave it out.
        gov.representative_weights
            The weights of the representatives sum to {sum}; at most 10000 are allowed.
            - Lower the weights until they sum to at most 10000 basis points (100 %).
        gov.escrow_short
            The escrow would hold {balance} for deposits of {needed}.
            - Report this: it should not happen.
        gov.supply_changed
            The supply would have changed.
            - Report this: it should not happen.
        gov.too_many_conditions
            The proposal has {count} conditions; at most 8 are allowed.
            - Use fewer conditions.
        gov.contradictory
            Two actions are about the module {module}.
            - Leave one of them out.
        gov.contradictory
            Two actions cancel proposal {proposal}.
            - Leave one of them out.
        gov.contradictory
            Two actions cancel the upgrade to {version}.
            - Leave one of them out.
        gov.contradictory
            Two actions contradict each other.
            - Leave one of them out.
        gov.pause_duration
            A pause of {duration} is not allowed; it lasts at most 7 days.
            - Pause for at most 7 days.
        gov.not_queued
            Proposal {proposal} is not queued for execution: {status}.
            - `gov show` gives its state, and `gov list` the other proposals.
        gov.not_executable
            Proposal {proposal} cannot be retried: its execution has not failed, or the retry period
            is over.
            - `gov show` gives its state, and `gov list` the other proposals.
        gov.not_paused
            The module {module} is not paused.
            - See what is paused.
        gov.condition_false
            The condition that the treasury has at least {treasuryAtLeast} does not hold.
            - See the proposal's conditions.
        gov.condition_false
            The condition that the height is at most {heightAtMost} does not hold.
            - See the proposal's conditions.
        gov.condition_false
            The condition that proposal {executed} is executed does not hold.
            - See the proposal's conditions.
        gov.outflow_limit
            Spends would come to {outflow} in 30 days; the limit is {limit}.
            - Spend less. The limit counts the spends of the last 30 days, and each stream in full.
        gov.mint_limit
            Mints would total {minted} in 30 days; the limit is {limit}, half of the earlier supply.
            - Mint less, or wait until earlier mints are 30 days old.
        gov.parameter_raised_too_fast
            {parameter} can at most double in 30 days, so its maximum is now {limit}.
            - Raise it in steps, 30 days apart.
        gov.supply_broken
            The balances of asset {asset} would no longer sum to its supply.
            - Report this: it should not happen.
        gov.petition_closed
            Proposal {proposal} has no such petition open now.
            - Petitions run during the timelock. A vote reopens once, an emergency vote never.
        gov.already_signed
            The petition to {kind} proposal {proposal} was signed by this account already.
            - One signature is enough.
        gov.paused
            The module {module} is paused until {until}.
            - Wait until the pause ends.
        gov.tranche_count
            The stream has {count} tranches; 1 to 16 are allowed.
            - Correct the tranches.
        gov.tranche_order
            The tranches are not in ascending order of their times.
            - Correct the tranches.
        gov.stream_times
            A linear stream needs start ≤ cliff ≤ end and start < end.
            - Correct the times.
        gov.stream_too_long
            A time of the stream lies more than ten years from now.
            - Correct the times.
        gov.stream_ended
            All of the stream would be due at once.
            - Use a spend, or later times.
        gov.stream_overflow
            The amounts of the stream are too large to be added up.
            - Use smaller amounts.
        gov.unknown_stream
            There is no stream {stream}.
            - See the list of streams.
        gov.duplicate_recall
            The stream {stream} is recalled twice.
            - Recall each stream once.
        gov.not_stream_recipient
            The stream {stream} pays another account.
            - Only its recipient can claim it.
        gov.nothing_due
            Stream {stream} has nothing to claim; more vests after {next}.
            - Wait until more is due.
        gov.asset_name
            The name must have 1 to 64 bytes and no control characters.
            - Correct the name.
        gov.asset_symbol
            The symbol {symbol} is not valid.
            - Use 2 to 12 lowercase letters or digits, starting with a letter.
        gov.asset_decimals
            The asset has {decimals} decimals; at most 9 are allowed.
            - Use fewer decimals.
        gov.asset_exists
            The symbol {symbol} is already taken.
            - Choose another symbol.
        gov.asset_empty
            The asset has no supply and cannot be minted.
            - Give it an initial supply, or let governance mint it.
        gov.supply_overflow
            The supply of {symbol} would be above 9223372036854775807.
            - Use a smaller amount.
        gov.mint_native
            The native asset is not minted by proposals.
            - Its supply follows from inflation alone.
        gov.mint_forbidden
            Governance cannot mint the asset {asset}.
            - Its supply is fixed, or it is a token that its minter mints without a vote.
        gov.upgrade_name
            The name must have 1 to 64 bytes and no control characters.
            - Correct the name.
        gov.upgrade_without_version
            The upgrade has no version hash.
            - Name the hash of the version.
        gov.upgrade_window
            The window from epoch {first} to {last} is invalid in epoch {current}: it must be in
            order, end in the future, begin at most 10000 epochs ahead and span at most 1000.
            - Correct the window.
        gov.upgrade_active
            The chain already runs this protocol version.
            - Wait for a release with a newer protocol version.
        gov.upgrade_scheduled
            The upgrade to {version} is scheduled already.
            - Wait until it is active or dropped, or propose to cancel it.
        gov.upgrade_not_scheduled
            No upgrade to {version} is scheduled.
            - Name the version of the upgrade that is scheduled.
        contract.image
            The contract image is invalid: {problem}, at byte {offset}.
            - Build the contract again.
        contract.unknown_code
            The chain has no code {code}.
            - Store the image first.
        contract.unknown
            There is no contract {contract}.
            - See the list of contracts.
        contract.exists
            There is a contract {contract} already.
            - Send it again; the next sequence gives another address.
        contract.code_changed
            The code of the contract {contract} differs from what the call expects.
            - Its admin upgraded it. Review the new code before you call it.
        contract.paused
            Governance has paused the contract {contract} until {until}.
            - Wait until the pause ends.
        contract.not_paused
            The contract {contract} is not paused.
            - No action is needed.
        contract.not_keeper
            Only its admin (keeper) can change the contract {contract}.
            - Check the contract's admin. A contract without one is immutable.
        contract.at_work
            The contract {contract} was called reentrantly.
            - A contract cannot be called while it is already executing.
        contract.too_deep
            The call depth would exceed 8 contracts.
            - Call them in several actions.
        contract.payments
            A call has at most 4 payments, each above 0, ascending by asset.
            - Name each asset once.
        contract.input
            The method cannot be called, or its input has more than 4096 bytes.
            - A name has 1 to 32 characters of ASCII; only the chain calls init and migrate.
        contract.refused
            The contract refuses: “{text}”.
            - This message comes from the contract.
        contract.stopped
            The contract {contract} stopped at {place}: {cause}.
            - This is often an overflow; `contract inspect FOLDER PLACE` names the line.
        contract.deposit
            The call needs a deposit of {needed}; its limit is {limit}.
            - Allow a greater deposit.
        contract.events
            The actions cause more events than a receipt can hold.
            - Split them into several transactions.
        asset.not_minter
            Only its minter may do this to the asset {asset}.
            - See who mints it; the supply of one without a minter never grows.
        asset.burns_native
            The native asset cannot be burned.
            - Send it to the treasury instead.
        gov.quorum_missed
            the quorum was not met
        gov.deposit_missed
            the deposit was not met
        gov.no_place
            no voting slot became available
        gov.deposit_rose
            the deposit rose
        gov.by_proposer
            by the proposer
        gov.outflow_wait
            the treasury's outflow limit is expected to delay the payment until {until}
        gov.second_call
            second call: turnout was too low, so the vote stays open for another period
        gov.by_petition
            by petition
        gov.by_restart
            by a restart of the chain
        gov.by_proposal
            by proposal {proposal}
        """
}
