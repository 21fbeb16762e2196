import API
import ArgumentParser
import Chain
import Cryptography
import Foundation
import GenesisTool
import Terminal

extension ValidatorCommand {
    struct RotateKey: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "rotate-key",
            abstract: "Give a validator a new consensus key.",
            discussion: """
                The new key waits in the home beside the old one, which votes until the sets that \
                know it are over. The node has both and changes over by itself: it neither stops \
                nor misses a vote.

                Example:
                  althing validator rotate-key --node-home ~/v5 --from olga
                """)

        @OptionGroup var node: NodeHomeOptions
        @OptionGroup var options: WriteOptions

        func run() async throws {
            let desk = try await StakeDesk(options, isForOne: true)
            let own = try desk.ownValidator()
            let proven = try provenKey(try desk.chain.address(own.operator), desk)
            guard proven.key != own.publicKey else {
                throw CommandError(
                    "validator.key_waits", "the key was rotated to \(proven.key) already",
                    hint: "switch to it first: "
                        + NextCommand.text([
                            "validator", "switch-key", "--node-home",
                            node.proof == nil ? node.home(options).path : "HOME",
                        ]), exit: .refused)
            }
            try await desk.send(
                .rotateKey(proven),
                summary: "give the validator \(printable(own.moniker)) a new key",
                effects: [
                    "old key      \(own.publicKey) votes until epoch "
                        + "\(desk.staking.nextElection.epoch)",
                    "new key      \(proven.key), \(node.place(options))",
                    "then         the node takes the new key by itself; it need not be stopped",
                ])
        }

        private func provenKey(_ account: Address, _ desk: StakeDesk) throws -> ProvenKey {
            let chainID = desk.chain.chainID
            if let proof = try node.proofFile(for: account, desk.chain) { return proof.key }
            let home = node.home(options)
            if options.dryRun, !home.exists(home.file(of: .nextConsensus)) {
                // Another key will be made when it is meant.
                return ProvenKey(
                    SigningKey(seed: SecureRandom.bytes(count: 32)), chainID: chainID,
                    operatorAddress: account)
            }
            return ProvenKey(
                try home.nextKey(), chainID: chainID, operatorAddress: account)
        }
    }

    struct SwitchKey: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "switch-key",
            abstract: "Put away the old consensus key after a rotation.",
            discussion: """
                The node votes with the new key from the first epoch that knows it, with or \
                without this. It makes room for the next rotation, and the old key is kept under a \
                name of its own. It is refused while the old key has a seat, now or in the next \
                epoch. The node may run.

                Example:
                  althing validator switch-key --node-home ~/v5
                """)

        @Option(help: "The node's home.")
        var nodeHome: String

        @OptionGroup var options: ClientOptions

        func run() async throws {
            let home = NodeHome(nodeHome)
            let next = try home.readKey(.nextConsensus).publicKey
            let client = try options.client()
            let validator: ValidatorJSON
            do {
                validator = try await client.get(Routes.validator, next.hex).value
            } catch let error as CommandError where error.exit == .notFound {
                throw CommandError(
                    "validator.key_not_rotated", "the chain does not know the new key \(next)",
                    hint: "send it first: "
                        + NextCommand.text(
                            ["validator", "rotate-key", "--node-home", home.path], from: ["NAME"]),
                    exit: .refused)
            }
            if let epoch = Self.lastEpoch(of: next, validator) {
                throw CommandError(
                    "validator.key_in_use",
                    "the old key votes in epoch \(epoch), which is not over",
                    hint: "nothing is lost meanwhile: the node changes over by itself",
                    exit: .refused)
            }
            let old = try home.switchConsensusKey()
            options.output.show(JSON.object(["publicKey": .string(next.hex)]), id: next.hex) {
                ["the consensus key is \(next)", "the old one is kept in \(old)"]
            }
        }

        /// The last epoch that is known to need the key before `next`; nil if none does.
        static func lastEpoch(of next: PublicKey, _ validator: ValidatorJSON) -> Epoch? {
            [validator.nextSeat, validator.seat].compactMap(\.self)
                .first { $0.publicKey != next }?.epoch
        }
    }
}
