/// Every path of the HTTP interface.
public enum Routes {
    // MARK: The node

    public static let live = Route<String>(
        "/livez", "Whether the process answers.", mediaType: "text/plain")
    public static let ready = Route<ReadinessJSON>(
        "/readyz", "Whether the node is where the chain is.", [.verbose]
    ).or(ReadinessJSON.self, status: 503)
    public static let metrics = Route<String>(
        "/metrics", "What the node counts, in the text format of Prometheus.",
        mediaType: "text/plain")
    public static let openAPI = Route<AnyJSON>(
        "/v1/openapi.json", "This description of all paths.")
    public static let status = Route<StatusJSON>(
        "/v1/status", "Where the node stands, and whether the chain goes on.")
    public static let peers = Route<Page<PeerJSON>>(
        "/v1/peers", "The nodes that this one is connected to.", Parameter.page())
    public static let mempool = Route<MempoolJSON>(
        "/v1/mempool", "How full the node's pool is, and what fee gets in.")
    public static let gas = Route<GasJSON>(
        "/v1/gas", "What gas costs: the least, what the last blocks paid, and what gets in now.")

    // MARK: The chain

    public static let chain = Route<ChainJSON>.ofState(
        "/v1/chain", "What the genesis fixed, and all parameters.")
    public static let blocks = Route<Page<BlockHeadJSON>>(
        "/v1/blocks", "Blocks, the newest first.", Parameter.page())
    public static let block = Route<BlockJSON>(
        "/v1/blocks/:id", "One block.",
        [.text("id", "Its height, its hash, or `latest`.", format: "block")],
        problems: [.blockNotFound, .blockPruned])
    public static let events = Route<EventPageJSON>(
        "/v1/events", "What happened, the oldest first.",
        [.since] + Parameter.page("place"), problems: [.eventsPruned])
    /// Each event has a form of its own, by its topic.
    public static let stream = Route<AnyJSON>(
        "/v1/stream", "What happens, as server-sent events, for as long as the client listens.",
        [.topics, .since, .behind, .text("cursor", "The same as `since`.", format: "place")],
        mediaType: "text/event-stream", problems: [.tooManyStreams])
    public static let search = Route<SearchJSON>(
        "/v1/search", "What a word, a number, a hash or an address may stand for, the best first.",
        [.query])
    public static let epoch = Route<EpochJSON>.ofState(
        "/v1/epochs/:id", "The heights of an epoch.",
        [.text("id", "Its number, or `latest`.", format: "epoch")], problems: [.epochNotFound])
    public static let epochProof = Route<String>(
        "/v1/epochs/:id/proof", "The validators of an epoch and of those after it, with proofs.",
        [.number("id", "The number of the first one."), .epochs],
        mediaType: "application/octet-stream", problems: [.epochNotFound, .epochProofPruned])
    public static let genesis = Route<String>(
        "/v1/genesis", "The genesis in its canonical encoding, whose hash names the chain.",
        mediaType: "application/octet-stream")
    public static let upgrade = Route<UpgradeJSON>.ofState(
        "/v1/upgrade", "The protocol version, and who is ready for the next one.")

    // MARK: Transactions

    public static let transaction = Route<TransactionJSON>(
        "/v1/txs/:hash", "A transaction, with its receipt once it is final.",
        [.text("hash", "Its hash.", format: "hash")],
        problems: [
            .transactionNotFound, .transactionExpired, .transactionReplaced,
            .transactionSuperseded, .transactionDropped,
        ])
    public static let transactionStatus = Route<TransactionStatusJSON>(
        "/v1/txs/:hash/status", "The status of a transaction, by its hash.",
        [.text("hash", "Its hash.", format: "hash")])
    public static let statusOfCopies = Route<TransactionStatusJSON>(
        "/v1/txs/status", "The status of a transaction, whichever keys signed it.",
        body: BodyDescription(
            summary: "A transaction in BCS, signed or with an empty list of signatures.",
            isAlsoText: true), problems: [.malformedTransaction, .tooLarge])
    /// Without `wait=final` it answers with a hash.
    public static let submit = Route<TransactionJSON>(
        "/v1/txs", "Sends a transaction; the same one happens once, however often it comes.",
        [.wait, .timeout],
        body: BodyDescription(summary: "A signed transaction in BCS.", isAlsoText: true),
        problems: [
            .malformedTransaction, .tooLarge, .refusedTransaction, .noRoom, .tooManyWaiting,
            .transactionTimeout,
        ]
    ).or(HashJSON.self, status: 202)
    public static let submitBatch = Route<BatchJSON>(
        "/v1/txs/batch", "Sends many transactions, and tells what became of each.",
        body: BodyDescription(
            summary: "A list of signed transactions in BCS, of at most 1 MiB.", isAlsoText: false),
        problems: [.malformedBatch, .tooLarge])
    public static let simulate = Route<SimulationJSON>(
        "/v1/txs/simulate", "Tells what a transaction would do now; nothing is sent.",
        body: BodyDescription(
            summary: "A transaction in BCS, signed or with an empty list of signatures.",
            isAlsoText: true), problems: [.malformedTransaction, .tooLarge])
    public static let build = Route<BuildJSON>(
        "/v1/txs/build", "Makes the bytes to sign of what somebody wants to do; nothing is sent.",
        body: BodyDescription(IntentJSON.self, summary: "What to do, as JSON."),
        problems: [.malformedIntent, .tooLarge])

    // MARK: Accounts and assets

    public static let account = Route<AccountJSON>.ofState(
        "/v1/accounts/:address", "Balances, sequence and key of an account.", [.account])
    public static let balances = Route<Page<BalanceJSON>>.ofState(
        "/v1/accounts/:address/balances", "All balances of an account, however many.",
        [.account] + Parameter.page())
    public static let lanes = Route<Page<LaneJSON>>.ofState(
        "/v1/accounts/:address/lanes", "The lanes other than 0 that an account uses.",
        [.account] + Parameter.page())
    public static let accountStake = Route<AccountStakeJSON>.ofState(
        "/v1/accounts/:address/stake", "An account's stake, what it earned and what comes free.",
        [.account] + Parameter.page("holding"))
    public static let accountLosses = Route<Page<LossJSON>>.ofState(
        "/v1/accounts/:address/losses",
        "What slashes cut of an account's stake, as long as holders can return it.",
        [.account] + Parameter.page())
    public static let representatives = Route<RepresentationJSON>.ofState(
        "/v1/accounts/:address/representatives", "Who votes with an account's stake, by topic.",
        [.account])
    public static let history = Route<HistoryJSON>(
        "/v1/accounts/:address/history",
        "What an account did and what was done to it, the newest first.",
        [.account, .historyKind] + Parameter.page("place"))
    public static let accountVotes = Route<Page<AccountBallotJSON>>(
        "/v1/accounts/:address/votes", "What an account voted on and how, the newest first.",
        [.account] + Parameter.page())
    public static let keyAccounts = Route<Page<KeyAccountJSON>>(
        "/v1/keys/:key/accounts", "The rotated and multisig accounts that list a key as a signer.",
        [.key] + Parameter.page("address"))
    public static let treasury = Route<TreasuryJSON>.ofState(
        "/v1/treasury", "What the treasury has.")
    public static let supply = Route<Page<SupplyJSON>>.ofState(
        "/v1/supply", "How much there is of the first assets.", Parameter.page())
    public static let assets = Route<Page<AssetViewJSON>>.ofState(
        "/v1/assets", "All assets.", Parameter.page())
    public static let asset = Route<AssetViewJSON>.ofState(
        "/v1/assets/:asset", "One asset.", [.text("asset", "Its number or its symbol.")],
        problems: [.assetNotFound])
    public static let streams = Route<Page<StreamJSON>>.ofState(
        "/v1/streams", "Payments over time.",
        [.text("recipient", "Only those to this account.", format: "address")] + Parameter.page())
    public static let paymentStream = Route<StreamJSON>.ofState(
        "/v1/streams/:id", "One payment over time.", [.number("id", "Its number.")],
        problems: [.streamNotFound])

    // MARK: Contracts

    public static let contracts = Route<Page<ContractJSON>>.ofState(
        "/v1/contracts", "Contracts, in the order of their addresses.",
        [.text("code", "Only those with this code.", format: "hash")] + Parameter.page("address"))
    public static let contract = Route<ContractJSON>.ofState(
        "/v1/contracts/:address", "One contract with its methods.", [.account],
        problems: [.contractNotFound])
    public static let contractTable = Route<Page<StorageEntryJSON>>.ofState(
        "/v1/contracts/:address/tables/:table", "What a contract keeps in one of its tables.",
        [.account, .table] + Parameter.page("bytes"), problems: [.contractNotFound])
    public static let contractQuery = Route<QueryResultJSON>(
        "/v1/contracts/:address/query", "Runs a method of a contract and keeps nothing.",
        [.account],
        body: BodyDescription(ContractQueryJSON.self, summary: "The method and its arguments."),
        problems: [.contractNotFound, .methodNotFound, .malformedQuery, .tooLarge])
    public static let code = Route<CodeJSON>.ofState(
        "/v1/codes/:code", "An image that the chain has stored, with its methods.",
        [.text("code", "Its digest.", format: "hash")], problems: [.codeNotFound])

    // MARK: Stake

    public static let validators = Route<Page<ValidatorJSON>>.ofState(
        "/v1/validators", "Validators with stake, seat and uptime.", Parameter.page("address"))
    public static let validator = Route<ValidatorJSON>.ofState(
        "/v1/validators/:id", "One validator.", [.validator], problems: [.validatorNotFound])
    public static let uptime = Route<UptimeSeriesJSON>(
        "/v1/validators/:id/uptime", "What a validator did, epoch by epoch, the newest last.",
        [.validator] + Parameter.page(), problems: [.validatorNotFound])
    public static let offences = Route<Page<OffenceJSON>>.ofState(
        "/v1/offences", "What was proven of validators.", Parameter.page("key"))
    public static let staking = Route<StakingJSON>.ofState(
        "/v1/staking", "What is bonded, and what it earns.")
    public static let escrows = Route<Page<EscrowJSON>>.ofState(
        "/v1/staking/escrows", "Slashed stake that holders can return.", Parameter.page())
    public static let escrow = Route<EscrowJSON>.ofState(
        "/v1/staking/escrows/:id", "Slashed stake of one offence.", [.number("id", "Its number.")],
        problems: [.escrowNotFound])

    // MARK: Governance

    public static let kinds = Route<KindsJSON>.ofState(
        "/v1/gov/kinds", "What can be proposed, with the fields of each kind and its rules.")
    public static let parameters = Route<Page<ParameterJSON>>.ofState(
        "/v1/gov/params", "What holders may change, with its bounds.", Parameter.page())
    public static let parameter = Route<ParameterJSON>.ofState(
        "/v1/gov/params/:name", "One parameter.", [.text("name", "Its name.")],
        problems: [.parameterNotFound])
    public static let pauses = Route<Page<PauseJSON>>.ofState(
        "/v1/gov/pauses", "Modules that are paused.", Parameter.page())
    public static let proposals = Route<Page<ProposalJSON>>.ofState(
        "/v1/gov/proposals", "Proposals, the newest first.",
        [.status, .voter] + Parameter.page())
    public static let proposal = Route<ProposalJSON>.ofState(
        "/v1/gov/proposals/:id", "One proposal with its tally and what is missing.", [.proposal],
        problems: [.proposalNotFound])
    public static let votes = Route<Page<BallotJSON>>.ofState(
        "/v1/gov/proposals/:id/votes", "Who voted how.", [.proposal] + Parameter.page("address"),
        problems: [.proposalNotFound])
    /// It is there for every account, whether it voted or not.
    public static let weight = Route<WeightJSON>.ofState(
        "/v1/gov/proposals/:id/votes/:address",
        "An account's weight in a vote, and who votes with it.", [.proposal, .account],
        problems: [.proposalNotFound])
    public static let deposits = Route<Page<DepositorJSON>>.ofState(
        "/v1/gov/proposals/:id/deposits", "Who deposited how much.",
        [.proposal] + Parameter.page(), problems: [.proposalNotFound])
    public static let tally = Route<ProposalTallyJSON>.ofState(
        "/v1/gov/proposals/:id/tally", "The count of a vote, and what is missing to pass.",
        [.proposal], problems: [.proposalNotFound])
    public static let timeline = Route<TimelineJSON>.ofState(
        "/v1/gov/proposals/:id/timeline", "What became of a proposal, and what comes when.",
        [.proposal], problems: [.proposalNotFound])
    public static let dryRun = Route<DryRunJSON>.ofState(
        "/v1/gov/proposals/:id/dryrun", "What a proposal would do, value by value.",
        [.proposal, .now], problems: [.proposalNotFound, .dryRunNotFound])

    // MARK: Documents

    public static let documents = Route<Page<HeldDocumentJSON>>(
        "/v1/gov/proposals/:id/documents",
        "A proposal's documents, with what this node and its peers have of each.",
        [.proposal] + Parameter.page(), problems: [.proposalNotFound])
    public static let documentBytes = Route<DocumentBytesJSON>.ofState(
        "/v1/documents", "How many bytes the documents of all proposals have.")
    public static let document = Route<String>(
        "/v1/documents/:root/:length", "A document, as a download.", [.root, .length],
        mediaType: "application/octet-stream",
        problems: [.documentNotFound, .documentIncomplete, .documentRefused, .noRoomForDocument])
    public static let documentChunk = Route<DocumentJSON>(
        "/v1/documents/:root/:length/:index",
        "Gives the node a chunk of a document that the chain names.",
        [.root, .length, .number("index", "The chunk's place, from 0.")],
        body: BodyDescription(summary: "The chunk's bytes and siblings in BCS.", isAlsoText: false),
        method: .put,
        problems: [
            .malformedChunk, .tooLarge, .documentNotFound, .documentRefused, .wrongChunk,
            .noRoomForDocument,
        ])
}
