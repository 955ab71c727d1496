import TraceFormat

/// Finds an input of a failing case that is no message: a command, a change of membership or a compaction.
///
/// It sees such an input only by its effect on the log, so it must not mistake a follower's stored entries for one.
struct OwnStep {
  let record: StepRecord

  private var events: [TraceEvent] { record.events }

  /// The command, change of membership or compaction since the latest receipt, if the step is its effect.
  var found: (input: CaseInput, place: Int)? {
    if case .tookSnapshot = record.step.statement {
      let place = events.lastIndex { $0.kind.name == .snapshotTaken }
      return (.compaction(record.step.position), place ?? record.stepPlace)
    }
    let since = events.indices.dropFirst((record.latestReceipt ?? 0) + 1)
    guard let last = since.last(where: extendsLog), !storesReceivedEntries else { return nil }
    let adjacent = Array(since.filter { $0 <= last }.reversed().prefix(while: extendsLog))
    let change = adjacent.compactMap(configuration(at:)).first
    // An earlier change of membership belongs to "Given", with the state that is printed after it.
    let appends = adjacent.prefix { place in
      if let own = configuration(at: place) { return own == change }
      return change == nil || events[place].kind != .observed
    }
    let start = appends.last ?? last
    guard isEffect(ofAppendsAt: start...last) else { return nil }
    let line = events[start].position
    if let change {
      return (.change(record.symbols[change], line), start)
    }
    return (.commands(through: record.states[last].log.lastKnownIndex, line), start)
  }

  private func isEffect(ofAppendsAt places: ClosedRange<Int>) -> Bool {
    switch record.step.statement {
    case .appended, .entryFollows, .logEnd, .configurationIs: return places.upperBound >= record.stepPlace
    default:
      // Without messages, the states imply the acknowledgements that a commit follows.
      guard let index = record.step.statement.commitIndex, record.showsReceipts else { return false }
      let isNewEntry = index > record.state(before: places.lowerBound).log.lastKnownIndex
      let followsDirectly = record.sent == nil && places.upperBound + 1 == record.stepPlace
      return isNewEntry || followsDirectly
    }
  }

  /// Whether the log now ends with the entries of the latest request, as it does after a follower's step.
  private var storesReceivedEntries: Bool {
    let request = record.latestReceipt.flatMap { events[$0].receivedMessage?.appendEntries }
    guard let last = request?.entries.entries.last else { return false }
    return record.result.log.holds(last) && last.index == record.result.log.lastKnownIndex
  }

  /// Whether a leader appends a command or a configuration at a place.
  private func extendsLog(at place: Int) -> Bool {
    guard record.leads(before: place) else { return false }
    switch events[place].kind {
    case .entriesAppended, .configurationProposed: return true
    case .configurationInUse:
      return [.entriesAppended, .configurationProposed].contains(events[place - 1].kind.name)
    case .observed:
      return record.states[place].log.lastKnownIndex > record.state(before: place).log.lastKnownIndex
    default: return false
    }
  }

  private func configuration(at place: Int) -> ConfigurationID? {
    switch events[place].kind {
    case .configurationProposed(let change), .configurationInUse(let change): return change.configuration
    default:
      let later = record.states[place].state.configuration
      let earlier = record.state(before: place).state.configuration
      return earlier.isKnown && earlier != later ? later.value : nil
    }
  }
}
