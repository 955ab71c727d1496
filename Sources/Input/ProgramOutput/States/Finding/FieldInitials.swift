import TraceEvents
import TraceIO

/// Reads a state whose fields are named by their initials, as in `t=3 s=2 vf=1 ci=7`.
///
/// One such key could mean anything, so they count only together, and only as a guess.
enum FieldInitials {
  private static let meanings: [String: FieldMeaning] = [
    "t": .term, "ct": .term, "s": .role, "st": .role, "r": .role, "vf": .vote, "ci": .commitIndex,
    "la": .appliedIndex, "ai": .appliedIndex, "li": .lastIndex, "lli": .lastIndex, "lei": .lastIndex,
    "lt": .lastTerm, "llt": .lastTerm, "let": .lastTerm,
  ]
  /// The fewest keys that make a state.
  static let minimum = 4

  /// None unless the fields have the term, the commit index and two more.
  static func fields(among printed: [PrintedRecord.Field]) -> [StateRecord.Field] {
    let short = printed.filter { $0.key.name.utf8.count <= 3 && $0.object == 0 && $0.value.isPlain }
    guard short.count >= minimum else { return [] }
    let fields = short.compactMap { field in
      meanings[field.key.name.lowercased()].map {
        StateRecord.Field(meaning: $0, key: field.key, value: field.value)
      }
    }
    let shown = Set(fields.map(\.meaning))
    let isState = shown.count >= minimum && shown.isSuperset(of: [.term, .commitIndex])
    return isState && shown.count == fields.count ? fields : []
  }
}

extension PrintedValue {
  /// Whether it is one word or number, and not two values such as `2(3)`.
  fileprivate var isPlain: Bool { !bytes.contains { $0.isOne(of: "([{/") } }
}
