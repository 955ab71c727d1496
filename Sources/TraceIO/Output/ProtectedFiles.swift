/// The files that a command must not overwrite: its inputs, recognized by identity and not by name.
package struct ProtectedFiles {
  private enum Reason {
    case input(String)
    case inFolder(String)
  }

  /// Diagrams that an earlier command left beside the logs may be replaced.
  private static let diagramExtensions = [".svg", ".png", ".pdf", ".dot", ".mmd"]

  private var reasons: [Platform.Status.Identity: Reason] = [:]

  /// For commands that read no file.
  package static var none: ProtectedFiles { ProtectedFiles(inputs: []) }

  /// Protects files, the archives of members, and the files that exist in folders; `-` is standard input.
  package init(inputs: [String]) {
    for input in inputs {
      guard input != "-" else {
        protect(Platform.status(of: Platform.standardInput), .input(ByteSource.standardInputName))
        continue
      }
      let file = InputPath.file(holding: input)
      protect(Platform.status(of: file), .input(file))
      for name in Platform.names(in: input) where !Self.diagramExtensions.contains(where: name.hasSuffix) {
        protect(Platform.status(of: "\(input)/\(name)"), .inFolder(input))
      }
    }
  }

  /// Throws if writing to the path would change a protected file; `-` is standard output.
  package func requireUnprotected(_ path: String) throws(OutputError) {
    let status = path == "-" ? Platform.status(of: Platform.standardOutput) : Platform.status(of: path)
    guard let status else { return }
    switch reasons[status.identity] {
    case .input(let input): throw .isInput(path: path == "-" ? "standard output" : path, input: input)
    // The shell has created the target of a redirection before the folder was listed.
    case .inFolder(let folder) where path != "-": throw .isInInputFolder(path: path, folder: folder)
    case .inFolder, nil: return
    }
  }

  private mutating func protect(_ status: Platform.Status?, _ reason: Reason) {
    guard let status, status.kind == .regular else { return }
    if case .input = reasons[status.identity] { return }
    reasons[status.identity] = reason
  }
}
