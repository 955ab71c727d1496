/// Gives the prints of one command one digest, so that the analyses can compare digests.
///
/// A leader may print its own object, and a follower what arrived over the network. `CommandComparison` finds what two such prints
/// share, and `PrintingHabits` whether the rest is due to printing. A print that cannot be compared loses its payload.
///
/// That depends on later entries, so the first events wait here, and later ones while an entry has an undecided print.
struct CommandStage {
  struct Place: Hashable {
    let group: GroupID
    let index: LogIndex
  }

  private struct Log: Hashable {
    let group: GroupID
    let server: ServerID
  }

  private struct Held {
    var events: [TraceEvent]
    var batch: TraceInput.Batch
    let isPrinted: Bool
  }

  private static let heldMaximum = 1 << 14
  /// The number of indices in one generation; two generations are kept.
  private static let generationMaximum = 1 << 16
  /// The most entries without a mismatch that are studied for one decision.
  private static let sampleMaximum = 256

  private let symbols: TraceSymbols
  private var recent: [Place: EntryCopies] = [:]
  private var older: [Place: EntryCopies] = [:]
  private var highestForgotten: [GroupID: LogIndex] = [:]
  private var habits = PrintingHabits()
  private var limits = PrintedCommands.Limits()
  /// The limits that a batch has handed on.
  private var toldLimits = PrintedCommands.Limits()
  private var openPlaces: [Place] = []
  /// The latest entries that several writers have printed alike, which `habits` has not seen.
  private var agreedPlaces: [Place] = []
  /// The number of times that events with commands were passed on.
  private var round = 0
  private var changesPayloads = false
  /// Whether several writers have printed some entry alike.
  private var hasAgreement = false
  /// Each server's latest listed log, so that only its new entries are looked up.
  private var notedLogs: [Log: [LogEntry]] = [:]
  private var changedLogs: [Log: (printed: [LogEntry], shown: [LogEntry])] = [:]
  private var waiting: [Held] = []
  private var waitingCount = 0
  /// The batches that are decided, the next one last.
  private var ready: [Held] = []

  init(symbols: TraceSymbols) { self.symbols = symbols }

  /// Takes in the events of a batch, which begin at `start`.
  ///
  /// - Parameters:
  ///   - isPrinted: whether their payloads are a program's prints.
  ///   - mayWait: false for a growing input, whose events are judged by the earlier ones alone.
  /// - Returns: whether they are decided at once. Otherwise they are removed, and `next` returns them later.
  mutating func add(
    _ events: inout [TraceEvent], from start: Int, in batch: inout TraceInput.Batch, isPrinted: Bool,
    mayWait: Bool = true
  ) -> Bool {
    guard isPrinted || !waiting.isEmpty else { return true }
    if waiting.isEmpty { forgetOldEntries() }
    let hadForgotten = limits.firstForgottenLine != nil
    if isPrinted { for i in start..<events.count { note(events[i]) } }
    if !hadForgotten, let line = limits.firstForgottenLine {
      batch.items.append(doubt(at: line))
    }
    let isFirstRound = round == 0 && !recent.isEmpty
    guard mayWait, isFirstRound || !openPlaces.isEmpty else {
      decide()
      change(&events, from: start)
      tellLimits(in: &batch)
      return true
    }
    let held = Array(events[start...])
    events.removeSubrange(start...)
    waiting.append(Held(events: held, batch: batch, isPrinted: isPrinted))
    // A listed log takes the room of many events.
    waitingCount += held.reduce(held.count + 1) { $0 + ($1.observedLog?.entries.count ?? 0) / 32 }
    if waitingCount >= Self.heldMaximum { release() }
    return false
  }

  /// Decides the events that wait.
  ///
  /// - Returns: whether there were any.
  @discardableResult
  mutating func release() -> Bool {
    guard !waiting.isEmpty else { return false }
    let hadDoubt = limits.doubt != nil
    decide()
    if !hadDoubt, let doubt = limits.doubt {
      waiting[waiting.count - 1].batch.items.append(self.doubt(at: doubt.second.position))
    }
    ready = waiting.reversed()
    waiting = []
    waitingCount = 0
    return true
  }

  private mutating func tellLimits(in batch: inout TraceInput.Batch) {
    guard limits != toldLimits else { return }
    toldLimits = limits
    batch.items.append(.note(.uncomparedCommands(limits)))
  }

  /// A converted trace lacks a payload that was not compared, so it must keep the doubt.
  private func doubt(at line: SourcePosition) -> TraceItem {
    .note(.unreadElection(location: symbols.describe(line)))
  }

  /// Appends the events of the next batch that is decided.
  mutating func next(into events: inout [TraceEvent]) -> TraceInput.Batch? {
    guard var held = ready.popLast() else { return nil }
    if held.isPrinted { change(&held.events, from: 0) }
    events += held.events
    tellLimits(in: &held.batch)
    return held.batch
  }

  private mutating func note(_ event: TraceEvent) {
    if let entries = event.observedLog?.entries {
      let earlier =
        notedLogs.updateValue(entries, forKey: Log(group: event.group, server: event.server)) ?? []
      for entry in entries.dropFirst(entries.commonCount(with: earlier)) {
        note(entry, by: CommandWriters(logOf: event.server), in: event)
      }
    }
    for entry in event.kind.entries { note(entry, by: CommandWriters(of: event), in: event) }
  }

  private mutating func note(_ entry: LogEntry, by writer: CommandWriters, in event: TraceEvent) {
    guard let command = entry.payload.value else { return }
    if command == symbols.printedCommands.firstPartial, limits.firstPartialLine == nil {
      limits.firstPartialLine = event.position
    }
    let place = Place(group: event.group, index: entry.index)
    var copies = recent.removeValue(forKey: place) ?? older.removeValue(forKey: place) ?? EntryCopies()
    // The analyses may remember another print of this entry.
    let isForgotten = copies.copies.isEmpty && highestForgotten[event.group].map { entry.index <= $0 } == true
    let printsInOneWay = hasAgreement && !changesPayloads
    if isForgotten, !printsInOneWay {
      changesPayloads = true
      if limits.firstForgottenLine == nil {
        limits.firstForgottenLine = event.position
      }
      return
    }
    let wasOpen = copies.isOpen
    let copy = EntryCopies.Copy(
      command: command, term: entry.term, writers: writer, file: event.position.file,
      line: event.position.line,
      round: round)
    if copies.add(copy) {
      agreedPlaces.append(place)
      hasAgreement = true
    }
    if copies.isOpen, !wasOpen { openPlaces.append(place) }
    recent[place] = copies
    if agreedPlaces.count >= 2 * Self.sampleMaximum { agreedPlaces.removeFirst(Self.sampleMaximum) }
  }

  private subscript(place: Place) -> EntryCopies? { recent[place] ?? older[place] }

  private mutating func decide() {
    if !openPlaces.isEmpty {
      for place in (agreedPlaces + openPlaces).uniqued {
        habits.learn(from: self[place]?.pairs(symbols.printedCommands).map(\.pair) ?? [], at: place)
      }
      // The entries whose texts are forgotten come last, because the others show how the program prints.
      let withTexts = openPlaces.filter { place in
        self[place]?.copies.allSatisfy { symbols.printedCommands[$0.command] != nil } == true
      }
      for place in (withTexts + openPlaces).uniqued { decide(at: place) }
      agreedPlaces = []
      openPlaces = []
    }
    if !recent.isEmpty { round += 1 }
  }

  private mutating func decide(at place: Place) {
    guard var copies = recent[place] else { return }
    var findings: [Set<Int>: (finding: PrintingHabits.Finding, sharesValue: Bool)] = [:]
    for (offsets, pair) in copies.pairs(symbols.printedCommands) where offsets.count > 1 {
      findings[offsets] = (habits.finding(for: pair), pair.comparison.sharesValue)
    }
    let commands = copies.copies.map(\.command)
    // Without their texts, two prints are different commands only in a run that prints each command in one way.
    let fallback: PrintingHabits.Finding = changesPayloads ? .doubt : .otherCommand
    copies.settle(before: round)
    let mismatches = copies.decide(at: place.index) { i, j in
      commands[i] == commands[j] ? (.sameCommand, true) : findings[[i, j]] ?? (fallback, false)
    }
    if copies.copies.contains(where: { $0.meaning != $0.command }) { changesPayloads = true }
    recent[place] = copies
    for (finding, mismatch) in mismatches {
      if finding == .doubt, limits.doubt == nil { limits.doubt = mismatch }
      if finding == .printing, limits.habit == nil {
        limits.habit = mismatch
      }
    }
  }

  /// Begins a new generation if the latest is full; no event may be waiting.
  private mutating func forgetOldEntries() {
    guard recent.count >= Self.generationMaximum else { return }
    for place in older.keys {
      highestForgotten[place.group] = max(highestForgotten[place.group] ?? .zero, place.index)
    }
    older = recent
    recent = [:]
    notedLogs = [:]
    changedLogs = [:]
  }

  private mutating func change(_ events: inout [TraceEvent], from start: Int) {
    guard changesPayloads else { return }
    for i in start..<events.count {
      let group = events[i].group
      if let printed = events[i].observedLog?.entries {
        let log = Log(group: group, server: events[i].server)
        let earlier = changedLogs[log] ?? ([], [])
        let kept = printed.commonCount(with: earlier.printed)
        let shown = Array(earlier.shown.prefix(kept)) + printed.dropFirst(kept).map { changed($0, in: group) }
        changedLogs[log] = (printed, shown)
        events[i].observedLog?.entries = shown
      }
      let printed = events[i].kind.entries
      let shown = printed.map { changed($0, in: group) }
      if shown != printed { events[i].kind = events[i].kind.with(shown) }
    }
  }

  private func changed(_ entry: LogEntry, in group: GroupID) -> LogEntry {
    guard entry.payload.isKnown else { return entry }
    let payload = self[Place(group: group, index: entry.index)]?.payload(of: entry) ?? .unknown
    return LogEntry(index: entry.index, term: entry.term, payload: payload)
  }
}

extension [LogEntry] {
  /// The number of first entries that are the same in both.
  fileprivate func commonCount(with other: [LogEntry]) -> Int {
    let limit = Swift.min(count, other.count)
    let own = span
    let others = other.span
    for i in 0..<limit where own[i] != others[i] { return i }
    return limit
  }
}
