import Chain
import Ledger
import Machine

/// Runs a new image, to find what the compiler cannot: a description that misleads callers.
enum DescriptionCheck {
    static func run(on image: Image) throws(KitError) {
        guard let sizes = resultSizes(of: image) else {
            throw .description(problem: "`methods` may only add methods")
        }
        guard let methods = Queries.interface(of: image.bytes)?.methods,
            methods.count == sizes.count
        else {
            throw .description(
                problem: "a type is unknown or exceeds 255 bytes, a name or label is empty, a "
                    + "bytes field is not last, or the description exceeds 4,096 bytes")
        }
        var names: Set<String> = []
        for (method, found) in zip(methods, sizes) {
            guard names.insert(method.name).inserted else {
                throw .description(problem: "`\(method.name)` is defined twice")
            }
            guard method.name.utf8.count <= Limits.Contract.nameBytesMax else {
                throw .description(problem: "the name `\(method.name)` is too long")
            }
            let described = method.result.compactMap(\.type.byteCount).reduce(0, +)
            guard method.result.last?.type == .bytes ? described <= found : described == found
            else {
                throw .resultSize(method: method.name, described: described, found: found)
            }
        }
    }

    /// The SDK answers with two bytes for each method if one more byte follows the empty name.
    private static func resultSizes(of image: Image) -> [Int]? {
        var processor = Processor(image)
        var gas = Queries.callGasMax
        let (input, finish) = (Exit.host(0), Exit.host(1))
        guard processor.run(gas: &gas) == input, processor.write([0, 1], at: processor.argument(0))
        else { return nil }
        processor.answer(2)
        guard processor.run(gas: &gas) == finish,
            let bytes = processor.read(at: processor.argument(0), count: processor.argument(1))
        else { return nil }
        return (0..<bytes.count / 2).map { Int(bytes[2 * $0]) | Int(bytes[2 * $0 + 1]) << 8 }
    }
}
