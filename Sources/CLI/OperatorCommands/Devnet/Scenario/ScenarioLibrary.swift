/// Scenarios that the program has with it, each the text of a file, to be run or to begin one's own
/// with.
enum ScenarioLibrary {
    static func text(_ name: String) -> String? { all.first { $0.name == name }?.text }

    static let all: [(name: String, text: String)] = [
        (
            "halves",
            """
            # An even partition leaves neither side with a quorum, so the chain must stall.
            # It resumes when the partition heals.
            validators 4
            expect 3 blocks within 20s
            partition 1,2 | 3,4
            expect no block for 8s
            heal
            expect 5 blocks within 30s
            """
        ),
        (
            "minority",
            """
            # One of four validators is isolated until its connections time out. The others
            # continue, and it catches up afterwards.
            validators 4
            partition 4
            expect 10 blocks within 60s
            wait 16s
            heal
            expect 5 blocks within 30s
            """
        ),
        (
            "crashes",
            """
            # Validators crash one by one. The chain tolerates one of four, but not two.
            validators 4
            kill 4
            expect 5 blocks within 60s
            kill 3
            expect no block for 5s
            start 3
            expect 5 blocks within 30s
            start 4
            expect 5 blocks within 30s
            """
        ),
        (
            "blackout",
            """
            # All validators crash at once, and again while they restart.
            validators 4
            expect 3 blocks within 20s
            kill all
            start all
            wait 500ms
            kill all
            start all
            expect 5 blocks within 30s
            """
        ),
        (
            "sleep",
            """
            # A validator is suspended until its connections time out, and then resumes.
            validators 4
            pause 2
            expect 5 blocks within 60s
            wait 16s
            resume 2
            expect 5 blocks within 30s
            """
        ),
        (
            "far-away",
            """
            # All links have intercontinental latency, and then one validator has even more.
            validators 4
            delay 150ms
            expect 5 blocks within 60s
            delay 1s 4
            expect 5 blocks within 60s
            heal
            expect 5 blocks within 30s
            """
        ),
        (
            "next-week",
            """
            # Every validator's clock jumps forward by a week.
            validators 4
            expect 3 blocks within 20s
            warp 7d
            expect 5 blocks within 20s
            """
        ),
    ]
}
