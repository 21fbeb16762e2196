// The SDK finds the method that a call names, reads its arguments and hands back its result. From
// the same list of methods it describes the contract, so that the two cannot disagree.

protocol Contract {
    /// Lists the methods, each with its name and the labels of its arguments.
    ///
    /// The chain calls `init` when it creates the contract and `migrate` after a change of code,
    /// and lets nobody else call them.
    static func methods(_ m: inout Methods)
}

extension Contract {
    static func main() {
        var list = Methods()
        methods(&list)
        list.end()
    }
}

/// A type that a method can take: `UInt8`, `UInt64`, `Bool`, `Address`, `Asset`, `Text`, `Bytes`.
protocol Argument: Outgoing {
    static var type: StaticString { get }
    static func next() -> Self
}

extension Argument where Self: Stored {
    static func next() -> Self { Input.take(MemoryLayout<Self>.size).loadUnaligned(as: Self.self) }

    func write() { withUnsafeBytes(of: self) { Output.append($0) } }
}

struct Methods {
    private let nameCount: Int

    private var isDescribing: Bool { nameCount == 0 }

    fileprivate init() {
        Input.count = Host.input(Int(bitPattern: inputBuffer()), 4_096)
        nameCount = Int(UInt8.next())
        _ = Input.take(nameCount)
        if nameCount > 0 { Host.facts(Int(bitPattern: factsBuffer())) }
    }

    // Embedded Swift has no parameter packs, so `add` has two overloads for each count.

    @inline(__always)
    func add(_ name: StaticString, _ body: () throws(Failure) -> Void) {
        if isDescribing {
            Description(name).givesNothing()
        } else if isCalled(name) {
            run(()) { _ throws(Failure) in try body() }
        }
    }

    @inline(__always)
    func add<R: Value>(_ name: StaticString, _ body: () throws(Failure) -> R) {
        if isDescribing {
            Description(name).gives(R.type, MemoryLayout<R>.size)
        } else if isCalled(name) {
            run(()) { _ throws(Failure) in try body() }
        }
    }

    @inline(__always)
    func add<A: Argument>(
        _ name: StaticString, _ a: StaticString, _ body: (A) throws(Failure) -> Void
    ) {
        if isDescribing {
            Description(name).takes(a, A.type).givesNothing()
        } else if isCalled(name) {
            run(.next(), body)
        }
    }

    @inline(__always)
    func add<A: Argument, R: Value>(
        _ name: StaticString, _ a: StaticString, _ body: (A) throws(Failure) -> R
    ) {
        if isDescribing {
            Description(name).takes(a, A.type).gives(R.type, MemoryLayout<R>.size)
        } else if isCalled(name) {
            run(.next(), body)
        }
    }

    @inline(__always)
    func add<A: Argument, B: Argument>(
        _ name: StaticString, _ a: StaticString, _ b: StaticString,
        _ body: (A, B) throws(Failure) -> Void
    ) {
        if isDescribing {
            Description(name).takes(a, A.type).takes(b, B.type).givesNothing()
        } else if isCalled(name) {
            run((.next(), .next()), body)
        }
    }

    @inline(__always)
    func add<A: Argument, B: Argument, R: Value>(
        _ name: StaticString, _ a: StaticString, _ b: StaticString,
        _ body: (A, B) throws(Failure) -> R
    ) {
        if isDescribing {
            Description(name).takes(a, A.type).takes(b, B.type).gives(R.type, MemoryLayout<R>.size)
        } else if isCalled(name) {
            run((.next(), .next()), body)
        }
    }

    @inline(__always)
    func add<A: Argument, B: Argument, C: Argument>(
        _ name: StaticString, _ a: StaticString, _ b: StaticString, _ c: StaticString,
        _ body: (A, B, C) throws(Failure) -> Void
    ) {
        if isDescribing {
            Description(name).takes(a, A.type).takes(b, B.type).takes(c, C.type).givesNothing()
        } else if isCalled(name) {
            run((.next(), .next(), .next()), body)
        }
    }

    @inline(__always)
    func add<A: Argument, B: Argument, C: Argument, R: Value>(
        _ name: StaticString, _ a: StaticString, _ b: StaticString, _ c: StaticString,
        _ body: (A, B, C) throws(Failure) -> R
    ) {
        if isDescribing {
            Description(name).takes(a, A.type).takes(b, B.type).takes(c, C.type).gives(
                R.type, MemoryLayout<R>.size)
        } else if isCalled(name) {
            run((.next(), .next(), .next()), body)
        }
    }

    @inline(__always)
    func add<A: Argument, B: Argument, C: Argument, D: Argument>(
        _ name: StaticString, _ a: StaticString, _ b: StaticString, _ c: StaticString,
        _ d: StaticString, _ body: (A, B, C, D) throws(Failure) -> Void
    ) {
        if isDescribing {
            Description(name).takes(a, A.type).takes(b, B.type).takes(c, C.type).takes(d, D.type)
                .givesNothing()
        } else if isCalled(name) {
            run((.next(), .next(), .next(), .next()), body)
        }
    }

    @inline(__always)
    func add<A: Argument, B: Argument, C: Argument, D: Argument, R: Value>(
        _ name: StaticString, _ a: StaticString, _ b: StaticString, _ c: StaticString,
        _ d: StaticString, _ body: (A, B, C, D) throws(Failure) -> R
    ) {
        if isDescribing {
            Description(name).takes(a, A.type).takes(b, B.type).takes(c, C.type).takes(d, D.type)
                .gives(R.type, MemoryLayout<R>.size)
        } else if isCalled(name) {
            run((.next(), .next(), .next(), .next()), body)
        }
    }

    @inline(__always)
    func add<A: Argument, B: Argument, C: Argument, D: Argument, E: Argument>(
        _ name: StaticString, _ a: StaticString, _ b: StaticString, _ c: StaticString,
        _ d: StaticString, _ e: StaticString, _ body: (A, B, C, D, E) throws(Failure) -> Void
    ) {
        if isDescribing {
            Description(name).takes(a, A.type).takes(b, B.type).takes(c, C.type).takes(d, D.type)
                .takes(e, E.type).givesNothing()
        } else if isCalled(name) {
            run((.next(), .next(), .next(), .next(), .next()), body)
        }
    }

    @inline(__always)
    func add<A: Argument, B: Argument, C: Argument, D: Argument, E: Argument, R: Value>(
        _ name: StaticString, _ a: StaticString, _ b: StaticString, _ c: StaticString,
        _ d: StaticString, _ e: StaticString, _ body: (A, B, C, D, E) throws(Failure) -> R
    ) {
        if isDescribing {
            Description(name).takes(a, A.type).takes(b, B.type).takes(c, C.type).takes(d, D.type)
                .takes(e, E.type).gives(R.type, MemoryLayout<R>.size)
        } else if isCalled(name) {
            run((.next(), .next(), .next(), .next(), .next()), body)
        }
    }

    @inline(__always)
    func add<A: Argument, B: Argument, C: Argument, D: Argument, E: Argument, F: Argument>(
        _ name: StaticString, _ a: StaticString, _ b: StaticString, _ c: StaticString,
        _ d: StaticString, _ e: StaticString, _ f: StaticString,
        _ body: (A, B, C, D, E, F) throws(Failure) -> Void
    ) {
        if isDescribing {
            Description(name).takes(a, A.type).takes(b, B.type).takes(c, C.type).takes(d, D.type)
                .takes(e, E.type).takes(f, F.type).givesNothing()
        } else if isCalled(name) {
            run((.next(), .next(), .next(), .next(), .next(), .next()), body)
        }
    }

    @inline(__always)
    func add<
        A: Argument, B: Argument, C: Argument, D: Argument, E: Argument, F: Argument, R: Value
    >(
        _ name: StaticString, _ a: StaticString, _ b: StaticString, _ c: StaticString,
        _ d: StaticString, _ e: StaticString, _ f: StaticString,
        _ body: (A, B, C, D, E, F) throws(Failure) -> R
    ) {
        if isDescribing {
            Description(name).takes(a, A.type).takes(b, B.type).takes(c, C.type).takes(d, D.type)
                .takes(e, E.type).takes(f, F.type).gives(R.type, MemoryLayout<R>.size)
        } else if isCalled(name) {
            run((.next(), .next(), .next(), .next(), .next(), .next()), body)
        }
    }

    /// Answers a call that no method took.
    fileprivate func end() {
        guard isDescribing || isCalled("init") || isCalled("migrate") else {
            Host.refuse("there is no such method")
        }
        if !isDescribing { Input.end() }
        _ = Methods.finish(Output.place, Output.count)
    }

    @inline(__always) private func isCalled(_ name: StaticString) -> Bool {
        name.utf8CodeUnitCount == nameCount && isNamed(name.utf8Start)
    }

    @inline(never) private func isNamed(_ name: UnsafePointer<UInt8>) -> Bool {
        let called = inputBuffer().assumingMemoryBound(to: UInt8.self) + 1
        return (0..<nameCount).allSatisfy { called[$0] == name[$0] }
    }

    @inline(__always)
    private func run<A, R>(_ arguments: A, _ body: (A) throws(Failure) -> R) -> Never {
        Input.end()
        do {
            _ = withPlace(of: try body(arguments)) { Methods.finish($0, $1) }
        } catch {
            Host.refuse(error.reason)
        }
        preconditionFailure("the chain does not resume a call that finished")
    }

    @inline(never) private static func finish(_ place: Int, _ count: Int) -> Int {
        guard Payment.areAllAccepted else { Host.refuse("the method takes no such payment") }
        return Host.finish(place, count)
    }
}

/// Writes one method into the contract's description.
///
/// The compiler ends each literal with a zero, so the image spends no instructions on lengths.
private struct Description {
    @inline(__always) init(_ name: StaticString) { Output.append(name) }

    @inline(__always) func takes(_ label: StaticString, _ type: StaticString) -> Description {
        Output.append(label)
        Output.append(type)
        return self
    }

    @inline(never) func givesNothing() { gives("", 0) }

    @inline(__always) func gives(_ type: StaticString, _ size: Int) { end(type.utf8Start, size) }

    @inline(never) private func end(_ type: UnsafePointer<UInt8>, _ size: Int) {
        Output.append("")
        Output.append(literal: type)
        if Input.asksForSizes { withUnsafeBytes(of: UInt16(clamping: size)) { Output.append($0) } }
    }
}

enum Input {
    nonisolated(unsafe) fileprivate static var count = 0
    nonisolated(unsafe) private static var offset = 0

    static var left: Int { count - offset }

    /// The builder sends a byte after the empty name. It then gets the size of each result in place
    /// of the description, and compares the two.
    fileprivate static var asksForSizes: Bool { offset < count }

    @inline(never) static func take(_ size: Int) -> UnsafeRawPointer {
        guard size <= left else { Host.refuse("the method takes more arguments") }
        defer { offset += size }
        return UnsafeRawPointer(inputBuffer() + offset)
    }

    @inline(never) fileprivate static func end() {
        guard offset == count else { Host.refuse("the method takes fewer arguments") }
    }
}

/// The SDK passes descriptions, inner calls and stored values through this buffer, one at a time.
enum Output {
    nonisolated(unsafe) static var count = 0

    static var place: Int { Int(bitPattern: outputBuffer()) }

    @inline(__always) static func append(_ text: StaticString) { append(literal: text.utf8Start) }

    @inline(never) fileprivate static func append(literal: UnsafePointer<UInt8>) {
        guard !Input.asksForSizes else { return }
        var length: UInt8 = 0
        while literal[Int(length)] != 0 { length += 1 }
        length.write()
        append(Bytes(start: literal, count: Int(length)))
    }

    @inline(never) static func append(_ bytes: Bytes) {
        precondition(count + bytes.count <= 4_096, "the chain takes at most 4,096 bytes")
        for byte in bytes {
            outputBuffer().storeBytes(of: byte, toByteOffset: count, as: UInt8.self)
            count += 1
        }
    }
}
