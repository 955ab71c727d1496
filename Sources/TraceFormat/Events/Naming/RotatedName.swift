/// Parses the path of a rotated file into the name of its log and its position in that log.
///
/// `n1.log.2.gz`, `n1.log-20311224` and `n1-2031-12-24T10-00-00.000.log` all belong to `n1.log`.
package struct RotatedName {
  /// A file's position in its log, oldest first if higher numbers are older; timestamps may show otherwise.
  package enum Place: Comparable {
    /// The negative of the file's number.
    case numbered(Int)
    case dated(String)
    case current

    /// Whether no file can lie between the two; in a missing file, the server may have changed its identity.
    package func isRight(before next: Place) -> Bool {
      guard case .numbered(let number) = self else { return self != next }
      return next == .numbered(number + 1) || next == .current && number >= -1
    }
  }

  /// The endings of the names of compressed files.
  package static let compressionEndings = [".gz", ".zst", ".xz", ".bz2"]
  static let endings = [".log", ".txt", ".json", ".out", ".err"]
  /// The endings of other log names: those of Nomad's tasks and of syslog.
  private static let otherEndings = [".stdout", ".stderr", "messages", "syslog"]
  /// The lengths of the runs of digits in dates and times; other numbers may identify a server or a port.
  private static let dateShapes: Set<[Int]> = [
    [8], [10], [12], [13], [14], [19], [8, 6], [8, 10], [4, 2, 2], [4, 2, 2, 2, 2, 2], [4, 2, 2, 2, 2, 2, 3],
    [4, 2, 2, 2, 2, 2, 9], [4, 2, 2, 2], [4, 2, 2, 2, 2], [8, 2], [8, 4],
    // Logback adds an index to the date, and CockroachDB a process ID to the time.
    [4, 2, 2, 1], [4, 2, 2, 2, 2, 2, 6], [4, 2, 2, 2, 2, 2, 7],
  ]

  /// The path of the file that is being written.
  package let log: String
  package let place: Place
  /// False if a date was removed from before the extension, where it could also be part of a server's name.
  package let keepsStem: Bool

  /// The letters of the log's file name, which the same kind of log has on every server.
  package var kind: String { String(log.split(separator: "/").last?.filter(\.isLetter) ?? "") }

  /// Whether a path has the ending of a log, ignoring the suffixes of rotation and compression.
  package static func hasLogExtension(_ path: String) -> Bool {
    (endings + otherEndings).contains(where: RotatedName(path).log.hasSuffix)
  }

  package init(_ path: String) {
    var name = path[...]
    for suffix in Self.compressionEndings where name.hasSuffix(suffix) { name = name.dropLast(suffix.count) }
    let ending = Self.endings.first(where: name.hasSuffix) ?? ""
    let stem = name.dropLast(ending.count)
    // A date or a rotation number is in the trailing digits and punctuation, and begins at a separator.
    let tail = stem.suffix(stem.reversed().prefix { "0123456789-_.:TZ".contains($0) }.count)
    let marks = tail.indices.filter { "-_.".contains(tail[$0]) }.map { tail[$0...] }
    let date = marks.first {
      Self.dateShapes.contains($0.split { !$0.isNumber }.map(\.count))
    }
    keepsStem = ending.isEmpty || date == nil
    if let date, case let base = stem.dropLast(date.count) + ending,
      (Self.endings + Self.otherEndings).contains(where: base.hasSuffix)
    {
      log = String(base)
      place = .dated(String(date.dropFirst()))
    } else if ending.isEmpty, tail.first == ".", let number = UInt32(tail.dropFirst()),
      (Self.endings + Self.otherEndings).contains(where: stem.dropLast(tail.count).hasSuffix)
    {
      log = String(stem.dropLast(tail.count))
      place = .numbered(-Int(number))
    } else {
      log = String(name)
      place = .current
    }
  }
}
