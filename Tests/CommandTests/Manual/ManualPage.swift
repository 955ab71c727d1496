import RaftTraceTestSupport

/// A page that users read, split into its fenced blocks and its prose.
struct ManualPage {
  struct Block {
    var language: String
    /// The word after the language, such as `file=kvd.yaml`.
    var attribute: (key: String, value: String)?
    var text: String
  }

  static let paths = ["Documentation", "Documentation/Guides"].flatMap { folder in
    PackageFile.names(in: folder) { $0.hasSuffix(".md") }.map { "\(folder)/\($0)" }
  }

  let text: String
  private(set) var blocks: [Block] = []
  private(set) var prose = ""

  init(path: String) throws { self.init(text: try PackageFile.text(path)) }

  init(text: String) {
    self.text = text
    for (number, piece) in text.split(separator: "```", omittingEmptySubsequences: false).enumerated() {
      guard !number.isMultiple(of: 2) else {
        prose += piece
        continue
      }
      let opening = piece.prefix { $0 != "\n" }
      let attribute = opening.firstMatch(of: /\s([a-z-]+)=(\S+)/).map { (String($0.1), String($0.2)) }
      let body = String(piece.dropFirst(opening.count + 1))
      blocks.append(Block(language: String(opening.prefix { $0 != " " }), attribute: attribute, text: body))
    }
  }

  /// The code within sentences.
  var quotations: [String] { prose.matches(of: /`([^`\n]+)`/).map { String($0.1) } }

  /// Code that is marked by indentation alone, and so does not say how to run it.
  var indentedCode: [String] { prose.matches(of: /\n\n {4}(.*)/).map { String($0.1) } }
}
