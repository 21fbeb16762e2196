import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import Terminal
import Texts

// What holders decide about contracts.
extension ProposeCommand {
    struct Deploy: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "deploy", abstract: "Deploy a contract from stored code, as the treasury.",
            discussion: """
                Example:
                  althing contract store vesting --from alice
                  althing gov propose deploy vesting --keeper treasury --from alice
                """)

        @OptionGroup var words: ContractRequest.Deploy
        @OptionGroup var deposit: DepositOptions
        @OptionGroup var options: Options

        func run() async throws {
            let proposer = try await Proposer(options)
            let request = try await words.request(proposer.builder)
            try await request.propose(
                proposer, deposit, title: "Deploy a contract with code \(request.code.digest)")
        }
    }

    struct Call: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "call",
            abstract: "Call a contract as the treasury, optionally with a payment.",
            discussion: """
                Example:
                  althing gov propose call $pool swap 1gold-1 --pay 5alt --from alice
                """)

        @OptionGroup var words: ContractRequest.Call
        @OptionGroup var deposit: DepositOptions
        @OptionGroup var options: Options

        func run() async throws {
            let proposer = try await Proposer(options)
            let request = try await words.request(proposer.builder)
            try await request.propose(
                proposer, deposit, title: "Call \(words.method) on \(words.contract)")
        }
    }

    struct Migrate: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "migrate",
            abstract: "Upgrade a contract whose admin is the treasury.",
            discussion: """
                Example:
                  althing gov propose migrate $vault vault --from alice
                """)

        @OptionGroup var words: ContractRequest.Migrate
        @OptionGroup var deposit: DepositOptions
        @OptionGroup var options: Options

        func run() async throws {
            let proposer = try await Proposer(options)
            let request = try await words.request(proposer.builder)
            try await request.propose(
                proposer, deposit, title: "Upgrade the code of \(words.contract)")
        }
    }

    struct SetKeeper: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "set-keeper",
            abstract: "Transfer or renounce the treasury's admin role for a contract.",
            discussion: """
                Example:
                  althing gov propose set-keeper $vault none --from alice
                """)

        @OptionGroup var words: KeeperChange
        @OptionGroup var options: Options

        func run() async throws {
            let proposer = try await Proposer(options)
            try await proposer.submit(
                [.contract(words.action(proposer.builder))],
                title: words.keeper == "none"
                    ? "Make \(words.contract) immutable"
                    : "Change the admin of \(words.contract)")
        }
    }

    struct ResumeContract: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "resume-contract",
            abstract: "End a contract's pause from before version 7.",
            discussion: """
                Example:
                  althing gov propose resume-contract $pool --from alice
                """)

        @Argument(help: "The contract's address.") var contract: String
        @OptionGroup var options: Options

        func run() async throws {
            let proposer = try await Proposer(options)
            let address = try await CallDesk(proposer.builder).contract(contract).address
            try await proposer.submit([.resumeContract(address)], title: "Resume \(contract)")
        }
    }
}
