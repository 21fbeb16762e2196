import API
import ArgumentParser
import Chain
import CommandSupport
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
            if node.proof == nil, !options.dryRun {
                try await archiveRetiredKey(in: node.home(options), own, desk.builder.client)
            }
            let proven = try provenKey(try desk.chain.address(own.operator), desk)
            guard proven.key != own.publicKey else {
                throw CommandError(
                    "validator.key_waits", "the key was already rotated to \(proven.key)",
                    hint: node.proof == nil && node.home(options).usesRemoteSigner
                        ? "first give the signer a new key: althing signer link-key --help"
                        : "switch to it first: "
                            + NextCommand.text([
                                "validator", "switch-key", "--node-home",
                                node.proof == nil ? node.home(options).path : "HOME",
                            ]), exit: .refused)
            }
            try await desk.send(
                .rotateKey(proven),
                summary: "rotate the consensus key of the validator \(printable(own.moniker))",
                effects: [
                    .field(
                        "old key",
                        "\(own.publicKey), replaced from epoch "
                            + "\(desk.staking.nextElection.epoch)"),
                    .field(
                        "new key",
                        "\(usesPlaceholder ? "to be generated" : proven.key.description), "
                            + node.place(options)),
                    .field("then", "the node switches keys automatically, without a restart"),
                    .field("backups", "earlier backups lack the new key; create a new one"),
                ])
        }

        /// An old backup can bring back a next key that the chain would not accept a second time.
        private func archiveRetiredKey(
            in home: NodeHome, _ own: ValidatorJSON, _ client: Client
        ) async throws {
            guard !home.usesRemoteSigner, let next = try? home.readKey(.nextConsensus).publicKey,
                next != own.publicKey,
                try await client.validator(withKey: next)?.operator == own.operator
            else { return }
            let needed = [own.seat?.publicKey, own.nextSeat?.publicKey, own.publicKey]
            guard needed.contains(next) else { return try home.archive(.nextConsensus) }
            guard !needed.contains(try home.readKey(.consensus).publicKey) else {
                throw CommandError(
                    "validator.key_in_use", "both keys of \(home.path) are still in use",
                    hint: "try again in the next epoch", exit: .refused)
            }
            _ = try home.switchConsensusKey()
        }

        /// A dry run must not create a key.
        private var usesPlaceholder: Bool {
            guard options.dryRun, node.proof == nil else { return false }
            let home = node.home(options)
            return home.usesRemoteSigner || !home.exists(home.file(of: .nextConsensus))
        }

        private func provenKey(_ account: Address, _ desk: StakeDesk) throws -> ProvenKey {
            let chainID = desk.chain.chainID
            if let proof = try node.proofFile(for: account, desk.chain) { return proof.key }
            if usesPlaceholder {
                return ProvenKey(
                    SigningKey(seed: SecureRandom.bytes(count: 32)), chainID: chainID,
                    operatorAddress: account)
            }
            return try node.home(options).provenKey(for: account, on: chainID, rotates: true)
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
            try home.requireLocalSigner(
                otherwise: "no action is needed: it switches keys automatically")
            let next = try home.readKey(.nextConsensus).publicKey
            let client = try options.client(needsFreshBlock: false)
            guard let validator = try await client.validator(withKey: next),
                validator.publicKey == next
            else {
                throw CommandError(
                    "validator.key_not_rotated",
                    "the new key \(next) is not the one registered on chain",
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
                [
                    .sentence("the consensus key is \(next)"),
                    .sentence("the old key is kept in \(old)"),
                ]
            }
        }

        /// The last epoch that is known to need the key before `next`; nil if none does.
        static func lastEpoch(of next: PublicKey, _ validator: ValidatorJSON) -> Epoch? {
            [validator.nextSeat, validator.seat].compactMap(\.self)
                .first { $0.publicKey != next }?.epoch
        }
    }
}

extension Client {
    /// The validator that has, or ever had, a consensus key.
    func validator(withKey key: PublicKey) async throws -> ValidatorJSON? {
        do {
            return try await get(Routes.validator, key.hex).value
        } catch let error as CommandError where error.exit == .notFound {
            return nil
        }
    }
}
