import TraceEvents
import TraceIO

/// The owner stage: assigns each line of a log to a cluster, a server and a process.
///
/// A line that names no server belongs to the only server that its source has shown. It waits if it comes from a new process that
/// has not logged its name yet, and has no owner if its source has shown several servers. The stage never guesses.
///
/// If a process exits before it logs its ID, the first of these cases applies:
///
/// 1. If the processes before and after it name the same server, its lines are assigned to that server.
/// 2. If `{sequence}` shows that its lines come from one process, and it took part in the protocol, it is checked as a
///   separate server. Its name is the file and first line, such as `n1@368`.
/// 3. Its start, timeout and diagnostic events go to the file's server, and its other lines are dropped.
///
/// In the log of a known program, a line without a unit or container counts as the server's as follows:
///
/// - with a time: if its time and level are punctuated like those of a line that the mapping or the program's signs
///   recognize.
/// - the continuation of an error: if that error does.
/// - a panic or an exception: always.
/// - other text: unless the server goes on to a step of Raft without a restart.
///
/// A passage that names no server and fails to reach the log's own member ID was pasted from another member, and is skipped.
struct LineOwnership {
  enum Answer {
    case server(ServerID)
    /// A later line may name the server; the line is then returned as a `Release`.
    case waiting
    case nobody
  }

  /// A decision about earlier lines or processes, which the reader handles before it continues.
  enum Release {
    /// A line that waited belongs to a server.
    case line(WaitingLines.Line, ServerID)
    /// A line that waited counts as a start of the server, but the state that it shows is discarded.
    case start(WaitingLines.Line, ServerID)
    case dropped(WaitingLines.Line)
    /// A process began that could be any server's.
    case unknownStart
    /// The lines that follow are from a server's next process.
    case newProcess(ServerID)
    /// The server that was named after the file has given its own name.
    case identified(ServerID, as: ServerID)
  }

  /// The aliases of the latest line's cluster.
  private(set) var names: ServerAliases
  /// The releases that the reader has not yet handled.
  var releases: [Release] = []
  /// What is known about the server behind the latest line's source (its pod, host or file).
  private(set) var sourceOwner = SourceOwner()
  private(set) var sources = LineSources()
  /// The file or server that the latest heading of a paste names.
  private(set) var heading: LineSource?
  /// Whether a collector's wrapper was removed from the lines.
  var isExport = false
  var processes: ProcessTracker
  var pasted = PastedLines()

  private let mapping: LogMapping
  private let symbols: TraceSymbols
  private let allNames: ServerAliases
  private let fileName: String
  private let file: FileID
  /// The namespace in the file's path.
  let scopeOfFile: [UInt8]
  /// The latest line's scope: the labels, such as a namespace, that identify its cluster.
  private(set) var scope: [UInt8] = []
  /// The labels for which `names` is final, so that lines with these labels need no lookup.
  private var settledLabels: [UInt8]?
  private var clusters = SuccessiveClusters()
  /// The current meaning of each group alias; an alias may pass from one group to the next.
  private var groupAliases: [GroupID: GroupID] = [:]

  init(ofFile fileName: String, mapping: LogMapping, names: ServerAliases) {
    self.fileName = fileName
    self.mapping = mapping
    self.names = names
    allNames = names
    symbols = names.symbols
    file = symbols.file(fileName)
    scopeOfFile = Array((FileServers.namespace(of: fileName) ?? "").utf8)
    processes = ProcessTracker(mapping)
    if mapping.hasOneServerPerFile { names.addFile(fileName) }
  }

  /// Applies the results of surveying the file's first lines.
  mutating func expect(_ survey: OwnerSurvey) {
    if survey.hasSeveralSources { sources.expectsSeveral = true }
    pasted.starts = survey.pastedStarts
    if survey.isMerge { sourceOwner.subject.showSeveral() }
  }

  /// Handles a heading that names the file or server of the following lines; false for any other line.
  mutating func enterHeading(_ line: Span<UInt8>) -> Bool {
    if let named = LineEnvelope.heading(line) {
      heading = named
    } else if let named = LineEnvelope.serverInComment(line) {
      heading = named
      sources.expectsSeveral = true
    } else {
      return false
    }
    return true
  }

  /// Begins a line.
  ///
  /// - Parameters:
  ///   - outer: the source that is named outside the program's own line.
  ///   - program: the program or host that the line's own prefix names.
  ///   - begins: whether a process begins with the line; nil if it follows no rule.
  mutating func enter(_ outer: LineSource?, _ origin: LineOrigin, program: [UInt8]?, begins: Bool?) {
    var source = outer
    if let program, outer?.program.isEmpty ?? true {
      source = source ?? LineSource(name: [], kind: .collector)
      source?.program = program
    }
    if source != nil || sources.hasSeveral || settledLabels == nil {
      enterScope(labels(of: origin, source), isAboutRaft: begins != nil)
    }
    // Lines with and without labels come from one source, unless the labels separate clusters.
    source?.scope = names === allNames ? [] : scope
    if begins != nil, !isExport, program == nil { sources.noteRaftLine(from: outer) }
    sources.enter(source, begins: begins, &sourceOwner)
  }

  /// The labels of a line's cluster: those of a collector or a path, and the one that the mapping finds in a name.
  private func labels(of origin: LineOrigin, _ source: LineSource?) -> [UInt8] {
    let given = origin.source.flatMap { $0.scope.isEmpty ? nil : $0.scope } ?? scopeOfFile
    guard !mapping.clusterNames.isEmpty else { return given }
    let name = fileName + "/" + String(decoding: source?.name ?? [], as: UTF8.self)
    let words = name.lowercased().split { !$0.isLetter }
    guard let cluster = words.last(where: { mapping.clusterNames.contains(String($0)) }) else { return given }
    return given + (given.isEmpty ? "" : "/").utf8 + cluster.utf8
  }

  private mutating func enterScope(_ labels: [UInt8], isAboutRaft: Bool) {
    guard labels != settledLabels else { return }
    scope = allNames.representative(of: labels)
    names = allNames.names(in: scope, isAboutRaft: isAboutRaft)
    settledLabels = isAboutRaft || labels.isEmpty ? labels : nil
  }

  /// The only server that a pod or host has shown so far.
  func server(on place: LineSource) -> ServerID? {
    place == sourceOwner.source?.place ? sourceOwner.server : sources.earlierOwner(on: place)?.server
  }

  /// Handles a line after which all servers belong to a new cluster, and returns the name of its group.
  mutating func beginCluster(_ facts: LineFacts) -> String {
    processes.beginCluster()
    return clusters.begin(facts.cluster.map { symbols[$0] } ?? "cluster", symbols)
  }

  /// Decides which server logged a line that matches a rule.
  mutating func assign(_ facts: LineFacts, rule: Int, line: Int) -> Answer {
    if facts.server != nil || mapping.rules[rule].showsNewProcess {
      pasted.endPassage(at: line)
    } else if pasted.isActive || failsToReachItself(facts, rule) {
      pasted.disownPassage()
      return .nobody
    }
    if mapping.rules[rule].beginsProcess { sourceOwner.subject.noteBeginning() }
    // A new process is either announced by a startup line ("told") or inferred from sequence numbers.
    let isStartupLine = mapping.rules[rule].ownerFollows && sourceOwner.numbering.mayBeFirst(facts.sequence)
    let isFromOther = sourceOwner.numbering.isFromOtherProcess(facts, at: line, begins: isStartupLine)
    if mapping.rules[rule].isStart, sourceOwner.serverOfFile != nil { sourceOwner.hasNewProcess = true }
    let named = facts.server
    if let named, mapping.hasServerPerGroup, let group = group(of: facts), !sourceOwner.subject.isFirst(group)
    {
      return .server(named)
    }
    if named == nil, !facts.isFromUnnamedServer,
      isStartupLine || isFromOther || sourceOwner.waiting.isWaiting,
      !sourceOwner.subject.isSeveral
    {
      wait(
        WaitingLines.Line(facts: facts, rule: rule, number: line),
        begins: isStartupLine ? .startupLine : isFromOther ? .sequenceBreak : nil)
      return .waiting
    }
    if isFromOther {
      // A server name in this line does not apply to the previous process.
      sourceOwner.hasNewProcess = sourceOwner.serverOfFile != nil
      sourceOwner.waiting.endProcess()
    }
    guard let server = sourceOwner.waiting.isWaiting ? serverEndingWait(named) : server(named) else {
      if mapping.rules[rule].isStart { releases.append(.unknownStart) }
      return .nobody
    }
    guard named != nil || !refusesItself(server, facts, rule) else {
      // No server refuses its own candidacy, so the file holds another server's lines too.
      sourceOwner.subject.showSeveral()
      return .nobody
    }
    return .server(server)
  }

  /// Records the server and the process named by a line that matches no rule.
  mutating func consider(other facts: LineFacts) {
    if let processID = facts.processID {
      if let server = server(facts.server) { processes.incarnations.note(processID, of: server) }
    } else if let server = facts.server {
      show(server)
    }
  }

  /// The server and the group of a line; all names of one server give the same owner.
  @inline(__always)
  func owner(_ server: ServerID, _ facts: LineFacts, rule: Int) -> LineOwner {
    let named = mapping.rules[rule].group.map { symbols.group($0) } ?? group(of: facts)
    return LineOwner(
      server: symbols.canonical(server), group: names.group(named ?? clusters.latest, of: server))
  }

  /// The owner that a line would have under a rule, without recording the line.
  mutating func expectedOwner(_ facts: LineFacts, rule: Int) -> LineOwner? {
    (facts.server ?? serverOfNamelessLine(mayBeNew: false)).map { owner($0, facts, rule: rule) }
  }

  /// The group that a line names, by any of its names.
  @inline(__always)
  func group(of facts: LineFacts) -> GroupID? {
    facts.value(of: .event(.group)).map { groupAliases[GroupID(UInt32($0))] ?? GroupID(UInt32($0)) }
  }

  /// Records the latest line's owner, and returns its server's previous ID if the server has just been renamed.
  mutating func formerName(of owner: LineOwner) -> ServerID? {
    defer { sourceOwner.latest = owner }
    guard let latest = sourceOwner.latest, latest.server != owner.server,
      symbols.canonical(latest.server) == owner.server
    else { return nil }
    return latest.server
  }

  /// Remembers the other names of servers and groups that a line gives.
  mutating func declareAliases(_ facts: LineFacts, of owner: ServerID, rule: Int) {
    for alias in facts.members.aliases { names.declare(alias.name, as: alias.server) }
    for title in facts.titles {
      let value = facts.value(of: title.field).map { ServerID(UInt32(truncatingIfNeeded: $0)) }
      guard let server = title.field == .event(.server) ? owner : value else { continue }
      symbols.offerDisplayName(names.qualified(title.name), of: server)
    }
    if let other = facts.otherGroup, let group = group(of: facts) { groupAliases[other] = group }
    for alias in facts.aliases {
      if let value = facts.value(of: alias.field), value != FieldKind.nobody {
        names.declare(alias.name, as: ServerID(UInt32(value)))
      } else if alias.field == .event(.server), sourceOwner.subject.showName(alias.name, rule: rule) {
        names.declareOwn(alias.name, as: owner)
      }
    }
  }

  /// Records an event of the latest line; false if it comes from a server that an earlier test killed.
  mutating func accepts(_ event: TraceEvent) -> Bool {
    if processes.isFromKilledServer(event) { return false }
    sourceOwner.subject.consider(event, symbols)
    return true
  }

  /// Releases all lines that still wait, because no further line will name their server.
  mutating func finish() {
    releaseUnnamed()
    releaseHarmless(sourceOwner.waiting.take())
    releases += sources.releaseWaiting().map(Release.dropped)
  }

  private mutating func server(_ named: ServerID?) -> ServerID? {
    guard let named else { return serverOfNamelessLine() }
    show(named)
    return named
  }

  /// The server of a line that names none; nil if that would be a guess.
  ///
  /// - Parameter mayBeNew: whether a server may be named after the file, if none has been so far.
  private mutating func serverOfNamelessLine(mayBeNew: Bool = true) -> ServerID? {
    if let server = sourceOwner.unnamedProcess, !sourceOwner.subject.isSeveral { return server }
    if let server = sourceOwner.subject.server { return server }
    guard sourceOwner.subject.isUnknown, mapping.hasOneServerPerFile else { return nil }
    if let server = sourceOwner.serverOfFile { return server }
    guard mayBeNew || names.isNamedAfterNode(fileName) else { return nil }
    let server = names.serverOfFile(fileName, source: namesServersBySource ? sourceOwner.source : nil)
    // A pod or host is a better name than a file's such as `paste.log`.
    if let source = sourceOwner.source, source.identifiesServer, !namesServersBySource,
      symbols.isNamedByFile(server),
      !symbols.displayName(server).contains(where: \.isNumber), source.name.contains(where: \.isDigit)
    {
      symbols.setDisplayName(
        symbols.name(String(decoding: source.name.prefix { !$0.is(" ") }, as: UTF8.self)), of: server)
    }
    sourceOwner.serverOfFile = server
    return server
  }

  /// Whether the file holds the logs of several sources, so that a pod or host is a better name than the file's.
  var namesServersBySource: Bool { sources.hasSeveral || sources.expectsSeveral }

  /// Whether the running process may be another server than the one of the file's first lines, which named none.
  private var mayHaveNewIdentity: Bool {
    sourceOwner.hasNewProcess && mapping.dialect.mixesClusters && !mapping.dialect.reusesIdentities
  }

  /// Records that a line names its own server.
  private mutating func show(_ server: ServerID) {
    sourceOwner.unnamedProcess = nil
    guard sourceOwner.subject.show(server, symbols) else { return }
    if let serverOfFile = sourceOwner.serverOfFile, !mayHaveNewIdentity {
      names.identify(serverOfFile, as: server)
      releases.append(.identified(serverOfFile, as: server))
    }
    if isExport, namesServersBySource, let source = sourceOwner.source, source.kind == .collector,
      !source.name.isEmpty
    {
      let label = symbols.name(source.name.span)
      let namesCluster = mapping.clusterNames.contains { $0.utf8.elementsEqual(scope) }
      symbols.offerDisplayName(namesCluster ? label : names.qualified(label), of: server)
    }
  }

  /// Whether the line would mean that `server` refuses its own vote request.
  private func refusesItself(_ server: ServerID, _ facts: LineFacts, _ rule: Int) -> Bool {
    guard let candidate = facts.value(of: .event(.candidate)),
      mapping.rules[rule].events.contains(where: { $0.name == .voteRefused || $0.name == .preVoteRefused })
    else { return false }
    return symbols.canonical(ServerID(UInt32(truncatingIfNeeded: candidate))) == symbols.canonical(server)
  }

  /// Whether the line would mean that the file's server cannot reach its own ID.
  ///
  /// Only a generated ID counts: a server may dial its own address, and a Kafka broker dials the controller with its own number.
  private func failsToReachItself(_ facts: LineFacts, _ rule: Int) -> Bool {
    guard let server = sourceOwner.subject.server, let peer = facts.value(of: .event(.peer)),
      ServerID(UInt32(truncatingIfNeeded: peer)) == server, !sources.hasSeveral
    else { return false }
    let name = symbols[server]
    return mapping.rules[rule].reports(.trouble(.peerUnreachable)) && name.count > 10
      && name.allSatisfy(\.isHexDigit)
  }

  private mutating func wait(_ line: WaitingLines.Line, begins: WaitingLines.Beginning?) {
    if begins != nil {
      sourceOwner.hasNewProcess = sourceOwner.serverOfFile != nil
      sourceOwner.unnamedProcess = nil
    }
    releases += sourceOwner.waiting.add(line, begins: begins).map(Release.dropped)
    if sourceOwner.waiting.isFull, sourceOwner.waiting.lines.last?.number == line.number { releaseUnnamed() }
  }

  /// Returns the server of the line that ends a wait, and releases the waiting lines.
  ///
  /// A process between two processes of one server belongs to that server. Any other may come from a log that precedes this one.
  private mutating func serverEndingWait(_ named: ServerID?) -> ServerID? {
    let before = sourceOwner.subject.server.map(symbols.canonical)
    guard let server = server(named) else { return nil }
    if sourceOwner.waiting.isBroken { releases.append(.unknownStart) }
    if named != nil, sourceOwner.waiting.hasStartupLine, before == symbols.canonical(server) {
      sourceOwner.subject.noteRestart { [mapping] in mapping.rules[$0].ownerFollows }
    }
    for process in sourceOwner.waiting.takeEarlier() {
      if before == symbols.canonical(server) { release(process, to: server) } else { releaseEnded(process) }
    }
    release(sourceOwner.waiting.take(), to: server)
    return server
  }

  /// Releases the waiting lines that can be attributed without a name.
  private mutating func releaseUnnamed() {
    for process in sourceOwner.waiting.takeEarlier() { releaseEnded(process) }
    guard mapping.hasOneServerPerFile, !sourceOwner.waiting.lines.isEmpty else { return }
    if sourceOwner.subject.isUnknown, !mayHaveNewIdentity, let server = serverOfNamelessLine() {
      release(sourceOwner.waiting.take(), to: server)
    } else if let server = server(ofUnnamed: sourceOwner.waiting.lines) {
      sourceOwner.unnamedProcess = server
      release(sourceOwner.waiting.take(), to: server)
    }
  }

  /// Assigns to the file's server the lines that cannot cause a violation: starts, timeouts and diagnostics.
  ///
  /// A server that fails during startup is thus shown with its error.
  private mutating func releaseHarmless(_ lines: [WaitingLines.Line]) {
    for line in lines where !mapping.rules[line.rule].events.isEmpty {
      let isStart = mapping.rules[line.rule].isStart
      let isHarmless = line.showsNoState(mapping)
      if isStart || isHarmless, let server = serverOfNamelessLine() {
        releases.append(isHarmless ? .line(line, server) : .start(line, server))
      } else {
        if isStart { releases.append(.unknownStart) }
        releases.append(.dropped(line))
      }
    }
  }

  private mutating func releaseEnded(_ process: [WaitingLines.Line]) {
    guard let server = server(ofUnnamed: process) else { return releaseHarmless(process) }
    release(process, to: server)
  }

  /// A placeholder server for one unnamed process, if its sequence numbers show that it ran long enough to take part in Raft.
  private func server(ofUnnamed lines: [WaitingLines.Line]) -> ServerID? {
    guard !sourceOwner.subject.isSeveral,
      lines.contains(where: { !LineNumbering.mayBegin($0.facts.sequence) && !$0.showsNoState(mapping) })
    else { return nil }
    return names.serverOfProcess(
      fileName, from: SourcePosition(file: file, line: UInt32(clamping: lines[0].number)))
  }

  private mutating func release(_ process: [WaitingLines.Line], to server: ServerID) {
    releases.append(.newProcess(server))
    releases += process.map { Release.line($0, server) }
  }
}

extension WaitingLines.Line {
  /// Whether the line has no alias or state, and yields only diagnostics, failed starts, election starts, crashes or stops.
  fileprivate func showsNoState(_ mapping: LogMapping) -> Bool {
    let events = mapping.rules[rule].events
    let fields = facts.assignments.map(\.field) + events.flatMap { $0.settings.map(\.field) }
    return facts.aliases.isEmpty
      && events.allSatisfy {
        [.troubleReported, .campaignStarted, .crash, .stop].contains($0.name)
          || $0.name == .start && events.last?.name == .troubleReported
      }
      && !fields.contains { if case .state = $0 { true } else { false } }
  }
}

extension LineFacts {
  /// The logging server, if the line names it.
  var server: ServerID? { value(of: .event(.server)).map { ServerID(UInt32($0)) } }
}
