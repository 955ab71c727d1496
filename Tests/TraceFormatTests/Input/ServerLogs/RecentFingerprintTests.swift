import Testing

@testable import ServerLogs

@Suite("A remembered fingerprint equals the one that is computed")
struct RecentFingerprintTests {
  @Test("Lines of one length differ by their words and peers, and not by their numbers")
  func equalLengths() {
    let lines = [
      "12:00:01 dial tcp 10.0.0.1:2380: refused after 150 ms",
      "12:00:02 dial tcp 10.0.0.1:2380: refused after 975 ms",
      "12:00:03 dial tcp 10.0.0.2:2380: refused after 975 ms",
      "12:00:04 dial tcp 10.0.0.2:2380: timeout after 975 ms",
      "12:00:05 no reply from node 3", "12:00:05 no reply from node 4",
    ].map { Array($0.utf8) }
    var recent = RecentFingerprints()
    // The first lines of a log are not remembered.
    let first = lines[0]
    for _ in 0..<100 { _ = recent.fingerprint(of: first.span) }
    let remembered = lines.map { recent.fingerprint(of: $0.span) }
    #expect(remembered == lines.map { ErrorWords.wording(of: $0.span).fingerprint(of: $0.span) })
    #expect(remembered[0] == remembered[1] && Set(remembered).count == 5)
  }
}
