import Chain

extension Sentences {
    /// For what a node and its pool refuse or let go of by themselves. No block has these reasons.
    public static let ofNode = SentenceTable(
        """
        tx.known
            The transaction is known.
            - Ask for its fate by its hash.
        tx.sequence_too_low
            The sequence was used already; the next one is {expected}.
            - This very transaction may have used it. Check the history, or you may pay twice.
        tx.sequence_too_far
            The sequence is too far ahead; the next one is {expected}.
            - Send the transactions before it first.
        pool.lane_full
            The lane has {limit} transactions waiting.
            - Wait for some to be included, or use another lane.
        pool.fees_exceed_balance
            The fee payer's balance does not cover the maximum fees of all its pending transactions.
            - Wait for them to be included, lower the fee, or fund the account.
        pool.account_full
            The account has {limit} transactions waiting.
            - Wait for some to be included, or use another lane.
        pool.source_full
            The peer has used its share of the pool.
            - Offer more, or wait.
        pool.replacement_underpriced
            A transaction with this sequence waits; a replacement must offer 12.5 % more.
            - Raise the maximum fee by an eighth.
        pool.full
            The pool is full of transactions that offer more.
            - Offer more, or wait.
        pool.busy
            Too many transactions are being checked.
            - Send it again in a moment.
        tx.expired
            The transaction was valid until height {validUntil} and is in no block.
            - Nothing of it happened; sign a new one.
        tx.wrong_signers
            The keys of {changed} have changed while the transaction waited, and it is in no block.
            - Send it anew in its lane with its sequence: then only one of the two can ever happen.
        tx.replaced
            The transaction {other}, which has the same sequence, offers more and took its place.
            - Only one of the two can happen; ask for the fate of the other one.
        tx.superseded
            The transaction {other}, which has the same sequence, is final in its place.
            - Only one of the two can happen; ask for the fate of the other one.
        tx.dropped cause=missingSequence
            The node has let go of the transaction: sequence {sequence}, which goes before it, is
            missing.
            - Send the missing one, then the same transaction again; each happens once.
        tx.dropped cause=outbid
            The node has let go of the transaction: its pool was full, and others went before it.
            - Send the same transaction again; it happens once, however often it is sent.
        tx.dropped cause=waitedTooLong
            The node has let go of the transaction: it was in none of {blocks} blocks.
            - Send the same transaction again; it happens once, however often it is sent.
        tx.dropped cause=notExecutable
            The node has let go of the transaction: it could not be executed when it was tried.
            - Send the same transaction again: it happens once, or the answer says what is wrong.
        node.stopping
            The node stops.
            - Send it to another node.
        node.halted
            The node takes part in nothing since a safety halt in epoch {epoch}.
            - Send it to another node.
        node.outdated
            The chain follows version {number}, which this node does not know.
            - Send it to another node.
        """)
}
