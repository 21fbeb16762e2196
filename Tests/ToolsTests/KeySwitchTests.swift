import Cryptography
import FileFaults
import Foundation
import GenesisTool
import HomeDirectory
import Testing

@Suite struct KeySwitchTests {
    private static let steps: [FileStep] = [
        .open, .write, .sync, .rename, .open, .sync, .rename, .open, .sync,
    ]

    @Test(arguments: 0...steps.count)
    func `switching the consensus key loses no key, whichever step fails`(step: Int) throws {
        try withScratchDirectory { path in
            let (home, faults) = (NodeHome(path), FileFaults())
            try home.makeFolders()
            try home.writeKey(.consensus, seed: [UInt8](repeating: 7, count: 32))
            try home.writeKey(.nextConsensus, seed: [UInt8](repeating: 8, count: 32))
            let keys = try home.consensusKeys.map { try home.readKey($0).publicKey }
            let inspect: @Sendable () -> Void = {
                let current = try? home.readKey(.consensus).publicKey
                #expect(current != nil)
                let stored = HomeEntry.backedUpFiles(in: path).compactMap {
                    try? String(contentsOfFile: "\(path)/\($0)", encoding: .utf8)
                }
                for key in keys { #expect(stored.joined().contains(key.hex)) }
            }
            let isDone = faults.run(failing: step, inspect: inspect) {
                _ = try home.switchConsensusKey()
            }
            #expect(isDone == (step == Self.steps.count))
            #expect(faults.steps == Array(Self.steps.prefix(step + 1)))
            if home.consensusKeys.count == 2 { _ = try home.switchConsensusKey() }
            let left = try home.consensusKeys.map { try home.readKey($0).publicKey }
            #expect(left == [keys[1]])
            inspect()
        }
    }
}
