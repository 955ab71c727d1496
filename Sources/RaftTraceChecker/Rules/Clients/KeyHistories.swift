/// Partitions the operations of clients by key: a history is linearizable if it is for each key.
///
/// Herlihy, Wing: Linearizability (1990), locality · Horn, Kroening: Faster Linearizability Checking via P-Compositionality (2015).
package struct KeyHistories {
  /// The history of one key, as far as it can be checked.
  package struct Partition {
    package let group: GroupID
    /// nil if the history has a single register.
    package let key: NameID?
    package let register: Register
    /// The writes, appends and compare-and-swaps that were reported to have failed.
    package let failures: [ClientCall]
  }

  /// The largest number of operations that are held; later ones are not checked.
  static let operationMaximum = 1 << 20

  private struct Key: Hashable {
    var group: GroupID
    var name: NameID?
  }

  private struct Entry {
    let key: Key
    let file: FileID
    var history = RegisterHistory()
    var isInSeveralFiles = false
  }

  private var numbers: [Key: Int] = [:]
  private var entries: [Entry] = []
  private var moment = 0
  private var operationCount = 0
  /// For each file, the first moment that follows a line that could not be read.
  private var gaps: [FileID: Int] = [:]

  /// Whether operations were ignored because there were too many.
  private(set) var isFull = false

  /// Whether the events come in an order that holds across files.
  var joinsFiles = false

  package init() {}

  /// Takes in a call or a return.
  ///
  /// - Parameter followsGap: whether an earlier line of the history could not be read. That line may have been any write.
  package mutating func consider(_ event: TraceEvent, followsGap: Bool) {
    guard !isFull else { return }
    moment += 1
    if followsGap, gaps[event.position.file] == nil { gaps[event.position.file] = moment }
    switch event.kind {
    case .clientCalled(let operation):
      isFull = operationCount == Self.operationMaximum
      guard !isFull else { return }
      operationCount += 1
      let entry = entry(of: operation, event)
      entries[entry].history.call(operation, ClientRequest(operation, in: event), at: moment, event.position)
    case .clientReturned(let operation):
      let entry = entry(of: operation, event)
      entries[entry].history.answer(
        operation, ClientRequest(operation, in: event), at: moment, event.position)
    default: return
    }
  }

  /// Passes each key that clients read to a closure.
  ///
  /// - Returns: what the trace would have to show for the remaining reads to be checked, as phrases that follow "no event shows".
  package func forEachPartition(_ symbols: TraceSymbols, _ body: (Partition) -> Void) -> [String] {
    var needs: [String] = []
    // An operation of unknown effect on an unknown key may have changed any key of its file.
    var unknownKeys: [FileID: Int] = [:]
    for entry in entries where entry.key.name == nil {
      unknownKeys[entry.file] = [unknownKeys[entry.file], entry.history.firstUnknownEffect].compactMap { $0 }
        .min()
    }
    for entry in entries where entry.history.hasReads {
      guard !entry.isInSeveralFiles else {
        needs.append("the relative order of histories that use the same key")
        continue
      }
      let unknownKey = joinsFiles ? unknownKeys.values.min() : unknownKeys[entry.file]
      let unknown = [entry.history.firstUnknownEffect, unknownKey].compactMap { $0 }.min()
      if unknown != nil { needs.append("the effect of every operation on a key that is read") }
      if gaps[entry.file] != nil { needs.append("the operations in the lines that could not be read") }
      let end = min(unknown ?? .max, gaps[entry.file] ?? .max)
      guard let (register, failures) = entry.history.register(before: end, symbols.payloadTexts) else {
        needs.append("the full values of a key that is appended to")
        continue
      }
      body(Partition(group: entry.key.group, key: entry.key.name, register: register, failures: failures))
    }
    return needs
  }

  private mutating func entry(of operation: ClientOperation, _ event: TraceEvent) -> Int {
    let key = Key(group: event.group, name: operation.key.value)
    let number = numbers[key] ?? entries.count
    if number == entries.count {
      numbers[key] = number
      entries.append(Entry(key: key, file: event.position.file))
    }
    if !joinsFiles, entries[number].file != event.position.file { entries[number].isInSeveralFiles = true }
    return number
  }
}
