import Chain
import Cryptography

// The events whose JSON is more or less than their fields. The schema lists it under `json`.

extension EventJSON {
    /// Without the guardians, who are listed only so that indexes show them the event.
    init(_ event: AccountEvent, _ chain: ChainDescription, _ dates: DeadlineDates) {
        let owner = chain.text(event.account)
        self =
            switch event.step {
            case .created(let by): .accountCreated(account: owner, creator: chain.text(by))
            case .planned(let time):
                dates.tell(time) { .authorityPlanned(account: owner, at: $0, atMs: $1) }
            case .changed: .authorityChanged(account: owner)
            case .stopped: .changeStopped(account: owner)
            case .voted(let by): .recoveryVoted(account: owner, guardian: chain.text(by))
            case .agreed(let time):
                dates.tell(time) { .recoveryAgreed(account: owner, at: $0, atMs: $1) }
            case .granted(let key):
                .sessionGranted(account: owner, key: BytesJSON(key.bytes), kind: Name(key.kind))
            case .revoked(let key):
                .sessionRevoked(account: owner, key: BytesJSON(key.bytes), kind: Name(key.kind))
            }
    }

    init(
        parameterChanged id: ProposalID, _ name: String, _ from: ParameterValue,
        _ to: ParameterValue, _ chain: ChainDescription
    ) {
        self = .parameterChanged(
            proposal: id, name: name, from: ParameterValueJSON(from, ofParameter: name),
            to: ParameterValueJSON(to, ofParameter: name),
            fromText: chain.text(of: from, ParameterID(name: name)),
            toText: chain.text(of: to, ParameterID(name: name)))
    }

    init(dryRunChanged id: ProposalID, _ flags: DryRunFlags, _ chain: ChainDescription) {
        self = .dryRunChanged(proposal: id, flags: flags.names)
    }

    init(
        contractEmitted contract: Address, _ name: String, _ data: [UInt8],
        _ chain: ChainDescription
    ) {
        self.init(
            emittedBy: chain.text(contract), name: name, data: data, prefix: chain.addressPrefix)
    }

    init(tokenCreated id: AssetID, _ asset: Asset, _ creator: Address, _ chain: ChainDescription) {
        self = .tokenCreated(
            asset: id, symbol: asset.numbered(id).symbol, decimals: asset.decimals,
            creator: chain.text(creator))
    }

    init(
        streamClosed id: StreamID, _ manager: Address, _ recipient: Address, _ funds: AssetBalance,
        _ chain: ChainDescription
    ) {
        self = .streamClosed(
            stream: id, manager: chain.text(manager), recipient: chain.text(recipient),
            asset: funds.asset, returned: funds.amount)
    }

    init(commentPosted comment: ProposalComment, _ chain: ChainDescription) {
        self = .commentPosted(
            proposal: comment.header.proposal, number: Number(comment.header.number),
            author: chain.text(comment.header.author), text: comment.text)
    }

    init(revisionPublished revision: ProposalRevision, _ chain: ChainDescription) {
        self = .revisionPublished(
            proposal: revision.content.id, number: Number(revision.number),
            contentHash: revision.contentHash)
    }
}
