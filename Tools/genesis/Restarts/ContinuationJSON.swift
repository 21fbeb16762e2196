import Chain
import Codec
import Cryptography
import Terminal

// The `continues` field of a genesis file.
extension Continuation {
    func json(prefix: String) -> JSON {
        let ancestors = terms?.ancestors.map {
            JSON.object([
                "genesisHash": .string($0.genesisHash.hex), "height": .number($0.height.value),
                "stateRoot": .string($0.stateRoot.hex),
            ])
        }
        let lost = terms?.lostSeats.map(\.json)
        let amendments = terms?.amendments.map { $0.json(prefix: prefix) }
        return .object([
            "genesisHash": .string(genesisHash.hex), "height": .number(height.value),
            "blockHash": .string(blockHash.hex), "stateRoot": .string(stateRoot.hex),
            "firstEpoch": .number(firstEpoch.value), "seats": .array(seats.map(\.json)),
            "absent": .array(absent.map { .string($0.text(prefix: prefix)) }),
            "format": terms.map { .number($0.format) },
            "lostSeats": lost.map(JSON.array), "amendments": amendments.map(JSON.array),
            "ancestors": ancestors.map(JSON.array),
            "deactivatedPower": terms.flatMap {
                $0.deactivatesMovedStake ? .string(String($0.deactivatedPower)) : nil
            },
        ])
    }
}

extension Continuation.Seat {
    fileprivate var json: JSON {
        .object([
            "moniker": .string(moniker), "endpoint": .string(endpoint),
            "consensusKey": .string(validator.key.hex), "power": .string(String(validator.power)),
        ])
    }
}

extension Amendment {
    func json(prefix: String) -> JSON {
        switch self {
        case .retire(let account): .object(["retire": .string(account.text(prefix: prefix))])
        case .replaceKey(let signed): .object(["replaceKey": .string(signed.encoded().hex)])
        case .pause(let pause):
            .object(["pause": .string(pause.module.name), "durationMs": .number(pause.duration)])
        case .cancel(let id): .object(["cancel": .number(id.value)])
        }
    }
}

extension StrictReader {
    mutating func continuation(_ json: JSON, prefix: String?) -> Continuation? {
        let hasTerms = json["format"] != nil
        let isNewest = json["format"]?.integer == UInt64(Continuation.Terms.newestFormat)
        let fields = fields(
            of: json, at: "continues",
            required: [
                "genesisHash", "blockHash", "stateRoot", "height", "firstEpoch", "seats", "absent",
            ] + (hasTerms ? ["format", "lostSeats", "amendments", "ancestors"] : [])
                + (isNewest ? ["deactivatedPower"] : []))
        let old = ancestor(fields, at: "continues")
        let block = digest(fields["blockHash"], at: "continues.blockHash")
        let epoch = number(fields["firstEpoch"], at: "continues.firstEpoch", in: 0...UInt64.max)
        let seats = seats(fields["seats"], at: "continues.seats")
        let absent = items(
            of: fields["absent"], at: "continues.absent", limit: Continuation.absentMax
        ).compactMap { address($0.value, at: $0.path, prefix: prefix) }
        let terms = hasTerms ? terms(fields, prefix: prefix) : nil
        guard let old, let block, let epoch else { return nil }
        var continuation = Continuation(
            genesisHash: old.genesisHash, height: old.height, blockHash: block,
            stateRoot: old.stateRoot, firstEpoch: Epoch(epoch), seats: seats, absent: absent)
        continuation.terms = terms
        return continuation
    }

    private mutating func terms(_ members: [String: JSON], prefix: String?) -> Continuation.Terms {
        typealias Terms = Continuation.Terms
        let formats = UInt64(Terms.format)...UInt64(Terms.newestFormat)
        let format = number(members["format"], at: "continues.format", in: formats)
        let amendments = items(
            of: members["amendments"], at: "continues.amendments", limit: Terms.amendmentsMax
        ).compactMap { amendment($0.value, at: $0.path, prefix: prefix) }
        let ancestors = items(
            of: members["ancestors"], at: "continues.ancestors", limit: Terms.ancestorsMax
        ).compactMap { item in
            let names = ["genesisHash", "height", "stateRoot"]
            let found = fields(of: item.value, at: item.path, required: names)
            return ancestor(found, at: item.path)
        }
        var terms = Terms(
            lostSeats: seats(members["lostSeats"], at: "continues.lostSeats"),
            amendments: amendments, ancestors: ancestors)
        terms.deactivatesMovedStake = format == formats.upperBound
        terms.deactivatedPower =
            amount(members["deactivatedPower"], at: "continues.deactivatedPower")?.value ?? 0
        return terms
    }

    private mutating func amendment(_ json: JSON, at path: String, prefix: String?) -> Amendment? {
        guard
            let kind = ["retire", "replaceKey", "pause", "cancel"].first(where: { json[$0] != nil })
        else {
            report(path, "expected an object with retire, replaceKey, pause or cancel")
            return nil
        }
        let fields = fields(
            of: json, at: path, required: kind == "pause" ? [kind, "durationMs"] : [kind])
        let (value, place) = (fields[kind], "\(path).\(kind)")
        switch kind {
        case "retire": return address(value, at: place, prefix: prefix).map(Amendment.retire)
        case "replaceKey":
            return string(value, at: place, expected: "a signed transaction in hexadecimal") {
                guard let bytes = [UInt8](hex: $0), bytes.count <= Limits.transactionBytesMax
                else { return nil }
                return (try? SignedTransaction(decoding: bytes)).map(Amendment.replaceKey)
            }
        case "pause":
            let module = string(
                value, at: place, expected: "a module's name", parse: PausableModule.init(name:))
            let duration = number(
                fields["durationMs"], at: "\(path).durationMs", in: 1...ModulePause.durationMax)
            guard let module, let duration else { return nil }
            return .pause(ModulePause(module: module, duration: duration))
        default: return number(value, at: place, in: 1...UInt64.max).map { .cancel(ProposalID($0)) }
        }
    }

    private mutating func ancestor(_ fields: [String: JSON], at path: String)
        -> Continuation.Ancestor?
    {
        let hash = digest(fields["genesisHash"], at: "\(path).genesisHash")
        let root = digest(fields["stateRoot"], at: "\(path).stateRoot")
        let height = number(fields["height"], at: "\(path).height", in: 0...UInt64.max)
        guard let hash, let root, let height else { return nil }
        return Continuation.Ancestor(genesisHash: hash, height: Height(height), stateRoot: root)
    }

    private mutating func digest(_ json: JSON?, at path: String) -> Digest? {
        string(
            json, at: path, expected: "64 lower-case hexadecimal digits", parse: Digest.init(hex:))
    }

    private mutating func seats(_ json: JSON?, at path: String) -> [Continuation.Seat] {
        items(of: json, at: path, limit: Limits.validatorsMax).compactMap {
            seat($0.value, at: $0.path)
        }
    }

    private mutating func seat(_ json: JSON, at path: String) -> Continuation.Seat? {
        let fields = fields(
            of: json, at: path, required: ["moniker", "endpoint", "consensusKey", "power"])
        let moniker = text(
            fields["moniker"], at: "\(path).moniker", bytesMax: GenesisEntry.monikerBytesMax)
        let endpoint = text(
            fields["endpoint"], at: "\(path).endpoint", bytesMax: GenesisEntry.endpointBytesMax)
        let key = key(fields["consensusKey"], at: "\(path).consensusKey")
        let power = amount(fields["power"], at: "\(path).power")
        guard let moniker, let endpoint, let key, let power else { return nil }
        return Continuation.Seat(
            moniker: moniker, endpoint: endpoint, validator: Validator(key: key, power: power.value)
        )
    }
}
