extension TextLogReader {
  /// What names the line's source outside of the program's own line.
  func source(of whole: Span<UInt8>, before start: Int, _ outcome: LineMatcher.Outcome, _ origin: LineOrigin)
    -> LineSource?
  {
    if start == 0 {
      let end = matcher.endOfIgnoredStart(outcome, whole)
      if let source = LineEnvelope.source(of: whole, before: end), source.kind == .collector { return source }
    }
    let own = LineEnvelope.source(of: whole, before: start) ?? LineEnvelope.column(behind: whole)
    // Words inside a wrapper that names the source are the program's own.
    return own?.kind == .collector ? own : origin.source ?? own ?? heading
  }

  /// Makes the line's source that of what it tells, by what stands before the line and in its prefix.
  mutating func enterSource(_ outer: LineSource?, _ bytes: Span<UInt8>, _ outcome: LineMatcher.Outcome) {
    var source = outer
    if let program = matcher.source(of: outcome, in: bytes), outer?.program.isEmpty ?? true {
      source = source ?? LineSource(name: [], kind: .collector)
      source?.program = program
    }
    sources.enter(source, begins: matcher.begins(outcome), &whose)
  }

  /// The server that the line names, or else the one that the file is of.
  mutating func serverOfLine() -> ServerID? {
    guard let value = facts.value(of: .event(.server)) else { return ownerOfNamelessLine() }
    let server = ServerID(UInt32(value))
    show(server)
    return server
  }

  /// The server of a line that names none; nil where that would be a guess.
  ///
  /// - Parameter mayBeNew: whether the file's server may be one that no line has been of.
  mutating func ownerOfNamelessLine(mayBeNew: Bool = true) -> ServerID? {
    if let server = whose.unnamedProcess, !whose.subject.isSeveral { return server }
    if let server = whose.subject.server { return server }
    guard whose.subject.isUnknown, matcher.mapping.fileIsOfOneServer else { return nil }
    if let server = whose.serverOfFile { return server }
    guard mayBeNew || names.isOfNode(fileName) else { return nil }
    whose.serverOfFile = names.serverOfFile(fileName, source: namesServersBySource ? whose.source : nil)
    return whose.serverOfFile
  }

  /// Whether the file holds the logs of several sources, so that a pod or host is a better name than the file's.
  private var namesServersBySource: Bool { sources.hasSeveral || sources.expectsSeveral }

  /// Looks whether the first lines of an export come from several pods or hosts.
  mutating func surveySources() {
    let preview = lines.preview()
    var first: [UInt8]?
    while (try? preview.next()) != nil, !sources.expectsSeveral {
      guard let name = preview.origin.source?.name, !name.isEmpty else { continue }
      sources.expectsSeveral = name != first ?? name
      first = first ?? name
    }
  }

  /// The server with the group that the line is of: the one it names, or else that of the server's cluster.
  ///
  /// Lines that use different names of one server have one owner, as soon as any line has told that they are one.
  @inline(__always)
  func owner(_ server: ServerID, rule: Int? = nil) -> LineOwner {
    let named =
      rule.flatMap { matcher.mapping.rules[$0].group }.map { symbols.group($0) }
      ?? groupOfLine
    return LineOwner(
      server: symbols.canonical(server),
      group: named ?? clusters.latest ?? names.clusters.group(of: server, symbols))
  }

  /// The group that the latest line names, by any of its names.
  @inline(__always)
  var groupOfLine: GroupID? {
    facts.value(of: .event(.group)).map { groupAliases[GroupID(UInt32($0))] ?? GroupID(UInt32($0)) }
  }

  /// Takes note of the cluster that the line's server is of.
  mutating func takeCluster(_ server: ServerID) {
    if let cluster = facts.cluster { names.clusters.put(server, into: cluster) }
  }

  /// Whether the running process may be of another server than the file's first lines, which named none.
  var mayHaveNewIdentity: Bool { whose.hasNewProcess && dialect.mixesClusters && !dialect.reusesIdentities }

  /// Takes note of a line that names its own server.
  mutating func show(_ server: ServerID) {
    whose.unnamedProcess = nil
    guard whose.subject.show(server, symbols) else { return }
    defer { nameAfterSource(server) }
    guard let serverOfFile = whose.serverOfFile, !mayHaveNewIdentity else { return }
    names.identify(serverOfFile, as: server)
    held.rename(serverOfFile, to: server)
  }

  /// Offers the pod or host of an export as the display name of the server that its lines name.
  private func nameAfterSource(_ server: ServerID) {
    guard lines.isUnwrapped, namesServersBySource, let source = whose.source, source.kind == .collector,
      !source.name.isEmpty
    else { return }
    symbols.offerDisplayName(symbols.name(source.name.span), of: server)
  }

  /// Takes note of whose line it is and of which process, where a line that follows no rule tells it.
  mutating func showServer(ofShape number: Int, _ bytes: Span<UInt8>) throws(LineFault) {
    if sources.isUndecided { return }
    if matcher.mapping.shapes[number].tellsLife {
      try takeFacts(number, bytes)
      if let life = facts.life, let server = serverOfLine() { lives.note(life, of: server) }
      return
    }
    for i in matcher.mapping.shapes[number].serverKeys.indices {
      guard matcher.values.hasValue(matcher.mapping.shapes[number].serverKeys[i].slot) else { continue }
      facts.clear()
      try facts.add(matcher.mapping.shapes[number].serverKeys[i], of: bytes, matcher.values, names)
      if let server = facts.value(of: .event(.server)) { show(ServerID(UInt32(server))) }
    }
  }

  /// Remembers the other names of servers that the line tells.
  mutating func declareAliases(_ owner: ServerID, rule: Int) {
    for alias in facts.members.aliases { names.declare(alias.name, as: alias.server) }
    for title in facts.titles {
      let value = facts.value(of: title.field).map { ServerID(UInt32(truncatingIfNeeded: $0)) }
      guard let server = title.field == .event(.server) ? owner : value else { continue }
      symbols.offerDisplayName(title.name, of: server)
    }
    if let other = facts.otherGroup, let group = groupOfLine { groupAliases[other] = group }
    for alias in facts.aliases {
      if let value = facts.value(of: alias.field), value != FieldKind.nobody {
        names.declare(alias.name, as: ServerID(UInt32(value)))
      } else if alias.field == .event(.server), whose.subject.showName(alias.name, rule: rule) {
        names.declareOwn(alias.name, as: owner)
      }
    }
  }

  /// Whether the first bytes of a file show lines of two servers between which no process begins.
  ///
  /// The file is then a merge of logs, or holds excerpts of several, and lines that name no server could be anybody's from the
  /// first on.
  static func isMerge(_ preview: LineReader, _ mapping: LogMapping, _ frames: FrameReading) -> Bool {
    var reader = TextLogReader(preview, mapping: mapping, symbols: TraceSymbols())
    reader.looksAhead = false
    reader.frames = frames
    var events: [TraceEvent] = []
    while true {
      let isBeginning = reader.whose.waiting.isTold
      do throws(ReadingError) {
        guard try reader.readLine(into: &events) else { return false }
      } catch {
        if !error.linesBehindAreReadable { return false }
      }
      let waiting = reader.whose.waiting
      if waiting.isBroken, !waiting.isTold, reader.whose.subject.isUnknown { return true }
      if reader.whose.subject.isSeveral, !reader.sources.isBesideSources { return !isBeginning }
      events.removeAll(keepingCapacity: true)
    }
  }

  /// Adds the membership that the mapping gives all servers, once in each life.
  mutating func addMembers(
    of owner: LineOwner, _ line: Int, isStart: Bool, to events: inout [TraceEvent]
  ) {
    let voters = matcher.mapping.voters
    guard !voters.isEmpty, withMembers.insert(owner).inserted || isStart else { return }
    var draft = EventDraft()
    draft.name = .configurationInUse
    draft.server = .known(owner.server)
    draft.group = owner.group
    draft.configuration = .known(
      symbols.configuration(Configuration(voters: voters.map { symbols.canonical(names.server($0)) })))
    guard let made = try? draft.finish(at: SourcePosition(file: file, line: UInt32(clamping: line))) else {
      return
    }
    tally.events += 1
    held.add(made, rule: -1, mayPrecedeStart: false, to: &events)
  }
}
