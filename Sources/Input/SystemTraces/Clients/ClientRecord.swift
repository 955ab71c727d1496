import TraceEvents

/// One record of a client history: a call, a return, or a whole operation.
struct ClientRecord {
  /// The part of an operation that the record covers.
  enum Part: Hashable {
    case call
    case answer(ClientOperation.Outcome)
    /// A call and its return in one line; only the order of their times is used.
    case whole(called: Int64, returned: Int64?, ClientOperation.Outcome)
  }

  var part: Part
  var client: NameID
  var action: Observed<ClientOperation.Action> = .unknown
  var isAppend = false
  var key: Observed<NameID> = .unknown
  var value = ClientValue.nothing
  var expected: ClientValue?
  var index: Observed<LogIndex> = .unknown
  var group = TraceSymbols.defaultGroup
  var calledAt: Observed<WallTime> = .unknown
  var returnedAt: Observed<WallTime> = .unknown
  var position: SourcePosition
}

/// A value that a client wrote or read; equal texts of one file are equal values.
enum ClientValue: Hashable {
  /// `nil` or `null`: the key is absent, or the value is not known yet.
  case nothing
  case single(Text)
  /// Two values in brackets: a key with its value, or the old and the new value of a compare-and-swap.
  indirect case pair(Text, ClientValue, ClientValue)

  /// A value's text: its digest and, for reports, its name.
  struct Text: Hashable {
    var digest: PayloadHash
    var name: NameID
    var isString: Bool

    init(_ bytes: Span<UInt8>, _ symbols: TraceSymbols) {
      digest = symbols.payloadTexts.digest(value: bytes)
      let short = PayloadTexts.shorten(bytes)
      name = symbols.name(short.span)
      isString = short.first == UInt8(ascii: "\"")
    }
  }

  var digest: PayloadHash {
    switch self {
    case .nothing: .absent
    case .single(let text), .pair(let text, _, _): text.digest
    }
  }

  var name: NameID? {
    switch self {
    case .nothing: nil
    case .single(let text), .pair(let text, _, _): text.name
    }
  }

  var isString: Bool { if case .single(let text) = self { text.isString } else { false } }
}
