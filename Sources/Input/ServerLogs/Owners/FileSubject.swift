import TraceEvents

/// Tracks which server a file is the log of.
///
/// A line that names no server belongs to the only server seen so far. Once a second server appears, the file is a merged log and
/// such lines have no owner, unless the first server had stopped, as when it leaves its cluster and rejoins under another name.
struct FileSubject {
  /// The only server seen, which owns the lines that name none; nil where that would be a guess.
  private(set) var server: ServerID?
  /// Whether the file is a merged log.
  private(set) var isSeveral = false
  /// Whether the only server seen has stopped and not restarted.
  private var hasStopped = false
  /// The alias that each rule gave to the file's server.
  private var ownNames: [Int: Int] = [:]

  /// The first group that a line named; it stands for a process that has another server in each group.
  private var firstGroup: GroupID?

  mutating func isFirst(_ group: GroupID) -> Bool {
    firstGroup = firstGroup ?? group
    return firstGroup == group
  }

  /// Whether no line has shown a server yet.
  var isUnknown: Bool { server == nil && !isSeveral }

  /// Records that a line names its own server; returns whether it is the first such line.
  mutating func show(_ named: ServerID, _ symbols: TraceSymbols) -> Bool {
    guard !isSeveral else { return false }
    guard let known = server else {
      server = named
      return true
    }
    if known != named, symbols.canonical(known) != symbols.canonical(named) {
      if hasStopped { server = named } else { showSeveral() }
      ownNames = [:]
    }
    hasStopped = false
    return false
  }

  /// Tracks the stops and starts of the file's only server.
  mutating func consider(_ event: TraceEvent, _ symbols: TraceSymbols) {
    let stops: Bool
    switch event.kind {
    case .stop, .crash: stops = true
    case .start: stops = false
    default: return
    }
    if let server, symbols.canonical(server) == symbols.canonical(event.server) { hasStopped = stops }
  }

  /// Records that a process begins, which implies that the previous one has ended.
  mutating func noteBeginning() { hasStopped = true }

  /// Records a restart of the file's server, which may now listen at another address.
  ///
  /// - Parameter identifies: whether a rule gives the name by which a new process identifies itself.
  mutating func noteRestart(identifies: (Int) -> Bool) { ownNames = ownNames.filter { identifies($0.key) } }

  /// Marks the file as a merged log.
  mutating func showSeveral() {
    server = nil
    isSeveral = true
  }

  /// Records an alias of the file's server; false if the same rule has given it a different one.
  ///
  /// This detects two servers in one file when the lines name no server in any other way.
  mutating func showName(_ name: Int, rule: Int) -> Bool {
    if let known = ownNames[rule], known != name {
      showSeveral()
      return false
    }
    ownNames[rule] = name
    return true
  }
}
