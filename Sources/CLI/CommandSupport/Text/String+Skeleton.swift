import Foundation

extension String {
    /// Each Latin letter, then its common Cyrillic, Greek and small-capital homoglyphs.
    private static let latinLetters = Dictionary(
        uniqueKeysWithValues: """
            aаАΑαɑᴀ bВΒЬʙ cсСᴄ dԁᴅ eеЕΕᴇ gɡɢ hһНΗʜ iіІΙιıӏӀɪ jјЈϳᴊ kкКΚκᴋ lʟ mМΜᴍ nΝɴ oоОΟοᴏ \
            pрРΡρᴘ qԛԚ rʀ sѕЅꜱ tТΤᴛ uυᴜ vνѵѴᴠ wԝԜᴡ xхХΧχ yуУүҮΥγʏ zΖᴢ
            """.split(separator: " ").flatMap { group in
                group.unicodeScalars.dropFirst().map { ($0, String(group.prefix(1))) }
            })

    /// Equal for names that are easily mistaken for each other.
    package var skeleton: String {
        let parts = decomposedStringWithCompatibilityMapping.unicodeScalars.map { scalar in
            let facts = scalar.properties
            guard !facts.isDefaultIgnorableCodePoint, facts.canonicalCombiningClass == .notReordered
            else { return "" }
            let letter = (Self.latinLetters[scalar] ?? String(scalar)).lowercased()
            if ["i", "1", "|"].contains(letter) { return "l" }
            if letter == "0" { return "o" }
            let isSignificant = facts.isAlphabetic || facts.numericType != nil
            return isSignificant ? letter : ""
        }
        let letters = parts.joined().replacing("rn", with: "m")
        return letters.isEmpty ? self : letters
    }
}
