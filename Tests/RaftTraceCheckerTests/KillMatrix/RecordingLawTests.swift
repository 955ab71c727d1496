import RaftModel
import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("A change of the recording that takes no information away keeps the verdict")
struct RecordingLawTests {
  private static let laterSteps = 120

  @Test(arguments: TestScale.sample(ModelOracleTests.known.keys.sorted()))
  func aViolationStays(name: String) throws {
    let model = try #require(MutationCatalogue.named(name)).model
    let steps = try Scenario(try #require(ModelOracleTests.known[name]), in: model).steps
    let original = ChangeRecording(steps, of: model)
    #expect(original.check(isDeclared: true).verdict == .violates, "\(original.text)")
    // A run that looks as if it omitted lines needs the declaration.
    let isDeclared = original.check().verdict != .violates
    var forms = Self.rewritings(of: steps, model)
    for seed in TestScale.seeds(quick: 1, full: 6) {
      var walk = WeightedWalk(model, seed: seed, from: steps.last?.after)
      let later = (0..<Self.laterSteps).compactMap { _ in walk.next() }
      forms["later lines of seed \(seed)"] = ChangeRecording(steps + later, of: model).rewritten {
        Self.finished(original.events) + $0.dropFirst(original.events.count)
      }
    }
    for (law, form) in forms {
      #expect(form.check(isDeclared: isDeclared).verdict == .violates, "\(law):\n\(form.text)")
    }
  }

  @Test(.long, arguments: TestScale.seeds(quick: 2, full: 30))
  func aCorrectRunConforms(seed: UInt64) {
    var random = SeededRandom(seed: seed)
    var walk = WeightedWalk(RaftModel.random(using: &random), seed: seed)
    let steps = (0..<400).compactMap { _ in walk.next() }
    var forms = Self.rewritings(of: steps, walk.model)
    forms["a line for each committed entry"] = ChangeRecording(steps, of: walk.model).rewritten(
      Self.entrywise)
    for (law, form) in forms {
      let report = form.check()
      #expect(report.verdict == .conforms, "\(law): \(report.alarms)\n\(form.text)")
    }
  }

  private static func rewritings(of steps: [ModelStep], _ model: RaftModel) -> [String: ChangeRecording] {
    let plain = ChangeRecording(steps, of: model)
    var forms = [
      "servers in turn": plain.rewritten { $0.sorted { $0.server < $1.server } },
      "servers reversed": plain.rewritten { $0.sorted { $0.server > $1.server } },
      "another group": plain.rewritten { $0 + unreplicatedEntry(in: plain.symbols.group("other")) },
      "state added": ChangeRecording(steps, of: model, showsState: true),
      "all messages added": ChangeRecording(steps, of: model, messages: Set(MessageType.allCases)),
    ]
    var split = plain
    for i in split.events.indices {
      split.events[i].position.file = split.symbols.file("\(split.events[i].server.rawValue).ndjson")
    }
    forms["a file for each server"] = split
    for type in MessageType.allCases {
      forms["\(type) added"] = ChangeRecording(steps, of: model, messages: [type])
    }
    return forms
  }

  /// Shows that a final append ends its step, because a step down in the next line could make it a follower's.
  private static func finished(_ events: [TraceEvent]) -> [TraceEvent] {
    guard let last = events.last, last.kind.name == .entriesAppended else { return events }
    let terms = events.filter { $0.server == last.server }.compactMap(\.termAfter)
    var end = TraceEvent(server: last.server, position: last.position, kind: .observed)
    end.observation.currentTerm = Observed(terms.last)
    return events + [end]
  }

  /// A healthy group that looks as if it omitted its followers' appends.
  private static func unreplicatedEntry(in group: GroupID) -> [TraceEvent] {
    let entry = LogEntry(index: LogIndex(1), term: .known(Term(1)))
    let kinds: [EventKind] = [
      .roleChanged(.follower), .roleChanged(.leader), .entriesAppended(EntryBatch([entry])),
    ]
    return zip([1, 0, 0] as [UInt32], kinds).map { server, kind in
      var event = TraceEvent(
        group: group, server: ServerID(server), position: SourcePosition(file: FileID(0), line: 1), kind: kind
      )
      event.observation.currentTerm = .known(Term(1))
      return event
    }
  }

  private static func entrywise(_ events: [TraceEvent]) -> [TraceEvent] {
    var reached: [ServerID: LogIndex] = [:]
    return events.flatMap { event -> [TraceEvent] in
      let earlier = reached[event.server] ?? .zero
      reached[event.server] = event.shownCommit ?? max(earlier, event.committedEntry?.index ?? .zero)
      guard case .committed(let commit) = event.kind, commit.index > earlier else { return [event] }
      return (earlier.next.rawValue...commit.index.rawValue).map { index in
        var line = event
        line.kind = .committed(CommitAdvance(index: LogIndex(index)))
        return line
      }
    }
  }
}

extension ChangeRecording {
  fileprivate func rewritten(_ change: ([TraceEvent]) -> [TraceEvent]) -> ChangeRecording {
    var recording = self
    recording.events = change(events)
    for i in recording.events.indices { recording.events[i].position.line = UInt32(i + 1) }
    return recording
  }
}
