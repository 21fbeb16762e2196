import Chain
import Cryptography
import Testing

@testable import Host
@testable import Simulator

@Suite struct AccountIndexTests {
    typealias Place = AccountIndex<NodeDisk>.Place

    /// Where an account is spoken of from a height on, the newest first, counted anew from the
    /// blocks.
    private static func expected(
        of account: Address, in chain: ServedChain, from height: UInt64 = 1
    ) throws -> [Place] {
        var places: [Place] = []
        for height in stride(from: height, through: chain.head.value, by: 1) {
            let hash = try #require(chain.blocks.hash(at: Height(height)))
            let block = try #require(chain.blocks.block(hash))
            let outcome = try #require(chain.blocks.outcome(of: block))
            var position: UInt32 = 0
            for (transaction, receipt) in zip(block.body.transactions, outcome.receipts) {
                position += 1
                let isNamed = receipt.events.contains { $0.accounts.contains(account) }
                if isNamed || transaction.transaction.sender == account {
                    places.append(Place(height: Height(height), position: position))
                }
                position += UInt32(receipt.events.count)
            }
            if outcome.events.contains(where: { $0.accounts.contains(account) }) {
                places.append(Place(height: Height(height), position: position + 1))
            }
        }
        return places.reversed()
    }

    private static func transfer(
        from sender: Int, to recipient: Int, _ chain: ServedChain, amount: UInt64 = 5
    ) -> (Int, Action) {
        let action = Action.transfer(
            to: chain.cast.clients[recipient].address, asset: .native, amount: Amount(amount))
        return (sender, action)
    }

    private static func check(_ chain: ServedChain) throws {
        let from = try #require(chain.index.completeFrom)
        let accounts = chain.cast.clients.map(\.address) + [chain.cast.members[0].operatorAddress]
        for account in accounts {
            let found = chain.index.places(of: account, limit: 1_000).found
            #expect(
                found.filter { $0.height >= from }
                    == (try expected(of: account, in: chain, from: from.value)))
        }
    }

    /// Blocks with payments between three of four accounts, one of which fails.
    private static func makeBlocks(_ count: Int, in chain: inout ServedChain) throws {
        for number in 0..<count {
            let payments = [
                transfer(from: 0, to: 1, chain), transfer(from: 2, to: 2, chain),
                transfer(from: 1, to: 0, chain, amount: number == 1 ? .max / 2 : 1),
            ]
            try chain.makeBlock(of: number % 3 == 2 ? [] : payments, isSynced: number % 4 == 3)
        }
    }

    @Test func `every final block is listed under all whom it concerns, the newest first`() throws {
        var chain = try ServedChain(epochLength: 4)
        try Self.makeBlocks(9, in: &chain)
        #expect(chain.index.completeFrom == Height(1))
        try Self.check(chain)
        #expect(chain.index.places(of: chain.cast.clients[0].address, limit: 100).found.count > 9)
        #expect(chain.index.places(of: chain.cast.clients[3].address, limit: 100).found.isEmpty)
        // Rewards come in blocks' own steps.
        let validator = chain.cast.members[0].operatorAddress
        #expect(!chain.index.places(of: validator, with: .rewards, limit: 9).found.isEmpty)
    }

    @Test func `pages follow one another without a gap`() throws {
        var chain = try ServedChain()
        try Self.makeBlocks(9, in: &chain)
        let account = chain.cast.clients[0].address
        let all = chain.index.places(of: account, limit: 1_000)
        #expect(all.next == nil)
        for size in [1, 2, all.found.count - 1, all.found.count] {
            var pages: [Place] = []
            var next: Place?
            repeat {
                let page = chain.index.places(of: account, before: next, limit: size)
                #expect(page.found.count <= size)
                pages += page.found
                next = page.next
            } while next != nil
            #expect(pages == all.found)
        }
    }

    /// Three places in each of the blocks, as one write lists them; every fifth is of a vote.
    private static func listTogether(
        _ heights: ClosedRange<UInt64>, of account: Address, in chain: ServedChain
    ) -> [AccountRow.Mention] {
        let places = heights.reversed().flatMap { height in
            [70_000, 200, 1].map { Place(height: Height(height), position: $0) }
        }
        let mentions = places.enumerated().map { number, place in
            AccountRow.Mention(
                account: account, place: place, activity: number % 5 == 0 ? .votes : .transfers)
        }
        chain.disk.write([.putAll(.index, AccountRow.rows(of: mentions))])
        return mentions
    }

    private static func pages(
        of account: Address, with activity: Activity? = nil, size: Int, in chain: ServedChain
    ) -> [Place] {
        var (places, next) = ([Place](), Place?.none)
        repeat {
            let page = chain.index.places(of: account, with: activity, before: next, limit: size)
            places += page.found
            next = page.next
        } while next != nil
        return places
    }

    @Test(arguments: [1, 7, 32, 33, 1_000])
    func `places that came in one write share rows, and a page may end within one`(size: Int)
        throws
    {
        let chain = try ServedChain()
        let (account, other) = (chain.cast.clients[0].address, chain.cast.clients[1].address)
        let mentions =
            Self.listTogether(31...60, of: account, in: chain)
            + Self.listTogether(1...30, of: account, in: chain)
        _ = Self.listTogether(1...10, of: other, in: chain)
        #expect(chain.indexRows.count == 3 + 3 + 1)
        #expect(Self.pages(of: account, size: size, in: chain) == mentions.map(\.place))
        #expect(
            Self.pages(of: account, with: .votes, size: size, in: chain)
                == mentions.filter { $0.activity == .votes }.map(\.place))
    }

    @Test func `a question looks through a bounded part, and the next goes on there`() throws {
        let chain = try ServedChain()
        let account = chain.cast.clients[0].address
        let mentions = Self.listTogether(1...6_000, of: account, in: chain)
        let first = chain.index.places(of: account, with: .stake, limit: 9)
        #expect(first.found.isEmpty)
        #expect(first.next == mentions[8_191].place)
        #expect(Self.pages(of: account, size: 10_000, in: chain) == mentions.map(\.place))
    }

    @Test func `a shared row tells nothing of pruned blocks, and nothing twice`() throws {
        let chain = try ServedChain()
        let account = chain.cast.clients[0].address
        let places = Self.listTogether(1...10, of: account, in: chain).map(\.place)
        _ = Self.listTogether(6...6, of: account, in: chain)
        #expect(Self.pages(of: account, size: 99, in: chain) == places)
        var writes: [RowWrite] = []
        chain.blocks.putLowest(Height(4), in: &writes)
        chain.disk.write(writes)
        #expect(Self.pages(of: account, size: 99, in: chain) == places.dropLast(9))
    }

    @Test func `a question for one kind passes over the others`() throws {
        var chain = try ServedChain()
        try Self.makeBlocks(3, in: &chain)
        try chain.makeBlock(of: [(0, .staking(.claim))])
        try chain.makeBlock(of: [(0, .cancelProposal(ProposalID(1)))])
        try Self.makeBlocks(1, in: &chain)
        let account = chain.cast.clients[0].address
        // What failed was meant as something all the same.
        #expect(
            chain.index.places(of: account, with: .rewards, limit: 9).found.map(\.height)
                == [Height(4)])
        #expect(
            chain.index.places(of: account, with: .votes, limit: 9).found.map(\.height)
                == [Height(5)])
        #expect(chain.index.places(of: account, with: .stake, limit: 9).found.isEmpty)
        let transfers = chain.index.places(of: account, with: .transfers, limit: 99).found
        // Two in each block with payments, but for the one that failed for another sender.
        #expect(transfers.count == 5)
    }

    /// Each step is one write, and whatever of the last ones a crash takes, the rest fits.
    @Test func `an old home gets its index while blocks come, whenever it crashes`() throws {
        var chain = try ServedChain(epochLength: 4)
        try Self.makeBlocks(7, in: &chain)
        chain.forgetIndex()
        chain = try chain.crashed(keeping: 255)
        #expect(chain.index.completeFrom == chain.head.advanced(by: 1))
        var isMissing = true
        while isMissing {
            isMissing = chain.index.extend(by: 2)
            try Self.check(chain)
            try Self.makeBlocks(1, in: &chain)
            try Self.check(chain)
            for part in [0, 100, 200] as [UInt8] {
                let other = try chain.crashed(keeping: part)
                try Self.check(other)
                while other.index.extend(by: 3) {}
                #expect(other.index.completeFrom == Height(1))
                try Self.check(other)
            }
        }
        #expect(chain.index.completeFrom == Height(1))
        #expect(chain.head > Height(7))
    }

    @Test func `blocks that a program without the index made are listed at the next start`() throws
    {
        var chain = try ServedChain()
        try Self.makeBlocks(3, in: &chain)
        let through = try #require(chain.disk.value(.meta, MetaKey.accountsThrough.bytes))
        try Self.makeBlocks(3, in: &chain)
        chain.disk.write([.put(.meta, MetaKey.accountsThrough.bytes, through)])
        chain.disk.sync()
        let next = try chain.crashed()
        #expect(next.index.completeFrom == next.head.advanced(by: 1))
        while next.index.extend(by: 64) {}
        try Self.check(next)
    }

    @Test func `a block that is deleted leaves no row`() throws {
        var chain = try ServedChain(epochLength: 2)
        try Self.makeBlocks(4, in: &chain)
        for height in 1...chain.head.value {
            let hash = try #require(chain.blocks.hash(at: Height(height)))
            let block = try #require(chain.blocks.block(hash))
            let (receipts, events) = try #require(chain.blocks.outcome(of: block))
            var writes: [RowWrite] = []
            chain.index.remove(block, receipts, events, in: &writes)
            chain.disk.write(writes)
        }
        #expect(chain.indexRows.isEmpty)
    }

    @Test func `an address that looks like another one has a history of its own`() throws {
        var chain = try ServedChain()
        try Self.makeBlocks(1, in: &chain)
        var bytes = chain.cast.clients[0].address.bytes
        bytes[15] ^= 1
        #expect(chain.index.places(of: Address(bytes), limit: 9).found.isEmpty)
    }
}

extension ServedChain {
    var indexRows: [Row] {
        disk.rows(.index, from: [UInt8(ascii: "a")], to: [UInt8(ascii: "b")], limit: .max)
    }

    /// What a home of release 0.1 does not have.
    func forgetIndex() {
        disk.write(
            indexRows.map { .delete(.index, $0.key) } + [
                .delete(.meta, MetaKey.accountsFrom.bytes),
                .delete(.meta, MetaKey.accountsThrough.bytes),
            ])
        disk.sync()
    }
}
