import TraceEvents

/// Decides whether an event of A may be the same as one of B: no value that both show differs.
struct EventAgreement {
  let histories: Sides<ServerHistory>
  let translations: Sides<SideTranslation>
  /// The fields that are compared at all.
  let fields: FieldSet

  /// Whether the events of these numbers agree.
  func agrees(_ a: Int, _ b: Int) -> Bool {
    let left = histories.a.record(a)
    let right = histories.b.record(b)
    guard left.shape == right.shape else { return false }
    return differing(left, right, all: false).bits == 0 && entriesAgree(left, right)
  }

  /// The fields in which two events of one shape differ.
  func differing(_ a: Int, _ b: Int) -> FieldSet {
    let left = histories.a.record(a)
    let right = histories.b.record(b)
    guard left.shape == right.shape else { return [] }
    var result = differing(left, right, all: true)
    if !entriesAgree(left, right) { result.insert(.entries) }
    return result
  }

  /// The fields of the server's state in which two events of any shapes differ.
  func differingState(_ a: Int, _ b: Int) -> FieldSet {
    let all = differing(histories.a.record(a), histories.b.record(b), all: true)
    return all.intersection(FieldSet.observation.union(.volatile))
  }

  /// The fields that were not compared in two events that agree, because only one shows them, or at another moment.
  func uncompared(_ a: Int, _ b: Int) -> FieldSet {
    let left = histories.a.record(a)
    let right = histories.b.record(b)
    return left.mask.union(right.mask).intersection(fields).subtracting(compared(left, right))
  }

  /// The values of a field in which two events differ.
  func values(of field: ComparedField, _ a: Int, _ b: Int) -> Sides<ComparedValue> {
    let words = words(of: field, histories.a.record(a), histories.b.record(b))
    return storedDifference(in: field, words) ?? words.map { ComparedValue($0, of: field) }
  }

  private func words(of field: ComparedField, _ left: EventRecord, _ right: EventRecord) -> Sides<UInt64> {
    Sides(a: histories.a.words[left.place(of: field.bit)], b: histories.b.words[right.place(of: field.bit)])
  }

  @inline(__always)
  private func compared(_ left: EventRecord, _ right: EventRecord) -> FieldSet {
    let common = left.mask.intersection(right.mask).intersection(fields)
    return left.isBefore == right.isBefore ? common : common.subtracting(.observation)
  }

  @inline(__always)
  private func differing(_ left: EventRecord, _ right: EventRecord, all: Bool) -> FieldSet {
    let stored = compared(left, right).intersection(.stored)
    var common = compared(left, right).subtracting(.stored)
    var result: FieldSet = []
    while common.bits != 0 {
      let bit = common.bits & (~common.bits &+ 1)
      common.bits &= common.bits - 1
      var a = histories.a.words[left.place(of: bit)]
      var b = histories.b.words[right.place(of: bit)]
      if bit & SideTranslation.fields.bits != 0 {
        a = translations.a.translated(a, bit)
        b = translations.b.translated(b, bit)
      }
      guard a != b else { continue }
      result.bits |= bit
      if !all { return result }
    }
    guard stored.bits != 0 else { return result }
    for field in stored.fields where storedDifference(in: field, words(of: field, left, right)) != nil {
      result.insert(field)
    }
    return result
  }

  /// The parts in which two stored values differ; nil if they agree, or if the field is not among `FieldSet.stored`.
  private func storedDifference(in field: ComparedField, _ numbers: Sides<UInt64>) -> Sides<ComparedValue>? {
    var states: Sides<VolatileState> {
      Sides(a: histories.a.volatileStates[Int(numbers.a)], b: histories.b.volatileStates[Int(numbers.b)])
    }
    switch field {
    case .log:
      let logs = Sides(a: histories.a.logs[Int(numbers.a)], b: histories.b.logs[Int(numbers.b)])
      return logs.a.firstDifference(from: logs.b, in: fields)?.map(ComparedValue.entry)
    case .nextIndex: return difference(in: \.nextIndex, states.map(\.progress))
    case .followersMatchIndex: return difference(in: \.matchIndex, states.map(\.progress))
    case .votesGranted:
      let voters = states.map { $0.votesGranted.value ?? [] }
      let areEqual = Set(voters.a.map(translations.a.number)) == Set(voters.b.map(translations.b.number))
      return areEqual ? nil : voters.map(ComparedValue.servers)
    default: return nil
    }
  }

  /// The first follower for which both sides show an index, and not the same.
  private func difference(
    in index: (FollowerProgress) -> Observed<LogIndex>, _ progress: Sides<[FollowerProgress]>
  ) -> Sides<ComparedValue>? {
    for a in progress.a {
      let number = translations.a.number(of: a.follower)
      guard let b = progress.b.first(where: { translations.b.number(of: $0.follower) == number }),
        let left = index(a).value, let right = index(b).value, left != right
      else { continue }
      return Sides(a: .index(left, of: a.follower), b: .index(right, of: b.follower))
    }
    return nil
  }

  /// Whether the entries agree at each index that both show; complete batches must also start at one index.
  ///
  /// `EventRecord.entryLength` describes the words of an entry.
  private func entriesAgree(_ left: EventRecord, _ right: EventRecord) -> Bool {
    guard left.entryCount > 0, right.entryCount > 0, fields.contains(.entries) else { return true }
    var i = left.entries
    var j = right.entries
    let ends = (i + left.entryCount * EventRecord.entryLength, j + right.entryCount * EventRecord.entryLength)
    if isWhole(left, histories.a), isWhole(right, histories.b),
      histories.a.words[i + 1] != histories.b.words[j + 1]
    {
      return false
    }
    while i < ends.0, j < ends.1 {
      let x = histories.a.words[i + 1]
      let y = histories.b.words[j + 1]
      if x == y {
        if !entryAgrees(i, j) { return false }
        i += EventRecord.entryLength
        j += EventRecord.entryLength
      } else if x < y {
        i += EventRecord.entryLength
      } else {
        j += EventRecord.entryLength
      }
    }
    return true
  }

  private func entryAgrees(_ i: Int, _ j: Int) -> Bool {
    let a = histories.a.words
    let b = histories.b.words
    let known = a[i] & b[j]
    if known & 1 != 0, fields.contains(.entryTerm), a[i + 2] != b[j + 2] { return false }
    return known & 2 == 0 || !fields.contains(.payload) || a[i + 3] == b[j + 3]
  }

  /// Whether the event lists as many entries as its `count` field states.
  private func isWhole(_ record: EventRecord, _ history: ServerHistory) -> Bool {
    record.value(of: .count, in: history.words) == UInt64(record.entryCount)
  }
}
