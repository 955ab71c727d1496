/// The sequential behavior of a register, with its values numbered for the search.
///
/// Values from which no found value can arise are all the one state `unobserved`, because no client can distinguish them.
struct RegisterModel {
  typealias State = Int
  /// An append has the number of its piece, or nil for a piece that is part of no found value.
  typealias Effect = RegisterEffect<State, Int?>

  struct Operation {
    var effect: Effect
    var called: Int
    var returned: Int
  }

  static let unobserved: State = 0

  /// The operations that took effect, in the order of their calls.
  private(set) var definite: [Operation] = []
  /// The operations that may have taken effect and could have been observed, in the order of their calls.
  private(set) var indefinite: [Operation] = []
  /// The values that the register may have had at the start.
  private(set) var initialStates: [State] = []
  /// For each found value, the written values from which it can arise.
  private(set) var writtenBases: [[State]] = []

  private var states: [PayloadHash: State] = [:]
  private var digests = [PayloadHash.absent]
  private var pieces: [[UInt8]] = []
  /// For each found value of a register with appends, the values from which appends lead to it.
  private var bases: [State: Set<State>] = [:]

  var stateCount: Int { digests.count }
  var hasAppends: Bool { !pieces.isEmpty }

  init(_ register: Register) {
    var pieceNumbers: [PayloadHash: Int] = [:]
    var found: Set<PayloadHash> = []
    for value in register.calls.compactMap(\.found) where found.insert(value).inserted {
      let own = register.origins.bases(of: value).map { number(of: $0) }
      if own.count > 1 { bases[own[own.count - 1]] = Set(own) }
      for piece in register.origins.pieces(of: value) where pieceNumbers[piece] == nil {
        pieceNumbers[piece] = pieces.count
        pieces.append(register.texts[piece] ?? [])
      }
    }
    for call in register.calls {
      let effect: Effect = call.effect.map(values: { state(of: $0) }, pieces: { pieceNumbers[$0] })
      let operation = Operation(effect: effect, called: call.called, returned: call.returned)
      if !call.isIndefinite {
        definite.append(operation)
      } else if effect.written != Self.unobserved, effect != .append(nil) {
        indefinite.append(operation)
      }
    }
    let written = Set((definite + indefinite).compactMap(\.effect.written))
    writtenBases = digests.indices.map { (bases[$0] ?? [$0]).filter(written.contains).sorted() }
    let initial = register.earliestFinders.compactMap(\.found).flatMap(register.origins.bases(of:))
    initialStates = Set(initial.map(state(of:))).sorted() + [Self.unobserved]
  }

  /// The state after an operation; nil if the operation cannot take effect in this state.
  func state(after effect: Effect, in state: State) -> State? {
    switch effect {
    case .read(let found): return state == found ? state : nil
    case .write(let written): return written
    case .swap(let found, let written): return state == found ? written : nil
    case .append(let piece):
      guard let piece, state != Self.unobserved else { return Self.unobserved }
      let text = pieces[piece]
      return self.state(of: digests[state].appending(text.span))
    }
  }

  /// Whether zero or more appends can lead from a state to a found value.
  func leads(_ state: State, to found: State) -> Bool {
    state == found || hasAppends && bases[found]?.contains(state) == true
  }

  private func state(of value: PayloadHash) -> State { states[value] ?? Self.unobserved }

  private mutating func number(of value: PayloadHash) -> State {
    if let state = states[value] { return state }
    states[value] = digests.count
    digests.append(value)
    return digests.count - 1
  }
}
