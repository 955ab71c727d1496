import RaftTraceTestSupport
import Testing

@testable import TraceFormat
@testable import TraceIO

@Suite struct ArchiveTests {
  /// A native trace of one server, which compresses only moderately.
  private static func trace(_ path: String, lines: Int = 3) -> StoredFile {
    var random = SeededRandom(seed: UInt64(path.utf8.reduce(0) { $0 + Int($1) }))
    let events = (0..<lines).map { _ in #"{"event":"start","server":"\#(random.next())"}"# + "\n" }
    return StoredFile(path, text: events.joined())
  }

  /// What the files below a folder hold, by their paths in it.
  private struct Listing {
    var paths: [String] = []
    var contents: [[UInt8]] = []
    var errors: [String] = []
    var omissions: [String]

    init(_ folder: ScratchFolder, _ path: String = "", limits: InputLimits = InputLimits()) throws {
      func local(_ text: String) -> String { text.replacing(folder.path + "/", with: "") }
      let files = try InputFiles(["\(folder.path)/\(path)"], options: ReadingOptions(), limits: limits)
      defer { withExtendedLifetime(files) {} }
      omissions = files.omissions.map { local($0.description) }
      let sources = try files.open()
      // All files are started before any is finished, as when logs are merged.
      for source in sources { _ = source.prefix(1) }
      for source in sources {
        paths.append(local(source.name))
        do throws(ReadingError) {
          contents.append(try source.readToEnd(lengthMaximum: 1 << 24))
        } catch {
          errors.append(local(error.description))
        }
      }
    }

    init(_ file: StoredFile, limits: InputLimits = InputLimits()) throws {
      let folder = try ScratchFolder([file])
      defer { withExtendedLifetime(folder) {} }
      try self.init(folder, file.path, limits: limits)
    }
  }

  @Test(.long) func `Members have readable paths, and a later one replaces an earlier one`() throws {
    let later = Self.trace("b").moved(to: "n2/t")
    let members = [Self.trace("./n10/t"), Self.trace("/n2/t"), Self.trace("../führer"), later]
    let listing = try Listing(StoredFile("b.tar", .tar, of: members))
    #expect(listing.paths == ["b.tar/führer", "b.tar/n2/t", "b.tar/n10/t"])
    #expect(listing.contents == [members[2].bytes, later.bytes, members[0].bytes])
  }

  @Test func `A member or a folder of an archive can be named`() throws {
    let inner = StoredFile("in.zip", .zip, of: [Self.trace("n1/t"), Self.trace("n2/t")])
    let folder = try ScratchFolder([StoredFile("b.tar", .tar, of: [inner]).compressed(.gzip)])
    #expect(try Listing(folder, "b.tar.gz/in.zip/n2/t").contents == [Self.trace("n2/t").bytes])
    #expect(try Listing(folder, "b.tar.gz/in.zip/n1/").paths == ["b.tar.gz/in.zip/n1/t"])
    #expect(#expect(throws: ReadingError.self) { try Listing(folder, "b.tar.gz/n3") }?.kind == .missingFile)
  }

  @Test func `Unrelated files are counted, and a Raft log in an unknown format is not among them`() throws {
    let others = (0..<7).map { StoredFile("conf/\($0).txt", text: "leader-elect: \($0)\n") }
    let unknown = StoredFile("n2.out", text: "<<Vote>> term=4 ::\n<<Vote>> term=5 ::\n")
    let damaged = Self.trace("n3").compressed(.gzip).mapBytes { Array($0.prefix(12)) }
    let listing = try Listing(StoredFile("b.zip", .zip, of: others + [Self.trace("n1"), unknown, damaged]))
    #expect(listing.paths == ["b.zip/n1", "b.zip/n2.out", "b.zip/n3.gz"])
    #expect(listing.omissions == ["b.zip: skipped 7 files in no known format, such as conf/0.txt"])
  }

  @Test(arguments: ["VIOLATES", "CONFORMS", "INCONCLUSIVE"])
  func `A saved report is not mistaken for a log`(verdict: String) throws {
    let report = StoredFile("check.out", text: "\(verdict)\n<<Vote>> term=4 ::\n<<Vote>> term=5 ::\n")
    #expect(try Listing(StoredFile("b.zip", .zip, of: [Self.trace("n1"), report])).paths == ["b.zip/n1"])
  }

  @Test func `Links neither loop nor repeat a log`() throws {
    let folder = try ScratchFolder([Self.trace("a/b/t")])
    try folder.link("a/b/up", to: "../..")
    try folder.link("c", to: "a")
    try folder.link("a/b/u", to: "t")
    let listing = try Listing(folder)
    #expect(listing.paths == ["a/b/t"])
    #expect(listing.omissions == ["a/b/u is a copy of a/b/t and is skipped"])
  }

  @Test(arguments: ["b.tar", "b.zip", "b.tar.gz", "b.tar.zst", "b.tar.xz", "b.tar.bz2"])
  func `An archive that is truncated anywhere is reported`(name: String) throws {
    let members = [Self.trace("n1", lines: 12), Self.trace("n2", lines: 12)]
    var archive = StoredFile("b", name == "b.zip" ? .zip : .tar, of: members)
    if let filter = ArchiveWriter.Filter.allCases.first(where: { name.hasSuffix($0.rawValue) }) {
      archive = archive.compressed(filter)
    }
    // A tar archive is complete with one block of its end mark, and a zip archive without its directory.
    let end = archive.bytes.count - (name == "b.tar" ? 1024 : name == "b.zip" ? 200 : 1)
    for length in Array(stride(from: end, to: 100, by: -end / 7)) + (name == "b.tar" ? [1536] : []) {
      let listing = try Listing(archive.mapBytes { Array($0.prefix(length)) })
      #expect(
        listing.errors.contains { $0.hasSuffix("the file is truncated") }, "\(length): \(listing.errors)")
    }
  }

  @Test func `Corrupt and encrypted archives are reported`() throws {
    let members = [Self.trace("n1", lines: 100), Self.trace("n2")]
    var zip = StoredFile("b.zip", .zip, of: members)
    zip.bytes[500] ^= 0x10
    #expect(try Listing(zip).errors.first?.hasPrefix("b.zip/n1: found corrupt zip data") == true)
    var tar = StoredFile("b.tar", .tar, of: members)
    tar.bytes[tar.bytes.count - 2048] ^= 1
    #expect(try Listing(tar).errors.first?.hasPrefix("b.tar: found corrupt tar data") == true)
    var checked = StoredFile("b.tar", .tar, of: members).compressed(.gzip)
    checked.bytes[checked.bytes.count - 6] ^= 1
    #expect(try Listing(checked).errors.last == "b.tar.gz: the gzip data is corrupt: incorrect data check")
    #expect(
      try Listing(StoredFile("b.zip", .encryptedZip, of: members)).errors == [
        "b.zip: found an encrypted zip archive, expected one without a password; unpack it first"
      ])
  }

  @Test(arguments: TestScale.sample([true, false]))
  func `Members that do not fit in memory are read from the file, side by side`(isZip: Bool) throws {
    let members = (1...3).map { Self.trace("n\($0)", lines: 3000) }
    let archive =
      isZip ? StoredFile("b", .zip, of: members) : StoredFile("b", .tar, of: members).compressed(.zstd)
    var limits = InputLimits()
    limits.packedLength = 0
    #expect(try Listing(archive, limits: limits).contents.elementsEqual(members.map(\.bytes)))
    limits.cursorCount = 2
    let error = #expect(throws: ReadingError.self) { try Listing(archive, limits: limits) }
    #expect(error?.description.contains("found 3 logs that are too large to keep in memory") == true)
  }

  @Test func `Nesting is limited`() throws {
    var file = Self.trace("t")
    for _ in 0..<4 { file = StoredFile("a", .tar, of: [file]).compressed(.gzip) }
    #expect(try Listing(file).contents == [Self.trace("t").bytes])
    #expect(try Listing(file.compressed(.xz)).errors.first?.contains("more than 8 nested") == true)
  }

  @Test func `The number of members and the length of their names are limited`() throws {
    let inner = StoredFile("in", .zip, of: [Self.trace("a"), Self.trace("b")])
    let archive = StoredFile("b", .tar, of: [inner, Self.trace("c")])
    var limits = InputLimits()
    limits.memberCount = 4
    #expect(try Listing(archive, limits: limits).contents.count == 3)
    limits.memberCount = 3
    #expect(
      try Listing(archive, limits: limits).errors.first?.hasPrefix("b: found more than 3 members") == true)
    let long = StoredFile("b", .tar, of: [Self.trace(String(repeating: "x", count: 1025))])
    #expect(try Listing(long).errors == ["b: found a member name of 1025 bytes, expected at most 1024"])
  }

  @Test func `Expansion is limited over all members and layers, and zeros have an allowance`() throws {
    var limits = InputLimits()
    limits.expansionAllowance = 1 << 20
    limits.expansionRatio = 10
    func errors(filledWith byte: UInt8) throws -> [String] {
      let members = (0..<3).map {
        StoredFile("\($0)", [UInt8](repeating: byte, count: 1 << 19)).compressed(.zstd)
      }
      return try Listing(StoredFile("b", .zip, of: members + [Self.trace("t")]), limits: limits).errors
    }
    #expect(
      try errors(filledWith: 0x61).first?.hasPrefix("b: found data that expands more than 10-fold") == true)
    #expect(try errors(filledWith: 0).isEmpty)
    limits.zeroAllowance = 0
    #expect(try errors(filledWith: 0).count == 1)
  }

  @Test func `A compressed file that expands too much is refused, and a long log is not`() throws {
    var limits = InputLimits()
    limits.expansionAllowance = 0
    func source(_ bytes: [UInt8]) -> ByteSource {
      ByteSource(
        stored: BufferedStream(bytes: ArchiveWriter.compress(bytes, .zstd), name: "t"), name: "t",
        limits: limits)
    }
    #expect(throws: ReadingError.self) {
      try source([UInt8](repeating: 0x0a, count: 8 << 20)).requireBoundedExpansion()
    }
    let log = Self.trace("t", lines: 3000).bytes
    #expect(try source(log).readToEnd(lengthMaximum: 1 << 20).count == log.count)
  }

  @Test(arguments: ["\n", "\r\n", "\r", " \n", "a\n", "{}\n"])
  func `Tiny lines reach the limit of expansion long before their bytes would`(line: String) throws {
    var limits = InputLimits()
    limits.expansionAllowance = 4 << 20
    limits.expansionRatio = 0
    func read(_ line: String) throws {
      let bytes = Array(String(repeating: line, count: (1 << 20) / line.utf8.count).utf8)
      let stored = BufferedStream(bytes: ArchiveWriter.compress(bytes, .zstd), name: "t")
      _ = try ByteSource(stored: stored, name: "t", limits: limits).readToEnd(lengthMaximum: 1 << 20)
    }
    #expect(throws: ReadingError.self) { try read(line) }
    try read(String(repeating: "x", count: 40) + line)
  }

  @Test func `A file is refused before its lines are delivered if it will exceed the limit`() throws {
    var limits = InputLimits()
    limits.expansionAllowance = 64 << 20
    limits.expansionRatio = 0
    let stored = ArchiveWriter.compress([UInt8](repeating: 0x0a, count: 4 << 20), .zstd)
    let expansion = Expansion(of: "t", limits: limits)
    expansion.reopen = { BufferedStream(bytes: stored, name: "t") }
    let start = [UInt8](repeating: 0x0a, count: 128 << 10)
    #expect(throws: ReadingError.self) { try start.withUnsafeBytes { try expansion.add($0) } }
  }

  @Test(arguments: [false, true])
  func `Lines that were appended in UTF-16 are read`(isBigEndian: Bool) throws {
    let appended: [UInt8] = "the second line\r\nthe third line\r\n".utf8.flatMap { byte -> [UInt8] in
      isBigEndian ? [0, byte] : [byte, 0]
    }
    let lines = LineReader(ByteSource(bytes: Array("the first line\n".utf8) + appended))
    var texts: [String] = []
    while let line = try lines.next() {
      texts.append(lines.withBytes(of: line) { $0.decoded })
    }
    #expect(texts == ["the first line", "the second line", "the third line"])
  }

  @Test func `Files of equal progress are taken in the order given`() {
    var queue = FileQueue()
    var random = SeededRandom(seed: 1)
    for file in (0..<100).shuffled(using: &random) { queue.add(file, at: RaftProgress()) }
    #expect((0...100).compactMap { _ in queue.takeFirst() } == Array(0..<100))
  }
}
