import TraceEvents

/// Lists the files below folders and inside archives, and keeps those archives ready for reading while it lives.
package struct InputTree: Sendable {
  private let limits: InputLimits
  private var archives: [Archive] = []
  private var keptArchives: Set<ObjectIdentifier> = []

  /// Opens the pipes among the paths, because their writer may open them all before it writes to any.
  package init(of paths: [String], limits: InputLimits = InputLimits()) throws(ReadingError) {
    self.limits = limits
    try HeldPipes(opening: paths).park()
  }

  /// The paths of all files below a folder or in an archive, at any depth; nil if the path is a single file.
  ///
  /// A damaged archive is itself among the files, and reading it gives the error.
  package mutating func files(below path: String) throws(ReadingError) -> [String]? {
    if let pipe = PipeCopy.existing(path) {
      return InputPath.archive(in: pipe, name: InputPath.name(of: path), limits: limits).map {
        members(of: $0)
      }
    }
    if Platform.isFolder(path) { return try files(inFolder: path) }
    if let archive = InputPath.archive(at: InputPath.name(of: path), limits: limits) {
      return members(of: archive)
    }
    guard let (archive, inner) = InputPath.member(at: path, limits: limits) else { return nil }
    keep(archive)
    return archive.names(in: inner).isEmpty ? nil : members(of: archive, below: inner)
  }

  /// The same paths in the order that is cheapest for reading one after another.
  package func inStoredOrder(_ paths: [String]) -> [String] {
    let large = archives.flatMap { $0.largePaths.map($0.fullPath) }
    var wanted = Set(paths)
    let ordered = large.filter { wanted.remove($0) != nil }
    return paths.filter(wanted.contains) + ordered
  }

  /// Throws if reading the paths side by side would take too many passes over one archive.
  package func requireReadableTogether(_ paths: [String]) throws(ReadingError) {
    let wanted = Set(paths)
    for archive in archives {
      let count = archive.largePaths.count { wanted.contains(archive.fullPath($0)) }
      guard count > limits.cursorCount else { continue }
      throw ReadingError(
        file: archive.name, found: "\(count) logs that are too large to keep in memory",
        expected: "at most \(limits.cursorCount) in one archive; unpack it first")
    }
  }

  private mutating func keep(_ archive: Archive) {
    if keptArchives.insert(ObjectIdentifier(archive)).inserted { archives.append(archive) }
  }

  private mutating func members(of archive: Archive, below folder: String = "") -> [String] {
    keep(archive)
    return archive.paths.filter { folder.isEmpty || $0.isEmpty || $0 == folder || $0.hasPrefix(folder + "/") }
      .sorted(by: NaturalOrder.isBefore).map(archive.fullPath)
  }

  /// Walks breadth first and enters each folder once, so links can neither loop nor repeat a log.
  private mutating func files(inFolder root: String) throws(ReadingError) -> [String] {
    var files: [String] = []
    var folders = [root][...]
    var visited: Set<Platform.Status.Identity> = []
    while let folder = folders.popFirst() {
      guard let identity = Platform.status(of: folder)?.identity, visited.insert(identity).inserted else {
        continue
      }
      // Without permission to list a folder, logs in it would be missed silently.
      do { try Platform.close(try Platform.openForReading(folder)) } catch {
        throw ReadingError(error, file: folder)
      }
      for name in Folder.names(in: folder)
      where !name.hasPrefix(".") && !Folder.isMetadata(name[...]) && name != "lost+found" {
        let path = folder.hasSuffix("/") ? folder + name : "\(folder)/\(name)"
        switch Platform.status(of: path)?.kind {
        case .folder: folders.append(path)
        case .regular, nil:
          files += InputPath.archive(at: path, limits: limits).map { members(of: $0) } ?? [path]
        // Reading a socket, a device or a pipe that nobody named could wait forever.
        case .other: break
        }
      }
      guard files.count + folders.count <= limits.memberCount else {
        throw ReadingError(
          file: root, found: "more than \(limits.memberCount) files",
          expected: "at most \(limits.memberCount); specify the folders that hold the logs")
      }
    }
    return files
  }
}
