package import TraceEvents

/// Reads the forms in which TLC names an action.
extension BehaviorState.Action {
  /// Reads `Vote(n1,n2) line 12, col 5 to line 14, col 9 of module M>`; the arguments and the location are optional.
  package init(label: Substring) {
    self.init(String(label.prefix { $0 != " " && $0 != "(" && $0 != ">" }))
    let rest = Array(label.utf8.dropFirst(name.utf8.count))
    var scanner = TLAValueScanner()
    if scanner.take("(", rest.span), let values = try? scanner.list(rest.span, end: ")") {
      arguments = values.map(\.argumentText)
    }
    locate(at: label)
  }

  /// Reads the record of `-dumpTrace` or of the Toolbox's export; nil if it has no name.
  ///
  /// - Parameter isJSON: whether sets are written as sequences. An argument without repeated elements is then shown as a set.
  init?(record: SpecValue, isJSON: Bool = false) {
    guard let name = record["name"]?.name else { return nil }
    let location = record["location"]
    self.init(name, module: location?["module"]?.name)
    line = location?["beginLine"]?.naturalNumber.flatMap { $0 > 0 ? Int(clamping: $0) : nil }
    if let text = location?.name { locate(at: text[...]) }
    for parameter in record["parameters"]?.elements ?? [] {
      guard var value = record["context"]?[parameter.name ?? ""] else { continue }
      if isJSON, let elements = value.elements, Set(elements).count == elements.count {
        value = .set(elements)
      }
      arguments.append(value.argumentText)
    }
  }

  private mutating func locate(at text: Substring) {
    let words = Array(text.split { $0.isWhitespace || $0 == "," || $0 == ">" }.suffix(12))
    guard words.count == 12, words[0] == "line", words[10] == "module" else { return }
    module = String(words[11])
    line = UInt32(words[1]).map { Int($0) }
  }
}

extension SpecValue {
  /// The value as an action's argument: without quotation marks, because JSON does not tell a string from a model value.
  var argumentText: String { SecretMask.masked(name ?? textTLA.filter { $0 != "\"" }) }
}
