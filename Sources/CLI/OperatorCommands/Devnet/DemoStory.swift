import Chain

/// The history of the sample community that `--demo` creates, as ordinary commands.
enum DemoStory {
    enum Step {
        /// Commands that run at the same time, so each has its own signer.
        case run([[String]])
        case wait(days: UInt64)
    }

    static let community = PublicProfile(
        name: "Harbour Workshop",
        statement: "A sample community that shares a boatyard. Its members, votes and payments "
            + "are sample data.", link: "")

    /// Votes stay open for days, as they do on a mainnet.
    static let settings =
        ["text", "spendSmall", "spendMedium", "spendLarge", "people"].map { "gov.\($0)Period=5d" }
        + [
            "gov.committeeDelay=3d", "gov.executionWindow=14d", "gov.depositPeriod=14d",
            "treasury=400000alt",
        ]

    static let bids = (
        file: "bids.csv",
        text: """
        name,address,amount
        Dinghy for the sailing school,judy,1400
        Dust extractor,carol,900
        Steam box,frank,600
        Summer party,dave,1100

        """
    )

    /// The story starts this long ago, so that it ends now.
    static var duration: UInt64 {
        steps.reduce(0) { sum, step in
            guard case .wait(let days) = step else { return sum }
            return sum + days * Milliseconds.day
        }
    }

    /// The proposal on which alice has not voted.
    static let openVote = "6"

    static var steps: [Step] { membership + board + firstMonths + openBusiness }

    private static var membership: [Step] {
        let members = DevnetFounder.accounts
        let stakes = members.enumerated().map { index, name in
            command("stake delegate validator1 \(60_000 + 7_000 * (index * 7 % 10))alt", by: name)
        }
        let profiles = members.map { name in
            let shown = name.prefix(1).uppercased() + name.dropFirst()
            return command("account describe --name \(shown)", by: name)
        }
        return [.run(profiles), .run(stakes)]
    }

    private static var board: [Step] {
        let statements = [
            "grace": "Open books, and a report every month.",
            "heidi": "Repair what we have before we buy more.",
            "ivan": "More evening classes for beginners.", "judy": "Lower dues for students.",
        ]
        return [
            one("gov propose election board --seats 3 --threshold 2 --term 365d", by: "alice"),
            .run(statements.map { command("gov stand 1 --statement", $1, by: $0) }), .wait(days: 8),
            .run([
                command("gov vote 1 --for grace,heidi,ivan", by: "alice,bob,carol,dave,grace,ivan"),
                command("gov vote 1 --for heidi,ivan,judy", by: "erin,frank,judy"),
            ]), .wait(days: 6), .wait(days: 4),
            one(
                "gov propose budget board 7200alt --over 365d --expires 395d --title",
                "A budget for the board", "--body", "For rent, tools and classes.", by: "grace"),
            one("gov vote 2 yes", by: "@accounts"), .wait(days: 6), .wait(days: 2),
        ]
    }

    private static var firstMonths: [Step] {
        let roof: [Step] = [
            one(
                "gov propose spend carol 1800alt --title", "Repair the workshop roof", "--body",
                "The roof leaks above the lathe. Carol has offered to replace the north side.",
                by: "bob"),
            one("gov comment 3", "Does this include the gutters?", by: "dave"),
            one("gov comment 3 --reply-to 1", "Yes, and the scaffolding.", by: "carol"),
            .run([
                command("gov vote 3 yes", by: "alice,bob,carol,dave,erin,grace,heidi,ivan"),
                command("gov vote 3 no --reason", "We need a second quote.", by: "frank"),
            ]),
        ]
        let crane: [Step] = [
            one(
                "gov propose spend frank 3500alt --title", "Buy a second crane", "--body",
                "A second crane would halve the queue in spring.", by: "frank"),
            .run([
                command("gov comment 4", "The first one is idle ten months a year.", by: "heidi"),
                command("gov vote 4 no", by: "alice,bob,carol,grace,ivan"),
                command("gov vote 4 yes", by: "frank,judy"),
            ]),
        ]
        return month(1, pays: "erin 420alt", "Beginners' class", with: roof)
            + month(2, pays: "dave 380alt", "Tool sharpening", with: crane)
            + month(3, pays: "erin 450alt", "Beginners' class", with: [])
    }

    /// Dues arrive, the board pays a bill with this motion, and any vote runs its course.
    private static func month(_ motion: Int, pays bill: String, _ memo: String, with vote: [Step])
        -> [Step]
    {
        [
            .wait(days: 22),
            .run([
                command("send treasury 150alt --memo Dues", by: "alice,bob,carol,dave,erin,frank"),
                command("stream pay 1 \(bill) --as board --memo", memo, by: "grace"),
            ]), one("committee approve \(motion)", by: "heidi"),
        ] + vote + [
            .wait(days: 4), one("committee execute \(motion)", by: "ivan"), .wait(days: 2),
            .wait(days: 2),
        ]
    }

    private static var openBusiness: [Step] {
        [
            .run([
                command(
                    "gov propose choice --option Saturday --option Sunday",
                    "Which day should the open house be?", by: "judy"),
                command("stream pay 1 dave 300alt --as board --memo", "Safety gear", by: "grace"),
            ]),
            .run([
                command(
                    "gov propose spend dave 2400alt --title", "Install solar panels", "--body",
                    "Twelve panels would cover half of our electricity. Dave has two quotes.",
                    by: "erin"),
                command("committee approve 4", by: "ivan"),
                command("gov vote 5 --rank Saturday,Sunday,none", by: "bob,dave,frank,judy"),
            ]),
            .run([
                command("gov comment 6", "How long until they pay for themselves?", by: "frank"),
                command("gov vote 6 yes", by: "bob,carol,erin"),
                command("gov vote 6 no --reason", "Finish the roof first.", by: "heidi"),
            ]), one("gov comment 6 --reply-to 1", "About six years.", by: "dave"),
            one(
                "gov propose round 3000alt --csv \(bids.file) --title", "Spring projects", "--body",
                "Tick every project that you accept. We fund the best that fit the budget.",
                by: "ivan"),
            .run([
                command("gov vote 7 --for 1,2,3", by: "bob,erin,grace"),
                command("gov vote 7 --for 1,2,4", by: "judy"),
                command("gov vote 7 --for 2,3", by: "heidi"),
                // The faucet completes this deposit once a test wallet has staked, so that the
                // wallet's stake counts in the vote.
                command(
                    "gov propose spend carol 350alt --deposit 5alt --title", "Paint the slipway",
                    "--body", "The rails are rusting. Carol can do it in a weekend.", by: "frank"),
            ]),
        ]
    }

    /// - Parameter texts: arguments that may contain spaces.
    private static func command(_ words: String, _ texts: String..., by signers: String) -> [String]
    {
        command(words, texts, by: signers)
    }

    private static func one(_ words: String, _ texts: String..., by signers: String) -> Step {
        .run([command(words, texts, by: signers)])
    }

    private static func command(_ words: String, _ texts: [String], by signers: String) -> [String]
    {
        words.split(separator: " ").map(String.init) + texts + ["--from", signers]
    }
}
