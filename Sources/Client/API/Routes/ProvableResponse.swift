/// The response of a state route, which a client can derive from a proof (<doc:Proofs>).
public protocol ProvableResponse: Codable, Sendable {}

extension Page: ProvableResponse where Item: ProvableResponse {}
extension AccountJSON: ProvableResponse {}
extension AccountStakeJSON: ProvableResponse {}
extension AssetViewJSON: ProvableResponse {}
extension BalanceJSON: ProvableResponse {}
extension BallotJSON: ProvableResponse {}
extension ChainJSON: ProvableResponse {}
extension CodeJSON: ProvableResponse {}
extension CommitteeJSON: ProvableResponse {}
extension ContractJSON: ProvableResponse {}
extension DelegateJSON: ProvableResponse {}
extension DepositorJSON: ProvableResponse {}
extension DocumentBytesJSON: ProvableResponse {}
extension DryRunJSON: ProvableResponse {}
extension EpochJSON: ProvableResponse {}
extension EscrowJSON: ProvableResponse {}
extension HolderJSON: ProvableResponse {}
extension InvitationJSON: ProvableResponse {}
extension KindsJSON: ProvableResponse {}
extension LaneJSON: ProvableResponse {}
extension LossJSON: ProvableResponse {}
extension MotionJSON: ProvableResponse {}
extension OffenceJSON: ProvableResponse {}
extension OutflowLimitJSON: ProvableResponse {}
extension ParameterJSON: ProvableResponse {}
extension PauseJSON: ProvableResponse {}
extension ProposalJSON: ProvableResponse {}
extension ProposalTallyJSON: ProvableResponse {}
extension PublicProfileJSON: ProvableResponse {}
extension RepresentationJSON: ProvableResponse {}
extension StakingJSON: ProvableResponse {}
extension StorageEntryJSON: ProvableResponse {}
extension StreamJSON: ProvableResponse {}
extension SupplyJSON: ProvableResponse {}
extension TimelineJSON: ProvableResponse {}
extension TreasuryJSON: ProvableResponse {}
extension UpgradeJSON: ProvableResponse {}
extension ValidatorJSON: ProvableResponse {}
extension WeightJSON: ProvableResponse {}
