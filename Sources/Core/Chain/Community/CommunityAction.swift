import Codec
import Cryptography

extension CommunityAction {
    public var submission: ProposalSubmission? {
        if case .propose(let submission, _) = self { return submission }
        if case .revise(_, let submission) = self { return submission }
        return nil
    }
}
