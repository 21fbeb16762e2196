import Chain

extension Sentences {
    /// For what a node and its pool refuse or let go of by themselves. No block has these reasons.
    public static let ofNode = SentenceTable(
        """
        tx.known
            The node already has this transaction.
            - Check its status by its hash.
        tx.sequence_too_low
            The sequence was used already; the next one is {expected}.
            - This very transaction may have used it. Check the history, or you may pay twice.
        tx.sequence_too_far
            The sequence is too far ahead; the next one is {expected}.
            - Submit the transactions with earlier sequences first.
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
            The peer has used its share of the mempool.
            - Raise the maximum fee, or wait.
        pool.replacement_underpriced
            A transaction with this sequence is pending; a replacement must offer 12.5 % more.
            - Raise the maximum fee by an eighth.
        pool.full
            The mempool is full of transactions with higher fees.
            - Raise the maximum fee, or wait.
        pool.busy
            Too many transactions are being checked.
            - Send it again in a moment.
        tx.expired
            The transaction was valid until height {validUntil} and was not included in a block.
            - It was not executed; create a new transaction.
        tx.wrong_signers
            The keys of {changed} changed while the transaction was pending, so it was dropped.
            - Reuse its lane and sequence when you sign again, so that only one copy can execute.
        tx.replaced
            It was replaced by {other}, which has the same sequence and a higher fee.
            - Only one of the two can execute; check the status of the other one.
        tx.superseded
            The transaction {other}, which has the same sequence, was finalized instead.
            - Only one of the two can execute; check the status of the other one.
        tx.dropped cause=missingSequence
            The node dropped the transaction: the earlier sequence {sequence} is missing.
            - Submit the missing transaction, then resubmit this one; each executes only once.
        tx.dropped cause=outbid
            The node dropped the transaction: the mempool was full, and others had priority.
            - Resubmit the same transaction; it cannot execute twice.
        tx.dropped cause=waitedTooLong
            The node dropped the transaction: it was not included within {blocks} blocks.
            - Resubmit the same transaction; it cannot execute twice.
        tx.dropped cause=notExecutable
            The node dropped the transaction: it could not be executed.
            - Resubmit the same transaction to retry or see the error; it cannot execute twice.
        node.stopping
            The node is shutting down.
            - Send it to another node.
        node.halted
            The node has been in a safety halt since epoch {epoch}.
            - Send it to another node.
        node.halt_height
            The node has stopped at its configured halt height, block {number}.
            - Send it to another node, or wait until the chain resumes.
        node.broken_invariant
            The node ran into a ledger bug with this transaction, and did not execute it.
            - Report it privately to the node's operator, whose log has the details.
        node.outdated
            The chain runs protocol version {number}, which this node does not support.
            - Send it to another node.
        """)
}
