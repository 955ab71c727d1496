package import TraceFormat

/// The shortest unambiguous `file:line` for the lines of a trace.
///
/// A file is named by the fewest trailing path components that no other file shares.
package struct LinePlaces {
  private let symbols: TraceSymbols
  private let names: [String]
  private let namesOfPaths: [String: String]

  package init(_ symbols: TraceSymbols) {
    // A collector's export can have a second `FileID` for the same path, which is not another file.
    var seen: Set<String> = []
    let files = (0..<UInt32(symbols.fileNames.count)).map { FileID($0) }
      .filter { seen.insert(symbols[$0]).inserted || symbols.isPart($0) }.map { symbols[$0] }
    let endings = files.map(Self.endings)
    var claims: [Substring: Int] = [:]
    for ending in endings.joined() { claims[ending, default: 0] += 1 }
    self.symbols = symbols
    names = zip(files, endings).map { file, endings in
      VisibleText.name(String(endings.first { claims[$0] == 1 } ?? Substring(file)))
    }
    namesOfPaths = Dictionary(zip(files, names)) { first, _ in first }
  }

  /// Whether all events are from one file.
  package var isOneFile: Bool { names.count == 1 }

  package func name(_ file: FileID) -> String { name(symbols[file]) }

  /// The file's short name, or its full path if no event came from it.
  package func name(_ path: String) -> String { namesOfPaths[path] ?? VisibleText.name(path) }

  /// The line as `file:line`, or as `:line`.
  package func location(_ position: SourcePosition, isNamed: Bool) -> String {
    let whole = symbols.describe(position)
    let position = symbols.located(position)
    let line = whole.dropFirst(symbols[position.file].count)
    return (isNamed ? name(position.file) : "") + line
  }

  /// The suffixes of a path that begin at a component, shortest first.
  private static func endings(of path: String) -> [Substring] {
    let starts = path.indices.filter { path[$0] == "/" }.map { path.index(after: $0) }
    return starts.reversed().map { path[$0...] } + [path[...]]
  }
}
