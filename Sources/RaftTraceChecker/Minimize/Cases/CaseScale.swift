import RaftModel
import TraceFormat

/// Renumbers the servers, terms and indices of a failing case, so that they fit the model and compare as before.
struct CaseScale {
  /// The model's number of the server under test.
  static let own = ServerID(0)

  /// The indices that the model's log has, in ascending order.
  let indices: [LogIndex]
  private let terms: [Term]
  /// Servers that the case does not name fill the model's cluster.
  private let servers: [ServerID]
  /// Nil if the cluster has more servers than the model.
  private(set) var membership: Membership?
  private(set) var previousMembership: Membership?

  /// Nil if the case names more servers or indices than the model has.
  init?(_ given: GivenState, _ inputs: [CaseInput], _ effects: [ActualEffect]) {
    let messages = inputs.flatMap(\.messages)
    let named = ([given.server] + Self.servers(given, inputs) + effects.compactMap(\.server)).uniqued
    let landmarks = Set(Self.indices(given, inputs) + effects.compactMap(\.index)).subtracting([.zero])
    guard named.count <= ServerSet.capacity, landmarks.count <= ServerLog.capacity else { return nil }
    indices = Self.withNeighbors(landmarks)

    let shown = given.term.lowerBound.asList + given.runs.map(\.term) + messages.flatMap(Self.terms)
    let all = [.zero] + shown + effects.compactMap(\.term)
    terms = Set(all.flatMap { [Term(max($0.rawValue, 1) - 1), $0, $0.next, $0.next.next] }).sorted()

    let unnamed = (0..<ServerSet.capacity).map { ServerID(.max - UInt32($0)) }
    let missingCount = max(0, given.voterCount - given.shownServers.count)
    let presumed = Configuration(voters: given.shownServers + unnamed.prefix(missingCount))
    let configuration = given.configuration ?? presumed
    let members = (named + configuration.allMembers).uniqued
    let former = (members + (given.previousConfiguration?.allMembers ?? [])).uniqued
    servers = Array((former + unnamed).uniqued.prefix(ServerSet.capacity))
    if members.count <= ServerSet.capacity { membership = self(configuration) }
    if former.count <= ServerSet.capacity {
      previousMembership = given.previousConfiguration.map { self($0) }
    }
  }

  func callAsFunction(_ index: LogIndex) -> LogIndex { LogScale(kept: indices)(index) }
  func callAsFunction(_ term: Term) -> Term { Term(UInt64(terms.partitioningIndex { $0 > term } - 1)) }
  func callAsFunction(_ server: ServerID) -> ServerID {
    ServerID(UInt32(servers.firstIndex(of: server) ?? 0))
  }

  func callAsFunction(_ configuration: Configuration) -> Membership {
    Membership(
      voters: ServerSet(configuration.voters.map { self($0) }),
      outgoingVoters: ServerSet(configuration.outgoingVoters.map { self($0) }),
      learners: ServerSet(configuration.learners.map { self($0) }))
  }

  func original(_ index: LogIndex) -> LogIndex {
    let count = min(Int(index.rawValue), indices.count)
    return (count == 0 ? .zero : indices[count - 1]).adding(index.rawValue - UInt64(count))
  }

  func original(_ term: Term) -> Term { terms[min(Int(term.rawValue), terms.count - 1)] }
  func original(_ server: ServerID) -> ServerID { servers[Int(server.rawValue)] }

  func original(_ membership: Membership) -> Configuration {
    Configuration(
      voters: membership.voters.map { original($0) },
      outgoingVoters: membership.outgoingVoters.map { original($0) },
      learners: membership.learners.map { original($0) })
  }

  private static func servers(_ given: GivenState, _ inputs: [CaseInput]) -> [ServerID] {
    var servers = inputs.flatMap(\.messages).map(\.source) + (given.known.state.votedFor.value ?? nil).asList
    for case .change(let configuration, _) in inputs { servers += configuration.allMembers }
    return servers + given.voters + given.matches.keys.sorted()
  }

  /// The indices that a handler compares or computes.
  private static func indices(_ given: GivenState, _ inputs: [CaseInput]) -> [LogIndex] {
    var indices =
      [given.snapshotIndex, given.lastKnownIndex, given.lastKnownIndex.next] + given.matches.values
    indices += [given.known.state.commitIndex.lowerBound, given.lastApplied, given.configurationIndex]
      .compactMap(\.self)
    for case .commands(let last, _) in inputs { indices.append(last) }
    for message in inputs.flatMap(\.messages) {
      indices += message.body.reachedIndex.asList + (message.body.candidateLogEnd?.index.value).asList
      guard let request = message.appendEntries else { continue }
      let conflict = request.shownEntries.first { !$0.term.agrees(with: Observed(given.term(at: $0.index))) }
      indices += [request.previousIndex, request.leaderCommit.value, conflict?.index].compactMap(\.self)
      indices += conflict.map(\.index.previous).asList
    }
    return indices
  }

  /// Fills the model's log with the entries before the landmarks, so that a short log keeps its indices.
  private static func withNeighbors(_ landmarks: Set<LogIndex>) -> [LogIndex] {
    var kept = landmarks
    var frontier = landmarks.sorted(by: >)
    while !frontier.isEmpty {
      frontier = frontier.map(\.previous).filter {
        $0 > .zero && kept.count < ServerLog.capacity && kept.insert($0).inserted
      }
    }
    return kept.sorted()
  }

  private static func terms(of message: Message) -> [Term] {
    var terms = [message.term.value, message.body.candidateLogEnd?.term.value]
    terms += message.appendEntries?.shownEntries.map(\.term.value).uniqued ?? []
    if case .installSnapshotRequest(let request) = message.body {
      terms.append(request.snapshot.lastIncludedTerm.value)
    }
    return terms.compactMap(\.self)
  }
}

extension Configuration {
  fileprivate var allMembers: [ServerID] { voters + outgoingVoters + learners }
}
