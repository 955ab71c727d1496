/// Chooses, for each meaning, the field of a message that has the most specific name, whatever the order of the fields.
struct MessageFieldChoice {
  /// What a name says about a field.
  struct Sense {
    let field: SpecMessageField
    /// The place of the name in the mapping's list, which begins with the most specific.
    let rank: Int
    /// Whether the name may also mean the sender's whole log, as raft.tla's history field `mlog` does.
    let mayBeWholeLog: Bool
    /// Whether the name has the `m` that raft.tla puts before the fields of messages.
    var hasMessageLetter = false
  }

  private struct Candidate {
    let sense: Sense
    let depth: Int
    let name: String
    let value: SpecValue

    /// An outer record outranks a nested one, which may be an entry with a term of its own.
    func outranks(_ other: Candidate) -> Bool {
      if sense.mayBeWholeLog != other.sense.mayBeWholeLog { return other.sense.mayBeWholeLog }
      if depth != other.depth { return depth < other.depth }
      if sense.rank != other.sense.rank { return sense.rank < other.sense.rank }
      if sense.hasMessageLetter != other.sense.hasMessageLetter { return sense.hasMessageLetter }
      return name < other.name
    }
  }

  private var chosen: [SpecMessageField: Candidate] = [:]
  private(set) var hasUnknownField = false
  private var hasUnknownList = false

  /// A name for a whole log is taken for the entries only if no other field can hold them.
  var fields: [SpecMessageField: SpecValue] {
    chosen.compactMapValues { $0.sense.mayBeWholeLog && hasUnknownList ? nil : $0.value }
  }

  /// - Parameters:
  ///   - sense: nil if the name is not known.
  ///   - depth: the number of records between the message and the field.
  mutating func consider(_ value: SpecValue, named name: String, _ sense: Sense?, depth: Int) {
    guard let sense else {
      hasUnknownField = true
      if case .sequence = value { hasUnknownList = true }
      return
    }
    let candidate = Candidate(sense: sense, depth: depth, name: name, value: value)
    if let earlier = chosen[sense.field], !candidate.outranks(earlier) { return }
    chosen[sense.field] = candidate
  }
}
