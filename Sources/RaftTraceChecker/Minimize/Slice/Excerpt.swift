import TraceFormat

/// Some lines of a trace, and the summaries that make their states true.
struct Excerpt {
  /// For each of its lines, the place in the original.
  private(set) var places: [Int] = []
  private let slice: Slice
  private let kept: Set<Int>
  private let quoted: Set<Int>
  private var summaries: [Int: TraceEvent] = [:]
  /// For each history that has a line so far, the last place that the excerpt accounts for.
  private var reached: [Int: Int] = [:]

  private var original: RecordedTrace { slice.trace }
  private var histories: LineHistories { slice.states.histories }

  /// - Parameters:
  ///   - kept: the steps, with all that they need.
  ///   - quoted: the histories that get no summaries.
  init(of slice: Slice, keeping kept: Set<Int>, quoting quoted: Set<Int>) {
    self.slice = slice
    self.kept = kept
    self.quoted = quoted
    // In a file that has one server after another, a commit may follow the line that learns of it.
    let laterCommits = kept.compactMap { place in
      slice.supports.learnedCommit(at: place).flatMap { $0 > place ? $0 : nil }
    }
    for place in kept.union(laterCommits).sorted() {
      if kept.contains(place) {
        addStep(at: place)
      } else {
        showState(of: histories.numbers[place], before: place + 1)
      }
    }
    addNames()
    places = Set(places).sorted()
  }

  var trace: RecordedTrace {
    var result = original.part(places)
    for (offset, place) in places.enumerated() {
      if let summary = summaries[place] { result.lines[offset].event = summary }
    }
    let needsOriginal = !summaries.isEmpty || !original.claims.isEmpty || quoted.isEmpty
    for input in result.dialects.indices where needsOriginal { result.dialects[input].isExcerpt = true }
    return result
  }

  private func event(_ place: Int) -> TraceEvent { original.lines[place].event }

  private mutating func addStep(at place: Int) {
    let history = histories.numbers[place]
    guard event(place).summarizes == nil else { return showState(of: history, before: place + 1) }
    if let commit = slice.supports.learnedCommit(at: place), commit < place {
      showState(of: histories.numbers[commit], before: commit + 1)
    }
    if slice.countsServers, slice.wrongPlaces.contains(place) {
      for (other, lines) in histories.places.enumerated()
      where slice.supports.steps.areInOrder(event(lines[0]).position, event(place).position) {
        showState(of: other, before: place)
      }
    }
    for (other, latest) in reached.sorted(by: <) where other != history {
      guard slice.supports.steps.areInOrder(event(latest).position, event(place).position) else { continue }
      if let end = endOfLeadership(shownAt: latest, before: place), quoted.contains(other) {
        quote(end)
      } else if slice.storyPlaces.contains(place) || endOfLeadership(shownAt: latest, before: place) != nil {
        showState(of: other, before: place)
      }
    }
    quote(place)
  }

  /// A picture carries a role forward, and would otherwise show two leaders at once.
  private func endOfLeadership(shownAt latest: Int, before place: Int) -> Int? {
    guard slice.states[latest].state.role == .known(.leader) else { return nil }
    return histories.lines(of: histories.numbers[latest], after: latest, before: place).first {
      slice.states[$0].state.role != .known(.leader)
    }
  }

  private mutating func quote(_ place: Int) {
    let history = histories.numbers[place]
    if quoted.contains(history) {
      // A restart may lose state, so lines on both sides of a missing one could conflict.
      let starts = histories.lines(of: history, after: reached[history], before: place + 1).filter {
        event($0).isStart || event($0).summarizes != nil
      }
      places += reached[history] == nil && !original.showsMessages(of: place) ? starts.suffix(1) : starts
    } else {
      showState(of: history, before: place)
    }
    places.append(place)
    reached[history] = place
  }

  /// Accounts for the lines of a history that are removed before a place.
  private mutating func showState(of history: Int, before end: Int) {
    guard !quoted.contains(history) else { return }
    // Votes and acknowledgements are counted only from a server's start on.
    if reached[history] == nil, let first = histories.places[history].first, first < end,
      event(first).isStart,
      original.showsMessages(of: first)
    {
      quote(first)
    }
    let removed = histories.lines(of: history, after: reached[history], before: end)
    let changes = removed.filter { slice.states.isChange[$0] }
    guard let last = changes.last else { return }
    guard !event(last).isEnd else { return quote(last) }
    let needs =
      changes.count == 1
      ? slice.supports.needs(of: last) + slice.supports.learnedCommit(at: last).asList : nil
    if let needs, needs.allSatisfy({ $0 == last || kept.contains($0) }) {
      return quote(last)
    }
    let isFirst = reached[history] == nil
    let restarts = !isFirst && changes.contains { event($0).isStart || event($0).summarizes == .restart }
    guard let (place, summary) = slice.summaries.summary(of: removed, as: restarts ? .restart : .steps) else {
      return
    }
    places.append(place)
    summaries[place] = summary
    reached[history] = max(place, last)
  }

  /// Adds for each server that is mentioned the line that gives its name, near its first own line if it has one.
  private mutating func addNames() {
    let byServer = Dictionary(grouping: places) { event($0).server }
    for peer in Set(places.flatMap { event($0).peers }) where byServer[peer] == nil {
      places += slice.namings[peer]?.prefix(1) ?? []
    }
    for (server, own) in byServer {
      guard let namings = slice.namings[server], !namings.contains(where: own.contains), let first = own.min()
      else { continue }
      let inHistory = namings.filter { histories.numbers[$0] == histories.numbers[first] }
      places += (inHistory.isEmpty ? namings : inHistory).min { abs($0 - first) < abs($1 - first) }.asList
    }
  }
}

extension TraceEvent {
  fileprivate var peers: [ServerID] {
    if case .voteDecided(let vote) = kind { return [vote.candidate] }
    return message.map { [$0.source] + $0.destination.value.asList } ?? []
  }
}
