import TraceEvents
package import TraceIO

/// Reads the name of a server.
extension PrintedValue {
  /// The name of a server, also as `Some(1)` or as a pair of a host and a port; nil for any other value.
  package var serverName: String? {
    if bytes.count < 10, let word = plainWord, word.utf8.last?.isDigit == true { return word }
    let value = held
    guard !value.isNothing, !value.isReference || value.bytes.first?.isDigit == false && value.brackets == nil
    else { return nil }
    guard value.brackets != nil else {
      return value.bytes.last?.is("0") == true && value.text.hasSuffix(".0")
        ? value.number.map(String.init) ?? value.text : value.text
    }
    if let id = value.members?.first(where: { $0.name?.lowercased() == "id" })?.value, id.brackets == nil {
      return id.serverName
    }
    guard let parts = value.items, parts.count == 2, let port = parts[1].value.number,
      parts[0].value.number == nil
    else { return nil }
    return "\(parts[0].value.text):\(port)"
  }
}
