import TraceEvents
import TraceReading

/// Keeps the best `StepSample` of each kind in a log.
struct StepSampler {
  private var rankedShapes = DigestTable<Void>()
  /// The kinds whose sample is a checked line, which no other replaces.
  private var settledKinds: [StepSample.Kind] = []

  mutating func consider(
    _ record: GuessingLogReader.Record, at number: Int, _ logs: UnknownLogs,
    _ samples: inout [StepSample.Kind: StepSample]
  ) {
    let isNew =
      rankedShapes.count < RuleBook.shapeCountMaximum
      && rankedShapes.insert(record.line.shape.digest)
    let unsettled = record.checkedKinds.filter { !settledKinds.contains($0) }
    guard isNew || !unsettled.isEmpty else { return }
    settledKinds += unsettled
    for kind in StepSample.Kind.allCases where samples[kind]?.isChecked != true {
      if record.checkedKinds.contains(kind) {
        samples[kind] = StepSample(checked: LikelyStep.excerpt(of: record.line, kind), line: number)
      } else if isNew, record.checkedKinds.isEmpty, let likely = Self.likely(kind, in: record, logs),
        likely.rank > samples[kind]?.rank ?? .min
      {
        samples[kind] = StepSample(
          unread: LikelyStep.excerpt(of: record.line, kind), line: number, pattern: likely.pattern,
          rank: likely.rank)
        samples[kind]?.isGuessed =
          record.rule?.kinds.contains { $0.rawValue == kind.rawValue } == true && !record.appliesBareEntry
      }
    }
  }

  private static func likely(
    _ kind: StepSample.Kind, in record: GuessingLogReader.Record, _ logs: UnknownLogs
  )
    -> LikelyStep?
  {
    if kind == .apply, record.appliesBareEntry {
      guard !logs.habits.suggestsCommand, !logs.habits.showsEntries else { return nil }
      return LikelyStep(bareApply: record.line, logs.style, termMayBeOfEntry: logs.habits.mayApplyEntryTerms)
    }
    return record.rule?.mayHide(kind) == false ? nil : LikelyStep(kind, record.line, logs.style)
  }
}

extension GuessingLogReader.Record {
  /// Whether it has named fields, and was read as an applied entry of which only the index is known.
  fileprivate var appliesBareEntry: Bool {
    guard line.record != nil, let rule, rule.events.first?.name == .applied, !rule.isPart else {
      return false
    }
    return !rule.slots.contains(.field(.event(.payload))) && !rule.slots.contains(.field(.event(.term)))
  }
}

extension LineRule {
  /// Whether a line with this rule may still be a step of a kind; an election's own lines mention votes and leaders too.
  fileprivate func mayHide(_ kind: StepSample.Kind) -> Bool {
    guard !isFromFields else { return false }
    return switch events.first?.name {
    case nil, .campaignStarted, .preVoteGranted, .start: false
    case .roleChanged: kind == .leader && role == .leader
    default: constant(.message(.voteGranted)) != 0
    }
  }
}

extension LineEvent {
  /// The kind of step whose property the event can decide.
  ///
  /// - Parameter isStated: whether the user has said all that its line shows.
  func checkedKind(of server: UInt64, isStated: Bool) -> StepSample.Kind? {
    let hasOwnTerm = self[.ownTerm] != nil
    switch name {
    case .voteGranted: return self[.event(.term)] != nil && self[.event(.candidate)] != server ? .vote : nil
    case .applied: return self[.event(.payload)] ?? self[.event(.term)] != nil || isStated ? .apply : nil
    case .roleChanged: return hasOwnTerm && role(.event(.role)) == .leader ? .leader : nil
    case .leaderObserved: return hasOwnTerm ? .leader : nil
    case .observed:
      return hasOwnTerm && ![nil, server, FieldKind.nobody].contains(self[.state(.votedFor, .after)])
        ? .vote : nil
    default:
      guard self[.message(.term)] != nil else { return nil }
      return messageType == .requestVoteResponse && self[.message(.voteGranted)] == 1
        ? .vote : messageType == .appendEntriesRequest ? .leader : nil
    }
  }
}
