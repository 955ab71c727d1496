import TraceEvents

/// Tracks the sources of a file's lines, so that logs merged by a collector are still attributed to separate servers.
///
/// In a file with several sources, a line that names no server has no owner if its source is missing or uncertain. A process
/// succeeds an earlier one of the same program only if its first line begins or ends a process, or the earlier one
/// is known to have ended. Otherwise the two may be different
/// servers, like the two databases of an OVN node, or Consul and Nomad.
struct LineSources {
  /// The maximum number of sources that are distinguished; the lines of further ones have no owner.
  static let sourceMaximum = 1000
  /// The number of replaced processes that are remembered, so that a crash loop does not use up the sources.
  private static let replacedMaximum = 8
  /// The source that stands for all sources beyond the maximum.
  private static let anyOther = LineSource(name: [], kind: .text)

  /// The latest line's source; nil until a line names one.
  private var latest: LineSource?
  /// The state of every source except `latest`.
  private var others: [LineSource?: SourceOwner] = [:]
  /// The latest process on each pod or host.
  private var processes: [LineSource: LineSource] = [:]
  /// The processes on each pod or host that have logged nothing since another followed them.
  private var replaced: [LineSource: [LineSource]] = [:]
  /// The pods or hosts on which several programs have logged.
  private var sharedPlaces: Set<LineSource> = []
  /// Whether the sources indicate several servers.
  private(set) var hasSeveral = false
  /// Whether a look ahead has found several pods or hosts, before their lines are read.
  var expectsSeveral = false
  /// Whether the latest line's process has matched no rule yet, so that it may still turn out to be the previous server's.
  private(set) var isUndecided = false

  /// Whether lines that match a rule have occurred with a container's or pod's prefix, and without any prefix.
  private var prefixes = (isPresent: false, isAbsent: false)

  var count: Int { others.count + 1 }

  /// Whether the latest line names no source in a file where others do.
  var isBesideSources: Bool { latest == nil && hasSeveral }

  /// The owner of a pod or host other than the latest line's; nil if several programs have logged there.
  func earlierOwner(on place: LineSource) -> SourceOwner? {
    sharedPlaces.contains(place) ? nil : processes[place].flatMap { others[$0] }
  }

  /// A collector prefixes every line, so a line about Raft without its prefix was pasted from another server.
  mutating func noteRaftLine(from source: LineSource?) {
    if let source {
      // A name with a dot is that of a file, which may also be a source location of the program.
      if source.kind == .collector, source.program.isEmpty, !source.name.contains(UInt8(ascii: ".")) {
        prefixes.isPresent = true
      }
    } else {
      prefixes.isAbsent = true
    }
    if prefixes.isPresent, prefixes.isAbsent { hasSeveral = true }
  }

  /// Switches `owner` from the previous line's source to `source`.
  ///
  /// `begins` is whether the line begins a process; nil if it matches no rule.
  mutating func enter(_ source: LineSource?, begins: Bool?, _ owner: inout SourceOwner) {
    isUndecided = false
    let source = source.map { sourceOfOnlyProgram($0, followsRule: begins != nil) }
    let isBeyond = others.count >= Self.sourceMaximum && source != latest && others[source] == nil
    enter(known: isBeyond ? Self.anyOther : source, begins: begins, &owner)
  }

  /// Treats the lines of a pod or host that name no program as those of its only program.
  private mutating func sourceOfOnlyProgram(_ source: LineSource, followsRule: Bool) -> LineSource {
    guard source != latest, let known = processes[source.place], known != source,
      !sharedPlaces.contains(source.place)
    else { return source }
    if source.program.isEmpty { return known }
    if known.program.isEmpty, followsRule {
      if latest == known { latest = source } else { others[source] = others.removeValue(forKey: known) }
      processes[source.place] = source
    }
    return source
  }

  private mutating func enter(known source: LineSource?, begins: Bool?, _ owner: inout SourceOwner) {
    guard source != latest, source?.belongsToProcess(of: latest) != true else { return }
    // Many programs write to a journal, so a program becomes a source only when one of its lines matches a rule.
    if begins == nil, let source, !source.program.isEmpty, others[source] == nil {
      // Until then, a new process counts as the earlier one, and a known program in a new place as a new source.
      let earlier = processes[source.place]
      if let earlier, source.mayFollow(earlier), others[earlier] != nil {
        enter(known: earlier, begins: nil, &owner)
      }
      isUndecided = earlier != nil || source.program != latest?.program
      if isUndecided { return }
    }
    if !hasSeveral {
      // While there is only one source, it also owns the lines that name none.
      if latest == nil {
        latest = source
        if let source { note(source, &owner) }
      }
      if latest == source || source == nil { return }
    }
    if begins == true, let source, others[source] == nil, let earlier = processes[source.place],
      source.mayFollow(earlier)
    {
      return follow(earlier, source, &owner)
    }
    hasSeveral = true
    // A source that does not identify one server is treated as a merged log.
    if latest?.identifiesServer != true { owner.subject.showSeveral() }
    others[latest] = owner
    if let known = others.removeValue(forKey: source) {
      owner = known
      if let source { replaced[source.place]?.removeAll { $0 == source } }
    } else {
      owner = SourceOwner()
      if let source { note(source, &owner) }
    }
    if source?.identifiesServer != true { owner.subject.showSeveral() }
    latest = source
  }

  /// Removes and returns the other sources' lines whose server is still unknown, in no particular order.
  mutating func releaseWaiting() -> [WaitingLines.Line] {
    defer { others = [:] }
    return others.values.flatMap(\.waiting.all)
  }

  /// Sets a new owner's source; the pod or host name suffices for the first process there.
  private mutating func note(_ source: LineSource, _ owner: inout SourceOwner) {
    let isFirst = processes[source.place] == nil
    if !isFirst { sharedPlaces.insert(source.place) }
    owner.source = isFirst ? source.place : source
    processes[source.place] = source
  }

  /// Assigns a new process to the earlier process's server; the earlier process may still log further lines.
  private mutating func follow(_ earlier: LineSource, _ source: LineSource, _ owner: inout SourceOwner) {
    if earlier != latest, let known = others[earlier] {
      others[latest] = owner
      owner = known
    }
    if others.count < Self.sourceMaximum {
      others[earlier] = owner
      others[earlier]?.waiting = WaitingLines()
    }
    replaced[source.place, default: []].append(earlier)
    if replaced[source.place]?.count ?? 0 > Self.replacedMaximum,
      let oldest = replaced[source.place]?.removeFirst()
    {
      others[oldest] = nil
    }
    owner.subject.noteBeginning()
    processes[source.place] = source
    latest = source
  }
}
