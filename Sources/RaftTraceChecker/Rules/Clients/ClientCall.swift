/// An operation of a client on one register, with the interval in which it took effect.
package struct ClientCall: Hashable {
  typealias Effect = RegisterEffect<PayloadHash, PayloadHash>

  var effect: Effect
  /// The moment of the call.
  ///
  /// A moment is the sequence number of a call or a return in the history, not a time.
  var called: Int
  /// The moment of the return; `Int.max` if it is unknown when, or whether, the operation took effect.
  var returned: Int
  package var operation: ClientOperation
  /// The line of the return, or of the call if the operation is indefinite.
  package var position: SourcePosition

  /// Whether the outcome is unknown: the operation may take effect at any time after its call, or never.
  var isIndefinite: Bool { returned == Int.max }

  var written: PayloadHash? { effect.written }
  var found: PayloadHash? { effect.found }
  var appended: PayloadHash? { if case .append(let piece) = effect { piece } else { nil } }
}
