import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("A long compressed file is decompressed on another thread")
struct ReadAheadTests {
  private static let text = Array(
    (0..<400_000).map { "line \($0 &* 2_654_435_761 % 1_000_003)\n" }.joined().utf8)
  private static let compressed = ArchiveWriter.compress(text, .gzip)

  private func outcome(_ bytes: [UInt8], bufferLength: Int) throws -> ReadingOutcome {
    let folder = try ScratchFolder([StoredFile("a.gz", bytes)])
    defer { withExtendedLifetime(folder) {} }
    return ReadingOutcome(try ByteSource(path: folder.path + "/a.gz"), bufferLength: bufferLength)
  }

  @Test("All bytes arrive in order", arguments: TestScale.sample([5000, 1 << 20]))
  func whole(bufferLength: Int) throws {
    let outcome = try outcome(Self.compressed, bufferLength: bufferLength)
    #expect(outcome.holds(Self.text))
    #expect(outcome.error == nil)
  }

  @Test("A truncated file gives the same bytes and the same error as from memory")
  func truncated() throws {
    let cut = Array(Self.compressed.prefix(Self.compressed.count * 3 / 4))
    let outcome = try outcome(cut, bufferLength: 1 << 16)
    let expected = ReadingOutcome(ByteSource(bytes: cut))
    #expect(expected.bytes.count > 2 << 20 && expected.error != nil)
    #expect(outcome.holds(expected.bytes))
    #expect(outcome.error == expected.error)
  }
}
