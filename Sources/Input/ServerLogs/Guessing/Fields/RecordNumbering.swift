import TraceEvents

/// Whether the indices in a program's records count from 0, which each kind of field may do by itself.
struct RecordNumbering {
  private let firstIndex: Int?
  private var hasEntryZero = false
  private var lowestCommit = Int.max
  private var lowestApplied = Int.max
  private var lowestLast = Int.max

  init(firstIndex: Int?) { self.firstIndex = firstIndex }

  mutating func learn(from step: RuleMatch) {
    let name = step.rule.events.first?.name
    for case (.field(let field), let text) in zip(step.rule.slots, step.values) where field.isIndex {
      guard let value = Int(text) else { continue }
      switch Family(field, in: name) {
      case .commit:
        lowestCommit = min(lowestCommit, name == .committed && step.rule.isFromFields ? value - 1 : value)
      case .applied: lowestApplied = min(lowestApplied, name == .applied ? value : value + 1)
      case .last: lowestLast = min(lowestLast, value)
      case .entry:
        let isBeforeFirst = value == -1 && field == .message(.prevLogIndex)
        if isBeforeFirst || value == 0 && name == .entriesAppended && step[.event(.term)] != "0" {
          hasEntryZero = true
        }
      }
    }
  }

  private enum Family {
    case entry, commit, applied, last

    init(_ field: MappingField, in event: EventName?) {
      switch field {
      case .message(.leaderCommit), .state(.commitIndex, _): self = .commit
      case .state(.lastApplied, _): self = .applied
      case .message(.lastLogIndex), .state(.lastLogIndex, _), .event(.lastLogIndex): self = .last
      default: self = event == .committed ? .commit : event == .applied ? .applied : .entry
      }
    }
  }

  /// What to add to the index of an entry.
  var entryShift: Int {
    firstIndex.map { 1 - $0 } ?? (hasEntryZero || lowestCommit == -1 && lowestLast != 0 ? 1 : 0)
  }

  /// A program that counts from 0 may send the length of its log as the last index.
  var lastShift: Int { lowestLast == -1 ? 1 : lowestLast == 0 && firstIndex == nil ? 0 : entryShift }

  /// Nil if the field may be either a position from 0 or a number of entries.
  func shift(of field: MappingField, in event: EventName) -> Int? {
    let isSettled = firstIndex != nil || entryShift == 0
    switch Family(field, in: event) {
    case .entry: return entryShift
    case .last: return lastShift
    case .commit: return isSettled || lowestCommit == -1 ? entryShift : nil
    case .applied: return isSettled || lowestApplied == 0 ? entryShift : 0
    }
  }
}
