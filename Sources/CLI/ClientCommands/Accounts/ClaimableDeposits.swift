import API
import Chain
import CommandSupport
import Terminal

/// An account's deposits on ended proposals, which join its balance only when it claims them.
enum ClaimableDeposits {
    /// No index maps accounts to deposits, so only this many recent proposals are searched.
    private static let proposalsMax = 20

    static func lines(of address: String, _ client: Client, _ names: NameBook) async -> [Line] {
        guard let signer = names.signer(of: address),
            let proposals = try? await client.unverifiedList(Routes.proposals, limit: proposalsMax)
        else { return [] }
        var lines: [Line] = []
        for proposal in proposals.unmarked(.advice).map(\.value)
        where proposal.isOver && proposal.deposit.depositors > 0
            && proposal.deposit.refund != "none"
        {
            let deposits = try? await client.list(Routes.deposits, proposal.id, limit: 100)
            guard deposits?.contains(where: { $0.account.text == address }) == true else {
                continue
            }
            let claim = NextCommand.text(["gov", "claim", "\(proposal.id)"], from: [signer])
            lines.append(.sentence("to reclaim a deposit: " + claim).hint)
        }
        return lines
    }
}
