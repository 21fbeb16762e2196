extension StateKeyRange {
    public static let assetRecords = StateKeyRange(.assetRecord)
}
