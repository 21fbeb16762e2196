import Chain
import Codec
import Consensus
import Cryptography
import Replica

/// What a liar sends to the door (B11, B14, B15), and what the door must say to it.
enum ForgedMessages {
    /// What the door is given, whether it must let it pass, and what is wrong if it does otherwise.
    private typealias Case = (job: VerificationJob, isSound: Bool, detail: String)

    static func violations() -> [Violation] {
        let set = TwinScenario.validators(powers: [1, 1, 1, 1])
        let instance = TwinScenario.instance(of: set, number: 1)
        let rules = [
            ("B11", votes(instance)), ("B14", certificates(instance)), ("B15", ranges(instance)),
        ]
        return rules.flatMap { rule, cases in
            cases.filter { passes($0.job, instance) != $0.isSound }.map {
                Violation(rule, $0.detail)
            }
        }
    }

    private static func passes(_ job: VerificationJob, _ instance: Instance) -> Bool {
        do {
            _ = try Door.verified(
                job, in: instance, genesisHash: instance.base.hash,
                signatures: ToySignature.check)
            return true
        } catch {
            return false
        }
    }

    private static func signature(
        _ statement: Statement, _ view: View, _ signer: UInt16, _ instance: Instance
    ) -> Signature {
        let message = statement.signBytes(instance: instance.id, view: view)
        return ToySignature.sign(message, with: instance.validators.validators[Int(signer)].key)
    }

    private static func candidate(_ tag: UInt8) -> Candidate {
        Candidate(parentView: .zero, blockHash: Digest(.block, [tag]))
    }

    private static func votes(_ instance: Instance) -> [Case] {
        let said = Statement.notarize(candidate(1))
        let other = Statement.notarize(candidate(2))
        let signature = signature(said, View(3), 1, instance)
        func vote(_ statement: Statement) -> VerificationJob {
            .vote(
                Vote(
                    epoch: instance.epoch, view: View(3), signer: 1, statement: statement,
                    signature: signature))
        }
        return [
            (vote(said), true, "refuses a vote"),
            (vote(other), false, "takes another content for a checked vote"),
        ]
    }

    private static func certificate(
        _ statement: Statement, signers: [UInt16], forging forged: UInt16?, _ instance: Instance
    ) -> Certificate {
        var bitmap = SignerBitmap(count: instance.validators.count)
        for signer in signers { bitmap.insert(signer) }
        return Certificate(
            epoch: instance.epoch, view: View(3), statement: statement, isPartial: false,
            bitmap: bitmap,
            signatures: signers.map {
                // A forger signs with the key that it has.
                signature(statement, View(3), $0 == forged ? 3 : $0, instance)
            })
    }

    private static func certificates(_ instance: Instance) -> [Case] {
        func job(_ signers: [UInt16], forging forged: UInt16?) -> VerificationJob {
            let certificate = certificate(.nullify, signers: signers, forging: forged, instance)
            return .certificates([certificate], header: nil)
        }
        return [
            (job([0, 1, 2], forging: nil), true, "refuses a certificate"),
            (job([0, 1, 2], forging: 2), false, "takes a certificate with a forged signature"),
            (job([0, 1], forging: nil), false, "takes a certificate below the quorum"),
        ]
    }

    private static func ranges(_ instance: Instance) -> [Case] {
        let endpoint = TwinEndpoint(
            index: 0, signer: 0, instance: instance,
            timing: Timing(blockInterval: 500, idleInterval: 0))
        let header = endpoint.block(on: instance.base, view: View(3))
        let block = Block(header: header, body: BlockBody(transactions: []))
        func job(_ hash: Digest) -> VerificationJob {
            let candidate = Candidate(parentView: .zero, blockHash: hash)
            let response = RangeResponse(
                first: Height(1), blocks: [block.encoded()],
                finalization: certificate(
                    .finalize(candidate), signers: [0, 1, 2], forging: nil, instance),
                headers: [])
            return .range(response, first: Height(1), parent: instance.base.hash)
        }
        return [
            (job(block.hash), true, "refuses a range"),
            (
                job(candidate(1).blockHash), false,
                "takes a range that another block's finality proves"
            ),
        ]
    }
}
