import TraceEvents
import TraceIO
import TraceReading

/// Tells a field `state` that holds the state machine from one that hides the role.
enum StateMachineField {
  private static let depthMaximum = 4
  private static let wordsOfRoles = ["lead", "follow", "candidate", "role"]

  /// The key of that field; nil if any record has a role, or may have one there.
  ///
  /// Roles change before the first commit, whereas a state machine cannot.
  static func key(in records: [StateRecord]) -> String? {
    let states = records.filter(\.isState)
    guard let key = states.first?.printed(.role)?.key, key.name.lowercased() == "state",
      states.allSatisfy({ isShown(by: $0, under: key.path) })
    else { return nil }
    let initial = states.filter { ($0[.appliedIndex] ?? $0[.commitIndex] ?? 1) <= 0 }
    let initialValues = Set(initial.map { $0.printed(.role)?.value.text })
    let hasData = states.contains { $0.printed(.role)?.value.unquoted.items?.isEmpty == false }
    let hasCommit = initial.count < states.count
    return initialValues.count == 1 && hasData && hasCommit ? key.path : nil
  }

  /// Whether a record has data under a key, and nothing in it that may be a role.
  static func isShown(by record: StateRecord, under key: String) -> Bool {
    guard record.role == nil, !record.isDown, !record.has(.isLeader), let field = record.printed(.role),
      field.key.path == key, case let value = field.value.unquoted, let items = value.items
    else { return false }
    let isWrapper = items.contains { PrintedValue.mayHoldRole(key: $0.name ?? "") }
    let text = value.text.lowercased()
    return !isWrapper && !wordsOfRoles.contains(where: text.contains) && isData(value, depth: 0)
  }

  /// Whether a map or a list shows all of its values, unlike `[Getter]`, `State(2)` and `{x: <locked>}`.
  private static func isData(_ value: PrintedValue, depth: Int) -> Bool {
    guard depth < depthMaximum, let brackets = value.brackets, !brackets.opening.is("<"),
      let items = value.items
    else { return false }
    return items.allSatisfy { item in
      guard item.key != nil || brackets.isList else { return false }
      if item.value.isQuoted || item.value.number != nil { return true }
      if item.value.brackets != nil { return isData(item.value, depth: depth + 1) }
      return item.key != nil && !item.value.isReference && item.value.bytes.first?.isWordByte == true
    }
  }
}
