extension FizzMessage {
  /// Reads an element of `Messages` in `error-graph.json`.
  init(json: SpecValue) {
    self.init()
    sender = json["sender"]?.name ?? ""
    receivers = (json["receivers"]?.elements ?? []).compactMap(\.name)
    name = json["name"]?.name ?? ""
    isReturn = json["is_return"]?.boolean == true
    for element in json["values"]?.elements ?? [] {
      var value = FizzNameValue()
      value.name = element["name"]?.name ?? ""
      value.value = element["value"]?.name ?? ""
      values.append(value)
    }
  }

  /// One call or return for each receiver; FizzBee names the caller as the sender of both.
  func calls(in state: FizzBeeState) -> [SpecCall] {
    let names = FizzBeeNames(state.roles.map(\.reference))
    let pairs = values.map { SpecValue.Pair(.text($0.name), names.rewritten($0.literal)) }
    return receivers.map {
      SpecCall(caller: sender, callee: $0, function: name, values: pairs, isReturn: isReturn)
    }
  }
}

extension FizzNameValue {
  /// The value as a Starlark literal, or else as its text.
  fileprivate var literal: SpecValue {
    guard !value.isEmpty else { return .null }
    let bytes = Array(value.utf8)
    var scanner = StarlarkScanner()
    guard let literal = try? scanner.value(bytes.span), scanner.isAtEnd(bytes.span) else {
      return .text(value)
    }
    return literal
  }
}
