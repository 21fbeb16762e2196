import Cryptography
import Foundation
import Terminal

extension Mnemonic {
    func show() throws {
        try Console.makeOutputPrivate()
        try Console.deliver("\nWrite down this recovery phrase and keep it secret:\n")
        for row in 0..<6 {
            let words = words[(4 * row)..<(4 * row + 4)].enumerated()
            let cells = words.map { index, word in
                let number = String(4 * row + index + 1)
                let gap = String(repeating: " ", count: 2 - number.count)
                return "\(gap)\(number) \(word)"
                    .padding(toLength: 14, withPad: " ", startingAt: 0)
            }
            try Console.deliver(cells.joined())
        }
    }
}

extension Keystore {
    /// Creates an encrypted key for a command that uses it at once. The key is stored only after
    /// its recovery phrase has been printed.
    public func generate(_ name: String, password: PasswordOptions) throws -> SigningKey {
        try checkIsFree(name)
        let secret = try password.newPassword(for: name)
        let mnemonic = Mnemonic.generate()
        try mnemonic.show()
        let key = SigningKey(mnemonic: mnemonic)
        _ = try create(name, key: key, password: secret)
        return key
    }
}
