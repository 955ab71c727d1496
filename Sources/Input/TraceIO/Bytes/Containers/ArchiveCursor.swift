/// One pass over the files of an archive and of the archives in it, in their stored order.
final class ArchiveCursor {
  /// A file, or a damaged archive, whose content is then only the error.
  struct Item {
    /// The path inside the outermost archive; empty for that archive itself.
    let path: String
    /// Decompressed; valid until the cursor moves.
    let content: any ByteStream
  }

  private struct Level {
    let reader: ArchiveReader
    let path: String
    let depth: Int
  }

  /// The number of items returned so far.
  private(set) var position = 0
  let expansion: Expansion

  private let name: String
  /// The archives that are open, the innermost last.
  private var levels: [Level] = []
  /// The item that `next` returns next: an opened file, or the error of an archive that could not be read.
  private var pending: Item?
  private var entryCount = 0

  /// Nil if the stored bytes are not an archive.
  init?(_ stored: any ByteStream, name: String, limits: InputLimits) {
    self.name = name
    expansion = Expansion(of: name, limits: limits)
    let counted = expansion.counting(stored)
    let content = Decompressed(BufferedStream(counted, name: name), expansion: expansion)
    guard let container = content.archive else { return nil }
    // The directory of a zip archive is at its end, and the members of a plain tar archive can be skipped.
    let file = content.depth == 1 ? stored as? FileStream : nil
    file?.offset = 0
    enter(container, file == nil ? content.stream : counted, file: file, path: "", depth: content.depth)
  }

  /// Moves to the next item; nil at the end.
  ///
  /// - Throws: the limit that the archive exceeds.
  func next() throws(ReadingError) -> Item? {
    while true {
      if let excess = expansion.excess { throw excess }
      if let item = pending.take() {
        position += 1
        return item
      }
      guard let level = levels.last else { return nil }
      do throws(ReadingError) {
        if let entry = try level.reader.nextEntry() {
          try open(entry, of: level)
        } else {
          levels.removeLast()
        }
      } catch {
        levels.removeLast()
        pending = failed(level.path, error)
      }
    }
  }

  private func open(_ entry: ArchiveReader.Entry, of level: Level) throws(ReadingError) {
    entryCount += 1
    let limits = expansion.limits
    guard entryCount <= limits.memberCount else {
      throw expansion.exceed(
        found: "more than \(limits.memberCount) members",
        expected: "at most \(limits.memberCount); unpack the logs and specify them")
    }
    let components = entry.path.split(separator: "/").filter { $0 != "." && $0 != ".." }
    guard entry.kind != .folder, !components.contains(where: Folder.isMetadata) else { return }
    let own = components.isEmpty ? "entry-\(entryCount)" : components.joined(separator: "/")
    let path = level.path.isEmpty ? own : "\(level.path)/\(own)"
    guard path.utf8.count <= limits.nameLength else {
      throw expansion.exceed(
        found: "a member name of \(path.utf8.count) bytes", expected: "at most \(limits.nameLength)")
    }
    let stored =
      entry.kind == .file
      ? BufferedStream(storedBytes(of: entry, in: level.reader), name: fullName(path))
      : BufferedStream(bytes: [], name: fullName(path))
    let content = Decompressed(stored, depth: level.depth, expansion: expansion)
    guard let container = content.archive else { return pending = Item(path: path, content: content.stream) }
    enter(container, content.stream, path: path, depth: content.depth)
  }

  private func enter(
    _ container: Container, _ stream: any ByteStream, file: FileStream? = nil, path: String, depth: Int
  ) {
    do throws(ReadingError) {
      let reader = try ArchiveReader(container, stream, seekingIn: file, name: fullName(path))
      levels.append(Level(reader: reader, path: path, depth: depth))
    } catch {
      pending = failed(path, error)
    }
  }

  private func failed(_ path: String, _ error: ReadingError) -> Item {
    Item(path: path, content: ClosureStream(failingWith: error))
  }

  private func fullName(_ path: String) -> String { path.isEmpty ? name : "\(name)/\(path)" }

  /// The content of an entry, counted as expansion if the archive compresses it.
  private func storedBytes(of entry: ArchiveReader.Entry, in reader: ArchiveReader) -> any ByteStream {
    guard entry.expands else { return reader }
    return ClosureStream { [expansion] (output) throws(ReadingError) in
      let count = try reader.read(into: output)
      try expansion.add(UnsafeRawBufferPointer(rebasing: output[..<count]))
      return count
    }
  }
}
