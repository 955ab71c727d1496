import TraceEvents

/// The content of a folder of the file system or of an archive.
package enum Folder {
  /// The names in natural order, including hidden ones; none if the folder cannot be read.
  package static func names(in folder: String) -> [String] {
    let names =
      Platform.isFolder(folder)
      ? Platform.names(in: folder) : InputPath.member(at: folder + "/").map { $0.archive.names(in: $0.path) }
    return (names ?? []).sorted(by: NaturalOrder.isBefore)
  }

  /// The paths of everything in the folder of a file.
  package static func paths(beside file: String) -> [String] {
    let prefix = OutputFile.folder(of: file)
    return names(in: prefix.isEmpty ? "." : prefix).map { prefix + $0 }
  }

  /// Whether macOS adds a file or a folder of this name when it copies or archives others.
  static func isMetadata(_ name: Substring) -> Bool {
    name.hasPrefix("._") || name == "__MACOSX" || name == ".DS_Store"
  }
}
