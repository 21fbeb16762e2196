import Codec

extension Decision {
    /// Proposals and motions do not nest in a proposal, so that the format itself bounds the depth
    /// of untrusted input.
    public init(from reader: inout ByteReader) throws(DecodeError) {
        try reader.refuse(ActionType.withDecisions)
        try reader.refuse(ActionType.withActions)
        try self.init(tag: reader.readULEB128(), from: &reader)
    }

    /// As the API and refusals call it.
    public var name: String {
        if case .misplaced(let action) = self { return action.name }
        return actionType.rawValue
    }

    /// The first rules whose nodes can decode it. Some fields have values that came later.
    public var revision: Revision {
        if case .misplaced(let action) = self { return action.revision }
        if case .stream(let plan) = self, plan.isRelative { return .three }
        if case .pause(let pause) = self { return pause.module.revision }
        if case .resume(let module) = self { return module.revision }
        return actionType.definition.since
    }
}

extension ByteReader {
    /// Treats the actions with these tags as unknown, if one of them comes next.
    func refuse(_ actions: [[UInt8]]) throws(DecodeError) {
        for tags in actions where starts(with: tags) {
            throw .unknownTag(type: "Action", tag: UInt64(tags.last ?? 0))
        }
    }
}
