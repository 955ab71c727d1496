import RaftTraceTestSupport
import Testing

@testable import ServerLogs
@testable import TraceFormat

/// Lines that went through a page, a mail or a terminal.
@Suite struct PageTextTests {
  private static let etcd = "2031-04-05 10:00:02.1 I | raft: a1 became follower at term 3"
  private static let consul =
    #"2031-04-05T10:00:02.1Z [INFO]  raft: entering follower state: follower="Node at 10.0.0.1:8300 [Follower]" leader="#

  private func events(_ log: String) throws -> [EventKind] {
    let mapping = try #require(LogMappings.guess(PageText.plain(Array(log.utf8))))
    return try TextLogFixtures.events(log, mapping).map(\.kind)
  }

  @Test(
    "Text that a web page inserts into a line removes nothing from it",
    arguments: TestScale.sample(
      [
        ("\n", "\r\n"), ("\n", "   \n"), ("\n", "<br>\n"), (" ", "\u{a0}"), (" ", "\u{202f}"),
        ("\"", "&quot;"),
        ("\"", "\u{201c}"), ("\"", "\u{201d}"), (" ", "&nbsp;"),
      ], quick: 4))
  func residue(plain: String, onPage: String) throws {
    for line in [Self.etcd, Self.consul] {
      let log = "\(line)\n\(line)\n"
      #expect(
        try events(log.replacing(plain, with: onPage)) == [.roleChanged(.follower), .roleChanged(.follower)])
    }
  }

  @Test("A program's own quotation marks keep those that it quotes")
  func quotedMarks() {
    let line = "msg=\"he said \u{201c}no\u{201d}\""
    #expect(String(decoding: PageText.line(Array(line.utf8).span), as: UTF8.self) == line)
  }

  @Test(
    "A number that lost its last digits is ignored",
    arguments: [
      "a1 became leader at term 12256\na1 became follower at term 1225",
      "a1 became leader at term 12256\na1 became follower at term 122\n57",
      "a1 became leader at term 12256\na1 became follower at term 1225\n\na1 is gone",
    ])
  func cutNumber(log: String) throws {
    let lines = log.split(separator: "\n", omittingEmptySubsequences: false).map { line in
      line.hasPrefix("a1") ? "2031-04-05 10:00:02.1 I | raft: \(line)" : String(line)
    }
    #expect(try events(lines.joined(separator: "\n")) == [.roleChanged(.leader)])
  }

  @Test("A number that falls is read if the log continues after it")
  func wholeNumber() throws {
    let log = ["a1 became leader at term 12", "a1 became follower at term 1", "a1 became follower at term 2"]
    let lines = log.enumerated().map { "2031-04-05 10:00:0\($0).1 I | raft: \($1)" }
    #expect(try events(lines.joined(separator: "\n")).count == 3)
  }
}
