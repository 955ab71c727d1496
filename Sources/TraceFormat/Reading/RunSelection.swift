/// Keeps the files of different runs below one folder or archive from being read as one trace.
///
/// Two runs contradict each other although each is correct. A sub-folder is therefore skipped if it repeats the servers of
/// the folder around it, and sub-folders that may be separate runs are refused.
struct RunSelection {
  /// The paths to read.
  private(set) var traces: [String]
  /// The sub-folders whose traces are not read, by their paths below the root.
  private(set) var skippedFolders: [String] = []

  private struct File {
    let path: String
    /// The folders between the root and the file.
    let folders: [Substring]
  }

  private let root: String
  private let symbols = TraceSymbols()
  private var outlines: [String: RunOutline] = [:]

  /// - Throws: `malformed`, with the two sub-folders and the cause, if they may be separate runs.
  init(_ paths: [String], below root: String, options: ReadingOptions) throws(ReadingError) {
    traces = paths
    self.root = root
    let rootDepth = root.split(separator: "/").count
    let files = paths.map { File(path: $0, folders: Self.folders(of: $0, rootDepth: rootDepth)) }
    guard files.contains(where: { $0.folders != files[0].folders }) else { return }
    var copies = FileCopies()
    let originals = files.sorted { $0.folders.count < $1.folders.count }.map(\.path).filter {
      copies.original(of: $0) == nil
    }
    outlines = RunOutline.outlines(of: originals, options: options, symbols: symbols)
    let kept = Set(try select(files, depth: 0).map(\.path))
    traces = paths.filter(kept.contains)
  }

  /// The folders of a file, where etcd's `member/wal` and `member/snap` count as its data directory.
  private static func folders(of path: String, rootDepth: Int) -> [Substring] {
    var folders = path.split(separator: "/").dropFirst(rootDepth).dropLast()
    if let last = folders.last, last == "wal" || last == "snap", RotatedName(path).log.hasSuffix(".\(last)") {
      folders.removeLast()
      if folders.last == "member" { folders.removeLast() }
    }
    return Array(folders)
  }

  /// The files to read among those below one folder, which is `depth` levels below the root.
  private mutating func select(_ files: [File], depth: Int) throws(ReadingError) -> [File] {
    var kept = files.filter { $0.folders.count == depth }
    let own = outline(of: kept, depth: depth)
    let parent = files[0].folders.prefix(depth)
    let children = Dictionary(grouping: files.filter { $0.folders.count > depth }) { $0.folders[depth] }
    var parts = [(folder: parent.joined(separator: "/"), outline: own)]
    for (name, files) in children.sorted(by: { NaturalOrder.isBefore(String($0.key), String($1.key)) }) {
      let folder = (parent + [name]).joined(separator: "/")
      guard !isSkipped(files, beside: own, depth: depth) else {
        skippedFolders.append(folder)
        continue
      }
      let selected = try select(files, depth: depth + 1)
      let outline = outline(of: selected, depth: depth + 1)
      for part in parts {
        guard let cause = part.outline.separation(from: outline, symbols) else { continue }
        throw refusal(part.folder, folder, in: parts[0].folder, cause)
      }
      parts.append((folder, outline))
      kept += selected
    }
    return kept
  }

  /// Whether a sub-folder is skipped because it may be from another run than the files beside it.
  private func isSkipped(_ files: [File], beside own: RunOutline, depth: Int) -> Bool {
    let outline = outline(of: files, depth: depth + 1)
    let separation = own.separation(from: outline, symbols)
    guard depth == 0, own.hasServers, Platform.isFolder(root) else {
      if case .unrelatedServers = separation { return false }
      return separation != nil
    }
    // The logs directly in the given folder are the trace. A sub-folder must show that it belongs to them.
    let isRotated = files.allSatisfy { RotatedName($0.path).place != .current }
    return separation != nil || !(isRotated || own.isCompleted(by: outline))
  }

  private func outline(of files: [File], depth: Int) -> RunOutline {
    let depth = root.split(separator: "/").count + depth
    return files.compactMap { outlines[$0.path] }.reduce(into: RunOutline()) { $0.add($1, depth: depth) }
  }

  private func refusal(_ first: String, _ second: String, in parent: String, _ cause: RunOutline.Separation)
    -> ReadingError
  {
    func path(_ folder: String) -> String {
      let base = root.hasSuffix("/") ? String(root.dropLast()) : root
      return folder.isEmpty ? base : "\(base)/\(folder)"
    }
    func word(_ folder: String) -> String {
      let text = ReadingError.escape(path(folder))
      let isPlain = text.allSatisfy { $0.isLetter || $0.isNumber || "/._-+:,@".contains($0) }
      return isPlain
        ? text
        : "'\(text.split(separator: "'", omittingEmptySubsequences: false).joined(separator: #"'\''"#))'"
    }
    let reason =
      switch cause {
      case .twoHistories(let server):
        "each has a history of \(ReadingError.escape(server)), and neither is shown to continue the other"
      case .twoClientHistories: "each has a client history"
      case .unrelatedServers: "their servers do not mention each other"
      }
    let advice =
      if InputPath.isFromStandardInput(root) {
        "unpack the archive and run 'raft-trace check --each DIR/*'"
      } else if Platform.isFolder(path(parent)) {
        "to check each separately, run: raft-trace check --each \(word(parent))/*"
      } else {
        "to check each separately, run: raft-trace check --each \(first == parent ? "" : word(first) + " ")\(word(second))"
      }
    return ReadingError(
      file: root,
      found: "what may be separate runs or clusters in \(word(first)) and \(word(second)) (\(reason))",
      expected: "one run; if they are one, pass their files as separate arguments; \(advice)")
  }
}
