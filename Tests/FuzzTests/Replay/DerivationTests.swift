import API
import Chain
import Cryptography
import Foundation
import Ledger
import StateQueries
import StateTree
import TestScale
import Testing

@testable import APIServer
@testable import AlthingClient
@testable import LedgerFixtures
@testable import LightClient

/// Derives every state route's response as a client does, from the proofs of a lived-in chain.
@Suite struct DerivationTests {
    private struct Proven: Decodable {
        let proof: ProofJSON
    }

    private func derive(
        _ route: RouteDescription, _ path: PathParameters, _ records: [StateRecord],
        _ header: Header
    ) async throws -> (json: [UInt8], hasLists: Bool)? {
        await ProvenReader.read(try ProvenState(records, root: header.stateRoot)) { reader in
            let routes = StateRoutes(StateSource(over: reader, after: header))
            switch try? await routes.answer(route, path, Query([])) {
            case .success(let value): return (API.json(value), reader.hasLists)
            case .failure(let problem): return (API.json(problem.document), reader.hasLists)
            case nil: return nil
            }
        }
    }

    @Test func `the shared queries cover exactly the state routes`() throws {
        let api = try InProcessAPI.shared.get()
        let header = try #require(api.history.chain.log?.last?.block.header)
        let shared = StateRoutes(StateSource(over: api.history.state, after: header)).handlers()
        #expect(shared.map(\.route.path) == api.routes.filter(\.isOfState).map(\.path))
    }

    @Test func `a withheld record is detected or shortens a list, and never crashes`() async throws
    {
        let api = InProcessAPI(try InProcessAPI.shared.get().history)
        let book = AddressBook(api.history.chain)
        var detected = 0
        for route in api.routes.filter(\.isOfState) {
            for seed in 0..<scaled(1, all: 2, full: 12) {
                let generator = CallGenerator(
                    api.history, book, seed: UInt64(seed), isHostile: false)
                let target = String(generator.call(to: route).target.prefix { $0 != "?" })
                let body = Data(try api.send(InProcessAPI.Call(target: target + "?proof=1")).body)
                guard let proof = try? JSONDecoder().decode(Proven.self, from: body).proof,
                    proof.archived == nil, proof.motions == nil
                else { continue }
                let path = try #require(
                    PathPattern(route.path).parameters(in: PathPattern.parts(of: target)))
                let (records, header) = (try proof.stateRecords(), try proof.block().header)
                let whole = try #require(
                    try await derive(route, path, records, header), "\(target)")
                for key in records.map(\.key) {
                    let part = try await derive(
                        route, path, records.filter { $0.key != key }, header)
                    if part == nil { detected += 1 }
                    #expect(part?.hasLists != false || part?.json == whole.json, "\(target)")
                }
            }
        }
        #expect(detected > 200)
    }

    @Test func `a node cannot misstate voting power by withholding records with their links`()
        async throws
    {
        let api = InProcessAPI(try InProcessAPI.shared.get().history)
        let (state, route) = (api.history.state, Routes.weight.description)
        let votes = GovernanceQueries.proposals(status: nil, before: nil, limit: 100, over: state)
        var attempts = 0
        for (view, member) in zip(votes, Community.members + Community.members) {
            let address = member.text(prefix: api.history.chain.genesis.prefix)
            let path = PathParameters(route, ["\(view.proposal.id)", address])
            let target = route.path.replacing(":id", with: "\(view.proposal.id)")
                .replacing(":address", with: address)
            let body = Data(try api.send(InProcessAPI.Call(target: target + "?proof=1")).body)
            let proof = try JSONDecoder().decode(Proven.self, from: body).proof
            let (records, header) = (try proof.stateRecords(), try proof.block().header)
            let whole = try #require(try await derive(route, path, records, header))
            #expect(!whole.hasLists, "\(target)")
            for key in records.map(\.key) where KeyLink.isLinked(key) {
                let rest = records.filter { $0.key != key && $0.key != KeyLink.recordKey(of: key) }
                #expect(try await derive(route, path, rest, header) == nil, "\(target)")
                attempts += 1
            }
        }
        #expect(attempts > 10)
    }
}
