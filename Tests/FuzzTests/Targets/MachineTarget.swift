import Machine

extension FuzzTarget {
    /// Any bytes as the image of a contract, run with 100,000 gas.
    ///
    /// The target also runs texts that the check refuses, since the processor promises to hold
    /// those too. AddressSanitizer reports an access outside the memory.
    static let machine = FuzzTarget(
        name: "machine", summary: "images of contracts, checked and run", bytesMax: 512,
        seeds: {
            let texts: [[UInt32]] = [
                // This program adds the numbers from 10 down to 1.
                [0x00A0_0293, 0x0055_0533, 0xFFF2_8293, 0xFE02_9CE3, 0x73],
                // These store their way down to the start of the memory, and up to its end.
                [0x8001_0113, 0x0021_3023, 0xFF9F_F06F], [0x4001_0113, 0xFE21_3C23, 0xFF9F_F06F],
                // This one shows the host the range in its data, divides, and jumps by a register.
                [0x0001_3503, 0x0081_3583, 0x73, 0x02B5_4533, 0x0005_0067],
            ]
            return texts.map { text in
                let header: [UInt32] = [0x0154_4C41, UInt32(4 * text.count)]
                return (header + text + [0x2_FFF8, 0, 8, 0]).flatMap { word in
                    [0, 8, 16, 24].map { UInt8(truncatingIfNeeded: word >> $0) }
                }
            }
        },
        run: { (bytes) throws(FuzzFailure) in
            let isValid = (try? Image(checking: bytes)) != nil
            guard let image = Image(stored: bytes) else {
                return try require(!isValid, "an image that was checked can be loaded")
            }
            let first = try execute(image, gas: 100_000)
            guard case .stopped(_, let place) = first.exit else { return }
            let text = 0x1_0000...0x1_0000 + image.textBytes
            try require(text.contains(Int(place)), "a stop names a place of the text")
            let exact = try execute(image, gas: first.used)
            try require(exact == first, "spare gas changes nothing")
            let short = try execute(image, gas: first.used - 1)
            try require(short.exit == .outOfGas, "a program needs all the gas that it used")
        })

    /// Runs the image under a host that writes back the range which each call shows it.
    private static func execute(
        _ image: Image, gas given: UInt64
    ) throws(FuzzFailure) -> (exit: Exit, used: UInt64) {
        var processor = Processor(image)
        var gas = given
        var exit = processor.run(gas: &gas)
        for _ in 0..<16 {
            guard case .host = exit else { break }
            let (address, count) = (processor.argument(0), processor.argument(1))
            let end = UInt128(address) + UInt128(count)
            let isInside = count == 0 || (address >= 0x2_0000 && end <= 0x3_0000)
            let bytes = processor.read(at: address, count: count)
            try require((bytes != nil) == isInside, "the host reads the memory and nothing else")
            try require(processor.write(bytes ?? [], at: address), "the host writes where it reads")
            processor.answer(count)
            exit = processor.run(gas: &gas)
        }
        try require(gas < given, "no program runs for nothing")
        return (exit, given - gas)
    }
}
