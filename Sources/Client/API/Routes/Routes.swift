/// Every path of the HTTP interface.
public enum Routes {
    // MARK: The node

    public static let live = Route<String>(
        "/livez", "Liveness probe.", mediaType: "text/plain")
    public static let ready = Route<ReadinessJSON>(
        "/readyz", "Readiness probe: whether the node is in sync.", [.verbose]
    ).or(ReadinessJSON.self, status: 503)
    public static let health = Route<HealthJSON>(
        "/healthz", "Health probe: whether the validator is voting, and if not, why."
    ).or(HealthJSON.self, status: 503)
    public static let metrics = Route<String>(
        "/metrics", "Prometheus metrics.",
        mediaType: "text/plain")
    public static let openAPI = Route<AnyJSON>(
        "/v1/openapi.json", "This OpenAPI description.")
    public static let status = Route<StatusJSON>(
        "/v1/status", "Node status and chain progress.")
    public static let peers = Route<Page<PeerJSON>>(
        "/v1/peers", "Connected peers.", Parameter.page())
    public static let mempool = Route<MempoolJSON>(
        "/v1/mempool", "Mempool usage and the fee required for admission.")
    public static let gas = Route<GasJSON>(
        "/v1/gas", "Minimum, recent and currently required gas prices.")

    // MARK: The chain

    public static let chain = Route<ChainJSON>.ofState(
        "/v1/chain", "Genesis constants and current parameters.")
    public static let blocks = Route<Page<BlockHeadJSON>>(
        "/v1/blocks", "Blocks, newest first.", Parameter.page())
    public static let blockRange = Route<Page<BlockContentsJSON>>(
        "/v1/blocks/range", "Blocks with their transactions and receipts, oldest first.",
        [
            .number("from", "First height (default: the oldest that the node has)."),
            .number("to", "Last height (default: the latest)."),
        ] + Parameter.page(), problems: [.blockPruned])
    public static let block = Route<BlockJSON>(
        "/v1/blocks/:id", "One block.",
        [.text("id", "Height, hash or `latest`.", format: "block")],
        problems: [.blockNotFound, .blockPruned])
    public static let events = Route<EventPageJSON>(
        "/v1/events", "Events, oldest first.",
        [.since] + Parameter.eventFilters + Parameter.page("place"), problems: [.eventsPruned])
    /// Each event has a form of its own, by its topic.
    public static let stream = Route<AnyJSON>(
        "/v1/stream", "Live updates as server-sent events.",
        [.topics, .since, .behind, .text("cursor", "The same as `since`.", format: "place")]
            + Parameter.eventFilters,
        mediaType: "text/event-stream", problems: [.tooManyStreams])
    public static let search = Route<SearchJSON>(
        "/v1/search", "Search by name, number, hash or address, best match first.",
        [.query])
    public static let epoch = Route<EpochJSON>.ofState(
        "/v1/epochs/:id", "An epoch's height range.",
        [.text("id", "Epoch number, or `latest`.", format: "epoch")], problems: [.epochNotFound])
    public static let epochProof = Route<String>(
        "/v1/epochs/:id/proof", "Validator sets from an epoch onward, with proofs.",
        [.number("id", "First epoch to return."), .epochs],
        mediaType: "application/octet-stream", problems: [.epochNotFound, .epochProofPruned])
    public static let genesis = Route<String>(
        "/v1/genesis", "The canonically encoded genesis, whose hash identifies the chain.",
        mediaType: "application/octet-stream")
    public static let restarts = Route<RestartsJSON>(
        "/v1/restarts", "The chains that this one continues after a restart.")
    public static let restartAccount = Route<RestartAccountJSON>(
        "/v1/restarts/:genesis/accounts/:address",
        "An account's sequences in the last state of a chain that this one continues.",
        [.text("genesis", "The earlier chain's genesis hash.", format: "hash"), .account],
        problems: [.statePruned])
    public static let upgrade = Route<UpgradeJSON>.ofState(
        "/v1/upgrade", "Protocol version and upgrade readiness.")
    public static let upgradePreview = Route<UpgradePreviewJSON>(
        "/v1/upgrades/:version", "What a protocol version changes, including shifts of power.",
        [.text("version", "Version hash.", format: "hash")])

    // MARK: Transactions

    public static let transaction = Route<TransactionJSON>(
        "/v1/txs/:hash", "A transaction, with its receipt once it is final.",
        [.text("hash", "Transaction hash.", format: "hash")],
        problems: [
            .transactionNotFound, .transactionExpired, .transactionReplaced,
            .transactionSuperseded, .transactionDropped,
        ])
    public static let transactionStatus = Route<TransactionStatusJSON>(
        "/v1/txs/:hash/status", "The status of a transaction, by its hash.",
        [.text("hash", "Transaction hash.", format: "hash")])
    public static let receiptProof = Route<ReceiptProofJSON>(
        "/v1/txs/:hash/proof", "A finalized transaction and its receipt, with their proof.",
        [.text("hash", "Transaction hash.", format: "hash")], problems: [.transactionNotFound])
    public static let statusOfCopies = Route<TransactionStatusJSON>(
        "/v1/txs/status", "The status of a transaction, whichever keys signed it.",
        body: BodyDescription(
            summary: "A transaction in BCS, signed or with an empty list of signatures.",
            isAlsoText: true), problems: [.malformedTransaction, .tooLarge])
    /// Without `wait=final` it answers with a hash.
    public static let submit = Route<TransactionJSON>(
        "/v1/txs", "Broadcast a transaction. Resubmitting it is safe.",
        [.wait, .timeout],
        body: BodyDescription(summary: "A signed transaction in BCS.", isAlsoText: true),
        problems: [
            .malformedTransaction, .tooLarge, .refusedTransaction, .noRoom, .tooManyWaiting,
            .transactionTimeout,
        ]
    ).or(HashJSON.self, status: 202)
    public static let submitBatch = Route<BatchJSON>(
        "/v1/txs/batch", "Broadcast a batch of transactions, with a result for each.",
        body: BodyDescription(
            summary: "A list of signed transactions in BCS, of at most 1 MiB.", isAlsoText: false),
        problems: [.malformedBatch, .tooLarge])
    public static let simulate = Route<SimulationJSON>(
        "/v1/txs/simulate", "Simulate a transaction without broadcasting it.",
        body: BodyDescription(
            summary: "A transaction in BCS, signed or with an empty list of signatures.",
            isAlsoText: true), problems: [.malformedTransaction, .tooLarge])
    public static let build = Route<BuildJSON>(
        "/v1/txs/build", "Build an unsigned transaction from JSON.",
        body: BodyDescription(IntentJSON.self, summary: "The sender and actions, as JSON."),
        problems: [.malformedIntent, .tooLarge])

    // MARK: Accounts and assets

    public static let account = Route<AccountJSON>.ofState(
        "/v1/accounts/:address", "An account's balances, sequence and keys.", [.account])
    public static let balances = Route<Page<BalanceJSON>>.ofState(
        "/v1/accounts/:address/balances", "All balances of an account, paginated.",
        [.account] + Parameter.page())
    public static let lanes = Route<Page<LaneJSON>>.ofState(
        "/v1/accounts/:address/lanes", "An account's active lanes, other than lane 0.",
        [.account] + Parameter.page())
    public static let accountStake = Route<AccountStakeJSON>.ofState(
        "/v1/accounts/:address/stake", "An account's delegations, rewards and unbonding stake.",
        [.account] + Parameter.page("holding"))
    public static let accountLosses = Route<Page<LossJSON>>.ofState(
        "/v1/accounts/:address/losses",
        "An account's slashed stake that governance can still refund.",
        [.account] + Parameter.page())
    public static let representatives = Route<RepresentationJSON>.ofState(
        "/v1/accounts/:address/representatives", "An account's representatives, by topic.",
        [.account])
    public static let history = Route<HistoryJSON>(
        "/v1/accounts/:address/history",
        "An account's history, newest first.",
        [.account, .historyKind] + Parameter.page("place"))
    public static let accountVotes = Route<Page<AccountBallotJSON>>(
        "/v1/accounts/:address/votes", "An account's voting record, newest first.",
        [.account] + Parameter.page())
    public static let keyAccounts = Route<Page<KeyAccountJSON>>(
        "/v1/keys/:key/accounts", "The rotated and multisig accounts that list a key as a signer.",
        [.key] + Parameter.page("address"))
    public static let formerKeys = Route<Page<FormerKeyJSON>>(
        "/v1/accounts/:address/former-keys",
        "The multisigs that still accept a key which an account has replaced.",
        [.account] + Parameter.page("address"))
    public static let treasury = Route<TreasuryJSON>.ofState(
        "/v1/treasury", "Treasury balances.")
    public static let supply = Route<Page<SupplyJSON>>.ofState(
        "/v1/supply", "Total supply of the first assets, by ID.", Parameter.page())
    public static let assets = Route<Page<AssetViewJSON>>.ofState(
        "/v1/assets", "All assets.", Parameter.page())
    public static let asset = Route<AssetViewJSON>.ofState(
        "/v1/assets/:asset", "One asset.", [.text("asset", "Asset ID or symbol.")],
        problems: [.assetNotFound])
    public static let statement = Route<StatementJSON>(
        "/v1/accounts/:address/statement",
        "An account's opening balance, movements and closing balance.",
        [.account] + Parameter.statement,
        problems: [.assetNotFound, .blockNotFound, .statePruned])
    public static let treasuryStatement = Route<StatementJSON>(
        "/v1/treasury/statement",
        "The consolidated statement of the treasury and the streams that it funded.",
        Parameter.statement, problems: [.assetNotFound, .blockNotFound])
    public static let treasuryReport = Route<TreasuryReportJSON>(
        "/v1/treasury/report", "The consolidated statement's totals by category, month and budget.",
        Parameter.report, problems: [.assetNotFound, .blockNotFound])
    public static let balanceSheet = Route<BalanceSheetJSON>(
        "/v1/balances", "The balances of all accounts after a block.",
        [.number("height", "0 for genesis (default: the latest block).")]
            + Parameter.page("balance-cursor"),
        problems: [.blockNotFound, .statePruned])
    public static let treasuryDays = Route<Page<TreasuryDayJSON>>(
        "/v1/treasury/days", "The treasury's income, spending and balance by day, newest first.",
        [.asset] + Parameter.page(), problems: [.assetNotFound])
    public static let treasuryLimits = Route<Page<OutflowLimitJSON>>.ofState(
        "/v1/treasury/limits", "The treasury's outflow limits, and how much of each is used.",
        [.asset] + Parameter.page(), problems: [.assetNotFound])
    public static let holders = Route<Page<HolderJSON>>.ofState(
        "/v1/assets/:asset/holders", "The accounts that hold or stake an asset.",
        [.text("asset", "Asset ID or symbol.")] + Parameter.page("address"),
        problems: [.assetNotFound])
    public static let streams = Route<Page<StreamJSON>>.ofState(
        "/v1/streams", "Treasury payment streams.",
        [.text("recipient", "Filter by recipient or manager.", format: "address")]
            + Parameter.page())
    public static let paymentStream = Route<StreamJSON>.ofState(
        "/v1/streams/:id", "One payment stream.", [.number("id", "The numeric ID.")],
        problems: [.streamNotFound])

    // MARK: Community

    public static let community = Route<PublicProfileJSON>.ofState(
        "/v1/community", "The community's name, statement and link.")
    public static let profile = Route<PublicProfileJSON>.ofState(
        "/v1/accounts/:address/profile", "An account's self-declared profile.", [.account])
    public static let labels = Route<LabelsJSON>(
        "/v1/labels", "The profile names or purposes of up to 50 accounts.",
        [
            .text("accounts", "Comma-separated addresses.", format: "addresses"),
            .text("streams", "Comma-separated stream IDs.", format: "numbers"),
        ])
    public static let delegates = Route<Page<DelegateJSON>>.ofState(
        "/v1/delegates", "Accounts with a profile or delegated votes; at most 20 per page.",
        Parameter.page("address"))
    public static let invitations = Route<Page<InvitationJSON>>.ofState(
        "/v1/accounts/:address/invitations", "The open invitations that an account has funded.",
        [.account] + Parameter.page("hash"))
    public static let invitation = Route<InvitationJSON>.ofState(
        "/v1/accounts/:address/invitations/:key", "One open invitation.",
        [.account, .text("key", "The invitation's public key.", format: "hash")],
        problems: [.invitationNotFound])

    // MARK: Committees

    public static let committees = Route<Page<CommitteeJSON>>.ofState(
        "/v1/committees", "Committees, ordered by address.",
        [
            .text("member", "Filter by member; active memberships come first.", format: "address"),
            .elected,
        ] + Parameter.page("address"))
    public static let committee = Route<CommitteeJSON>.ofState(
        "/v1/committees/:address", "One committee.", [.account], problems: [.committeeNotFound])
    public static let committeeMotions = Route<Page<MotionJSON>>.ofState(
        "/v1/committees/:address/motions",
        "A committee's open and recently ended motions, newest first.",
        [.account, .motionStatus, .archived] + Parameter.page(), problems: [.committeeNotFound])
    public static let accountMotions = Route<Page<MotionJSON>>.ofState(
        "/v1/accounts/:address/motions",
        "The open motions of an account's active memberships, newest first.",
        [.account] + Parameter.page())
    public static let waitingMotions = Route<Page<WaitingMotionJSON>>(
        "/v1/motions",
        "The elected committees' motions that have a wait, newest first.",
        Parameter.page())
    public static let motion = Route<MotionJSON>.ofState(
        "/v1/motions/:id", "One motion, with its actions and valid votes.", [.motion],
        problems: [.motionNotFound])
    public static let motionDryRun = Route<MotionDryRunJSON>(
        "/v1/motions/:id/dry-run", "Simulate a motion as if it had enough approvals.",
        [
            .motion,
            .text("executor", "The executing member (default: the author).", format: "address"),
            .afterWait,
        ], problems: [.motionNotFound])
    public static let motionDraftDryRun = Route<MotionDryRunJSON>(
        "/v1/motions/dry-run", "Simulate a motion before opening it.",
        [.text("executor", "The executing member; required with a BCS body.", format: "address")],
        body: BodyDescription(
            MotionDraftJSON.self, summary: "The motion and its executor, or its content in BCS.",
            isAlsoBinary: true),
        problems: [.malformedIntent, .tooLarge])

    // MARK: Contracts

    public static let contracts = Route<Page<ContractJSON>>.ofState(
        "/v1/contracts", "Smart contracts, ordered by address.",
        [.text("code", "Filter by code digest.", format: "hash")] + Parameter.page("address"))
    public static let contract = Route<ContractJSON>.ofState(
        "/v1/contracts/:address", "One contract with its methods.", [.account],
        problems: [.contractNotFound])
    public static let contractTable = Route<Page<StorageEntryJSON>>.ofState(
        "/v1/contracts/:address/tables/:table", "The entries of a contract's storage table.",
        [.account, .table] + Parameter.page("bytes"), problems: [.contractNotFound])
    public static let contractQuery = Route<QueryResultJSON>(
        "/v1/contracts/:address/query", "Query a contract: run a method without changing state.",
        [.account],
        body: BodyDescription(ContractQueryJSON.self, summary: "The method and its arguments."),
        problems: [.contractNotFound, .methodNotFound, .malformedQuery, .tooLarge])
    public static let code = Route<CodeJSON>.ofState(
        "/v1/codes/:code", "Stored contract code and its methods.",
        [.text("code", "Code digest.", format: "hash")], problems: [.codeNotFound])

    // MARK: Stake

    public static let validators = Route<Page<ValidatorJSON>>.ofState(
        "/v1/validators", "Validators with stake, seat and uptime.", Parameter.page("address"))
    public static let validator = Route<ValidatorJSON>.ofState(
        "/v1/validators/:id", "One validator.", [.validator], problems: [.validatorNotFound])
    public static let uptime = Route<UptimeSeriesJSON>(
        "/v1/validators/:id/uptime", "A validator's performance per epoch, oldest first.",
        [.validator] + Parameter.page(), problems: [.validatorNotFound])
    public static let offences = Route<Page<OffenceJSON>>.ofState(
        "/v1/offences", "Double-signing evidence.", Parameter.page("key"))
    public static let staking = Route<StakingJSON>.ofState(
        "/v1/staking", "Total bonded stake and reward rates.")
    public static let escrows = Route<Page<EscrowJSON>>.ofState(
        "/v1/staking/escrows", "Slashed stake that governance can refund.", Parameter.page())
    public static let escrow = Route<EscrowJSON>.ofState(
        "/v1/staking/escrows/:id", "Slashed stake of one offence.",
        [.number("id", "The numeric ID.")],
        problems: [.escrowNotFound])

    // MARK: Governance

    public static let kinds = Route<KindsJSON>.ofState(
        "/v1/gov/kinds", "Proposal kinds, with their fields and rules.")
    public static let parameters = Route<Page<ParameterJSON>>.ofState(
        "/v1/gov/params", "Governance parameters and their bounds.", Parameter.page())
    public static let parameter = Route<ParameterJSON>.ofState(
        "/v1/gov/params/:name", "One parameter.", [.text("name", "Parameter name.")],
        problems: [.parameterNotFound])
    public static let pauses = Route<Page<PauseJSON>>.ofState(
        "/v1/gov/pauses", "Paused modules.", Parameter.page())
    public static let openingDelay = Route<OpeningDelayJSON>(
        "/v1/gov/opening-delay", "When a new chain's votes can open, and whom early votes omit.",
        [.number("proposal", "Also report whether this proposal's vote is early.")],
        problems: [.proposalNotFound])
    public static let proposals = Route<Page<ProposalJSON>>.ofState(
        "/v1/gov/proposals", "Proposals, newest first.",
        [.status, .voter] + Parameter.page())
    public static let proposal = Route<ProposalJSON>.ofState(
        "/v1/gov/proposals/:id", "One proposal, with its tally and unmet thresholds.", [.proposal],
        problems: [.proposalNotFound])
    public static let votes = Route<Page<BallotJSON>>.ofState(
        "/v1/gov/proposals/:id/votes", "A proposal's ballots.",
        [.proposal] + Parameter.page("address"),
        problems: [.proposalNotFound])
    /// It is there for every account, whether it voted or not.
    public static let weight = Route<WeightJSON>.ofState(
        "/v1/gov/proposals/:id/votes/:address",
        "An account's voting power on a proposal, including delegated votes.",
        [.proposal, .account],
        problems: [.proposalNotFound])
    public static let deposits = Route<Page<DepositorJSON>>.ofState(
        "/v1/gov/proposals/:id/deposits", "A proposal's deposits.",
        [.proposal] + Parameter.page(), problems: [.proposalNotFound])
    public static let tally = Route<ProposalTallyJSON>.ofState(
        "/v1/gov/proposals/:id/tally", "A proposal's tally and unmet thresholds.",
        [.proposal], problems: [.proposalNotFound])
    public static let timeline = Route<TimelineJSON>.ofState(
        "/v1/gov/proposals/:id/timeline", "A proposal's past and upcoming steps.",
        [.proposal], problems: [.proposalNotFound])
    public static let dryRun = Route<DryRunJSON>.ofState(
        "/v1/gov/proposals/:id/dryrun", "A proposal's simulated state changes.",
        [.proposal, .now, .option], problems: [.proposalNotFound, .dryRunNotFound])
    public static let proposalWarnings = Route<ProposalWarningsJSON>(
        "/v1/gov/proposals/:id/warnings", "Competing proposals, and other reasons for caution.",
        [.proposal], problems: [.proposalNotFound])
    public static let feed = Route<String>(
        "/v1/gov/feed.atom", "Recent proposal updates as an Atom feed.", [.subscriber],
        mediaType: "application/atom+xml")
    public static let calendar = Route<String>(
        "/v1/gov/calendar.ics", "Upcoming proposal deadlines as a calendar.", [.subscriber],
        mediaType: "text/calendar")
    public static let comments = Route<Page<CommentJSON>>(
        "/v1/gov/proposals/:id/comments", "The comments that the node has, newest first.",
        [.proposal] + Parameter.page(), problems: [.proposalNotFound])
    public static let revisions = Route<Page<RevisionJSON>>(
        "/v1/gov/proposals/:id/revisions", "The revisions that the node has, newest first.",
        [.proposal] + Parameter.page(), problems: [.proposalNotFound])

    // MARK: Documents

    public static let documents = Route<Page<HeldDocumentJSON>>(
        "/v1/gov/proposals/:id/documents",
        "A proposal's documents and their availability.",
        [.proposal] + Parameter.page(), problems: [.proposalNotFound])
    public static let documentBytes = Route<DocumentBytesJSON>.ofState(
        "/v1/documents", "Total size of all proposal documents.")
    public static let document = Route<String>(
        "/v1/documents/:root/:length", "Download a document.", [.root, .length],
        mediaType: "application/octet-stream",
        problems: [.documentNotFound, .documentIncomplete, .documentRefused, .noRoomForDocument])
    public static let documentChunk = Route<DocumentJSON>(
        "/v1/documents/:root/:length/:index",
        "Upload a chunk of a proposal's document.",
        [.root, .length, .number("index", "Chunk index, from 0.")],
        body: BodyDescription(summary: "The chunk's bytes and siblings in BCS.", isAlsoText: false),
        method: .put,
        problems: [
            .malformedChunk, .tooLarge, .documentNotFound, .documentRefused, .wrongChunk,
            .noRoomForDocument,
        ])
}
