/// Collects the calls and returns of the operations on one key.
struct RegisterHistory {
  private struct Record {
    var operation: ClientOperation
    var position: SourcePosition
    var called: Int
    /// The moment at which success or failure was reported.
    var returned = Int.max
  }

  private var records: [Record] = []
  /// The index in `records` of each operation that has not returned yet.
  private var open: [ClientRequest: Int] = [:]

  /// Whether any answer shows a value of the register.
  var hasReads: Bool {
    records.contains { $0.operation.outcome == .known(.succeeded) && $0.operation.effect?.found != nil }
  }

  /// The moment of the first call with an unknown effect; nothing that returns later can be checked.
  var firstUnknownEffect: Int? {
    records.lazy.filter { record in
      let operation = record.operation
      return operation.effect == nil && operation.action != .known(.read)
        && operation.outcome != .known(.failed)
    }.map(\.called).min()
  }

  mutating func call(
    _ operation: ClientOperation, _ request: ClientRequest, at moment: Int, _ position: SourcePosition
  ) {
    var operation = operation
    operation.outcome = .unknown
    open[request] = records.count
    records.append(Record(operation: operation, position: position, called: moment))
  }

  /// Takes in a return.
  ///
  /// If its call is missing, the operation may have started before the history, and gets a negative moment.
  mutating func answer(
    _ operation: ClientOperation, _ request: ClientRequest, at moment: Int, _ position: SourcePosition
  ) {
    let place = open.removeValue(forKey: request) ?? records.count
    if place == records.count {
      records.append(Record(operation: operation, position: position, called: -moment))
    }
    guard operation.outcome == .known(.succeeded) || operation.outcome == .known(.failed) else { return }
    records[place] = Record(
      operation: operation, position: position, called: records[place].called, returned: moment)
  }

  /// The history up to a moment, and the operations that had failed by then.
  ///
  /// - Returns: nil if the key has appends and the content of its values is not known, or is not all strings.
  func register(before end: Int, _ texts: PayloadTexts) -> (register: Register, failures: [ClientCall])? {
    var calls: [ClientCall] = []
    var failures: [ClientCall] = []
    for record in records.sorted(by: { $0.called < $1.called }) where record.called < end {
      guard let effect = record.operation.effect else { continue }
      var call = ClientCall(
        effect: effect, called: record.called, returned: record.returned, operation: record.operation,
        position: record.position)
      if call.returned > end {
        call.returned = .max
      } else if record.operation.outcome == .known(.failed) {
        if record.operation.action != .known(.read) { failures.append(call) }
        continue
      }
      if !call.isIndefinite || record.operation.action != .known(.read) { calls.append(call) }
    }
    guard calls.contains(where: { $0.appended != nil }) else { return (Register(calls), failures) }
    return Self.withStrings(calls, failures, texts)
  }

  /// Replaces each value by the string that it stands for, so that values can be concatenated.
  ///
  /// Histories keep the quotation marks of strings. A key that does not exist holds the empty string.
  private static func withStrings(
    _ calls: [ClientCall], _ failures: [ClientCall], _ texts: PayloadTexts
  ) -> (register: Register, failures: [ClientCall])? {
    var strings: [PayloadHash: [UInt8]] = [.ofEmptyText: []]
    var digests: [PayloadHash: PayloadHash] = [.absent: .ofEmptyText]
    var quotations: Set<Bool> = []
    let values = (calls + failures).flatMap { [$0.found, $0.written, $0.appended] }
    for case let value? in values where digests[value] == nil {
      guard let text = texts.original(value), text.isExact else { return nil }
      let quote = UInt8(ascii: "\"")
      let isQuoted = text.bytes.count >= 2 && text.bytes.first == quote && text.bytes.last == quote
      quotations.insert(isQuoted)
      let string = isQuoted ? Array(text.bytes.dropFirst().dropLast()) : text.bytes
      let digest = PayloadHash(of: string.span)
      digests[value] = digest
      strings[digest] = string
    }
    guard quotations.count == 1 else { return nil }
    func replaced(_ call: ClientCall) -> ClientCall {
      var call = call
      call.effect = call.effect.map(values: { digests[$0] ?? $0 }, pieces: { digests[$0] ?? $0 })
      return call
    }
    return (Register(calls.map(replaced), texts: strings), failures.map(replaced))
  }
}

extension ClientOperation {
  /// What the operation does if it takes effect; nil if that is not known.
  fileprivate var effect: ClientCall.Effect? {
    guard let value = value.value else { return nil }
    return switch action.value {
    case .read: .read(value)
    case .write: .write(value)
    case .compareAndSwap: expected.value.map { .swap(from: $0, to: value) }
    case nil: isAppend ? .append(value) : nil
    }
  }
}
