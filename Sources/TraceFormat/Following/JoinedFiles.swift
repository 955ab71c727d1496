/// The files of a log that was rotated before it was followed, read as one source from the oldest on.
final class JoinedFiles: LiveSource {
  private let parts: [any LiveSource]
  private var current = 0

  /// - Parameter parts: oldest first; at least one.
  init(_ parts: [any LiveSource]) { self.parts = parts }

  func read() throws(ReadingError) -> LiveChunk {
    let chunk = try parts[current].read()
    guard case .end = chunk, current + 1 < parts.count else { return chunk }
    current += 1
    return .rotation(.renamed)
  }

  var presentNames: [String] { parts.flatMap(\.presentNames) }

  func hasRead(_ other: OpenFile) -> Bool { parts.contains { $0.hasRead(other) } }

  func mayBeCopied(to other: OpenFile) -> Bool { parts.contains { $0.mayBeCopied(to: other) } }

  /// For each file that continues another, that older file.
  ///
  /// As in a check of finished files, only server logs are joined, and only if both their names and their times agree.
  static func predecessors(among paths: [String], options: ReadingOptions) -> [String: String] {
    var predecessors: [String: String] = [:]
    for log in Dictionary(grouping: Set(paths).sorted(), by: { RotatedName($0).log }).values
    where log.count > 1 {
      for sequence in FileSequence.sequences(among: logFiles(log, options)) {
        for (older, newer) in sequence.adjoiningFiles() { predecessors[newer] = older }
      }
    }
    return predecessors
  }

  private static func logFiles(_ paths: [String], _ options: ReadingOptions) -> [LogFile] {
    let readers = paths.compactMap { path -> LineReader? in
      guard Platform.status(of: path)?.kind == .regular, let source = try? ByteSource(path: path) else {
        return nil
      }
      return options.table.lines(of: source, as: options.format)
    }
    // A file without a line about Raft has no format of its own.
    let formats = readers.compactMap { options.format ?? (try? options.table.guess($0)) }
    guard let format = formats.first, formats.allSatisfy({ $0.name == format.name }) else { return [] }
    return readers.enumerated().compactMap { number, lines in
      guard let examined = lines.restoreOrder(isFromOneServer: { _ in false }), !lines.needsWholeInput else {
        return nil
      }
      return format.logFile(lines, number: number, examined: examined)
    }
  }
}
