import ArgumentParser

/// The formats of diagrams, by the extension of their files.
enum PictureFile: String, CaseIterable, ExpressibleByArgument {
  case svg
  case png
  case pdf
  case dot
  case mmd
  case md
  case html

  private static let synonyms: [String: PictureFile] = [
    "gv": .dot, "graphviz": .dot, "mermaid": .mmd, "markdown": .md,
  ]

  static var spellings: [String] { allValueStrings + synonyms.keys.sorted() }

  init?(argument: String) {
    guard let format = Self(rawValue: argument) ?? Self.synonyms[argument] else { return nil }
    self = format
  }

  /// The format that a file's extension names, in any case.
  init?(path: String) { self.init(argument: path.split { $0 == "." || $0 == "/" }.last?.lowercased() ?? "") }

  var isMermaid: Bool { self == .mmd || self == .md }
}
