import ArgumentParser

/// The formats of diagrams, by the extension of their files.
enum PictureFile: String, CaseIterable, ExpressibleByArgument {
  case svg
  case png
  case pdf
  case dot
  case mmd
  case html

  /// The format that a file's extension names, in any case.
  init?(path: String) { self.init(rawValue: path.split { $0 == "." || $0 == "/" }.last?.lowercased() ?? "") }
}
