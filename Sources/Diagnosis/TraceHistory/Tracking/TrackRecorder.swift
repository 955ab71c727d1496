import LoggedErrors
package import TraceEvents

/// Passes each event to the track of its server, group and file.
package struct TrackRecorder {
  private let symbols: TraceSymbols
  package private(set) var tracks: [ServerTrack] = []
  /// Indices into `tracks`; in this module, a "place" usually means an array index.
  private var places: [HistoryKey: Int] = [:]
  private var placesInFile: [FileGroup: [Int]] = [:]
  private var lastPlace: (key: HistoryKey, place: Int)?
  /// A log repeats its errors, and classifying one searches all causes.
  private var symptoms: [NameID: Cause.Effect] = [:]
  /// The files in which processes log their starts outside of their groups.
  private var filesWithProcessStarts: Set<FileID> = []

  package init(symbols: TraceSymbols) { self.symbols = symbols }

  /// Processes a server's event whose position already has its timestamp and a chronological line number.
  package mutating func follow(_ event: TraceEvent, _ dialect: SourceDialect) {
    let place = place(of: event, dialect)
    if event.isStart, !symbols.isUnnamed(event.group), event.observation.isEmpty,
      filesWithProcessStarts.contains(event.position.file)
    {
      tracks[place].prepareForStart(at: Stamp(event))
    }
    if case .reported(let report) = event.kind, report.trouble == .peerUnreachable {
      let symptom = report.duration.isKnown ? .silent : report.detail.value.map { self.symptom(of: $0) }
      tracks[place].consider(event, symptom: symptom)
    } else {
      tracks[place].consider(event)
    }
    switch event.kind {
    case .reported(let report) where report.notice == .stopRequested: passToGroups(event, from: place)
    case .start, .stop: if !dialect.isComplete { passToGroups(event, from: place) }
    default: break
    }
  }

  /// How a connection failed, by the words of the operating system or the runtime.
  private mutating func symptom(of error: NameID) -> Cause.Effect {
    if let known = symptoms[error] { return known }
    // The table's phrases include the colon that precedes an error in a line.
    var effect = CauseTable.builtIn.match(": \(symbols[error])".utf8)?.cause.effect ?? .symptom
    if !effect.isAboutLink, effect != .harmless,
      ["timeout", "timed out", "deadline"].contains(where: symbols[error].lowercased().contains)
    {
      effect = .silent
    }
    symptoms[error] = effect
    return effect
  }

  /// Passes a start or an end that a process logs outside of its groups to each of them.
  private mutating func passToGroups(_ event: TraceEvent, from place: Int) {
    guard event.group == TraceSymbols.defaultGroup, event.observation.isEmpty, !tracks[place].showsRaft else {
      return
    }
    if event.isStart { filesWithProcessStarts.insert(event.position.file) }
    let server = symbols.canonical(event.server)
    // Of the lifetimes of one group, the process belongs to the last that it has been in.
    var seen: Set<GroupID> = [event.group]
    for i in tracks.indices.reversed()
    where tracks[i].file == event.position.file && symbols.canonical(tracks[i].server) == server
      && seen.insert(symbols.source(of: tracks[i].group)).inserted
    {
      tracks[i].consider(ofProcess: event)
    }
  }

  private mutating func place(of event: TraceEvent, _ dialect: SourceDialect) -> Int {
    let key = HistoryKey(event)
    if let lastPlace, lastPlace.key == key { return lastPlace.place }
    let known = places[key]
    let place = known ?? placeOfOtherName(key) ?? tracks.count
    if known == nil { places[key] = place }
    if place == tracks.count {
      placesInFile[FileGroup(file: key.file, group: key.group), default: []].append(place)
      tracks.append(
        ServerTrack(
          group: event.group, server: event.server, file: event.position.file, dialect: dialect,
          symbols: symbols))
      if filesWithProcessStarts.contains(key.file) { tracks[place].process.precedesGroup = true }
    }
    if tracks[place].server != event.server { tracks[place].rename(to: event.server) }
    tracks[place].dialect = dialect
    lastPlace = (key, place)
    return place
  }

  /// The track of the same server in the same file, if its earlier lines used another of its names.
  private func placeOfOtherName(_ key: HistoryKey) -> Int? {
    guard symbols.hasUnions else { return nil }
    let server = symbols.canonical(key.server)
    return placesInFile[FileGroup(file: key.file, group: key.group)]?.last {
      symbols.canonical(tracks[$0].server) == server
    }
  }

  /// Adds the tracks of servers whose logs have no events.
  package mutating func add(_ quiet: [ServerTrack]) { tracks += quiet }

  /// Completes the tracks at the end of the input.
  package mutating func settleStops() {
    for i in tracks.indices { tracks[i].settleStop() }
  }

  package mutating func releaseHistory(ofTrack place: Int) { tracks[place].releaseHistory() }
}

private struct FileGroup: Hashable {
  var file: FileID
  var group: GroupID
}
