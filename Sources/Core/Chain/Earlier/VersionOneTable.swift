// Protocol version 1 hashes these sentences.

extension VersionOneTexts {
    /// Frozen: see `VersionOneTexts`.
    static let table = SentenceTable(
        """
        tx.oversized
            The transaction has {bytes} bytes; at most {limit} are allowed.
        tx.wrong_chain
            The transaction is for the chain {found:text}, and this is {expected:text}.
        tx.expired
            The transaction was valid until height {validUntil:height}; the next block is
            {height:height}.
        tx.validity_too_long
            The transaction is valid until height {validUntil:height}; its lane allows
            {limit:height}.
        tx.sequence_too_low
            The sequence {found} was used already; the next one is {expected}.
        tx.sequence_too_high
            The sequence is {found}; the next one is {expected}.
        tx.too_many_lanes
            The account has {limit} live lanes, the most that are allowed.
        tx.no_actions
            The transaction has no action.
        tx.too_many_actions
            The transaction has {count} actions; at most {limit} are allowed.
        tx.memo_too_long
            The memo has {bytes} bytes; at most {limit} are allowed.
        tx.wrong_signers
            The signatures are not those of the authority of {account:account}.
        tx.bad_signature
            A signature is missing, or does not match the transaction and its key.
        tx.module_cannot_sign
            The account {account:account} belongs to the ledger; nobody signs for it.
        tx.action_not_allowed
            The action {action:word} is for proposals, not for transactions.
        fee.gas_limit_zero
            The gas limit is 0.
        fee.gas_limit_too_low
            The gas limit is {limit}; the transaction needs at least {needed}.
        fee.gas_limit_too_high
            The gas limit is {limit}; a whole block has {blockLimit}.
        fee.below_floor
            The maximum fee is {maxFee:amount}; for this gas limit at least {needed:amount} is
            needed.
        fee.cannot_pay
            The account {account:account} has {balance:amount}; the fee may be up to
            {needed:amount}.
        block.full
            The block has no room for the transaction.
        fee.out_of_gas
            The gas limit of {limit} is used up.
        bank.unknown_asset
            There is no asset {asset:asset}.
        bank.insufficient_funds
            The account {account:account} has {balance:amount} of asset {#:assetOfAmounts};
            {needed:amount} is needed.
        bank.amount_zero
            The amount is 0.
        bank.balance_overflow
            The balance of {account:account} in asset {asset:asset} would not fit 64 bits.
        bank.recipient_is_module
            The account {account:account} belongs to the ledger and takes no transfers.
        staking.unknown_validator
            The account {validator:validator} is no validator's operator.
        staking.not_an_operator
            The account {validator:validator} has no validator.
        staking.validator_exists
            The account {validator:validator} has a validator already.
        staking.invalid_key
            The key {key:key} is not a valid Ed25519 key.
        staking.key_taken
            The key {key:key} is or was another validator's, or this one's.
        staking.bad_proof
            The proof is not a signature of {key:key} for this chain and operator.
        staking.key_dead
            The key {key:key} signed two ways; it can never be used again.
        staking.invalid_field field=networkKey
            The networkKey is not a valid Ed25519 key.
        staking.invalid_field field=endpoint
            The endpoint is not host:port.
        staking.invalid_field field=moniker
            The moniker must have 1 to 64 bytes, no control characters.
        staking.invalid_field field=website
            The website must have no control characters.
        staking.invalid_field field=contact
            The contact must have no control characters.
        staking.commission_too_high
            The commission is {found:basisPoints} basis points; at most {limit:basisPoints} are
            allowed.
        staking.commission_too_low
            The commission is {found:basisPoints} basis points; at least {limit:basisPoints} are
            asked for.
        staking.self_bond_too_low
            The self-bond would be {found:amount}; at least {minimum:amount} is needed.
        staking.nothing_to_change
            The action changes nothing.
        staking.not_jailed
            The validator {validator:validator} is not jailed.
        staking.jailed
            The jail ends at {until:deadline} ms.
        staking.validator_leaving
            The validator {validator:validator} is leaving.
        staking.validator_barred
            The validator {validator:validator} is jailed for equivocation and takes no stake.
        staking.pool_empty
            The pool of {validator:validator} is empty, and its operator has to deposit first.
        staking.same_validator
            The stake is with {validator:validator} already.
        staking.self_bond_stays
            The self-bond of {validator:validator} cannot move elsewhere.
        staking.lot_bound
            The stake is still liable for {validator:validator} and can only go back there.
        staking.no_position
            The account has no such stake.
        staking.amount_too_small
            The amount is {found:amount}; at least {minimum:amount} is needed.
        staking.amount_above_stake
            The amount is {found:amount}; the stake there is worth {stake:amount}.
        staking.no_shares
            The amount {found:amount} is worth no share there.
        staking.too_many_positions
            The account has stake in {limit} records, the most that are allowed.
        staking.too_many_places
            The account's stake was in {limit} places lately, the most that are kept.
        staking.already_in_mode
            The position is {mode:word} already.
        staking.unknown_escrow
            There is no escrow {escrow:escrow}.
        staking.not_returned
            No proposal has returned what escrow {escrow:escrow} holds.
        staking.return_over
            What escrow {escrow:escrow} held has gone to the treasury.
        staking.nothing_to_return
            The account lost nothing that is in escrow {escrow:escrow}.
        staking.return_claimed
            The account has claimed its part of escrow {escrow:escrow}.
        gov.title_empty
            The proposal has no title.
        gov.title_too_long
            The title has {characters} characters; at most 140 are allowed.
        gov.action_not_allowed
            The action {action:word} cannot be part of a proposal.
        gov.mixed_topics
            The actions are of more than one topic.
        gov.unknown_parameter
            There is no parameter {name:text}.
        gov.duplicate_parameter
            The parameter {parameter:parameter} is changed twice.
        gov.parameter_invalid rule=unknown
            The change of {parameter:parameter} is not valid: no parameter has this name.
        gov.parameter_invalid rule=number
            The change of {parameter:parameter} is not valid: the value must be a number.
        gov.parameter_invalid rule=ratio
            The change of {parameter:parameter} is not valid: the value must be a ratio.
        gov.parameter_invalid rule=bounds
            The change of {parameter:parameter} is not valid: {broken:parameter}: {value:setting}
            is not within {least:setting}...{most:setting}.
        gov.parameter_invalid rule=aboveTwice
            The change of {parameter:parameter} is not valid: {broken:parameter}: is above twice
            {other:parameter}.
        gov.parameter_invalid rule=aboveHalf
            The change of {parameter:parameter} is not valid: {broken:parameter}: is above half of
            {other:parameter}.
        gov.parameter_invalid rule=above
            The change of {parameter:parameter} is not valid: {broken:parameter}: is above
            {other:parameter}.
        gov.parameter_invalid rule=belowVote
            The change of {parameter:parameter} is not valid: {broken:parameter}: is below
            {other:parameter} + Delay.
        gov.parameter_invalid rule=below
            The change of {parameter:parameter} is not valid: {broken:parameter}: is below
            {other:parameter}.
        gov.parameter_invalid rule=epochLength
            The change of {parameter:parameter} is not valid: {broken:parameter}: an epoch may last
            longer than 6 hours.
        gov.parameter_invalid rule=deposit
            The change of {parameter:parameter} is not valid: {broken:parameter}: times
            gov.depositBase is {deposit:amount}, above 0.1 % of the supply.
        gov.expected_differs
            The parameter {parameter:parameter} does not have the expected value.
        gov.payment_count
            The spend has {count} payments; 1 to 16 are allowed.
        gov.payment_zero
            A payment is 0.
        gov.payment_to_module
            The account {account:account} belongs to the ledger and takes no payments.
        gov.treasury_too_small
            The treasury has {balance:amount} of asset {#:assetOfAmounts}; {needed:amount} is
            needed.
        gov.duplicate_escrow
            The escrow {escrow:escrow} is named twice.
        gov.escrow_not_held
            What escrow {escrow:escrow} holds can no longer be returned.
        gov.deposit_too_low
            The deposit of {deposit:amount} is below the minimum of {minimum:amount}.
        gov.deposit_too_high
            The deposit of {deposit:amount} is above what is missing, {missing:amount}.
        gov.deposit_complete
            The deposit of proposal {proposal:proposal} is complete.
        gov.too_many_depositors
            The proposal has {limit} depositors, the most that are allowed.
        gov.nothing_to_claim
            There is nothing to claim from proposal {proposal:proposal}.
        gov.unknown_proposal
            There is no proposal {proposal:proposal}.
        gov.not_in_deposit
            Proposal {proposal:proposal} takes no deposits; it is {status:word}.
        gov.not_voting status=voting
            The vote on proposal {proposal:proposal} is over.
        gov.not_voting
            Proposal {proposal:proposal} takes no ballots; it is {status:word}.
        gov.not_proposer
            Only the proposer can cancel proposal {proposal:proposal}.
        gov.too_late_to_cancel
            Proposal {proposal:proposal} can no longer be cancelled; it is {status:word}.
        gov.content_differs
            The ballot names another content than proposal {proposal:proposal} has.
        gov.weights_incomplete
            The weights sum to {sum} instead of 10000.
        gov.reason_too_long
            The reason has {characters} characters; at most 280 are allowed.
        gov.no_power
            The account {account:account} has no power: at height {snapshot:height} it had no
            stake, and nothing is lent to it that was not taken back.
        gov.too_many_representatives
            {count} representatives are named; at most 4 are allowed.
        gov.represents_itself
            An account cannot be its own representative.
        gov.duplicate_representative
            The account {account:account} is named twice.
        gov.representative_without_weight
            The account {account:account} would represent nothing.
        gov.representative_weights
            The weights of the representatives sum to {sum}; at most 10000 are allowed.
        gov.escrow_short
            The escrow would hold {balance:amount} for deposits of {needed:amount}.
        gov.supply_changed
            The supply would have changed.
        gov.too_many_conditions
            The proposal has {count} conditions; at most 8 are allowed.
        gov.contradictory
            Two actions contradict each other: the module {module:word} is named twice.
        gov.contradictory
            Two actions contradict each other: proposal {proposal:proposal} is cancelled twice.
        gov.contradictory
            Two actions contradict each other: an upgrade is cancelled twice.
        gov.pause_duration
            A pause of {duration:duration} ms is not within 1...604800000.
        gov.not_queued
            Proposal {proposal:proposal} is not queued; it is {status:word}.
        gov.not_executable
            The execution of proposal {proposal:proposal} is not one that failed and may be tried
            again.
        gov.not_paused
            The module {module:word} is not paused.
        gov.condition_false
            The condition that the treasury has at least {treasuryAtLeast:amount} of asset
            {#:assetOfAmounts} does not hold.
        gov.condition_false
            The condition that the height is at most {heightAtMost:height} does not hold.
        gov.condition_false
            The condition that proposal {executed:proposal} is executed does not hold.
        gov.outflow_limit
            Spends of asset {#:assetOfAmounts} would come to {outflow:amount} in 30 days; the limit
            is {limit:amount}.
        gov.supply_broken
            The balances of asset {asset:asset} would no longer sum to its supply.
        gov.petition_closed
            Proposal {proposal:proposal} takes no such petition.
        gov.already_signed
            The petition to {kind:word} proposal {proposal:proposal} was signed by this account
            already.
        gov.paused
            The module {module:word} is paused until {until:deadline}.
        gov.tranche_count
            The stream has {count} tranches; 1 to 16 are allowed.
        gov.tranche_order
            The tranches are not in ascending order of their times.
        gov.stream_times
            A linear stream needs start ≤ cliff ≤ end and start < end.
        gov.stream_too_long
            A time of the stream lies more than ten years from now.
        gov.stream_ended
            All of the stream would be due at once.
        gov.stream_overflow
            The amounts of the stream sum to more than 64 bits hold.
        gov.unknown_stream
            There is no stream {stream:stream}.
        gov.duplicate_recall
            The stream {stream:stream} is recalled twice.
        gov.not_stream_recipient
            The stream {stream:stream} is another account's.
        gov.nothing_due
            Nothing of stream {stream:stream} is due; the next is due after {next:date} ms.
        gov.asset_name
            The name has not 1 to 64 bytes of plain text.
        gov.asset_symbol
            The symbol {symbol:text} is not valid.
        gov.asset_decimals
            The asset has {decimals} decimals; at most 9 are allowed.
        gov.asset_exists
            The symbol {symbol:text} is that of another asset.
        gov.asset_empty
            Nobody has anything of the asset, and nobody could mint it.
        gov.supply_overflow
            The supply of {symbol:text} would be above 9223372036854775807.
        gov.mint_native
            The native asset is not minted by proposals.
        gov.mint_forbidden
            Nobody may mint the asset {asset:asset}.
        gov.upgrade_name
            The name has not 1 to 64 bytes of plain text.
        gov.upgrade_without_version
            The upgrade has no version hash.
        gov.upgrade_window
            The window of epochs {first:epoch} to {last:epoch} is not one for epoch
            {current:epoch}: it begins and ends in order, ends in the future, begins at most 10000
            epochs ahead and has at most 1000.
        gov.upgrade_active
            The chain follows this version already.
        gov.upgrade_scheduled
            The upgrade to {version:version} is scheduled already.
        gov.upgrade_not_scheduled
            No upgrade to {version:version} is scheduled.
        gov.quorum_missed
            the quorum was not met
        gov.deposit_missed
            the deposit was not met
        gov.no_place
            no place became free
        gov.deposit_rose
            the deposit rose
        gov.by_proposer
            by the proposer
        gov.by_petition
            by petition
        gov.by_proposal
            by proposal {proposal:proposal}
        """)
}
