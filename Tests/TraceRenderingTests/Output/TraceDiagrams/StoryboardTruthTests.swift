import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@testable import TraceDiagrams
@testable import TraceScenes
@testable import TraceWording

/// Compares the drawn cells with the input, by means that share no code with the storyboard.
@Suite("Each value of a storyboard agrees with the trace")
struct StoryboardTruthTests {
  private static let traces =
    PackageFile.names(in: "Documentation/Bugs") { $0.contains(".ndjson") }.map { "Documentation/Bugs/\($0)" }
    + PackageFile.names(in: "Tests/Fixtures/Verdict/LabRuns") {
      !$0.contains(/^correct-|\.md$|^maelstrom|^tester/)
    }.map { "Tests/Fixtures/Verdict/LabRuns/\($0)" }
    + [
      "etcd-two-leaders", "nats-double-vote", "commit-old-term-minimized/small.ndjson",
      "etcd-two-leaders-minimized/evidence.ndjson",
    ].map { "samples/\($0)" }

  /// What one cell shows.
  private struct Drawn {
    let server: ServerID
    let beat: Beat
    let cell: StoryboardCells.Cell
    let entries: [(index: LogIndex, box: StoryboardCells.Box)]

    var term: Term? {
      (cell.boxes.compactMap { $0?.text } + cell.tags).lazy.compactMap { $0.wholeMatch(of: /term (\d+)/) }
        .first.flatMap { UInt64($0.1) }.map { Term($0) }
    }
    var vote: String? { cell.boxes.lazy.compactMap { $0?.text }.first { $0.contains("vote") } }

    static func all(in board: Storyboard) -> [Drawn] {
      board.cells.rows.flatMap { server, cells in
        zip(board.beats.all, cells).map { beat, cell in
          let entries = zip(board.cells.indices, cell.boxes).compactMap { index, box in
            box.flatMap { $0.kind == .gap ? nil : (index, $0) }
          }
          return Drawn(server: server, beat: beat, cell: cell, entries: entries)
        }
      }
    }
  }

  @Test(
    "A model's cells are the values of its states",
    arguments: TestScale.sample(BehaviorPictureTests.counterexamples))
  func behavior(_ path: String) throws {
    let run = try CheckedRun(at: path)
    let states = try #require(run.result.report.recording.behaviors[TraceSymbols.defaultGroup]).states
    let selection = StorySelector(for: .stateGraph, of: run.result, extent: .story).finish()
    let board = try #require(Storyboard(selection, symbols: run.result.symbols))
    #expect((1...Beat.maximum).contains(board.beats.all.count))
    let names = Sentences(forDiagrams: run.result.symbols)
    for drawn in Drawn.all(in: board) {
      let server = try #require(states.first { $0.number == drawn.beat.number }?[drawn.server])
      let values = server.observation
      #expect(drawn.cell.leads == (values.role == .known(.leader)))
      if let term = drawn.term, let own = values.currentTerm.value { #expect(term == own) }
      if let vote = drawn.vote {
        #expect(vote == values.votedFor.value.map { $0.map { "vote: " + names.name($0) } ?? "no vote" })
      }
      guard let log = server.log, !board.cells.indices.isEmpty else { continue }
      let held = log.filter { board.cells.indices.contains($0.index) }
      #expect(
        held.allSatisfy { entry in
          drawn.entries.contains { $0.index == entry.index && $0.box.kind == .entry(entry.term.value) }
        })
      #expect(drawn.entries.allSatisfy { $0.index <= values.lastLogIndex.value ?? $0.index })
      #expect(
        drawn.entries.allSatisfy { $0.box.isCommitted == ($0.index <= values.commitIndex.value ?? .zero) })
    }
  }

  @Test("A trace's cells are what its lines have shown until the beat", arguments: TestScale.sample(traces))
  func trace(_ path: String) throws {
    let run = try CheckedRun(at: path)
    guard let board = run.storyboard else { return #expect(run.result.verdict != .violates) }
    #expect((1...Beat.maximum).contains(board.beats.all.count))
    let events = run.events.map { $0.withCanonicalServers(run.result.symbols) }
    for drawn in Drawn.all(in: board) {
      let place = Comment(rawValue: "beat \(drawn.beat.number), \(run.result.symbols[drawn.server])")
      // The lines of other files have no order against the beat's.
      let until = events.filter {
        $0.position.file != drawn.beat.position.file || $0.position <= drawn.beat.position
      }
      let own = until.filter { $0.server == drawn.server }
      let last = own.last.flatMap { $0.position.file == drawn.beat.position.file ? $0.observation : nil }
      if let term = drawn.term {
        let shown = last?.currentTerm.value.map { [$0] } ?? own.flatMap(Self.terms)
        #expect(shown.contains(term), place)
      }
      if drawn.cell.leads {
        #expect(
          own.contains {
            $0.departingMessage?.body.comesFromLeader == true || $0.kind == .roleChanged(.leader)
              || $0.observation.role == .known(.leader)
          }, place)
      }
      let known = Set(until.flatMap(Self.entries))
      for (index, box) in drawn.entries {
        if case .entry(let term?) = box.kind {
          // Terms never fall within a log, so the entries between two of one term have that term.
          let alike = known.filter { $0.term == term }.map(\.index)
          #expect(alike.contains { $0 <= index } && alike.contains { $0 >= index }, place)
        }
        #expect(index <= last?.lastLogIndex.value ?? index, place)
        if box.isCommitted, let commit = last?.commitIndex.value { #expect(index <= commit, place) }
      }
    }
  }

  @Test("A proof of first starts has its clashing entries framed")
  func firstStarts() throws {
    let lines = [("a", 2), ("b", 3)].map {
      #"{"event":"start","server":"\#($0)","after":{"currentTerm":\#($1),"lastLogIndex":5,"lastLogTerm":\#($1),"commitIndex":5}}"#
    }
    let board = try #require(try CheckedRun.native(lines).storyboard)
    #expect(Drawn.all(in: board).flatMap(\.entries).filter(\.box.isFramed).map(\.box.text) == ["2", "3"])
  }

  @Test("Most of the traces have a storyboard, so that the comparison is not empty")
  func coverage() throws {
    let board = try #require(try CheckedRun(at: "Tests/Fixtures/Verdict/LabRuns/stale-vote").storyboard)
    #expect(Drawn.all(in: board).contains { $0.term != nil } && Self.traces.count > 50)
  }

  private static func terms(of event: TraceEvent) -> [Term] {
    var terms = [event.observation.currentTerm.value, event.kind.message?.term.value]
    if case .voteDecided(let vote) = event.kind { terms.append(vote.term.value) }
    return terms.compactMap { $0 }
  }

  private static func entries(of event: TraceEvent) -> [LogPosition] {
    var entries: [LogEntry] = []
    var ends: [Observed<LogPosition>] = [event.observation.lastLog]
    switch event.kind {
    case .entriesAppended(let batch): entries = batch.entries
    case .applied(let entry): entries = [entry]
    case .committed(let advance): entries = [LogEntry(index: advance.index, term: advance.entryTerm)]
    default: break
    }
    switch event.kind.message?.body {
    case .appendEntriesRequest(let request)?:
      entries = request.entries.entries
      ends = ends + [request.prevLog]
    case .requestVoteRequest(let request)?: ends.append(request.lastLog)
    case .installSnapshotRequest(let request)?:
      entries = [LogEntry(index: request.snapshot.lastIncludedIndex, term: request.snapshot.lastIncludedTerm)]
    default: break
    }
    return (entries.map(\.position) + ends).compactMap(\.value)
  }
}
