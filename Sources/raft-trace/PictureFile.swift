import ArgumentParser
import TraceFormat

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

  /// The format of the empty file that receives standard output, as after `> x.svg`.
  ///
  /// Nil for a terminal, a pipe or a script's log, which has another extension, earlier text, or standard error too.
  static let redirected: PictureFile? = {
    guard let status = Platform.status(of: Platform.standardOutput), status.kind == .regular,
      status.length == 0,
      status.identity != Platform.status(of: Platform.standardError)?.identity,
      let path = Platform.filePath(of: Platform.standardOutput)
    else { return nil }
    return PictureFile(path: path)
  }()

  var isMermaid: Bool { self == .mmd || self == .md }
}
