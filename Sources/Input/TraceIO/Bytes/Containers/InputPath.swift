/// Resolves the path of an input, which may lead through an archive as through a folder: `bundle.tgz/n1/etcd.log`.
package enum InputPath {
  private struct Listed {
    weak var archive: Archive?
    /// The file as it was listed; nil for a pipe.
    let identity: Platform.Status.Identity?
    let length: Int?
  }

  /// The live archives by name, so that opening a member does not read its archive again.
  private static let listed = Locked<[String: Listed]>([:])

  /// The name of a path in messages.
  package static func name(of path: String) -> String { path == "-" ? ByteSource.standardInputName : path }

  /// Whether a name in a report is that of standard input, or of a member of the archive on it.
  package static func isFromStandardInput(_ name: String) -> Bool {
    name == ByteSource.standardInputName || name.hasPrefix(ByteSource.standardInputName + "/")
  }

  /// Whether the bytes at a path can be read only once: those of a pipe that has no `PipeCopy`.
  package static func isPipe(_ path: String) -> Bool {
    (path == "-" || Platform.status(of: path)?.kind == .other) && listedArchive(name(of: path)) == nil
      && PipeCopy.existing(path) == nil
  }

  /// Opens the bytes as they are stored; those of a member are already decompressed.
  ///
  /// Throws `missingFile`, `isDirectory` or `unreadable`.
  package static func open(_ path: String) throws(ReadingError) -> any ByteStream {
    // The member with the empty path holds the error of an archive that could not be listed.
    if let failure = listedArchive(name(of: path))?.open("") { return failure }
    if let copy = PipeCopy.existing(path) { return PipeStream(copy) }
    if isPipe(path) { return PipeStream(try PipeCopy(opening: path)) }
    if let status = Platform.status(of: path) {
      guard status.kind == .regular else { throw ReadingError(file: path, kind: .isDirectory) }
      return try FileStream(path: path, status: status)
    }
    if let (archive, member) = member(at: path) {
      if let stream = archive.open(member) { return stream }
      throw ReadingError(file: path, kind: archive.names(in: member).isEmpty ? .missingFile : .isDirectory)
    }
    // The system's error says why there is no such file.
    return PipeStream(try PipeCopy(opening: path))
  }

  /// The file on disk that holds the bytes of a path: the archive of a member, and otherwise the path itself.
  package static func file(holding path: String) -> String {
    guard Platform.status(of: path) == nil else { return path }
    return folders(of: path).first { Platform.status(of: $0)?.kind == .regular } ?? path
  }

  /// The archive that a path leads into, and the rest of the path without `.` and `..`.
  static func member(at path: String, limits: InputLimits = InputLimits()) -> (
    archive: Archive, path: String
  )? {
    for folder in folders(of: path) where !Platform.isFolder(folder) {
      guard let archive = archive(at: folder, limits: limits) else { continue }
      var components: [Substring] = []
      let rest = String(decoding: path.utf8.dropFirst(folder.utf8.count), as: UTF8.self)
      for component in rest.split(separator: "/") where component != "." {
        if component == ".." { _ = components.popLast() } else { components.append(component) }
      }
      return (archive, components.joined(separator: "/"))
    }
    return nil
  }

  /// The archive in a regular file, or one that was listed from a pipe; nil for anything else.
  static func archive(at path: String, limits: InputLimits) -> Archive? {
    if let archive = listedArchive(path) { return archive }
    guard let status = Platform.status(of: path), status.kind == .regular,
      let file = try? FileStream(path: path, status: status)
    else { return nil }
    return Archive(file, name: path, limits: limits).map(register)
  }

  /// Reads the archive that a pipe carries; other content stays in the pipe for its reader.
  static func archive(in pipe: PipeCopy, name: String, limits: InputLimits) -> Archive? {
    if let archive = listedArchive(name) { return archive }
    func isArchive() -> Bool {
      let expansion = Expansion(of: name, limits: limits)
      let start = BufferedStream(expansion.counting(PipeStream(pipe)), name: name)
      return Decompressed(start, expansion: expansion).archive != nil
    }
    // The second stream keeps the first bytes.
    let stream = PipeStream(pipe)
    guard withExtendedLifetime(stream, isArchive) else {
      pipe.park()
      return nil
    }
    return Archive(stream, name: name, limits: limits).map(register)
  }

  private static func register(_ archive: Archive) -> Archive {
    let status = Platform.status(of: archive.name).flatMap { $0.kind == .regular ? $0 : nil }
    let entry = Listed(archive: archive, identity: status?.identity, length: status?.length)
    listed.withLock { $0[archive.name] = entry }
    return archive
  }

  private static func listedArchive(_ name: String) -> Archive? {
    guard let entry = listed.withLock({ $0[name] }), let archive = entry.archive else { return nil }
    guard entry.identity != nil else { return archive }
    let status = Platform.status(of: name)
    return status?.identity == entry.identity && status?.length == entry.length ? archive : nil
  }

  /// The parts of a path before each of its slashes, the shortest first.
  private static func folders(of path: String) -> [String] {
    let bytes = Array(path.utf8)
    return bytes.indices.dropFirst().filter { bytes[$0] == UInt8(ascii: "/") }.map {
      String(decoding: bytes[..<$0], as: UTF8.self)
    }
  }
}
