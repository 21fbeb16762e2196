extension Sentences {
    /// The part of `ofLedger` about keys, guardians and session keys.
    static let ofAccounts = """
        account.signers
            The new signers are not well formed, or the transaction changes them twice.
            - Name 1 to 16 different keys in ascending order, whose weights reach the threshold.
        account.passkeys_alone
            The account would depend on a passkey, which works on one domain only and ends with it.
            - Add other keys that reach the threshold by themselves, or name guardians.
        account.guardians
            Guardians are 2 to 8 other accounts that can sign, of which more than half must agree.
            - Name them in ascending order, with a delay of 1 to 30 days.
        account.not_guardian
            The sender is no guardian of {account}.
            - `althing account show ACCOUNT` lists its guardians.
        account.exists
            The account {account}, which this would create, is there already.
            - Send it in another lane.
        account.rights_changed
            The transaction was signed for version {signed} of the account's keys and guardians;
            the current version is {current}.
            - Review them with `althing account show ACCOUNT`, then create a new transaction.
        account.rights_version_missing
            This account accepts a change of rights only with the rights version that was reviewed.
            - Create the transaction again with a current client, or set its `rightsVersion`.
        account.session
            A session key needs a permission, an end to come and a lane of its own; it is no signer.
            - An account has at most 8 of them, each with sums for at most 4 assets.
        account.no_session
            The account has no such session key.
            - `althing account show ACCOUNT` lists those that it has.
        account.session_ended
            The session key ended on {until}.
            - The account's signers can grant it again.
        account.not_allowed
            The session key may not do this: {action}.
            - The account's signers can do it.
        account.not_allowed
            The session key signs in lane {lane} alone.
            - Send it in that lane.
        account.daily_limit
            The session key has {left} left for today, and this takes {needed}, fees counted.
            - The day ends at midnight UTC. The account's signers can grant the key more.

        """
}
