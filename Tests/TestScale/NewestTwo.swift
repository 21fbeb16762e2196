extension CaseIterable {
    /// The last two cases. Tests of today's rules take `Revision.newestTwo`, because recorded roots
    /// and the stored networks pin the older protocol versions.
    public static var newestTwo: [Self] { Array(Array(allCases).suffix(2)) }
}
