// Uses each name that the last release's manual shows of the Swift library. Promises/check compiles
// this file, and nothing runs it.

import API
import AlthingClient
import Chain
import Cryptography
import LightClient
import Texts

typealias Types = (Mnemonic, SealedKey, StateKey, TransactionSigner)

func connect(to url: String, hash: Digest, checkpoint: Checkpoint) async throws -> [NodeClient] {
    let genesis = try await NodeClient.downloadGenesis(from: url, hash: hash) { _ in }
    let node = try NodeClient(url, genesis: Genesis(decoding: genesis.encoded()))
    let light = try LightClient(decoding: node.light.encoded())
    return [
        try await NodeClient(url, genesisHash: hash),
        try await NodeClient(url, genesisHash: hash, light: light),
        try await NodeClient(url, genesisHash: hash, checkpoint: checkpoint),
    ]
}

func read(from node: NodeClient, at height: Height) async throws -> Bool {
    _ = try await node.get(Routes.status)
    let _: ProposalJSON = try await node.verified(Routes.proposal, "7").value
    let past = try await node.verified(Routes.proposal, "7", at: height, maxAge: .seconds(600))
    return node.canVerify && past.mayOmitItems
}

func follow(_ node: NodeClient, from cursor: inout Cursor) async throws {
    for try await event in node.events(since: cursor) { cursor = event.first.cursor }
}

func pay(_ friend: Address, through node: NodeClient, key: borrowing SigningKey) async throws {
    let payment = Action.transfer(to: friend, asset: .native, amount: Amount(12_500_000))
    _ = try await node.send([payment], signedBy: key, feeLimit: Amount(1_000))
    _ = try await node.send(
        [payment], signedBy: key, feeLimit: Amount(1_000), onSigned: { (_: SignedTransaction) in })
    _ = try await node.prepare([payment], from: friend, lane: 1, feeLimit: Amount(1_000))
}

func governanceActions(
    submission: ProposalSubmission, proposal: ProposalJSON, ranking: Ranking,
    shares: [VoteShare<Address>], content: MotionContent, motion: MotionJSON
) -> [Action?] {
    [
        Action.propose(submission), Action.vote(BallotWeights(yes: 10_000), on: proposal),
        Action.rank(ranking, on: proposal), Action.elect(shares, in: proposal),
        Action.openMotion(content), Action.approve(motion), Action.reject(motion),
        Action.execute(motion),
    ]
}

struct DeviceSigner: TransactionSigner {
    let key: AccountKey
    let result: TransactionSignature

    func signature(for signBytes: [UInt8]) async throws -> TransactionSignature { result }
}

func signInSteps(
    _ ballot: Action, node: NodeClient, member: Address, signer: DeviceSigner, sponsor: Address,
    sponsorKey: consuming SigningKey
) async throws -> Bool {
    let transaction: Transaction = try await node.build(
        [ballot], from: member, lane: 1, feePayer: sponsor, feeLimit: Amount(1_000))
    _ = try await node.simulate(transaction)
    let signed = try await node.sign(transaction, with: [signer, SoftwareSigner(sponsorKey)])
    try await node.broadcast(signed)
    do { _ = try await node.submit(signed) } catch NodeClientError.unproven {}
    guard let hash = try await node.status(of: transaction).hash else { return false }
    return try await node.verifiedReceipt(of: hash).rulesOut(transaction)
}
