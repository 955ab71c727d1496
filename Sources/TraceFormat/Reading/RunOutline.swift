/// What the first lines of some files show about the run that wrote them: its servers and their terms.
struct RunOutline {
  /// Why two sets of files may be from different runs.
  enum Separation {
    /// Both hold a history of this server, and neither continues or repeats the other.
    case twoHistories(server: String)
    case twoClientHistories
    case unrelatedServers
  }

  /// The number of lines after which a file is not read further.
  static let lineMaximum = 10_000
  private static let momentMaximum = 200

  /// A server of one group; its files on disk and its process's log count as separate histories.
  private struct Owner: Hashable {
    enum Name: Hashable {
      case stated(ServerID)
      /// A server that only its file identifies, by the path of the file and its source in an export.
      case file([Substring], source: String)
    }

    let group: GroupID
    var name: Name
    let isDisk: Bool
  }

  private struct Moment: Hashable {
    let term: Term
    let time: WallTime
  }

  /// What the files show about one `Owner`.
  private struct History {
    var server: ServerID
    /// Whether all events come from a known system's log or from files on disk.
    var isLog: Bool
    var terms: ClosedRange<Term>?
    /// The first pairs of term and time in a server log, which identify a copy of the same lines.
    var moments: Set<Moment> = []

    mutating func add(_ other: History) {
      isLog = isLog && other.isLog
      terms = RunOutline.hull(terms, other.terms)
      moments.formUnion(other.moments)
    }

    func repeats(_ other: History) -> Bool {
      !moments.isEmpty && !other.moments.isEmpty
        && (moments.isSubset(of: other.moments) || other.moments.isSubset(of: moments))
    }

    /// Whether one history may continue the other; one that begins in term 1 continues nothing.
    func mayAdjoin(_ other: History) -> Bool {
      guard let terms, let others = other.terms else { return isLog && other.isLog }
      return [(terms, others), (others, terms)].contains { earlier, later in
        earlier.upperBound <= later.lowerBound && later.lowerBound.rawValue > 1
      }
    }
  }

  private var histories: [Owner: History] = [:]
  /// The terms in which a server campaigned or became leader.
  private var elections: [GroupID: ClosedRange<Term>] = [:]
  /// The servers that wrote a line or that a line mentions.
  private var names: Set<ServerID> = []
  private var formats: Set<String> = []
  private var hasClientHistory = false
  /// Whether the check compares some of the servers with all others, even if no line connects them.
  private var assumesOneCluster = false

  var hasServers: Bool { !histories.isEmpty }

  /// Reads the start of each file.
  static func outlines(of paths: [String], options: ReadingOptions, symbols: TraceSymbols) -> [String:
    RunOutline]
  {
    var options = options
    options.skipsBadLines = true
    let sources = paths.compactMap { try? ByteSource(path: $0) }
    guard var input = try? TraceInput(sources: sources, options: options, symbols: symbols) else {
      return [:]
    }
    var outlines = [RunOutline](repeating: RunOutline(), count: input.files.count)
    var events: [TraceEvent] = []
    while let batch = input.readUnplaced(into: &events) {
      outlines[batch.file].consider(events, input.files[batch.file].format, batch.dialect, symbols)
      events.removeAll(keepingCapacity: true)
      for file in sequence(first: batch.file, next: { input.sources[$0].successor })
      where input.files[file].tally.lines > lineMaximum {
        input.sources[file].isStopped = true
      }
    }
    return Dictionary(
      outlines.indices.map { file in
        let hasSources = input.sources[file].lines.unwrapping.hasSeveralSources
        let path = input.files[file].name
        return (path, outlines[file].settled(path: path, hasSources: hasSources, symbols))
      }, uniquingKeysWith: { first, _ in first })
  }

  private mutating func consider(
    _ events: [TraceEvent], _ format: InputFormat, _ dialect: SourceDialect, _ symbols: TraceSymbols
  ) {
    let isDisk = format.isFromDisk
    let isHistory = format.isClientHistory
    let isLog = format.mapping?.isFromKnownSystem ?? false
    for event in events {
      guard !isHistory, !symbols.areClients(event.server) else {
        hasClientHistory = true
        continue
      }
      formats.insert(format.name)
      if !dialect.mixesClusters { assumesOneCluster = true }
      noteNames(in: event, symbols)
      let owner = Owner(group: event.group, name: .stated(event.server), isDisk: isDisk)
      var history =
        histories.removeValue(forKey: owner) ?? History(server: event.server, isLog: isLog || isDisk)
      if let term = event.observation.currentTerm.value, term > .zero {
        history.terms = Self.hull(history.terms, term...term)
        if isLog, history.moments.count < Self.momentMaximum, let time = event.time.value {
          history.moments.insert(Moment(term: term, time: time))
        }
        if [.campaignStarted, .roleChanged(.candidate), .roleChanged(.leader)].contains(event.kind) {
          elections[event.group] = Self.hull(elections[event.group], term...term)
        }
      }
      histories[owner] = history
    }
  }

  private mutating func noteNames(in event: TraceEvent, _ symbols: TraceSymbols) {
    names.insert(event.server)
    event.forEachOther { names.insert($0) }
    event.forEachConfiguration { names.formUnion(symbols[$0].voters + symbols[$0].learners) }
  }

  /// This outline of one file, with the canonical server names that are known once all files are read.
  private func settled(path: String, hasSources: Bool, _ symbols: TraceSymbols) -> RunOutline {
    var result = self
    result.names = Set(names.map(symbols.canonical))
    result.histories = [:]
    for (var owner, var history) in histories {
      history.server = symbols.canonical(history.server)
      let source = hasSources ? symbols[history.server].split(separator: "/").last ?? "" : ""
      owner.name =
        symbols.isNamedByFile(history.server)
        ? .file(RotatedName(path).log.split(separator: "/"), source: String(source)) : .stated(history.server)
      result.histories[owner, default: history].add(history)
    }
    return result
  }

  /// Adds the outline of a file in a folder whose path has `depth` components.
  mutating func add(_ other: RunOutline, depth: Int) {
    for (var owner, history) in other.histories {
      if case .file(let path, let source) = owner.name {
        owner.name = .file(Array(path.dropFirst(depth)), source: source)
      }
      histories[owner, default: history].add(history)
    }
    for (group, terms) in other.elections { elections[group] = Self.hull(elections[group], terms) }
    names.formUnion(other.names)
    formats.formUnion(other.formats)
    hasClientHistory = hasClientHistory || other.hasClientHistory
    assumesOneCluster = assumesOneCluster || other.assumesOneCluster
  }

  /// Whether the other files come from different servers, and some server appears in both outlines.
  func isCompleted(by other: RunOutline) -> Bool {
    !names.isDisjoint(with: other.names) && servers.isDisjoint(with: other.servers)
  }

  /// Why the other files may be from another run; nil if they can be checked together with these.
  func separation(from other: RunOutline, _ symbols: TraceSymbols) -> Separation? {
    if hasClientHistory, other.hasClientHistory { return .twoClientHistories }
    let conflicting = sharedOwners(other).compactMap { owner -> String? in
      guard let a = histories[owner], let b = other.histories[owner], !a.repeats(b) else { return nil }
      let hasTerms = a.terms != nil && b.terms != nil
      let electTogether = elections[owner.group].flatMap { other.elections[owner.group]?.overlaps($0) }
      // The histories conflict if neither can continue the other, or if both sides hold elections in
      // overlapping terms. For a history without terms, the overlap is ignored if some files are copies.
      guard !a.mayAdjoin(b) || electTogether == true && (hasTerms || !hasCopies(in: other)) else {
        return nil
      }
      guard case .file(let path, _) = owner.name else { return symbols.displayName(a.server) }
      return path.joined(separator: "/")
    }
    if let server = conflicting.min(by: NaturalOrder.isBefore) { return .twoHistories(server: server) }
    return areUnrelated(other) ? .unrelatedServers : nil
  }

  private var servers: Set<ServerID> { Set(histories.values.map(\.server)) }

  private func hasCopies(in other: RunOutline) -> Bool {
    histories.contains { owner, history in other.histories[owner]?.repeats(history) ?? false }
  }

  /// The servers with a history in both outlines.
  ///
  /// A single shared file name does not count, because each server may use that name in its own folder.
  private func sharedOwners(_ other: RunOutline) -> [Owner] {
    let shared = histories.keys.filter { other.histories[$0] != nil }
    let stated = shared.filter { if case .stated = $0.name { true } else { false } }
    let files = shared.filter { owner in
      guard case .file = owner.name else { return false }
      return histories[owner]?.terms != nil || other.histories[owner]?.terms != nil
    }
    return Set(files.map(\.name)).count > 1 ? stated + files : stated
  }

  /// Whether the outlines share no server and may be separate clusters, which the check would mix.
  private func areUnrelated(_ other: RunOutline) -> Bool {
    guard assumesOneCluster || other.assumesOneCluster, names.isDisjoint(with: other.names),
      !Set(histories.keys.map(\.group)).isDisjoint(with: other.histories.keys.map(\.group))
    else { return false }
    let sizes = [self, other].map { Set($0.histories.values.filter { $0.terms != nil }.map(\.server)).count }
    // Both sides need several servers with terms; one side is enough if they share no format.
    return sizes.count { $0 > 1 } >= (formats.isDisjoint(with: other.formats) ? 1 : 2)
  }

  private static func hull(_ a: ClosedRange<Term>?, _ b: ClosedRange<Term>?) -> ClosedRange<Term>? {
    guard let a, let b else { return a ?? b }
    return min(a.lowerBound, b.lowerBound)...max(a.upperBound, b.upperBound)
  }
}
