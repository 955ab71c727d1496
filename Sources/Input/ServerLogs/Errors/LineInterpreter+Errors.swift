import LoggedErrors
import TraceEvents
import TraceIO
import TraceReading

/// Passes warnings and errors to the error log, with the server and the time that events of these lines would have.
extension LineInterpreter {
  func loggedErrors(of lines: LineReader) -> FileErrors {
    var errors = writers.errors(of: builder.file) { line in
      var clock = times
      return clock.time(ofError: line, lines.origin, nil, builder.symbols)
    }
    errors.alignYears(with: times.firstTime)
    // A library logs no shutdown, and an unknown program around it does so in unknown words.
    let isUnknownProgram = errors.program == nil && builder.mapping.errors.programs?.isEmpty == false
    let readsStops = builder.mapping.rules.contains { $0.events.contains { $0.name == .stop } }
    errors.habits.hasUnreadShutdowns = isUnknownProgram || !readsStops && !errors.habits.logsShutdowns
    for i in errors.groups.indices {
      if let place = errors.groups[i].place { errors.groups[i].server = builder.owners.server(on: place) }
    }
    errors.isWrapped = ends.areWrapped
    errors.hasUnreadLines = count.tally.unreadElectionLines.count > 0
    if let source = builder.owners.sourceOwner.source ?? lines.origin.source, source.kind == .collector,
      !source.name.isEmpty,
      lines.isUnwrapped, !builder.owners.namesServersBySource
    {
      let host = String(decoding: source.name, as: UTF8.self)
      Redaction.learn(peer: host)
      errors.host = host
    }
    return errors
  }

  /// Tells the error log what the mapping has made of a line of a program.
  mutating func noteRecognition(ofLine number: Int) {
    guard evidence.isRecognized else { return }
    writers.errorLog.recognize(
      line: number, showsRaft: evidence.showsRaft, beginsProcess: evidence.beginsProcess,
      mayPrecedeStart: evidence.mayPrecedeStart)
    if evidence.isStop { writers.errorLog.noteStop() }
  }

  mutating func keep(
    _ candidate: ErrorLog.Candidate, _ bytes: Span<UInt8>, _ number: Int, _ origin: LineOrigin,
    _ stamp: LineHeader.Stamp?
  ) {
    var position = SourcePosition(file: builder.file, line: UInt32(clamping: number))
    position.time = times.time(ofError: bytes, origin, stamp, builder.symbols).map {
      WallTime(nanoseconds: $0)
    }
    let sourceOwner = builder.owners.sourceOwner
    let stated = reading.followsRule ? builder.facts.server : nil
    var server = sourceOwner.subject.isSeveral ? stated : sourceOwner.server
    // A line in no format of the mapping does not change the source, and a pod names its server after its first errors.
    var host = builder.owners.namesServersBySource ? origin.source?.place : nil
    if let place = host, place != sourceOwner.source?.place { server = builder.owners.server(on: place) }
    if server != nil { host = nil }
    let named = reading.followsRule ? builder.facts.value(of: .event(.peer)) : nil
    let identity = named.flatMap {
      $0 == FieldKind.nobody ? nil : builder.symbols[ServerID(UInt32(truncatingIfNeeded: $0))]
    }
    // No line calls a server by the identity that its file gives it, so the line's own words name the peer.
    let peer = identity?.hasPrefix(FileServers.prefix) == true ? nil : identity
    writers.errorLog.add(bytes, candidate, at: position, of: server, about: peer, on: host)
  }
}
