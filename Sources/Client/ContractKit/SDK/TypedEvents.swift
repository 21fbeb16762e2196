/// Adds an event that carries its type, so that clients decode it even after the code changes.
///
/// A colon after the name marks such an event. If the type does not fit, the event is plain.
func emit<Data: Value>(_ name: StaticString, _ data: Data) {
    let typeCount = Data.type.utf8CodeUnitCount
    let isTyped =
        name.utf8CodeUnitCount < 32 && typeCount < 256
        && typeCount + MemoryLayout<Data>.size < 1_024
    Output.count = 0
    Output.append(Bytes(name))
    if isTyped { UInt8(ascii: ":").write() }
    let nameCount = Output.count
    if isTyped { Output.append(Data.type) }
    withUnsafeBytes(of: data) { Output.append($0) }
    Host.emit(Output.place, nameCount, Output.place + nameCount, Output.count - nameCount)
}
