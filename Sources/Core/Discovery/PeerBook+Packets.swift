import Codec
import Cryptography
import Mutants

// What arrives. Nobody is told that a packet was wrong, and nobody is penalised for one: the sender
// of a datagram may be forged, and a later version may have more kinds.
extension PeerBook {
    /// Both have together, with the 48 bytes of a second header, no more than a whole question.
    static let questionBackBytes = 300
    static let answerBeforeQuestionBytes = 832

    mutating func receive(
        _ bytes: [UInt8], from sender: IPEndpoint, at now: UInt64,
        using chance: inout some RandomNumberGenerator, into effects: inout [Effect]
    ) {
        guard let packet = decode(bytes) else { return }
        switch packet.body {
        case .question:
            guard configuration.rules.allows(sender), budget.take(for: sender.address, at: now)
            else { return }
            unanswered = 0
            var room = bytes.count
            let asksBack = welcome(packet.sender, from: sender, room, at: now, using: &chance)
            if asksBack { room = Self.answerBeforeQuestionBytes }
            if let answer = answer(packet, from: sender, room: room, using: &chance) {
                effects.append(.datagram(answer, to: sender))
            }
            guard asksBack else { return }
            askedBackAt = now
            ask(sender, byteCount: Self.questionBackBytes, at: now, using: &chance, into: &effects)
        case .answer(let seen, let records):
            guard questions.close(packet.nonce, from: sender, at: now) else { return }
            unanswered = 0
            reach(packet.sender, at: sender, now: now, using: &chance)
            for record in records { hear(record, from: sender, using: &chance) }
            noteSeen(seen.address, into: &effects)
        }
    }

    mutating func receive(
        _ bytes: [UInt8], from key: PublicKey, at now: UInt64,
        using chance: inout some RandomNumberGenerator, into effects: inout [Effect]
    ) {
        guard let packet = decode(bytes),
            let index = connections.firstIndex(where: { $0.key == key })
        else { return }
        let remote = connections[index].remote
        if let record = packet.sender, record.key == key {
            if connections[index].isOutbound {
                reach(record, at: remote, now: now, using: &chance)
            } else if let own = record.endpoints.first(where: { $0.address == remote.address }),
                isDeaf || reached.entry(at: own) == nil
            {
                // The connection proves key and address. No datagram can try the port where either
                // side is deaf, and a deaf caller may be the last one that others could call. A
                // peer that has answered at that port does not give way to a caller's word.
                reach(record, at: own, now: now, using: &chance)
            }
            hear(record, from: remote, using: &chance)
        }
        switch packet.body {
        case .question:
            if let answer = answer(packet, from: remote, room: PeerPacket.bytesMax, using: &chance)
            {
                effects.append(.message(answer, to: key))
            }
            endVisit(index, into: &effects)
        case .answer(let seen, let records):
            guard connections[index].nonce == packet.nonce else { return }
            connections[index].nonce = nil
            for record in records { hear(record, from: remote, using: &chance) }
            noteSeen(seen.address, into: &effects)
        }
    }

    private func decode(_ bytes: [UInt8]) -> PeerPacket? {
        guard let packet = try? PeerPacket(decoding: bytes),
            packet.chain == configuration.chain.words.w0
        else { return nil }
        return packet
    }

    /// Hears of whoever asks.
    ///
    /// - Returns: whether it is to be asked back at once, which is how a newcomer becomes known to
    ///   nodes that look for nobody.
    private mutating func welcome(
        _ record: PeerRecord?, from sender: IPEndpoint, _ byteCount: Int, at now: UInt64,
        using chance: inout some RandomNumberGenerator
    ) -> Bool {
        questions.forgive(sender)
        guard let record, record.key != configuration.key else { return false }
        hear(record, from: sender, isProven: false, using: &chance)
        return byteCount == PeerPacket.bytesMax && record.endpoints.contains(sender)
            && askedBackAt.map { $0 + 1_000 <= now } ?? true && !questions.isOpen(to: sender)
            && reached.entry(at: sender)?.record != record
            && reached.count(in: AddressGroup(of: sender)) < ReachedPeers.inGroupMax
    }

    /// With as many reached peers of different networks as fit; nil where not even none do.
    private func answer(
        _ question: PeerPacket, from asker: IPEndpoint, room: Int,
        using chance: inout some RandomNumberGenerator
    ) -> [UInt8]? {
        // A stranger far away learns nothing of the operator's own networks.
        let scope = AddressScope(of: asker.address)
        let others = reached.entries.filter {
            $0.record.key != question.sender?.key && $0.scope >= scope
        }
        var records = chance.draw(PeerPacket.recordsMax, of: others, by: \.group).map(\.record)
        while true {
            let bytes = PeerPacket(
                chain: configuration.chain, nonce: question.nonce, sender: own,
                body: .answer(seen: asker, records: records)
            ).encoded()
            if bytes.count <= room || Mutant.isActive(.amplifies) { return bytes }
            guard records.popLast() != nil else { return nil }
        }
    }
}
