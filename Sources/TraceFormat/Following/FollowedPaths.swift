/// Opens the files and pipes that paths stand for, and later the files that appear in their folders.
struct FollowedPaths {
  private let paths: [String]
  private let options: ReadingOptions
  private var known: Set<String> = []
  private var isFirstScan = true

  /// How deep folders within a folder are searched; links may form a cycle.
  private static let depthMaximum = 8

  init(_ paths: [String], options: ReadingOptions) {
    self.paths = paths
    self.options = options
  }

  /// Whether new files may appear.
  var hasFolders: Bool { paths.contains(where: Platform.isFolder) }

  /// The logs that were not returned before.
  ///
  /// - Throws: at the first call, why a path that was given cannot be opened.
  mutating func newLogs(besides open: [FollowedLog]) throws(ReadingError) -> [FollowedLog] {
    defer { isFirstScan = false }
    let candidates = paths.flatMap { path in
      path != "-" && Platform.isFolder(path) ? Self.files(in: path).map { ($0, true) } : [(path, false)]
    }
    let all = known.union(candidates.map(\.0))
    let predecessors =
      isFirstScan ? JoinedFiles.predecessors(among: candidates.map(\.0), options: options) : [:]
    known.formUnion(predecessors.values)
    var logs: [FollowedLog] = []
    for (path, isInFolder) in candidates where known.insert(path).inserted {
      let isRotated = Self.isRotated(path, among: all)
      // The lines of a file that is rotated later were read under its first name.
      if isRotated, !isFirstScan { continue }
      if Platform.status(of: path)?.kind == .regular, let file = try? OpenFile(path) {
        if (open + logs).contains(where: { $0.lines.source.hasRead(file) }) { continue }
        // This may be a rotation's copy or a new log that is still empty, so the next scan decides.
        if open.contains(where: { $0.lines.source.mayBeCopied(to: file) }) {
          known.remove(path)
          continue
        }
      }
      do throws(ReadingError) {
        let name = InputPath.name(of: path)
        var parts = [try Self.open(path, isRotated: isRotated)]
        for older in sequence(first: path, next: { predecessors[$0] }).dropFirst() {
          parts.insert(try FinishedFile(path: older), at: 0)
        }
        logs.append(
          FollowedLog(parts.count > 1 ? JoinedFiles(parts) : parts[0], name: name, isInFolder: isInFolder))
      } catch {
        guard isInFolder, !isFirstScan else { throw error }
        known.remove(path)
      }
    }
    return logs
  }

  private static func isRotated(_ path: String, among others: Set<String>) -> Bool {
    let name = RotatedName(path)
    // A numbered file is always rotated; a dated one may be current unless the plain name exists too.
    if case .numbered = name.place { return true }
    return name.log != path && others.contains(name.log)
  }

  private static func open(_ path: String, isRotated: Bool) throws(ReadingError) -> any LiveSource {
    if path == "-" { return LivePipe(Platform.standardInput, name: ByteSource.standardInputName) }
    switch Platform.status(of: path)?.kind {
    case .other:
      do { return LivePipe(try Platform.openWithoutWaiting(path), name: path) } catch {
        throw ReadingError(error, file: path)
      }
    case .regular where !isRotated && isPlain(path): return try GrowingFile(path: path)
    case .regular, .folder, nil: return try FinishedFile(path: path)
    }
  }

  /// Whether the stored bytes are the text itself, and neither compressed nor in another encoding.
  private static func isPlain(_ path: String) -> Bool {
    guard let stored = try? OpenFile(path).bytes(after: OpenFile.Mark(), count: 8) else { return true }
    return (try? ByteSource(path: path))?.prefix(stored.count) == stored
  }

  private static func files(in folder: String, depth: Int = 0) -> [String] {
    let prefix = folder.hasSuffix("/") ? folder : folder + "/"
    return Folder.names(in: folder).filter { !$0.hasPrefix(".") }.flatMap { name -> [String] in
      switch Platform.status(of: prefix + name)?.kind {
      case .regular: [prefix + name]
      case .folder where depth < depthMaximum: files(in: prefix + name, depth: depth + 1)
      case .folder, .other, nil: []
      }
    }
  }
}
