import TraceEvents

/// A variable such as `configOld` or `newVoters`, which makes a joint configuration together with that of the voters.
///
/// Raft §6. Outside a change it is empty, or has the same servers as the other variable.
struct JointVariable {
  let place: SpecPlace
  /// Whether it has the voters that the cluster leaves, and not those that it moves to.
  private let isOutgoing: Bool
  private let isShared: Bool

  private static let subjects = ["conf", "cfg", "member", "voter", "cluster"]
  private static let outgoingWords = ["old", "outgoing"]
  private static let incomingWords = ["new", "incoming"]

  /// Nil unless exactly one of the variables is named like the other half, and shows no change in the first state.
  init?(beside voters: SpecPlace, among others: [SpecPlace], in state: SpecState, _ reading: SpecReading) {
    let halves = others.filter {
      $0 != voters && $0.mentions(Self.subjects) && $0.mentions(Self.outgoingWords + Self.incomingWords)
    }
    guard let half = halves.sole else { return nil }
    place = half
    isOutgoing = half.mentions(Self.outgoingWords)
    isShared = !reading.layout.columns.contains(half)
    let isIdle = reading.layout.servers.allSatisfy { name in
      let own = isShared ? voters.value(in: state) : voters.value(of: name, in: state)
      guard let servers = servers(of: name, in: state, reading) else { return false }
      return servers.isEmpty || Set(servers) == own.flatMap(reading.servers).map(Set.init)
    }
    guard isIdle else { return nil }
  }

  /// The half that has the first voters, if both are named as halves: `oldConfig` and `newConfig`.
  static func firstOfPair(among columns: [SpecPlace], in state: SpecState, _ reading: SpecReading)
    -> SpecPlace?
  {
    columns.first { column in
      guard column.mentions(subjects), column.mentions(outgoingWords + incomingWords),
        let other = JointVariable(beside: column, among: columns, in: state, reading)
      else { return false }
      let hasVoters = column.values(in: state).contains { reading.servers($0)?.isEmpty == false }
      return hasVoters && other.isOutgoing != column.mentions(outgoingWords)
    }
  }

  func isUnderstood(in state: SpecState, _ reading: SpecReading) -> Bool {
    reading.layout.servers.allSatisfy { servers(of: $0, in: state, reading) != nil }
  }

  /// A server's configuration, given what the other variable says; nil if it is in doubt.
  func joined(with other: Configuration?, of name: String, in state: SpecState, _ reading: SpecReading)
    -> Configuration?
  {
    guard let other, let own = servers(of: name, in: state, reading) else { return nil }
    guard !own.isEmpty, Set(own) != Set(other.voters) else { return other }
    return Configuration(
      voters: isOutgoing ? other.voters : own, outgoingVoters: isOutgoing ? own : other.voters,
      learners: other.learners)
  }

  private func servers(of name: String, in state: SpecState, _ reading: SpecReading) -> [ServerID]? {
    guard let value = isShared ? place.value(in: state) : place.value(of: name, in: state) else { return nil }
    let isNone = value == .null || value.caseName.map(reading.vocabulary.isNone) == true
    return isNone ? [] : reading.servers(value)
  }
}
