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
    for log in Dictionary(grouping: Set(paths), by: { RotatedName($0).log }).values {
      let order = log.sorted { (RotatedName($0).place, $0) < (RotatedName($1).place, $1) }
      for (older, newer) in zip(order, order.dropFirst())
      where RotatedName(older).place.isRight(before: RotatedName(newer).place)
        && continues(older, in: newer, options)
      {
        predecessors[newer] = older
      }
    }
    return predecessors
  }

  private static func continues(_ older: String, in newer: String, _ options: ReadingOptions) -> Bool {
    let opened = [older, newer].compactMap { path -> (lines: LineReader, format: InputFormat?)? in
      guard Platform.status(of: path)?.kind == .regular, let source = try? ByteSource(path: path) else {
        return nil
      }
      let lines = options.table.lines(of: source, as: options.format)
      return (lines, options.format ?? (try? options.table.guess(lines)))
    }
    // A file without a line about Raft has no format of its own.
    let formats = opened.compactMap(\.format)
    guard opened.count == 2, let format = formats.first, formats.allSatisfy({ $0.name == format.name }),
      [older, newer].allSatisfy({ format.joinsFile(RotatedName($0)) })
    else { return false }
    return RotationSeam.fits(between: opened[0].lines, and: opened[1].lines)
  }
}
