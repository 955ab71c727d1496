import TraceFormat

/// The servers' states in a whole trace, which an excerpt must not contradict.
struct OriginalStates {
  let histories: LineHistories
  /// For each line, whether its server's state differs after it.
  private(set) var isChange: [Bool] = []
  private let states: [KnownState]

  init(_ trace: RecordedTrace, _ report: CheckReport, _ symbols: TraceSymbols) {
    histories = LineHistories(trace)
    states = trace.states(report, symbols)
    var volatileStates: [Int: VolatileState] = [:]
    for (place, line) in trace.lines.enumerated() {
      let before: KnownState =
        histories.lines(before: place).last.map { states[$0] } ?? (ShownState(), ShownLog())
      let hasNews = states[place].state.showsNews(since: before.state) || states[place].log != before.log
      let counts = line.event.volatileState.map {
        volatileStates.updateValue($0, forKey: histories.numbers[place]) != $0
      }
      isChange.append(hasNews || counts == true || line.event.declaresChange)
    }
  }

  /// The state of a line's server after it.
  subscript(place: Int) -> KnownState { states[place] }

  /// - Parameter shown: the states in an excerpt, whose lines stand at these places of the original.
  func confirm(_ shown: [KnownState], at places: [Int]) -> Bool {
    zip(shown, places).allSatisfy {
      states[$1].state.implies($0.state) && states[$1].log.agrees(with: $0.log)
    }
  }
}

extension TraceEvent {
  /// Whether the event is a change, even one that a picture does not show.
  fileprivate var declaresChange: Bool {
    switch kind {
    case .start, .stop, .crash, .roleChanged, .campaignStarted, .entriesAppended, .logTruncated, .persisted,
      .committed, .applied, .snapshotTaken, .snapshotInstalled, .configurationProposed, .configurationInUse:
      true
    case .voteDecided(let vote): vote.isGranted && !vote.isPreVote
    case .observed: summarizes != nil
    case .serverNamed, .leaderObserved, .messageSent, .messageReceived, .messageDropped, .messageDuplicated,
      .clientCalled, .clientReturned, .leaseHeld, .reported:
      false
    }
  }
}

extension ShownState {
  /// Whether this state has the other's role, and contradicts none of its values.
  fileprivate func implies(_ other: ShownState) -> Bool {
    (!other.role.isKnown || other.role == role) && agrees(with: other)
  }
}

extension ShownLog {
  /// Whether this log may have each entry that is known of another.
  fileprivate func agrees(with other: ShownLog) -> Bool {
    other.runs.allSatisfy { run in
      run.indices.upperBound <= end.value ?? run.indices.upperBound
        && !runs.contains { $0.term != run.term && $0.indices.overlaps(run.indices) }
    }
  }
}
