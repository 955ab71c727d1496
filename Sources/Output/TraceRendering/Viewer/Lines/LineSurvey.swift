import TraceFormat

/// The first pass over a file, which finds the time, the level and the server of each line.
struct LineSurvey {
  /// An `EventLines.Line` with the number of its server's name.
  typealias Event = (server: Int?, time: Int64?, isDiagnostic: Bool)

  private struct Source {
    var writers = LineWriters()
    var latest: (level: LogLevel, server: Int?)?
    var latestTime: Int64?
  }

  /// Further sources of an export are treated as one.
  private static let sourceMaximum = 1000

  private let events: [Event]
  private var eventPlaces: SortedKeys
  private var scanner: LogLineScanner?
  private var places = NumberedValues<LineSource?>()
  private var sources: [Source] = []
  private var latestSource: (place: LineSource?, number: Int)?
  private var latestPlace: SourceLine.Place?
  private var lastLine = 0
  private var hasParts = false
  private(set) var count = 0

  /// - Parameter calendar: nil for a trace, whose lines have no level, and no time but that of their events.
  init(of reader: LineReader, events: [SourceLine.Place: Event], calendar: LogCalendar?) {
    let keys = events.keys.sorted { $0.key < $1.key }
    self.events = keys.compactMap { events[$0] }
    eventPlaces = SortedKeys(keys.map(\.key))
    scanner = calendar.map {
      LogLineScanner(
        calendar: $0, firstTime: events.values.compactMap(\.time).min(), preview: reader.preview())
    }
  }

  /// Whether most lines of the file are one entry each, unlike those of an indented document or of an export on one line.
  var hasLineRecords: Bool { !hasParts && lastLine <= 2 * count }

  /// Describes the next line, and gives its time or else that of an earlier line; nil if it is part of the previous one.
  mutating func line(at place: SourceLine.Place, _ bytes: Span<UInt8>, _ origin: LineOrigin) -> (
    line: SourceLine, time: Int64?
  )? {
    guard place != latestPlace else { return nil }
    latestPlace = place
    lastLine = max(lastLine, Int(place.line))
    hasParts = hasParts || place.part > 0
    let source = number(of: origin.source?.place)
    let event = eventPlaces.index(of: place.key).map { events[$0] }
    let scanned = scanner?.scan(bytes, origin)
    var line = SourceLine(place: place, ordinal: count, length: bytes.count)
    count += 1
    line.time = event?.time ?? scanned?.time
    line.server = event?.server
    line.level = scanned?.level ?? .routine
    if let scanned, scanned.time == nil, scanned.level == nil, event == nil,
      let latest = sources[source].latest,
      sources[source].latestTime != nil
    {
      line.isContinuation = true
      line.level = latest.level
      line.server = latest.server
    }
    // The numbers in a step of Raft, such as its term, are what matters about it.
    if let scanned, event == nil || line.level > .routine { line.wording = scanned.wording }
    sources[source].writers.add(
      ordinal: line.ordinal, time: scanner == nil ? nil : line.time, server: event?.server,
      isDiagnostic: event?.isDiagnostic ?? false)
    line.stream = .init(source: UInt32(source), piece: UInt32(clamping: sources[source].writers.piece))
    sources[source].latest = (line.level, line.server)
    sources[source].latestTime = line.time ?? sources[source].latestTime
    return (line, sources[source].latestTime)
  }

  private mutating func number(of source: LineSource?) -> Int {
    if let latestSource, latestSource.place == source { return latestSource.number }
    let number = places.number(sources.count < Self.sourceMaximum ? source : nil)
    if number == sources.count { sources.append(Source()) }
    latestSource = (source, number)
    return number
  }

  /// Adds what only the whole file shows: the server of a line without an event, and whether its pieces are separate logs.
  func complete(_ line: inout SourceLine) {
    let writers = sources[Int(line.stream.source)].writers
    line.server = writers.server(ofLine: line.ordinal) ?? line.server
    if !writers.hasSeveralServers { line.stream.piece = 0 }
  }
}
