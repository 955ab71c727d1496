import RaftTraceTestSupport
import Testing
import TraceFormat

@testable import RaftTraceChecker

@Suite("Digests are compared long after their index has left the table")
struct OldIndexTests {
  private struct Digest: Archivable {
    var archived: Cited<(digest: PayloadHash, form: Bool)>?

    init(_ archived: Cited<(digest: PayloadHash, form: Bool)>, at index: LogIndex) {
      self.archived = archived
    }

    init(_ number: UInt64) {
      let line = SourcePosition(file: FileID(0), line: UInt32(number))
      archived = Cited((PayloadHash(number), number.isMultiple(of: 2)), at: line, of: ServerID(1))
    }
  }

  private func key(_ number: UInt64) -> GroupIndex { GroupIndex(group: 0, index: LogIndex(number)) }

  @Test(arguments: [1, 3, 100] as [UInt64])
  func `Each value is kept with its line, or is known to be forgotten`(stride: UInt64) {
    var table = DigestTable<Digest>(capacity: 256, archiveCapacity: 1024)
    let numbers = (1...2000).map { $0 * stride }
    for number in numbers {
      #expect(!table.mayHaveForgotten(key(number)))
      table.update(key(number), initial: Digest(number)) { _ in }
    }
    let kept = numbers.filter { !table.mayHaveForgotten(key($0)) }
    #expect(kept.count > 256 && kept.count <= 256 + 1024)
    for number in kept {
      var copy = table
      let line = copy.update(key(number), initial: Digest(0)) { $0.archived }
      #expect(line?.value.digest == PayloadHash(number) && line?.position.line == UInt32(number))
      #expect(line?.value.form == number.isMultiple(of: 2))
    }
  }

  /// Checks one server's lines after another's; n2 differs at one index.
  private func check(count: Int, differingAt wrong: Int?, _ line: (_ index: Int, _ value: Int) -> String)
    throws
    -> CheckReport
  {
    let lines = ["n1", "n2"].flatMap { server in
      (1...count).map { index in
        let value = server == "n2" && index == wrong ? 0 : index
        return #"{"server":"\#(server)",\#(line(index, value))}"#
      }
    }
    let source = ByteSource(bytes: Array((lines.joined(separator: "\n") + "\n").utf8), name: "run.ndjson")
    return try TraceChecker.check(sources: [source], options: CheckOptions()).report
  }

  @Test(.long) func `Two commands differ`() throws {
    let report = try check(count: 140_000, differingAt: 5) {
      #""event":"applied","index":\#($0),"term":1,"payload":"x=\#($1)""#
    }
    #expect(report.violated == [.stateMachineSafety, .logMatching])
    #expect(report.violations.allSatisfy { $0.witnesses.map(\.position.line) == [5, 140_005] })
  }

  /// Checks two servers that append entries without terms; b has another command at index 5 if it differs.
  private func checkTermless(
    count: Int, differs: Bool = false, commitsEach: Bool = false, ending: (_ server: String) -> [String]
  ) throws -> CheckReport {
    let lines = [("a", "leader"), ("b", "follower")].flatMap { server, role in
      let steps = (1...count).flatMap { index in
        let append = Self.append(index, differs && server == "b" && index == 5 ? "y" : "x=\(index)")
        return commitsEach ? [append, Self.commit(index)] : [append]
      }
      let start = #""roleChanged","role":"\#(role)","after":{"currentTerm":1}"#
      return ([start] + steps + ending(server)).map { #"{"server":"\#(server)","event":\#($0)}"# + "\n" }
    }
    let source = ByteSource(bytes: Array(lines.joined().utf8), name: "run.ndjson")
    return try TraceChecker.check(sources: [source], options: CheckOptions()).report
  }

  private static func append(_ index: Int, _ payload: String) -> String {
    #""entriesAppended","entries":[{"index":\#(index),"payload":"\#(payload)"}]"#
  }

  private static func commit(_ index: Int) -> String { #""committed","index":\#(index)"# }

  @Test(arguments: [commit(300), #""applied","index":5"#])
  func `Entries without terms are compared long after their appends`(ending: String) throws {
    let report = try checkTermless(count: 300, differs: true) { _ in [ending] }
    #expect(report.violated == [.stateMachineSafety])
    #expect(report.violations.first?.witnesses.map(\.position.line) == [6, 302, 308, 604])
  }

  @Test func `An old entry without a term is replaced after its commit`() throws {
    let report = try checkTermless(count: 300, commitsEach: true) { $0 == "b" ? [Self.append(5, "y")] : [] }
    #expect(report.violated.contains(.committedNeverOverwritten))
  }

  @Test(.long) func `A commit or a replacement of a forgotten payload is cited`() throws {
    let late = try checkTermless(count: 9_000, differs: true) { _ in [Self.commit(9_000)] }
    #expect(late.verdict == .inconclusive && late.unjudgedLine?.position.line == 9_002)
    let replaced = try checkTermless(count: 9_000, commitsEach: true) {
      $0 == "b" ? [Self.append(5, "y")] : []
    }
    #expect(replaced.verdict == .inconclusive && replaced.unjudgedLine?.position.line == 36_003)
  }

  @Test(.long) func `A restart commits forgotten payloads again without a doubt`() throws {
    let report = try checkTermless(count: 9_000, commitsEach: true) { _ in
      [#""start","after":{"currentTerm":1,"lastLogIndex":9000}"#, Self.commit(9_000)]
    }
    #expect(report.verdict == .conforms)
  }

  private func snapshot(_ index: Int, _ value: Int) -> String {
    #""event":"snapshotTaken","index":\#(index * 100),"payload":"x=\#(value)""#
  }

  @Test(.long) func `Two snapshots differ`() throws {
    #expect(try check(count: 8_000, differingAt: 5, snapshot).violated == [.stateHashAgrees])
    #expect(try check(count: 8_000, differingAt: nil, snapshot).status(.stateHashAgrees) == .held)
  }

  @Test(.long) func `A line that can no longer be compared is cited`() throws {
    let report = try check(count: 25_000, differingAt: 5, snapshot)
    #expect(report.verdict == .inconclusive && report.status(.stateHashAgrees) == .notObservable)
    #expect(report.unjudgedLine?.position.line == 25_001)
  }
}

extension CheckReport {
  var unjudgedLine: UnjudgedLine? { if case .memoryLimit(let line)? = reservation { line } else { nil } }
}
