/// The consecutive spans of one server in which it kept its persistent state.
struct ServerEpoch {
  /// Why the state may not continue that of the server's earlier lines, or that of its peers.
  enum Reset {
    case blank
    /// A start is followed by a lower term than the server had.
    case lowerTerm
    /// A start recovers less than the server had on disk, as after a restore of its files.
    case rollback
    case restored
    case forcedCluster
    case forcedMembership
    /// A start shows no state, in a program that does not log blank starts.
    case possible
    /// The server restarted after a forced recovery of another server, and may have joined that lifetime.
    case restart

    var isForced: Bool { self == .forcedCluster || self == .forcedMembership }
    /// Whether the server's own lines show that its state does not continue.
    var isShown: Bool { self != .possible && self != .restart }
  }

  /// The first line at which the epoch shows an election.
  struct Sighting {
    var line: ServerLine
    /// Rises with the order of the server's lines.
    var order: Int
  }

  /// The canonical name.
  let server: ServerID
  /// Nil for a server's first epoch, unless that begins with a recovery.
  var reset: Reset?
  /// The index of the server's previous epoch.
  var previous: Int?
  var isLast = true
  /// The number of the server's resets up to this epoch, not counting `restart`.
  var generation = 0
  /// Whether it begins with a start that shows no state, in a program that does not log blank starts.
  var mayHideBlankStart = false
  /// The numbers of the spans in their group, and their contents.
  private(set) var numbers: [Int] = []
  private(set) var spans: [ServerSpan] = []
  /// With canonical names; empty until `collectElections` is called.
  private(set) var elections: [Election: Sighting] = [:]

  init(of server: ServerID, reset: Reset?, previous: Int?) {
    self.server = server
    self.reset = reset
    self.previous = previous
  }

  var first: ServerLine { ServerLine(server, spans[0].position(of: spans[0].first)) }

  /// The line of the start or of the forced recovery that begins the epoch; its first line if there is none.
  var beginning: ServerLine {
    let span = spans.prefix(2).first { $0.beginning != .unseen } ?? spans[0]
    return ServerLine(server, span.position(of: span.first))
  }

  /// The last span of a log; a dump of the disk has no place in time.
  var lastSpan: ServerSpan { spans.last { !$0.isDurable } ?? spans[spans.count - 1] }

  var last: ServerLine { ServerLine(server, lastSpan.position(of: lastSpan.last)) }

  /// Whether the epoch begins with no state of its cluster, whether or not an earlier epoch is shown.
  var beginsEmpty: Bool {
    reset?.isShown == true || spans.first { $0.hasRun }?.beginning == .blank
  }

  var mayBeginEmpty: Bool { beginsEmpty || mayHideBlankStart }

  /// Whether its lines begin early enough to show a vote in a term.
  func reachesBack(to term: Term) -> Bool {
    beginsEmpty || spans.lazy.compactMap(\.firstTerm).first.map { $0 < term } == true
  }

  /// The restarts in another file that recover the term in which the file before ends, each with that file's last line.
  var resumptions: [Survivor] {
    zip(spans, spans.dropFirst()).compactMap { earlier, later -> Survivor? in
      guard earlier.key.file != later.key.file, later.beginning == .recovered,
        let term = later.recoveredTerm,
        term == max(earlier.highestTerm, earlier.elections.keys.compactMap(\.term).max() ?? .zero)
      else { return nil }
      return Survivor(
        restart: ServerLine(server, later.position(of: later.first)),
        line: ServerLine(server, earlier.position(of: earlier.last)))
    }
  }

  var hasSteadyClock: Bool { spans.allSatisfy(\.hasSteadyClock) }

  mutating func append(_ span: ServerSpan, number: Int) {
    spans.append(span)
    numbers.append(number)
  }

  mutating func collectElections(_ symbols: TraceSymbols) {
    for (i, span) in spans.enumerated() {
      for (shown, line) in span.elections {
        let election = Election(
          term: shown.term, leader: symbols.canonical(shown.leader),
          voter: shown.voter.map(symbols.canonical), isRefusal: shown.isRefusal)
        let order = i << 32 | Int(line.order)
        guard order < elections[election]?.order ?? .max else { continue }
        elections[election] = Sighting(line: ServerLine(server, span.position(of: line)), order: order)
      }
    }
  }

  /// The other servers that its lines mention.
  func peers(_ symbols: TraceSymbols) -> Set<ServerID> {
    Set(spans.flatMap(\.peers).map(symbols.canonical)).subtracting([server])
  }

  /// The members of the last configuration that it shows.
  func members(_ symbols: TraceSymbols) -> Set<ServerID>? {
    spans.compactMap(\.configuration).last.map { id in
      Set((symbols[id].voters + symbols[id].outgoingVoters + symbols[id].learners).map(symbols.canonical))
    }
  }

  /// The first line at which it hears from a peer.
  func firstContact(with peer: ServerID, _ symbols: TraceSymbols) -> ServerSpan.Line? {
    spans.lazy.flatMap(\.contacts).first { symbols.canonical($0.peer) == peer }?.line
  }

  /// The first line at which it fails to reach a peer.
  func firstFailure(toReach peer: ServerID, _ symbols: TraceSymbols) -> ServerSpan.Line? {
    spans.lazy.flatMap(\.failures).first { symbols.canonical($0.peer) == peer }?.line
  }
}
