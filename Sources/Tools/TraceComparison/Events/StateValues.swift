import TraceEvents

/// The variables of a state by their fields, each as the word by which it is compared.
struct StateValues {
  private var words: [ComparedField: UInt64] = [:]

  init() {}

  init(_ observation: Observation) {
    var taker = FieldTaker()
    var coded = observation
    coded.code(with: &taker)
    for field in taker.mask.fields { words[field] = taker.words[Int(field.rawValue)] }
  }

  var known: FieldSet { words.keys.reduce(into: []) { $0.insert($1) } }

  subscript(field: ComparedField) -> UInt64? { words[field] }

  var observation: Observation {
    let ordered = known.fields.compactMap { words[$0] }
    let record = EventRecord(shape: 0, isBefore: false, mask: known, values: 0, entryCount: 0)
    var giver = FieldGiver(record: record, words: ordered)
    var observation = Observation()
    observation.code(with: &giver)
    return observation
  }

  /// The variables that had other values in an earlier state of the same trace.
  func changes(since earlier: StateValues?) -> FieldSet {
    words.reduce(into: []) { changed, word in
      if (earlier?[word.key]).isKnownToDiffer(from: word.value) { changed.insert(word.key) }
    }
  }

  mutating func update(with newer: StateValues) { words.merge(newer.words) { $1 } }

  func without(_ fields: FieldSet) -> StateValues {
    var rest = self
    rest.words = words.filter { !fields.contains($0.key) }
    return rest
  }
}
