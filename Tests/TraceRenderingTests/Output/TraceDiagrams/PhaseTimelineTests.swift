import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@testable import TraceDiagrams
@testable import TraceScenes

@Suite("The timelines of a cluster and of a stuck test")
struct PhaseTimelineTests {
  @Test(
    "A run is drawn with what happened to which server",
    arguments: TestScale.sample([
      (
        "Clusters/Recordings/etcd-7-kill", ["|n2 crashed or was killed", "|2 of 3 work|", "starts again"],
        "NO FAULT"
      ),
      ("Clusters/Recordings/etcd-105-partition+quota", ["|writes refused|", "quota"], "no fault"),
      (
        "Fixtures/Diagnosis/OperationsAndFaults/etcd-outage-over",
        ["|2 of 3 work|", "|1 of 3 left: no quorum|", "|n1 is down", "|n2 is down"], "n1 and n2 are"
      ),
      (
        "Fixtures/Diagnosis/OperationsAndFaults/etcd-flapping-link",
        ["|All logs|", "The last 3 of 5 episodes"], "no fault"
      ),
      (
        "Fixtures/Diagnosis/OperationsAndFaults/consul-indented-json",
        ["|1 of 4 left: no quorum|", "|11:24:30|"], "no answer"
      ),
      (
        "Fixtures/Diagnosis/OperationsAndFaults/vault-all-killed",
        ["|probably an outage from an unknown time|", "|stops at an unknown time|"], "2 of 2 work"
      ),
      (
        "Fixtures/Diagnosis/OperationsAndFaults/vault-leader-paused",
        ["|leader, term 4|not heard by its followers|unreachable: no answer|", "so far|"],
        "No fault is open"
      ),
      ("Fixtures/Diagnosis/OperationsAndFaults/etcd-leader-stalled", ["|2 of 3 work|7 s|"], "|stalled|"),
      (
        "Fixtures/Diagnosis/OperationsAndFaults/etcd-certificate-replaced",
        ["|n2 was unreachable", "certificate expired"],
        "|n2 crashed"
      ),
      (
        "Fixtures/Diagnosis/SituationsBySystem/tikv-two-regions", ["|server 43|", "1 other group not drawn"],
        "|server 52|"
      ),
      ("../samples/etcd-leader-killed", ["|shut down"], "no quorum"),
      (
        "Fixtures/Verdict/LabRuns/vote-refused-to-later-last-term",
        ["refused: 30 times, terms 3–32|", "|n1 must grant the vote:|"], "crash"
      ),
      (
        "Fixtures/Verdict/LabRuns/slow-backoff-across-leaders",
        ["|prevLog-|Index|11|9|", "|AppendEntries, prevLogIndex 10|"], "crash"
      ),
      (
        "Fixtures/Verdict/LabRuns/commit-stalled", ["|does not commit entry 2|", "|the trace ends|"],
        "the test fails"
      ),
    ]))
  func texts(_ path: String, _ drawn: [String], _ absent: String) throws {
    let texts = try #require(try CheckedRun(at: "Tests/\(path)").timelineTexts)
    for text in drawn { #expect(texts.contains(text), "\(texts)") }
    #expect(!texts.contains(absent), "\(texts)")
  }

  @Test(
    "A guess has a dashed outline and a key, and a diagram without one has neither", .long,
    arguments: [("consul-5306-partition", true), ("etcd-101-healthy", false)])
  func guesses(_ name: String, hasGuess: Bool) throws {
    let result = try CheckedRun(at: "Tests/Clusters/Recordings/\(name)").result
    let svg = try #require(TimelinePage(result, filter: EventFilter())).drawing.svg
    #expect(svg.contains("marks a guess") == hasGuess && svg.contains(#"stroke-dasharray="4 3""#) == hasGuess)
  }

  @Test("A partition that the tester records is drawn as that, and is no guess")
  func recordedPartition() throws {
    func role(_ server: String, _ role: String, _ term: Int, at second: Int) -> String {
      #"{"event":"roleChanged","server":"\#(server)","role":"\#(role)","time":"2031-04-08T09:00:\#(second)Z","after":{"currentTerm":\#(term)}}"#
    }
    func links(_ state: String) -> [String] {
      ["n2", "n3"].map { #"{"directive":"link","server":"n1","other":"\#($0)","state":"\#(state)"}"# }
    }
    let lines =
      [
        #"{"format":"raft-trace","version":5}"#, role("n1", "leader", 1, at: 10),
        role("n2", "follower", 1, at: 11), role("n3", "follower", 1, at: 15),
      ]
      + links("down") + [role("n2", "leader", 2, at: 20), role("n3", "follower", 2, at: 40)] + links("up") + [
        role("n1", "follower", 2, at: 41)
      ]
    let texts = try withTemporaryFile(lines.joined(separator: "\n") + "\n") {
      try CheckedRun(paths: [$0]).timelineTexts
    }
    #expect(texts?.contains("|leader, term 1|cut off|") == true, "\(texts ?? "")")
  }

  @Test("A phase of centuries, after a wrong year, is drawn")
  func centuries() {
    var lane = Lane(name: "n1")
    let window = Interval(positions: .min / 2, .max / 2)
    lane.cover(with: Lane.Bar(during: window, tone: .out, labels: ["down"]))
    let axis = TimelineAxis(
      window, changes: [], resolution: .nanoseconds(1), lanes: [lane], left: 0, right: 100)
    #expect(abs(axis.x(WallTime(position: 0)) - 50) < 1)
  }

  @Test("A disk that is slow each morning is drawn as episodes")
  func dailyFault() throws {
    var lines = [
      #"{"level":"info","ts":"2031-04-07T13:00:00.000Z","logger":"raft","caller":"etcdserver/zap_raft.go:77","msg":"8e9e05c52164694d became leader at term 2"}"#
    ]
    for day in ["08", "09", "10"] {
      lines += stride(from: 10, through: 50, by: 4).map {
        #"{"level":"warn","ts":"2031-04-\#(day)T08:09:\#($0).100Z","caller":"wal/wal.go:805","msg":"slow fdatasync","took":"1.8s","expected-duration":"1s"}"#
      }
    }
    lines += (10..<60).map {
      #"{"level":"info","ts":"2031-04-10T19:\#($0):00.000Z","caller":"mvcc/index.go:214","msg":"compact tree index","revision":\#($0)}"#
    }
    let texts = try withTemporaryFile(lines.joined(separator: "\n") + "\n") {
      try CheckedRun(paths: [$0]).timelineTexts
    }
    #expect(texts?.contains("|Slow disk, at about 08:09 on 3 days in a row|") == true, "\(texts ?? "")")
  }
}
