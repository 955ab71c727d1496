import SafetyRules
import TraceCore

/// Says who the voters of a group were at a step: by `--voters`, by the trace, or else the servers that are shown.
struct Electorate: Sendable {
  /// The configurations that a model's server may be using in a state; none if they are unknown.
  typealias Lookup = @Sendable (ServerID, SourcePosition) -> [Configuration]

  private var declared: Voters?
  private var lookup: Lookup?
  /// One for each set of voters that the lines show.
  private var configurations: [Configuration] = []
  /// Whether the members may have changed without a line.
  private var isInDoubt = false
  /// The servers that are shown or named, and no learners.
  private(set) var shown: [ServerID] = []

  init(among servers: [ServerID], _ lookup: @escaping Lookup) {
    shown = servers
    self.lookup = lookup
  }

  init(_ record: TermRecord, _ symbols: TraceSymbols) {
    shown = record.coverage.named.union(record.servers).subtracting(record.coverage.learners).sorted()
    let all = record.configurations.sorted { $0.key.rawValue < $1.key.rawValue }.map(\.value)
    configurations =
      all.map {
        Configuration(
          voters: $0.voters.map(symbols.canonical), outgoingVoters: $0.outgoingVoters.map(symbols.canonical))
      }.uniqued
    let members = Set(all.flatMap { $0.voters + $0.outgoingVoters + $0.learners }.map(symbols.canonical))
    let changesSilently = configurations.count > 1 && !record.kinds.hasConfigurationLines
    let lacksOne = changesSilently || !record.showsInitialConfiguration
    let hasStranger = shown.contains { !members.contains($0) && !record.printsConfigurations(of: $0) }
    isInDoubt = record.kinds.hasUnrecordedChange || lacksOne || hasStranger
    if symbols.run.guessesVoters { isInDoubt = true }
    switch symbols.run.voters {
    case _ where !configurations.isEmpty: break
    case nil where symbols.run.declaresEveryStep:
      // An excerpt may have no line of a voter that the whole input shows.
      let promised = symbols.run.declaredConfigurations[record.group].map { symbols[$0].voters } ?? []
      let voters = Set(shown + promised.map(symbols.canonical)).subtracting(record.coverage.learners).sorted()
      declared = .count(voters.count, among: voters)
    case nil: break
    case .count(let count)?: declared = .count(count, among: record.coverage.learners.union(shown).sorted())
    case .names(let names)?:
      declared = .count(names.count, among: names.compactMap(symbols.knownServer).uniqued)
    }
  }

  /// Whether the voters need no assumption.
  var isDeclared: Bool { declared != nil || lookup != nil || !configurations.isEmpty && !isInDoubt }

  /// Whether the servers that count toward a quorum are voters.
  var isExact: Bool {
    if case .count(let count, let named)? = declared { named.count <= count } else { isDeclared }
  }

  /// Nil if they are unknown.
  func voters(at place: TermRecord.Place, in record: TermRecord, _ assumptions: Assumptions) -> Voters? {
    if let lookup { return .configurations(lookup(record.server(at: place), record[place].position)) }
    if let declared { return declared }
    guard configurations.isEmpty else { return configurations(at: place, in: record, assumptions) }
    guard assumptions.contains(.voters) else { return nil }
    let present = shown.filter { !joinsLater($0, than: place, in: record) }
    // An even number of servers may lack one that has no lines.
    let showsAll = !assumptions.isDisjoint(with: [.inference, .ending])
    let count = showsAll && present.count > 2 ? present.count : present.count | 1
    return present.count > 1 ? .count(count, among: present) : nil
  }

  /// Whether no server without lines can have led a term.
  func areAllShown(in record: TermRecord, _ assumptions: Assumptions) -> Bool {
    if lookup != nil { return true }
    var voters = shown + configurations.flatMap(\.voters)
    if case .count(let count, let named)? = declared {
      guard named.count >= count else { return false }
      voters = named
    }
    let isAssumed = assumptions.contains(.voters) && configurations.isEmpty && shown.count > 2
    return (isDeclared || isAssumed) && voters.allSatisfy { record.histories(of: $0).count == 1 }
  }

  /// A server may report a configuration before or after it uses it, unless the line of the step states it.
  private func configurations(at place: TermRecord.Place, in record: TermRecord, _ assumptions: Assumptions)
    -> Voters?
  {
    let isInferred = assumptions.contains(.inference)
    let isStated =
      record[place].statesConfiguration && assumptions.contains(.absence) && !record[place].followsDropped
    let mayHaveChangedInGap = record[place].configuration == nil && record.histories[place.history].hasGap
    guard !isInDoubt && !mayHaveChangedInGap || isInferred else { return nil }
    guard configurations.count > 1, isStated || isInferred else { return .configurations(configurations) }
    let own = [place.previous, place].compactMap { $0.flatMap { record[$0].configuration } }
    return .configurations(own.compactMap { record.configurations[$0] })
  }

  private func joinsLater(_ server: ServerID, than place: TermRecord.Place, in record: TermRecord) -> Bool {
    guard let history = record.histories(of: server).sole, let first = record.histories[history].states.first
    else {
      return false
    }
    let startsLater = first.position.file == record[place].position.file && first.rank > record[place].rank
    let isInterleaved = record.histories[place.history].states.last?.rank ?? 0 > first.rank
    return first.deed == .starts && startsLater && isInterleaved
  }
}

extension TermRecord {
  /// Whether each printed state of a server lists the voters, so that it is known to be none of them if it is missing.
  fileprivate func printsConfigurations(of server: ServerID) -> Bool {
    guard kinds.isFromPrints, let history = histories(of: server).sole else { return false }
    return histories[history].states.allSatisfy { $0.statesConfiguration || $0.deed == .starts }
  }

  /// False if lines show only changes, so that a server may use, or return to, the configuration before them.
  fileprivate var showsInitialConfiguration: Bool {
    histories.contains { history in
      guard let first = history.states.first(where: { $0.configuration != nil }) else { return false }
      return first.statesConfiguration || first.term < offices.first?.term ?? Term(.max)
    }
  }
}
