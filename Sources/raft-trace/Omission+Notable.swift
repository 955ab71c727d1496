import TraceFormat

extension InputFiles.Omission {
  /// The omission without the files that nobody would expect to be read; nil if none is left.
  var notable: Self? {
    guard case .unrecognized(let names, let folder) = self else { return self }
    let others = names.filter { !Self.isNote($0) && !Self.isSavedReport($0, in: folder) }
    return others.isEmpty ? nil : .unrecognized(names: others, folder: folder)
  }

  /// Whether a file is Markdown with an uppercase name, like a README; other Markdown may hold a pasted log.
  private static func isNote(_ path: String) -> Bool {
    path.hasSuffix(".md") && path.dropLast(3).split(separator: "/").last?.allSatisfy(\.isUppercase) == true
  }

  private static func isSavedReport(_ name: String, in folder: String) -> Bool {
    guard name.hasSuffix(".txt"), Platform.isFolder(folder),
      let source = try? ByteSource(path: "\(folder)/\(name)")
    else { return false }
    let start = source.prefix(16)
    return ["VIOLATES ", "CONFORMS ", "INCONCLUSIVE ", "$ raft-trace "].contains {
      start.starts(with: $0.utf8)
    }
  }
}
