import Foundation
import Testing

/// The manual is in `Sources/Manual`, and the specifications are beside their code. Code cites a
/// page as `<doc:Page#Heading>`, and pages use relative links.
@Suite struct ManualTests {
    @Test func `every citation in the code names a page and a heading that exist`() throws {
        let manual = try Manual.read()
        var broken: [String] = []
        // This file plants some that are broken.
        for file in try SourceText.ofPackage.get() where !file.path.hasSuffix("ManualTests.swift") {
            for (index, line) in file.lines.enumerated() where line.has("<doc:") {
                for citation in ManualTests.citations(in: line) where !manual.has(citation) {
                    broken.append("\(file.path):\(index + 1): \(citation)")
                }
            }
        }
        #expect(broken.isEmpty, "\(broken.joined(separator: "\n"))")
    }

    @Test func `every link between pages leads to a file and a heading that exist`() throws {
        let manual = try Manual.read()
        var broken: [String] = []
        for page in manual.pages {
            for link in ManualTests.links(in: page.text) where !manual.leads(link, from: page) {
                broken.append("\(page.path): \(link)")
            }
        }
        #expect(broken.isEmpty, "\(broken.joined(separator: "\n"))")
    }

    @Test func `every page is found from its directory's index or the manual's`() throws {
        let manual = try Manual.read()
        let root = try #require(manual.pages.first { $0.path == "Sources/Manual/README.md" })
        for page in manual.pages where page.isCitable && !page.path.hasSuffix("README.md") {
            // Generated pages belong to the index above their directory.
            let beside = page.path.replacing("/Generated/", with: "/")
                .replacing("/\(page.name).md", with: "/README.md")
            let index = manual.pages.first { $0.path == beside } ?? root
            let isListed = ["](", "/"].contains { index.text.contains("\($0)\(page.name).md") }
            #expect(isListed, "\(page.path)")
        }
    }

    @Test func `every page of the manual is named after its title`() throws {
        let pages = try Manual.read().pages.filter { $0.path.hasPrefix("Sources/Manual/") }
        #expect(!pages.isEmpty)
        // Indexes, and pages that were named before they moved into the manual.
        let exempt: Set = [
            "README", "BuildTransactions", "CommitteeRoutes", "FaultTrials", "HTTPInterface",
            "Indexer", "Responses", "WriteAContract",
        ]
        for page in pages where !exempt.contains(page.name) {
            let title = String(page.text.prefix { $0 != "\n" }.filter { $0.isLetter })
            #expect(title.lowercased() == page.name.lowercased(), "\(page.path)")
        }
    }

    @Test func `a planted citation of nothing is found`() {
        let manual = Manual(pages: [
            Page(path: "Sources/Manual/Rules.md", text: "# Rules\n\n## R1: Enter a view\n")
        ])
        #expect(manual.has("Rules"))
        #expect(manual.has("Rules#R1-Enter-a-view"))
        #expect(!manual.has("Rules#R2"))
        #expect(!manual.has("Other"))
        #expect(ManualTests.citations(in: "// (<doc:Rules#R2>, <doc:A>)") == ["Rules#R2", "A"])
    }

    private static func citations(in line: String) -> [String] {
        line.components(separatedBy: "<doc:").dropFirst().map { rest in
            String(rest.prefix { $0 != ">" })
        }
    }

    /// The targets of `[text](target)` that are files or headings of this package.
    private static func links(in text: String) -> [String] {
        text.components(separatedBy: "](").dropFirst().compactMap { rest in
            let target = String(rest.prefix { $0 != ")" && $0 != "\n" })
            return target.contains("://") || target.contains(" ") ? nil : target
        }
    }
}

/// A Markdown file of the package.
private struct Page {
    let path: String
    let text: String

    var isCitable: Bool { path.hasPrefix("Sources/Manual/") || path.contains("/Specification/") }
    let name: String

    /// The headings as links name them: hyphens for spaces, and no punctuation.
    let anchors: Set<String>

    init(path: String, text: String) {
        (self.path, self.text) = (path, text)
        // A specification's index is its README, which code cites by the target's name.
        name =
            URL(fileURLWithPath: path.replacing("/Specification/README.md", with: ".md"))
            .deletingPathExtension().lastPathComponent
        let headings = text.split(separator: "\n").filter { $0.hasPrefix("#") }
        anchors = Set(
            headings.map { heading -> String in
                let title = heading.drop { $0 == "#" }.dropFirst().replacing(" ", with: "-")
                return title.filter { $0.isLetter || $0.isNumber || "-_".contains($0) }.lowercased()
            })
    }
}

private struct Manual {
    let pages: [Page]

    static func read() throws -> Manual {
        var pages: [Page] = []
        let root = SourceText.packageFolder
        for folder in ["Sources", "Genesis", "Tests", "Tools", ".github"] {
            let names = FileManager.default.enumerator(
                atPath: root.appendingPathComponent(folder).path)
            while let name = names?.nextObject() as? String {
                guard name.hasSuffix(".md") else { continue }
                pages.append(try page("\(folder)/\(name)", in: root))
            }
        }
        return Manual(pages: pages + [try page("README.md", in: root)])
    }

    private static func page(_ path: String, in root: URL) throws -> Page {
        let url = root.appendingPathComponent(path)
        return Page(path: path, text: try String(contentsOf: url, encoding: .utf8))
    }

    /// Whether a citation, `Page` or `Page#Heading`, names a manual or specification page.
    func has(_ citation: String) -> Bool {
        let parts = citation.split(separator: "#", maxSplits: 1).map(String.init)
        guard let page = pages.first(where: { $0.isCitable && $0.name == parts.first }) else {
            return false
        }
        return parts.count == 1 || page.anchors.contains(parts[1].lowercased())
    }

    func leads(_ link: String, from page: Page) -> Bool {
        let parts = link.split(separator: "#", maxSplits: 1, omittingEmptySubsequences: false)
        let folder = URL(fileURLWithPath: "/" + page.path).deletingLastPathComponent()
        let target = folder.appendingPathComponent(String(parts[0])).standardized.path
        let path = parts[0].isEmpty ? page.path : String(target.dropFirst())
        let file = SourceText.packageFolder.appendingPathComponent(path)
        guard FileManager.default.fileExists(atPath: file.path) else { return false }
        guard parts.count == 2 else { return true }
        return pages.first { $0.path == path }?.anchors.contains(String(parts[1])) ?? false
    }
}
