/// A value whose digest can be kept without the rest, and still be cited.
protocol Archivable {
  /// How a line shows the digest; most lines share a few forms.
  associatedtype Form: Hashable

  /// Nil if the value has no digest.
  var archived: Cited<(digest: PayloadHash, form: Form)>? { get }

  init(_ archived: Cited<(digest: PayloadHash, form: Form)>, at index: LogIndex)
}

/// The key of an index in one group, or in one term of a group.
struct GroupIndex: MixedKey {
  var group: Int
  var term = Term.zero
  var index: LogIndex

  var mixed: UInt64 { index.spread(inLog: term.rawValue.mixed &+ UInt64(group)) }
}

/// What lines have shown at each index: recent values in full, and of older ones the digest with its line.
struct DigestTable<Value: Archivable> {
  private var recent: BoundedTable<GroupIndex, Value>
  private var archive: DigestArchive<Value.Form>

  /// - Parameter archiveCapacity: the most indices that the archive holds, if they are consecutive.
  init(capacity: Int, archiveCapacity: Int = 1 << 20) {
    recent = BoundedTable(capacity: capacity)
    archive = DigestArchive(capacity: archiveCapacity)
  }

  /// Changes the value of a key in place; `initial` creates it if the key is absent.
  @inline(__always)
  mutating func update<Result>(
    _ key: GroupIndex, initial: @autoclosure () -> Value, _ change: (inout Value) -> Result
  ) -> Result {
    let entry = recent.entry(for: key) ?? insert(key, initial())
    return change(&recent[entry: entry])
  }

  /// Whether an earlier digest at this index may be lost.
  func mayHaveForgotten(_ key: GroupIndex) -> Bool {
    archive.mayHaveForgotten(key) && recent[key]?.archived == nil
  }

  private mutating func insert(_ key: GroupIndex, _ initial: Value) -> Int {
    let value = archive[key].map { Value($0, at: key.index) } ?? initial
    return recent.insert(value, for: key) { evicted, value in
      if let line = value.archived { archive.keep(line, for: evicted) }
    }
  }
}

extension Findings {
  /// Notes a line whose digest cannot be compared with an earlier one.
  mutating func cannotCompare(at event: TraceEvent) {
    leaveUnjudged(UnjudgedLine(subject: .oldIndex, position: event.position))
  }
}
