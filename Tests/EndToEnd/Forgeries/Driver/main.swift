// The Swift side of the protocol in libraries.py. It reads every state route and sends
// transactions through the library, and reports what the library calls verified.

import API
import AlthingClient
import Chain
import Codec
import Cryptography
import Foundation

struct World: Decodable {
    let url, genesisHash, secret, memberSecret, voterSecret, candidate: String
    let height: UInt64
    /// By the path segment that precedes them.
    let subjects: [String: [String]]
}

struct Outcome {
    var shown: any Encodable
    var mayOmit = false
}

typealias Operation = (name: String, run: @MainActor (NodeClient) async throws -> Outcome)

if CommandLine.arguments.dropFirst() == ["pay"] {
    try await PayingProgram.run()
    exit(0)
}

let description = ProcessInfo.processInfo.environment["WORLD"] ?? ""
let world = try JSONDecoder().decode(World.self, from: Data(description.utf8))
guard let genesisHash = Digest(hex: world.genesisHash) else {
    preconditionFailure("the genesis hash is hexadecimal")
}

// MARK: Reading

@MainActor func reads<Answer: ProvableResponse>(_ route: Route<Answer>) -> [Operation] {
    let path = route.description.path
    let segments = path.split(separator: "/").map(String.init)
    let names = zip(segments, segments.dropFirst()).filter { $1.hasPrefix(":") }
        .compactMap { kind, _ in world.subjects[kind]?.first }
    func read(_ node: NodeClient, at height: Height?) async throws -> Outcome {
        do {
            let response =
                switch names.count {
                case 0: try await node.verified(route, at: height)
                case 1: try await node.verified(route, names[0], at: height)
                default: try await node.verified(route, names[0], names[1], at: height)
                }
            return Outcome(shown: response.value, mayOmit: response.mayOmitItems)
        } catch NodeClientError.refused(let problem) where problem.status == 404 {
            return Outcome(shown: ["absent": problem.code])
        }
    }
    let newest: Operation = (
        path,
        { node in
            // A client can only refuse a state that is older than one it has seen.
            _ = try await node.verified(Routes.parameter, "consensus.blockInterval")
            return try await read(node, at: nil)
        }
    )
    return [newest, ("\(path)?at", { try await read($0, at: Height(world.height)) })]
}

let readings: [[Operation]] = [
    reads(Routes.chain), reads(Routes.epoch), reads(Routes.upgrade), reads(Routes.account),
    reads(Routes.balances), reads(Routes.lanes), reads(Routes.accountStake),
    reads(Routes.accountLosses), reads(Routes.representatives), reads(Routes.treasury),
    reads(Routes.supply), reads(Routes.assets), reads(Routes.asset), reads(Routes.treasuryLimits),
    reads(Routes.holders), reads(Routes.streams), reads(Routes.paymentStream),
    reads(Routes.community), reads(Routes.profile), reads(Routes.delegates),
    reads(Routes.invitations), reads(Routes.invitation), reads(Routes.committees),
    reads(Routes.committee), reads(Routes.committeeMotions), reads(Routes.accountMotions),
    reads(Routes.motion), reads(Routes.contracts), reads(Routes.contract),
    reads(Routes.contractTable), reads(Routes.code), reads(Routes.validators),
    reads(Routes.validator), reads(Routes.offences), reads(Routes.staking), reads(Routes.escrows),
    reads(Routes.escrow), reads(Routes.kinds), reads(Routes.parameters), reads(Routes.parameter),
    reads(Routes.pauses), reads(Routes.proposals), reads(Routes.proposal), reads(Routes.votes),
    reads(Routes.weight), reads(Routes.deposits), reads(Routes.tally), reads(Routes.timeline),
    reads(Routes.dryRun), reads(Routes.documentBytes),
]

// MARK: Sending

let feeLimit = Amount(1_000_000)

func key(_ secret: String) -> SigningKey { SigningKey(seed: [UInt8](hex: secret) ?? []) }

/// Only the receipt's proof is verified, not the response to the submission.
@MainActor func receipt(of hash: Digest, _ node: NodeClient) async throws -> Outcome {
    let proven = try await node.verifiedReceipt(of: hash)
    let place = "\(proven.header.height).\(proven.index)"
    return Outcome(shown: [proven.signed.encoded().hex, proven.receipt.encoded().hex, place])
}

/// Builds, signs and submits in separate steps.
@MainActor func sends(
    _ name: String, from secret: String, feePayer: String? = nil,
    _ action: @escaping @MainActor (NodeClient) async throws -> Action?
) -> Operation {
    (
        name,
        { node in
            guard let action = try await action(node) else { throw NodeClientError.unproven }
            let transaction = try await node.build(
                [action], from: Address(key(secret).publicKey),
                feePayer: feePayer.map { Address(key($0).publicKey) }, feeLimit: feeLimit)
            let signers = [secret, feePayer].compactMap { $0.map { SoftwareSigner(key($0)) } }
            let signed = try await node.sign(transaction, with: signers)
            _ = try await node.submit(signed)
            return try await receipt(of: signed.id, node)
        }
    )
}

let (payer, member, voter) = (world.secret, world.memberSecret, world.voterSecret)
let candidate = try Address(text: world.candidate)
let crew = try Address(text: world.subjects["committees"]?.first ?? "")
let payment = Action.transfer(to: candidate, asset: .native, amount: Amount(7))
let draft = ProposalDraft(title: "Tea", body: "", decisions: [], deposit: Amount(10_000_000))

let sendings: [Operation] = [
    (
        "send",
        { node in
            _ = try await node.send([payment], signedBy: key(payer), feeLimit: feeLimit)
            return Outcome(shown: "sent")
        }
    ),
    sends("transfer with a fee payer", from: payer, feePayer: member) { _ in payment },
    sends("propose", from: member) { _ in .propose(ProposalSubmission(draft)) },
    sends("vote", from: voter) {
        .vote(BallotWeights(abstain: 10_000), on: try await $0.verified(Routes.proposal, "7").value)
    },
    sends("rank", from: voter) {
        .rank(Ranking([2, 1, 3]), on: try await $0.verified(Routes.proposal, "2").value)
    },
    sends("elect", from: voter) {
        let election = try await $0.verified(Routes.proposal, "8").value
        return .elect([VoteShare(candidate, weight: 10_000)], in: election)
    },
    sends("openMotion", from: member) { _ in
        .openMotion(MotionContent(committee: crew, title: "Tea", actions: [payment]))
    },
    sends("approve", from: member) { .approve(try await $0.verified(Routes.motion, "1").value) },
    sends("reject", from: member) { .reject(try await $0.verified(Routes.motion, "3").value) },
    sends("execute", from: member) { .execute(try await $0.verified(Routes.motion, "4").value) },
]

// MARK: The protocol

func text(_ value: some Encodable) -> String { String(decoding: json(value), as: UTF8.self) }

func reply(_ line: String) { FileHandle.standardOutput.write(Data("\(line)\n".utf8)) }

let operations = readings.joined() + sendings
reply(text(operations.map(\.name)))
while let name = readLine(), let operation = operations.first(where: { $0.name == name }) {
    do {
        let outcome = try await operation.run(NodeClient(world.url, genesisHash: genesisHash))
        reply(#"{"shown":\#(text(outcome.shown)),"may_omit":\#(outcome.mayOmit)}"#)
    } catch {
        reply(text(["error": "\(error)"]))
    }
}
