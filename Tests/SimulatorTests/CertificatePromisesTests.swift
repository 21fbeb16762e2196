import Chain
import Consensus
import Cryptography
import Testing

@testable import Simulator

@Suite struct CertificatePromisesTests {
    @Test(arguments: [(false, 0, true), (true, 0, false), (true, 1, false), (true, 2, true)])
    func `a start must find what the log kept or the database had, and never more`(
        isLogLost: Bool, syncsBefore: Int, isOwed: Bool
    ) {
        let certificate = Certificate(
            epoch: Epoch(0), view: View(22), statement: .nullify, isPartial: false,
            bitmap: SignerBitmap(count: 4), signatures: [])
        var promises = CertificatePromises()
        promises.wrote([.certificate(certificate)], in: .zero, upTo: 1)
        promises.logSynced(upTo: 1, at: 10)
        for index in 0..<syncsBefore { promises.databaseSynced(at: 11 + UInt64(index)) }
        promises.crashed(withoutLog: isLogLost)
        #expect(promises.missing(in: Recovery(), of: .zero) == (isOwed ? View(22) : nil))
        // The syncs of a later process bring nothing back that the crash took.
        for time in [20, 21] as [UInt64] { promises.databaseSynced(at: time) }
        promises.crashed(withoutLog: isLogLost)
        #expect(promises.missing(in: Recovery(), of: .zero) == (isOwed ? View(22) : nil))
        #expect(
            promises.missing(in: Recovery(records: [.certificate(certificate)]), of: .zero) == nil)
    }
}
