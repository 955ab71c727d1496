/// Separates the traces in a folder or an archive from the unrelated files beside them.
///
/// A file that is damaged, or that looks like a Raft log in an unknown format, counts as a trace. Reading it then reports
/// the cause, so that it is never dropped silently.
struct FileSelection {
  /// The paths to read.
  let traces: [String]
  /// The other files, by their paths below the folder or archive.
  let skippedNames: [String]

  /// Endings of documents, pictures and source code, which can quote a log without being one.
  private static let otherEndings = [
    ".md", ".rst", ".html", ".svg", ".dot", ".mmd", ".xml", ".sarif", ".yaml", ".yml", ".toml", ".patch",
    ".diff",
    ".expected", ".go", ".rs", ".java", ".py", ".c", ".cc", ".cpp", ".h", ".js", ".ts", ".swift", ".erl",
    ".sh",
    ".tla", ".fizz",
  ]

  static func isDocument(_ path: String) -> Bool {
    otherEndings.contains(where: RotatedName(path).log.hasSuffix)
  }

  init(_ files: [String], below root: String, of tree: InputTree, options: ReadingOptions) {
    let prefixLength = root.utf8.count + (root.hasSuffix("/") ? 0 : 1)
    func name(_ path: String) -> String { String(decoding: path.utf8.dropFirst(prefixLength), as: UTF8.self) }
    let (others, stored) = Self.separatingEtcdData(files, below: root)
    let listed = others + stored
    let candidates = tree.inStoredOrder(listed)
    var chosen: Set<String>
    if let format = options.format {
      // Files directly in a folder are always read in this format, and all others only if it fits them.
      let isFolder = Platform.isFolder(root)
      let logs = Set(candidates.filter { Self.fits(format, $0, options.table) }.map { RotatedName($0).log })
      chosen = Set(
        candidates.filter { isFolder && !name($0).contains("/") || logs.contains(RotatedName($0).log) })
      if chosen.isEmpty { chosen = Set(candidates) }
    } else {
      chosen = Set(options.table.traces(among: candidates))
    }
    chosen.formUnion(candidates.filter { !chosen.contains($0) && Self.needsReport($0, options) })
    // Jepsen writes each history twice.
    let histories = Set(
      chosen.map { RotatedName($0).log }.filter { $0.hasSuffix("history.edn") }.map {
        $0.dropLast("edn".count) + "txt"
      })
    chosen = chosen.filter { !histories.contains(RotatedName($0).log[...]) }
    traces = listed.filter(chosen.contains)
    skippedNames = listed.filter { !chosen.contains($0) }.map(name)
  }

  /// Takes the segments and snapshots out of etcd's data directories, and drops the other files of `wal` and `snap`.
  ///
  /// Those include `*.wal.broken`, which etcd has replaced and which would be read as a second log.
  private static func separatingEtcdData(_ files: [String], below root: String) -> (
    others: [String], stored: [String]
  ) {
    func place(_ path: String) -> (member: [Substring], kind: Substring)? {
      let folders = path.split(separator: "/").dropLast()
      guard let kind = folders.last, kind == "wal" || kind == "snap",
        folders.count > root.split(separator: "/").count
      else { return nil }
      return (Array(folders.dropLast()), kind)
    }
    func isStored(_ path: String, as kind: Substring) -> Bool {
      place(path)?.kind == kind && RotatedName(path).log.hasSuffix(".\(kind)")
    }
    let segments = files.filter { isStored($0, as: "wal") }.sorted()
    let members = Set(segments.compactMap { place($0)?.member })
    func belongsToMember(_ path: String) -> Bool { place(path).map { members.contains($0.member) } ?? false }
    return (
      files.filter { !belongsToMember($0) },
      segments + files.filter { belongsToMember($0) && isStored($0, as: "snap") }.sorted()
    )
  }

  private static func fits(_ format: InputFormat, _ path: String, _ table: FormatTable) -> Bool {
    guard let source = try? ByteSource(path: path) else { return false }
    let lines = table.lines(of: source, as: format)
    let prefix = lines.prefix(FormatTable.prefixLength)
    return format.fit(prefix, table.records) > 0 || format.mapping?.hasLines(in: prefix) ?? false
  }

  /// Whether an unrecognized file may be a damaged or unknown log, so that the user must see its error.
  private static func needsReport(_ path: String, _ options: ReadingOptions) -> Bool {
    let name = RotatedName(path).log
    guard !isDocument(path) else { return false }
    guard let source = try? ByteSource(path: path) else {
      return Platform.status(of: path) != nil
        && [".log", ".ndjson", ".jsonl", ".wal"].contains(where: name.hasSuffix)
    }
    let lines = options.table.lines(of: source)
    let prefix = lines.prefix(FormatTable.prefixLength)
    return lines.faultBehind != nil || options.format == nil && looksLikeRaftLog(prefix)
  }

  /// Whether at least two lines mention both a numbered term and an election, in a text that is not one of our reports.
  private static func looksLikeRaftLog(_ prefix: [UInt8]) -> Bool {
    guard !BinaryContent.begins(prefix[...]) else { return false }
    let lines = prefix.split(separator: UInt8(ascii: "\n"))
    let reportWords = ["VIOLATES", "CONFORMS", "INCONCLUSIVE", "Next: raft-trace", "$ raft-trace"]
    guard !lines.contains(where: { line in reportWords.contains { line.starts(with: $0.utf8) } }) else {
      return false
    }
    return Array(lines.lazy.filter { hasNumberedTerm($0) && RaftWords.occur(in: $0.span) }.prefix(2)).count
      == 2
  }

  /// Whether a digit closely follows "term", as in `term 3`, `"term": 3` or `currentTerm=3`.
  private static func hasNumberedTerm(_ line: ArraySlice<UInt8>) -> Bool {
    line.indices.contains { start in
      guard line[start] | 0x20 == UInt8(ascii: "t"), line[(start + 1)...].starts(with: "erm".utf8) else {
        return false
      }
      let next = line[(start + 4)...].prefix(6).first { !" \"\\:=#([".utf8.contains($0) }
      return next?.isDigit ?? false
    }
  }
}
