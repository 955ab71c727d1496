import RaftTraceChecker
import TraceFormat
import TraceWording

/// Makes the rows of a violation's scene that lie between its points: stops, restarts and changes of partition.
///
/// A fault that a beat tells must not be told again here. A "place" is an index into the ordered events.
struct FaultInterludes {
  /// More faults than this between two points are counted.
  private static let namedMaximum = 4

  private let ordered: OrderedEvents
  @Indirect private var beats: Scene
  private let sentences: Sentences

  init(_ script: SequenceScript) {
    ordered = script.ordered
    beats = script.beats
    sentences = script.sentences
  }

  /// The stops and restarts between two places that no beat tells.
  func lifecycle(after start: Int, before end: Int) -> [Int] {
    let told = Set(beats.all.flatMap { $0.companions.map(\.place) + [$0.place] })
    return stride(from: start + 1, to: end, by: 1).filter {
      ordered.events[$0].isStopOrRestart && !told.contains($0)
    }
  }

  /// The links that are already cut when the story begins.
  func earlierCut(before first: Beat) -> Beat? {
    guard first.place > 0 else { return nil }
    let cut = ordered.links[first.place - 1].cut
    guard !cut.isEmpty else { return nil }
    return row(.opening, at: first.place - 1, caption: cut.sentence(sentences))
  }

  /// Nil if no server stops or restarts, and the same links are cut.
  func interlude(between start: Int, and next: Beat) -> Beat? {
    guard next.place > start else { return nil }
    let faults = lifecycle(after: start, before: next.place)
    let cut = ordered.links[next.place].cut
    let hasOtherCut = cut != ordered.links[start].cut
    guard !faults.isEmpty || hasOtherCut else { return nil }

    let lastWithOtherCut = (start..<next.place).last { ordered.links[$0].cut != cut }
    let place = max(faults.last ?? start, lastWithOtherCut ?? start)
    let clauses = captions(of: faults) + (hasOtherCut ? [cut.sentence(sentences)] : [])
    let kind: Beat.Kind = faults.count > Self.namedMaximum ? .gap : .interlude
    var beat = row(kind, at: place, caption: clauses.joined(separator: "; "))
    if hasOtherCut { showPartition(of: next, in: &beat) }
    beat.restarted =
      faults.map { ordered.events[$0].event }.filter { $0.kind == .start }.map(\.server).uniqued
    beat.subjects = beat.restarted
    beat.isFault = true
    return beat
  }

  private func row(_ kind: Beat.Kind, at place: Int, caption: String) -> Beat {
    let event = ordered.events[place].event
    var beat = Beat(place: place, position: event.position, server: event.server, caption: caption)
    beat.kind = kind
    beat.values = ordered.values(at: place)
    beat.network = ordered.links[place].network
    return beat
  }

  /// An interlude that announces a partition already has the links of the next point.
  private func showPartition(of next: Beat, in beat: inout Beat) {
    beat.network = ordered.links[next.place].network
    let voters = Electorate(of: next.server, in: next.values, servers: ordered.servers, ordered).all
    let cutOff = beat.network.cutOff(of: beats.servers, voters: voters, down: ordered.links[beat.place].down)
    for server in beat.values.keys { beat.values[server]?.isCutOff = cutOff.contains(server) }
  }

  private func captions(of faults: [Int]) -> [String] {
    let events = faults.map { ordered.events[$0].event }
    guard faults.count <= Self.namedMaximum else {
      let stops = Numerals.count(events.count { $0.kind != .start }, "stop")
      let restarts = Numerals.count(events.count { $0.kind == .start }, "restart")
      return ["\(stops) and \(restarts) of \(sentences.names(events.map(\.server).uniqued))"]
    }
    return events.map(\.server).uniqued.map { server in
      let deeds = events.filter { $0.server == server }.map(\.kind.lifecycleVerb)
      return "\(sentences.name(server)) \(Numerals.list(deeds, "and"))"
    }
  }
}

extension SelectedEvent {
  /// Whether it is the first line of a stop, of a crash, or of a restart that the trace shows.
  fileprivate var isStopOrRestart: Bool {
    guard !isContinuation else { return false }
    if event.kind == .start { return !isFirst && !event.isUnseen }
    return event.kind == .stop || event.kind == .crash
  }
}

extension EventKind {
  /// What a server does at the line of a start, a stop or a crash.
  var lifecycleVerb: String {
    if self == .start { return "restarts" }
    return self == .crash ? "crashes" : "stops"
  }
}
