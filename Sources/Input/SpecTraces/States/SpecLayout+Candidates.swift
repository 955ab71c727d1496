extension SpecLayout.Candidate {
  /// Whether the value maps server names to numbers.
  var hasNumbers: Bool {
    guard let pairs = value.pairs, !pairs.isEmpty else { return false }
    return pairs.allSatisfy { $0.key.serverName != nil && $0.value.isNumber }
  }

  /// Whether the value maps server names to records with a term; `words` are the names of a term field.
  func holdsServers(_ words: [SpecWord]) -> Bool {
    guard let pairs = value.pairs, !pairs.isEmpty else { return false }
    return pairs.allSatisfy { $0.key.serverName != nil && $0.value.field(words)?.integer != nil }
  }
}

extension SpecConcept {
  /// Whether a value has the right type for the concept; names like `state` and `log` are used for other things too.
  func mayHold(_ value: SpecValue?) -> Bool {
    guard let value else { return false }
    return switch self {
    case .role: value.name != nil || value.variant != nil || value["tag"] != nil
    case .log: value.pairs != nil
    case .votedFor: value.boolean == nil
    case .commitIndex, .lastApplied: value.isNumber || value["index"] != nil
    case .snapshotIndex, .snapshotTerm, .logOffset, .currentTerm: value.isNumber
    case .leader, .configuration, .votesGranted, .votesResponded, .nextIndex, .matchIndex, .messages, .action:
      true
    }
  }
}

extension SpecLayout {
  /// The error of a state in which no server can be found.
  static func unrecognized(_ candidates: [Candidate]) -> StateError {
    let names = candidates.filter { $0.path.count == 1 }.map { ReadingError.escape($0.path[0]) }
    return StateError(
      found: names.isEmpty ? "no variables" : "the variables \(names.prefix(40).joined(separator: ", "))",
      expected:
        "variables for each server's term and its role, vote or log; name them in a mapping (see Documentation/Mappings.md, State sequences)"
    )
  }
}
