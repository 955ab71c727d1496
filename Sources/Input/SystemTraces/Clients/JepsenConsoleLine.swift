import TraceEvents

/// An operation as Jepsen prints it to its console, to `jepsen.log` and to `history.txt`.
///
/// After any prefix of the logger come the process, the type, the function, the value and possibly an error:
/// `INFO  jepsen.util - 3  :ok  :cas  [1 2]`.
struct JepsenConsoleLine {
  private static let types = [":invoke", ":ok", ":fail", ":info"].map { Array($0.utf8) }
  private static let logger = Array("jepsen.util".utf8)

  /// The line from its process on.
  let operation: ArraySlice<UInt8>

  /// Finds the operation in a line; nil if the line is about something else, such as the nemesis or the set-up.
  ///
  /// A line of Jepsen's operation logger that starts with a process is an operation even if the rest is damaged.
  init?(_ line: ArraySlice<UInt8>) {
    let words = line.split { $0 <= UInt8(ascii: " ") }
    var followsLogger = false
    for (i, word) in words.enumerated() {
      // Maps in the analysis at the end of a test repeat operations.
      if word.contains(UInt8(ascii: "{")) || word.first == UInt8(ascii: ":") { return nil }
      if word.allSatisfy(\.isDigit),
        followsLogger || i + 1 < words.count && Self.types.contains(where: words[i + 1].elementsEqual)
      {
        operation = line[word.startIndex...]
        return
      }
      followsLogger =
        word.starts(with: Self.logger) || followsLogger && word.elementsEqual([UInt8(ascii: "-")])
    }
    return nil
  }

  /// Whether the last value has no closing mark, so that it may be truncated, as `12` to `1`.
  var endsInBareValue: Bool {
    guard let last = operation.last, last > UInt8(ascii: " ") else { return false }
    return !"]\"})".utf8.contains(last) && !operation.suffix(3).elementsEqual("nil".utf8)
  }

  /// The fields of the operation; nil if one of its four columns is missing or damaged, or if another operation follows.
  func fields(_ reading: ClientEDNFields) -> ClientFields? {
    let bytes = Array(operation)
    var scanner = EDNScanner()
    var fields = ClientFields()
    for key in [ClientVocabulary.Key.client, .type, .function, .value] {
      guard let value = try? scanner.nextValue(bytes.span) else { return nil }
      reading.take(key, value, bytes.span, &fields)
    }
    let rest = bytes[scanner.position...]
    let isJoined = rest.contains(Self.logger) || rest.contains(Self.types[0])
    return fields.type == nil || isJoined ? nil : fields
  }
}
