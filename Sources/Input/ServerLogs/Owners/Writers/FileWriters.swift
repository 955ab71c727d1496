import LoggedErrors
import TraceEvents
import TraceIO

/// Decides which program wrote each line of a file: by its unit or container, its section, or its format.
///
/// A server may log errors before anything shows that it is one. Each writer therefore has its own error log, and only those of
/// the servers are reported. If no writer is shown to be a server, all are.
struct FileWriters {
  enum Role {
    case program
    /// Another component in the server's process, whose line shows only that the process runs.
    case component
    /// systemd or the kernel, or the heading of a section.
    case frame
  }

  /// Beyond this many, a new writer replaces one that is no server.
  private static let writerMaximum = 256

  private let known: ErrorKnowledge
  private let symbols: TraceSymbols
  private var writers: [WritingProgram]
  private var places: [[UInt8]: Int] = [[]: 0]
  /// The index of the latest line's writer.
  private var current = 0
  private var source: LineSource?
  private var section: LineSource?
  /// The unit that systemd has started since the latest line of a program.
  private var startedUnit: String?
  private var descriptions = UnitDescriptions()
  /// Whether the log's events have the program's timestamps, and not a collector's.
  var usesOwnTimes = true
  /// Whether the start of the file shows that it has several writers.
  var expectsSeveral = false

  init(_ known: ErrorKnowledge, _ symbols: TraceSymbols) {
    self.known = known
    self.symbols = symbols
    writers = [WritingProgram(name: [], source: nil, known)]
  }

  /// The error log of the latest line's writer.
  var errorLog: ErrorLog {
    _read { yield writers[current].errorLog }
    _modify { yield &writers[current].errorLog }
  }

  /// Whether the next line is irrelevant if it is routine, whoever wrote it.
  var ignoresRoutineLines: Bool { source == section && writers[current].errorLog.ignoresRoutineLines }

  /// Whether the file has several writers, and more lines of the latest one must be matched to know its format.
  var needsSample: Bool { current != 0 && !writers[current].showsRaft && !writers[current].isSampled }

  /// Whether the latest line's process began after systemd or the kernel logged the end of the one before it.
  var isSuccessor: Bool { source.flatMap { writers[current].processes[$0.name]?.isSuccessor } ?? false }

  /// Whether the file has several writers besides that of the lines that nothing names.
  var hasSeveral: Bool { writers.count > 2 || expectsSeveral }

  /// Whether nothing shows so far that the latest line's writer is a server.
  var isForeign: Bool { !writers[current].isServer(beside: serverPrograms) }

  /// Whether the latest line's writer has logged a step of Raft before.
  var showsRaft: Bool { writers[current].showsRaft }

  /// The programs that have logged a step of Raft, or else the one of the mapping with the most lines in its format.
  private var serverPrograms: [Program?] {
    let shown = writers.filter(\.showsRaft)
    guard shown.isEmpty else { return shown.map(\.program) }
    let candidates = writers.filter { writer in
      guard let program = writer.program, writer.mayBeServer else { return false }
      return known.programs?.contains(program) ?? true
    }
    let best = candidates.max { ($0.formattedCount, $0.lineCount) < ($1.formattedCount, $1.lineCount) }
    guard let best else { return [] }
    return [best.program]
  }

  /// Begins a line.
  mutating func enter(_ line: Span<UInt8>, _ collected: LineOrigin, at position: SourcePosition) -> Role {
    if let heading = LineEnvelope.heading(line) {
      section = heading
      // The section of a container is one of many.
      if !heading.program.isEmpty || heading.name.last == UInt8(ascii: "]") { expectsSeveral = true }
      return .frame
    }
    let prefix = collected.source == nil ? Self.syslogPrefix(of: line) : nil
    let origin = prefix?.origin ?? collected
    let text = line.extracting(droppingFirst: prefix?.end ?? 0)
    if let named = origin.source, SupervisorMessage.isWriter(named.program) {
      guard let time = origin.time else { return .frame }
      if let message = descriptions.resolve(
        SupervisorMessage(text, tag: named.program), on: named.name, at: time)
      {
        pass(message, on: named.name, at: position, received: time)
      }
      return .frame
    }
    select(origin.source ?? section)
    if let named = origin.source, !named.program.isEmpty, let time = origin.time {
      note(text, of: named, at: position, received: time)
    }
    guard let format = ForeignFormat(text), known.programs?.isEmpty == false else { return .program }
    if writers[current].program?.parts.contains(format.rawValue) == true {
      return ForeignFormat.concernsServer(text) ? .program : .component
    }
    if source?.program.isEmpty ?? true, section == nil || writers[current].showsRaft { select(format.source) }
    return .program
  }

  /// Ends a line with what the reader has found in it.
  mutating func leave(
    _ line: Span<UInt8>, hasFormat: Bool, hasLevel: Bool? = nil, showsRaft: Bool, server: ServerID?
  ) {
    if showsRaft { writers[current].showsRaft = true }
    // Stack traces and banners have no format.
    if !writers[current].isSampled, hasFormat || hasLevel ?? (LineHeader(line) != nil) {
      writers[current].sample(line, hasFormat: hasFormat)
    }
    if hasFormat || showsRaft, let host = source?.name { writers[current].processes[host]?.server = server }
  }

  /// Keeps what is known about the writers for the next file of a log, without their errors.
  mutating func beginFile() {
    for i in writers.indices {
      writers[i].errorLog = ErrorLog(known, isTagged: writers[i].isTagged)
      for host in writers[i].processes.keys { writers[i].processes[host]?.forgetExits() }
    }
  }

  /// The servers' errors and exits so far.
  ///
  /// - Parameter time: the time of a line in nanoseconds, given its start.
  func errors(of file: FileID, time: (Span<UInt8>) -> Int64?) -> FileErrors {
    let programs = serverPrograms
    // Beside a server with a tag, a line without one needs more than a format that the mapping knows.
    let hasTags = writers.contains { $0.isTagged && $0.showsRaft }
    let servers = writers.filter {
      $0.isServer(beside: programs)
        && !(hasTags && $0.name.isEmpty && !$0.isTagged && !$0.showsRaft && $0.program == nil)
    }
    let kept = servers.isEmpty ? writers : servers.filter(\.showsRaft) + servers.filter { !$0.showsRaft }
    var errors = kept[0].errorLog.errors(of: file, time: time)
    for writer in kept.dropFirst() { errors.add(writer.errorLog.errors(of: file, time: time)) }
    errors.exits = (hasSeveral ? servers : kept).flatMap { $0.processes.values.flatMap(\.exits) }
      .sorted { ($0.latestTime, $0.position) < ($1.latestTime, $1.position) }
    return errors
  }

  /// The prefix of syslog, in a file in which too few lines have it for it to be removed.
  @inline(__always)
  private static func syslogPrefix(of line: Span<UInt8>) -> LinePrefix.Match? {
    line.byte(3).is(" ") && line.byte(9).is(":") ? LinePrefix.journal.match(line) : nil
  }

  private mutating func select(_ next: LineSource?) {
    guard next != source else { return }
    source = next
    let name = next.map(WritingProgram.name) ?? []
    if let place = places[name] { return current = place }
    var writer = WritingProgram(name: name, source: next, known)
    writer.errorLog.latestTime = errorLog.latestTime
    if writers.count < Self.writerMaximum {
      current = writers.count
      writers.append(writer)
    } else {
      let programs = serverPrograms
      current = writers.lastIndex { !$0.isServer(beside: programs) } ?? 0
      guard current != 0 else { return }
      places[writers[current].name] = nil
      writers[current] = writer
    }
    places[name] = current
  }

  private mutating func note(
    _ text: Span<UInt8>, of named: LineSource, at position: SourcePosition, received: Int64
  ) {
    let id = writers[current].processes[named.name]?.id
    guard id != nil || writers[current].processes.count < LineSources.sourceMaximum else { return }
    writers[current].processes[named.name, default: SupervisedProcess()].note(
      text, of: named.process, at: position, received: received)
    // In the journal of one unit, the unit that precedes a new process is the program's, whatever its name.
    if let unit = startedUnit.take(), id != named.process {
      writers[current].processes[named.name]?.unit = unit
    }
  }

  /// Passes a message to the programs on its host that it is about.
  private mutating func pass(
    _ message: SupervisorMessage, on host: [UInt8], at position: SourcePosition, received: Int64
  ) {
    if case .started = message.kind { startedUnit = message.subject.name }
    for i in writers.indices where isAbout(writers[i], on: host, message.subject) {
      // The timestamps of other programs must not affect how the server's are read.
      var calendar = symbols.calendar
      writers[i].processes[host]?.take(
        message, at: position, received: received, usesOwnTimes: usesOwnTimes, &calendar)
    }
  }

  private func isAbout(_ writer: WritingProgram, on host: [UInt8], _ subject: SupervisorMessage.Subject)
    -> Bool
  {
    guard let process = writer.processes[host] else { return false }
    switch subject {
    case .process(let id, let command):
      return process.id.isEmpty ? writer.isNamed(by: command) : id == process.id
    case .description(let text):
      // `Etcd Server` and `etcd - a store` have the program's name.
      let name = text.lowercased().split(separator: " ").prefix { $0 != "-" }.joined(separator: "-")
      return writer.isNamed(by: name) || !hasSeveral && text == process.unit
    case .unit(let unit):
      // A host may run several instances of a template, such as `etcd@test` beside the server.
      if let instance = unit.split(separator: "@", maxSplits: 1).dropFirst().first,
        !instance.utf8.elementsEqual(host)
      {
        return unit == process.unit && (writer.isNamed(by: unit) || !hasSeveral)
      }
      return writer.isNamed(by: unit) || !hasSeveral && unit == process.unit
    }
  }
}

extension FileErrors {
  /// Adds the errors of another writer of the same file.
  fileprivate mutating func add(_ other: FileErrors) {
    groups += other.groups
    for (server, more) in other.rates { rates[server, default: ErrorRates()].add(more) }
    lineCount = lineCount + other.lineCount
    droppedCount = droppedCount + other.droppedCount
    first = [first, other.first].compactMap { $0 }.min { $0.position < $1.position }
    last = [last, other.last].compactMap { $0 }.max { $0.position < $1.position }
    hasRoutineLines = hasRoutineLines || other.hasRoutineLines
    olderVersions = olderVersions ?? other.olderVersions
    if program.map({ other.program?.parts.contains($0.name) == true }) ?? true { program = other.program }
  }
}
