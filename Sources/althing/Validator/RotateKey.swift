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
            abstract: "Rotate a validator's consensus key.",
            discussion: """
                The old key keeps voting until the validator set switches to the new key. The node \
                holds both and switches automatically, without a restart or a missed vote.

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
                    "validator.key_waits", "the key was already rotated to \(proven.key)",
                    hint: "switch to it first: "
                        + NextCommand.text([
                            "validator", "switch-key", "--node-home",
                            node.proof == nil ? node.home(options).path : "HOME",
                        ]), exit: .refused)
            }
            try await desk.send(
                .rotateKey(proven),
                summary: "rotate the consensus key of the validator \(printable(own.moniker))",
                effects: [
                    "old key      \(own.publicKey) votes until epoch "
                        + "\(desk.staking.nextElection.epoch)",
                    "new key      \(proven.key), \(node.place(options))",
                    "then         the node switches keys automatically, without a restart",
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
            abstract: "Archive the old consensus key after a rotation.",
            discussion: """
                The node switches keys without this command, but you need it before the next \
                rotation. It is refused while the old key is in the current or next validator set. \
                Safe while the node is running.

                Example:
                  althing validator switch-key --node-home ~/v5
                """)

        @Option(help: "The node's home directory.")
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
                    "validator.key_not_rotated", "the new key \(next) is not registered on chain",
                    hint: "register it first: "
                        + NextCommand.text(
                            ["validator", "rotate-key", "--node-home", home.path], from: ["NAME"]),
                    exit: .refused)
            }
            if let epoch = Self.lastEpoch(of: next, validator) {
                throw CommandError(
                    "validator.key_in_use",
                    "the old key is still in use until epoch \(epoch) ends",
                    hint: "no action is needed: the node switches keys automatically",
                    exit: .refused)
            }
            let old = try home.switchConsensusKey()
            options.output.show(JSON.object(["publicKey": .string(next.hex)]), id: next.hex) {
                ["the consensus key is \(next)", "the old key is kept in \(old)"]
            }
        }

        /// The last epoch that is known to need the key before `next`; nil if none does.
        static func lastEpoch(of next: PublicKey, _ validator: ValidatorJSON) -> Epoch? {
            [validator.nextSeat, validator.seat].compactMap(\.self)
                .first { $0.publicKey != next }?.epoch
        }
    }
}
