import RaftModel

/// Questions about a single state or step, for code outside the explorer's inner loop.
extension TransitionSystem {
  /// The canonical bytes of a state.
  func encoding(of state: State, _ scratch: inout EncodingScratch) -> [UInt8] {
    var bytes = StateBytes()
    encode(state, into: &bytes, &scratch)
    return bytes.withBytes { Array($0) }
  }

  func fingerprint(of state: State) -> UInt64 {
    var bytes = StateBytes()
    var scratch = EncodingScratch()
    encode(state, into: &bytes, &scratch)
    return bytes.fingerprint
  }

  /// Why a step violates a property; nil if it does not.
  func violation(of property: Int, before: State, _ action: Action, after: State) -> String? {
    var reason: String?
    judge([property], before: before, action, after: after) { _, judgement in
      if case .violated(let why) = judgement { reason = why }
    }
    return reason
  }
}
