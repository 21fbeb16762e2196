extension Sentences {
    /// The part of `ofLedger` about keys, guardians and session keys.
    static let ofAccounts = """
        account.signers
            The new signer set is invalid, or the transaction changes the signers twice.
            - List 1 to 16 distinct keys in ascending order, whose weights reach the threshold.
        account.passkeys_alone
            The account would depend on a passkey, which is lost if its domain goes away.
            - Add other keys that reach the threshold without it, or add guardians.
        account.guardians
            Guardians must be 2 to 8 other accounts that can sign, with a majority threshold.
            - List them in ascending order, with a delay of 1 to 30 days.
        account.not_guardian
            The sender is not a guardian of {account}.
            - `althing account show ACCOUNT` lists its guardians.
        account.exists
            The account {account} already exists.
            - Send it in another lane.
        account.rights_changed
            The transaction was signed for version {signed} of the account's keys and guardians;
            the current version is {current}.
            - Review them with `althing account show ACCOUNT`, then create a new transaction.
        account.rights_version_missing
            This account accepts a change of rights only with the rights version that was reviewed.
            - Create the transaction again with a current client, or set its `rightsVersion`.
        account.session
            A session key needs a permission, a future expiry and its own lane, and cannot also be a
            signer.
            - An account can have 8 session keys, each with limits for up to 4 assets.
        account.no_session
            The account has no such session key.
            - `althing account show ACCOUNT` lists its session keys.
        account.session_ended
            The session key expired on {until}.
            - The account's signers can grant it again.
        account.not_allowed
            The session key may not do this: {action}.
            - The account's signers can do it.
        account.not_allowed
            The session key can sign only in lane {lane}.
            - Send it in that lane.
        account.daily_limit
            The session key has {left} left for today, and this needs {needed} including fees.
            - The day ends at midnight UTC. The account's signers can grant the key more.

        """
}
