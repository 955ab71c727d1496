import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("Commit and apply, Raft §5.3, §5.4")
struct CommitTests {
  @Test("A commit index that falls violates CommitMonotonic, over a restart it may")
  func commitFalls() {
    var trace = TraceBuilder()
    trace.commit("n1", 5)
    trace.commit("n1", 4)
    expectViolations([.commitMonotonic], trace)

    var restarted = TraceBuilder()
    restarted.commit("n1", 5)
    restarted.start("n1")
    restarted.commit("n1", 4)
    restarted.commit("n1", 6)
    expectHeld(.commitMonotonic, restarted)
  }

  @Test("A leader that commits an entry of an older term violates CommitCurrentTerm; a follower may")
  func oldTerm() {
    for isComplete in [false, true] {
      var leader = TraceBuilder { $0.isComplete = isComplete }
      leader.role("n1", .leader, term: 4)
      leader.commit("n1", 5, entryTerm: 3, term: 4)
      expectViolations(isComplete ? [.commitCurrentTerm] : [], leader)
      leader.commit("n1", 6, entryTerm: 3, term: 4)
      expectViolations([.commitCurrentTerm], leader)
    }

    var follower = TraceBuilder()
    follower.role("n1", .follower, term: 4)
    follower.commit("n1", 5, entryTerm: 3, term: 4)
    expectViolations([], follower)
  }

  @Test("In a complete trace the leader's term need not appear on the line of its commit")
  func termOfIncarnation() {
    var trace = TraceBuilder { $0.isComplete = true }
    trace.role("n1", .leader, term: 4)
    trace.commit("n1", 5, entryTerm: 3)
    expectViolations([.commitCurrentTerm], trace)
  }

  @Test("An index that was in the log at the campaign is older than the leadership")
  func oldIndex() {
    for (commit, violated) in [(7, true), (8, false)] as [(UInt64, Bool)] {
      var trace = TraceBuilder()
      trace.add("n1", .roleChanged(.candidate)) {
        $0.currentTerm = .known(Term(4))
        $0.lastLogIndex = .known(LogIndex(7))
      }
      trace.add("n1", .roleChanged(.leader)) {
        $0.currentTerm = .known(Term(4))
        $0.commitIndex = .known(LogIndex(3))
      }
      trace.commit("n1", commit, term: 4)
      expectViolations(violated ? [.commitCurrentTerm] : [], trace)
      #expect(trace.check().status(.commitCurrentTerm) == (violated ? .violated : .held))
    }
  }

  @Test("Entries that a server committed before it led are not a leader's commit")
  func baseline() {
    var trace = TraceBuilder()
    trace.add("n1", .roleChanged(.candidate)) {
      $0.currentTerm = .known(Term(4))
      $0.lastLogIndex = .known(LogIndex(7))
    }
    trace.role("n1", .leader, term: 4)
    trace.add("n1", .observed) {
      $0.currentTerm = .known(Term(4))
      $0.role = .known(.leader)
      $0.commitIndex = .known(LogIndex(6))
    }
    expectViolations([], trace)
  }

  @Test("A commit index beyond the log violates CommitLeLast")
  func beyondLog() {
    for (last, violated) in [(4, true), (5, false)] as [(UInt64, Bool)] {
      var trace = TraceBuilder()
      trace.add("n1", .observed) {
        $0.commitIndex = .known(LogIndex(5))
        $0.lastLogIndex = .known(LogIndex(last))
      }
      expectViolations(violated ? [.commitLeLast] : [], trace)
      #expect(trace.check().status(.commitLeLast) == (violated ? .violated : .held))
    }
  }

  @Test("A truncation at or below the commit index violates CommittedNeverOverwritten")
  func truncation() {
    for (index, violated) in [(5, true), (6, false)] as [(UInt64, Bool)] {
      var trace = TraceBuilder()
      trace.commit("n1", 5)
      trace.truncate("n1", from: index)
      expectViolations(violated ? [.committedNeverOverwritten] : [], trace)
      #expect(trace.check().status(.committedNeverOverwritten) == (violated ? .violated : .held))
    }
  }

  @Test("Applied entries are committed, and must not be truncated either")
  func truncationOfApplied() {
    var trace = TraceBuilder()
    trace.apply("n1", 5, term: 1)
    trace.truncate("n1", from: 4)
    expectViolations([.committedNeverOverwritten], trace)
  }

  @Test("An entry of a later term than the committed ones has taken the place of one")
  func overwrittenWithoutTruncation() {
    for (index, term, violated) in [(5, 3, true), (5, 2, false), (6, 3, false)] as [(UInt64, UInt64, Bool)] {
      var trace = TraceBuilder()
      trace.add("n1", .committed(CommitAdvance(index: LogIndex(5)))) { $0.currentTerm = .known(Term(2)) }
      trace.append("n1", [trace.entry(index, term: term)], term: 3)
      expectViolations(violated ? [.committedNeverOverwritten] : [], trace)
    }
    var unknown = TraceBuilder()
    unknown.commit("n1", 5)
    unknown.append("n1", [unknown.entry(5, term: 3)], term: 3)
    expectViolations([], unknown)
  }

  @Test("A commit index that a crash may have forgotten protects nothing")
  func truncationAfterRestart() {
    var trace = TraceBuilder()
    trace.commit("n1", 5)
    trace.start("n1")
    trace.truncate("n1", from: 5)
    expectNotObservable(.committedNeverOverwritten, trace)
  }

  @Test(
    "A leader's commit protects the entries that its next incarnation recovers",
    arguments: [3, 4] as [UInt64])
  func truncationOfFormerLeader(recovered: UInt64) {
    var trace = TraceBuilder()
    trace.add("n1", .committed(CommitAdvance(index: LogIndex(5)))) { $0.role = .known(.leader) }
    trace.add("n1", .start) { $0.lastLogIndex = .known(LogIndex(recovered)) }
    trace.truncate("n1", from: 4)
    #expect(trace.check().status(.committedNeverOverwritten) == (recovered == 4 ? .violated : .notObservable))
  }

  @Test("No committed entry comes after one of a later term", arguments: [8, 10] as [UInt64])
  func fallingTerms(index: UInt64) {
    var trace = TraceBuilder()
    trace.apply("n1", 2, term: 1)
    trace.apply("n1", 9, term: 1)
    trace.apply("n2", index, term: 3)
    trace.apply("n2", 12, term: 3)
    expectViolations(index == 8 ? [.stateMachineSafety] : [], trace)
  }

  @Test("Different entries committed or applied at one index violate StateMachineSafety")
  func differentEntries() {
    var terms = TraceBuilder()
    terms.apply("n1", 5, term: 1)
    terms.commit("n2", 5, entryTerm: 2)
    expectViolations([.stateMachineSafety], terms)

    var payloads = TraceBuilder()
    payloads.apply("n1", 5, payload: 1)
    payloads.apply("n2", 5, payload: 2)
    expectViolations([.stateMachineSafety], payloads)

    var equal = TraceBuilder()
    equal.apply("n1", 5, term: 1, payload: 1)
    equal.apply("n2", 5, term: 1, payload: 1)
    expectHeld(.stateMachineSafety, equal)
  }

  @Test("A leader's commit of an entry it appended itself shows the entry's term")
  func ownEntries() {
    var trace = TraceBuilder()
    for (server, term) in [("n1", 2), ("n2", 3)] as [(String, UInt64)] {
      trace.role(server, .leader, term: term)
      trace.add(server, .entriesAppended(EntryBatch([trace.entry(5, term: term)]))) {
        $0.currentTerm = .known(Term(term))
        $0.role = .known(.leader)
      }
      trace.add(server, .committed(CommitAdvance(index: LogIndex(5)))) {
        $0.currentTerm = .known(Term(term))
        $0.role = .known(.leader)
      }
    }
    expectViolations([.stateMachineSafety, .leaderCompleteness], trace)
  }

  @Test("An entry applied beyond the commit index violates AppliedLeCommit")
  func appliedTooEarly() {
    var trace = TraceBuilder()
    trace.apply("n1", 5)
    trace.commit("n1", 4)
    expectViolations([.appliedLeCommit], trace)

    var right = TraceBuilder()
    right.commit("n1", 5)
    right.apply("n1", 5)
    right.commit("n1", 5)
    expectHeld(.appliedLeCommit, right)
  }

  @Test("An entry applied twice in one incarnation of a complete trace violates ApplyInOrder; a gap does not")
  func applyOrder() {
    for isComplete in [false, true] {
      var again = TraceBuilder { $0.isComplete = isComplete }
      again.apply("n1", 5)
      again.apply("n1", 5)
      expectViolations(isComplete ? [.applyInOrder] : [], again)
    }
    var restarted = TraceBuilder { $0.isComplete = true }
    restarted.apply("n1", 5)
    restarted.apply("n1", 7)
    restarted.start("n1")
    restarted.apply("n1", 5)
    expectHeld(.applyInOrder, restarted)
  }

  @Test("Different hashes of the state at one applied index violate StateHashAgrees")
  func stateHashes() {
    for (hash, violated) in [(2, true), (1, false)] as [(UInt64, Bool)] {
      var trace = TraceBuilder()
      for (server, value) in [("n1", 1), ("n2", hash)] {
        trace.add(server, .observed) {
          $0.lastApplied = .known(LogIndex(9))
          $0.stateHash = .known(PayloadHash(value))
        }
      }
      expectViolations(violated ? [.stateHashAgrees] : [], trace)
      #expect(trace.check().status(.stateHashAgrees) == (violated ? .violated : .held))
    }
  }

  @Test("An entry's term and payload may come from two lines; each violation names the conflicting line")
  func halves() {
    var trace = TraceBuilder()
    trace.apply("n1", 5, term: 1)
    trace.apply("n2", 5, payload: 1)
    trace.apply("n3", 5, payload: 2)
    expectViolations([.stateMachineSafety], trace)
    #expect(trace.check().witnesses(of: .stateMachineSafety, trace.symbols) == ["n2.log:1", "n3.log:1"])
  }

  @Test("Two different last entries that servers show to be committed violate StateMachineSafety")
  func committedEnds() {
    func trace(_ terms: [UInt64]) -> TraceBuilder {
      var trace = TraceBuilder()
      for (server, term) in zip(["n1", "n2"], terms) {
        trace.add(server, .observed) {
          $0.commitIndex = .known(LogIndex(5))
          $0.lastLogIndex = .known(LogIndex(5))
          $0.lastLogTerm = .known(Term(term))
        }
      }
      return trace
    }
    expectViolations([.stateMachineSafety], trace([3, 4]))
    expectHeld(.stateMachineSafety, trace([3, 3]))
  }

  @Test("A leader's own entries have its term, also where only its election shows that it leads")
  func entriesOfLeader() {
    var trace = TraceBuilder()
    for (server, term) in [("n1", 1), ("n2", 2)] as [(String, UInt64)] {
      trace.role(server, .leader, term: term)
      trace.append(server, [trace.entry(1, term: term)], term: term)
      trace.commit(server, 1, term: term)
    }
    expectViolations([.stateMachineSafety, .leaderCompleteness], trace)
  }

  @Test("Events after a server's end belong to another incarnation, even if no line shows its start")
  func incarnationAfterEnd() {
    var trace = TraceBuilder()
    trace.commit("n1", 2)
    trace.add("n1", .stop)
    trace.commit("n1", 1)
    expectViolations([], trace)

    var stored = TraceBuilder { $0.durability = .atOnce }
    stored.term("n1", 5)
    stored.add("n1", .stop)
    stored.term("n1", 3)
    expectViolations([.termMonotonic], stored)
  }
}
