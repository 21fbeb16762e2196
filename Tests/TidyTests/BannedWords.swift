extension BannedWord {
    static let all = everywhere + pure + ledger + files

    private static let files: [BannedWord] = [
        rawCall("flock", "("), rawCall("lockf", "("), rawCall("F_SETLK"), rawCall("F_GETLK"),
        rawCall("rename", "("), rawCall("replaceItemAt"), rawCall("atomically"), rawCall("atomic"),
        rawCall("mkdir", "("), rawCall("createFile"),
        // The append-only logs.
        rawCall("fsync", "(", except: "Sources/Server/Storage/SystemFiles.swift"),
        // A backup may cross file systems, and is published afterwards.
        rawCall("moveItem", except: "Sources/CLI/OperatorCommands/Data/BackupCommand.swift"),
        // Document chunks are verified on reading, and fetched again if they are lost.
        rawCall(
            "withIntermediateDirectories",
            except: "Sources/Server/Node/Documents/DocumentFiles.swift"),
    ]

    private static func rawCall(_ word: String, _ suffix: String = "", except: String...)
        -> BannedWord
    {
        BannedWord(
            word: word, suffix: suffix,
            within: [
                "Sources/Client/AlthingClient", "Sources/Server", "Sources/CLI", "Sources/althing",
                "Tools/keys", "Tools/genesis",
            ],
            except: except, instead: "`DurableFile` or `FileLock`")
    }

    private static let ledger = ["precondition", "preconditionFailure"].map {
        BannedWord(
            word: $0, suffix: "(", within: ["Sources/Core/Ledger"],
            // These check the arguments of public functions, and never what the state holds.
            except: [
                "BrokenInvariant", "BlockExecutor", "GenesisState", "GasSchedule", "Accounts/Fees",
                "Governance/Tally", "Staking/StakeQueries",
            ].map { "Sources/Core/Ledger/\($0).swift" },
            instead: "`state.violate`, or `corruptStorage` for a row that does not decode")
    }

    private static let everywhere = [
        BannedWord(word: "Double", instead: "integers, or a pair for a ratio"),
        BannedWord(word: "Float", instead: "integers, or a pair for a ratio"),
        BannedWord(word: "CGFloat", instead: "integers, or a pair for a ratio"),
        BannedWord(word: "try", suffix: "!", instead: "catch the error"),
        BannedWord(word: "as", suffix: "!", instead: "`as?` and a guard"),
        BannedWord(word: "fatalError", instead: "`preconditionFailure` that states the invariant"),
        BannedWord(
            word: "assert", suffix: "(",
            except: [
                "Sources/Core/Consensus/VoteCollector.swift",
                "Sources/Server/Node/Verification/KnownKeys.swift",
            ],
            instead: "`precondition`; or name the target in `asserting` of Package.swift"),
        BannedWord(word: "unowned", instead: "a strong or weak reference"),
        BannedWord(word: "inlinable", instead: "nothing: the release build specialises"),
        BannedWord(
            word: "package", suffix: " ", within: timeless + ["Sources/Server/Storage"],
            instead: "`public`, which allows specialisation"),
    ]

    private static let clockInstead = "time is an argument of pure code"
    private static let chanceInstead = "pure code has no chance; pass the seed"
    private static let taskInstead = "pure code has no tasks; return an effect"
    private static let shared = Imports.pureFolders.filter { $0 != "Sources/Core/Cryptography" }

    /// The simulator too has no clock and no chance but its own.
    private static let timeless = Imports.pureFolders + ["Sources/Simulator"]

    private static let pure = [
        BannedWord(word: "Date", within: timeless, instead: clockInstead),
        BannedWord(word: "ContinuousClock", within: timeless, instead: clockInstead),
        BannedWord(word: "SuspendingClock", within: timeless, instead: clockInstead),
        BannedWord(word: "clock_gettime", within: timeless, instead: clockInstead),
        BannedWord(word: "gettimeofday", within: timeless, instead: clockInstead),
        BannedWord(word: "DispatchTime", within: timeless, instead: clockInstead),
        BannedWord(word: "DispatchWallTime", within: timeless, instead: clockInstead),
        BannedWord(word: "MonotonicClock", within: timeless, instead: clockInstead),
        BannedWord(word: "ProcessInfo", within: timeless, instead: clockInstead),
        BannedWord(word: "random", within: shared, instead: chanceInstead),
        BannedWord(word: "randomElement", within: Imports.pureFolders, instead: chanceInstead),
        BannedWord(word: "shuffled", within: Imports.pureFolders, instead: chanceInstead),
        BannedWord(word: "shuffle", suffix: "()", within: shared, instead: chanceInstead),
        BannedWord(
            word: "SystemRandomNumberGenerator", within: timeless,
            instead: chanceInstead),
        BannedWord(
            word: "SecureRandom", within: shared + ["Sources/Simulator"], instead: chanceInstead),
        BannedWord(word: "Task", within: timeless, instead: taskInstead),
        BannedWord(word: "async", within: timeless, instead: taskInstead),
        BannedWord(word: "await", within: timeless, instead: taskInstead),
        BannedWord(word: "actor", within: timeless, instead: taskInstead),
        BannedWord(
            word: "class", suffix: " ", within: shared,
            // The flag must survive discarded copies of a state.
            except: ["Sources/Core/Ledger/BrokenInvariant.swift"],
            instead: "a struct or an enum"),
        // The files declare functions of this name, which make text.
        BannedWord(
            word: "print", suffix: "(", within: Imports.pureFolders,
            except: [
                "Sources/Core/Texts/ParameterText.swift", "Sources/Core/Texts/TimeText.swift",
            ],
            instead: "an effect"),
        BannedWord(
            word: "unsafe", within: shared.filter { $0 != "Sources/Core/Codec" },
            // The switch of the mutation check is a global variable, and the processor makes its
            // own checks of bounds.
            except: ["Sources/Core/Mutants/Mutant.swift", "Sources/Core/Machine/Processor.swift"],
            instead: "unsafe code is in Codec, Cryptography, Storage and Networking"),
    ]
}
