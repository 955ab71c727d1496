private import CArchive

/// Reads one layer of tar, zip, xz or bzip2 through libarchive; as a stream, it is the content of the current entry.
///
/// Only that layer's format is enabled, so libarchive neither unwraps further layers uncounted nor starts a program.
final class ArchiveReader: ByteStream {
  struct Entry {
    enum Kind { case file, folder, other }

    let path: String
    let kind: Kind
    /// Whether the content can be much longer than the bytes that store it.
    let expands: Bool
  }

  private let container: Container
  private let name: String
  private let handle: OpaquePointer
  private let locale: UnsafeMutableRawPointer?
  private let upstream: any ByteStream
  private let file: FileStream?
  private let input = UnsafeMutableRawBufferPointer.allocate(byteCount: 1 << 16, alignment: 1)
  private var upstreamFailure: ReadingError?
  private var upstreamHasEnded = false

  /// The rest of libarchive's current block, and the length of the sparse hole before it.
  private var block = UnsafeRawBufferPointer(start: nil, count: 0)
  private var holeLength = 0
  /// The offset in the entry at which that block ends.
  private var blockEnd: Int64 = 0
  private var entryHasEnded = true

  /// - Parameter file: the file that `upstream` reads without buffering, if libarchive may seek in it.
  init(_ container: Container, _ upstream: any ByteStream, seekingIn file: FileStream? = nil, name: String)
    throws(ReadingError)
  {
    guard let handle = archive_read_new() else { preconditionFailure("libarchive cannot be initialized") }
    self.handle = handle
    self.container = container
    self.upstream = upstream
    self.file = file
    self.name = name
    locale = container == .tar || container == .zip ? rt_utf8_locale() : nil
    guard enableFormat() == ARCHIVE_OK else { throw failure }
    installCallbacks()
    guard archive_read_open1(handle) == ARCHIVE_OK else { throw failure }
    // libarchive treats a stream whose first block cannot be decompressed as empty.
    if archive_filter_count(handle) > 1, archive_error_string(handle) != nil { throw failure }
  }

  deinit {
    archive_read_free(handle)
    rt_free_locale(locale)
    input.deallocate()
  }

  /// Moves to the next entry; nil at the end of the archive.
  func nextEntry() throws(ReadingError) -> Entry? {
    var entry: OpaquePointer?
    var path: UnsafePointer<CChar>?
    let status = rt_next_header(handle, locale, &entry, &path)
    block = UnsafeRawBufferPointer(start: nil, count: 0)
    holeLength = 0
    blockEnd = 0
    entryHasEnded = status == ARCHIVE_EOF
    if status == ARCHIVE_EOF {
      try requireEndMark()
      return nil
    }
    guard status == ARCHIVE_OK || status == ARCHIVE_WARN else { throw failure }
    guard archive_entry_is_encrypted(entry) == 0 else {
      throw ReadingError(
        file: name, found: "an encrypted zip archive", expected: "one without a password; unpack it first")
    }
    return Entry(
      path: path.map { String(cString: $0) } ?? "",
      kind: rt_entry_is_file(entry) != 0 ? .file : rt_entry_is_folder(entry) != 0 ? .folder : .other,
      expands: container == .zip || archive_entry_sparse_count(entry) > 0)
  }

  func read(into output: UnsafeMutableRawBufferPointer) throws(ReadingError) -> Int {
    while holeLength == 0, block.isEmpty {
      if entryHasEnded { return 0 }
      try nextBlock()
    }
    if holeLength > 0 {
      let count = min(holeLength, output.count)
      UnsafeMutableRawBufferPointer(rebasing: output[..<count]).initializeMemory(as: UInt8.self, repeating: 0)
      holeLength -= count
      return count
    }
    let count = min(block.count, output.count)
    output.copyMemory(from: UnsafeRawBufferPointer(rebasing: block[..<count]))
    block = UnsafeRawBufferPointer(rebasing: block[count...])
    return count
  }

  private func nextBlock() throws(ReadingError) {
    var start: UnsafeRawPointer? = nil
    var count = 0
    var offset: Int64 = blockEnd
    let status = archive_read_data_block(handle, &start, &count, &offset)
    guard status == ARCHIVE_OK || status == ARCHIVE_EOF else { throw failure }
    entryHasEnded = status == ARCHIVE_EOF
    if entryHasEnded || start == nil { count = 0 }
    block = UnsafeRawBufferPointer(start: start, count: count)
    holeLength = container == .tar && offset > blockEnd ? Int(clamping: offset - blockEnd) : 0
    blockEnd = max(offset, blockEnd) &+ Int64(count)
  }

  /// Throws if a tar archive ends without its blocks of zeros: libarchive accepts one that was cut between two members.
  private func requireEndMark() throws(ReadingError) {
    if let upstreamFailure { throw upstreamFailure }
    guard container == .tar else { return }
    if archive_filter_bytes(handle, 0) - archive_read_header_position(handle) < Container.tarBlockLength {
      throw truncation
    }
  }

  /// How libarchive's readers report the end of their input; -5 is zlib's `Z_BUF_ERROR`.
  private static let wordsOfMissingBytes = ["truncated", "no progress", "unrecognized", "(-5)"]

  private var failure: ReadingError {
    if let upstreamFailure { return upstreamFailure }
    let reason = archive_error_string(handle).map { String(cString: $0) } ?? "unknown error"
    if upstreamHasEnded, Self.wordsOfMissingBytes.contains(where: reason.lowercased().contains) {
      return truncation
    }
    return ReadingError(
      file: name, found: "corrupt \(container.rawValue) data (\(ReadingError.escape(reason)))",
      expected: "an intact file")
  }

  private var truncation: ReadingError {
    ReadingError(
      file: name, kind: .unexpectedEnd(expected: "more \(container.rawValue) data; the file is truncated"))
  }

  private func enableFormat() -> CInt {
    switch container {
    case .tar:
      archive_read_support_format_tar(handle)
      // This also reads on to the end of the compression around the archive, which has the checksum.
      return archive_read_set_options(handle, "tar:read_concatenated_archives")
    case .zip: return archive_read_support_format_zip(handle)
    case .xz, .bzip2:
      archive_read_support_format_empty(handle)
      archive_read_support_format_raw(handle)
      return archive_read_append_filter(handle, container == .xz ? ARCHIVE_FILTER_XZ : ARCHIVE_FILTER_BZIP2)
    case .gzip, .zstd, .sevenZip, .rar, .lz4: preconditionFailure("libarchive is not used for \(container)")
    }
  }

  private func installCallbacks() {
    archive_read_set_callback_data(handle, Unmanaged.passUnretained(self).toOpaque())
    archive_read_set_read_callback(handle) { _, context, start in
      let reader = archiveReader(context)
      start?.pointee = UnsafeRawPointer(reader.input.baseAddress)
      return reader.fillInput()
    }
    guard file != nil else { return }
    archive_read_set_seek_callback(handle) { _, context, offset, origin in
      archiveReader(context).seek(offset, from: origin)
    }
    archive_read_set_skip_callback(handle) { _, context, count in archiveReader(context).skip(count) }
  }

  private func fillInput() -> Int {
    do throws(ReadingError) {
      let count = try upstream.read(into: input)
      upstreamHasEnded = count == 0
      return count
    } catch {
      upstreamFailure = error
      return -1
    }
  }

  private func seek(_ offset: Int64, from origin: CInt) -> Int64 {
    guard let file else { return Int64(ARCHIVE_FATAL) }
    let base = origin == SEEK_SET ? 0 : origin == SEEK_CUR ? file.offset : file.length
    file.offset = min(max(base &+ Int(clamping: offset), 0), file.length)
    return Int64(file.offset)
  }

  /// Stops at the end of the file, so that libarchive notices a truncated member.
  private func skip(_ count: Int64) -> Int64 {
    guard let file else { return 0 }
    let skipped = max(min(Int(clamping: count), file.length - file.offset), 0)
    file.offset += skipped
    return Int64(skipped)
  }
}

/// The reader that a callback of libarchive belongs to.
private func archiveReader(_ context: UnsafeMutableRawPointer?) -> ArchiveReader {
  guard let context else { preconditionFailure("libarchive lost the context of its callbacks") }
  return Unmanaged<ArchiveReader>.fromOpaque(context).takeUnretainedValue()
}
