extension CheckedBehavior.Failure {
  var hasReason: Bool { message != nil || conjunct != nil || action != nil }

  /// Nil under `--redact`, because the values in a message cannot be told from its words.
  package var shownMessage: String? { Redaction.isActive ? nil : message }

  /// Writes the members that native traces and JSON reports share.
  package func writeReason(to json: inout JSONWriter) {
    json.member("message", verbatim: shownMessage)
    if let conjunct { json.object("conjunct", conjunct.shown.write) }
    action?.write(as: "failingAction", to: &json)
  }
}

extension FailingConjunct {
  /// The conjunct with pseudonyms for its values under `--redact`.
  package var shown: FailingConjunct {
    var shown = self
    shown.text = Self.shown(source: text)
    shown.bindings = bindings.map { Value($0.expression, StateDifference.shown($0.value)) }
    shown.operands = operands.map {
      Value(Self.shown(source: $0.expression), StateDifference.shown($0.value))
    }
    return shown
  }

  /// The strings in a formula are values too.
  private static func shown(source: String) -> String {
    source.split(separator: "\"", omittingEmptySubsequences: false).enumerated().map { place, part in
      place.isMultiple(of: 2) ? String(part) : StateDifference.shown(String(part))
    }.joined(separator: "\"")
  }

  fileprivate func write(to json: inout JSONWriter) {
    json.member("text", verbatim: text)
    json.member("holds", holds)
    definition?.write(as: "definition", to: &json)
    Self.write(bindings, as: "bindings", to: &json)
    Self.write(operands, as: "operands", to: &json)
  }

  private static func write(_ values: [Value], as key: StaticString, to json: inout JSONWriter) {
    json.object(key) { json in
      for value in values {
        json.key(text: value.expression)
        json.value(value.value)
      }
    }
  }
}

extension BehaviorState.Action {
  func write(as key: StaticString, to json: inout JSONWriter) {
    json.object(key) { json in
      json.member("name", verbatim: name)
      if !arguments.isEmpty { json.member("arguments", verbatim: arguments.map { Redaction.quotation($0) }) }
      json.member("module", verbatim: module)
      json.member("line", line)
    }
  }
}
