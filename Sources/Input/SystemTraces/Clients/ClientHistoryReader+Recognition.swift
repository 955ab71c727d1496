import TraceEvents
import TraceIO

extension ClientHistoryReader {
  /// The number of records that are examined.
  private static let recordCount = 20

  /// Whether one of the first lines is a JSON record with a process, a function, and a type or call time.
  package static func recognizesJSON(_ prefix: Span<UInt8>) -> Bool {
    let scanner = ClientJSONScanner(symbols: TraceSymbols())
    var start = 0
    for _ in 0..<recordCount where start < prefix.count {
      let end = prefix.offset(of: "\n", from: start) ?? prefix.count
      if let fields = try? scanner.scan(prefix.extracting(start..<end)), isOperation(fields) { return true }
      start = end + 1
    }
    return false
  }

  /// Names the missing field of a JSON record that lacks exactly one to be an operation; nil otherwise.
  package static func problem(ofRecord line: Span<UInt8>) -> String? {
    guard let fields = try? ClientJSONScanner(symbols: TraceSymbols()).scan(line) else { return nil }
    let isTyped = fields.type != nil
    let missing = [
      (fields.client != nil, "client"), (fields.hasFunction, "f"),
      (isTyped || fields.called != nil || fields.unreadableTime != nil, "invoke"),
      (isTyped || fields.outcome != nil, "ok"),
    ].filter { !$0.0 }
    return missing.count == 1 ? "without a valid \"\(missing[0].1)\"" : nil
  }

  /// Whether the first bytes are a Jepsen history, as EDN or as console output.
  package static func recognizesEDN(_ prefix: Span<UInt8>) -> Bool {
    recognizesMaps(prefix) || recognizesConsole(prefix)
  }

  /// Whether a line is the call of an operation as Jepsen logs it.
  static func recognizesConsole(_ prefix: Span<UInt8>) -> Bool {
    let keyword = Array(":invoke".utf8)
    let reading = ClientEDNFields(symbols: TraceSymbols())
    return prefix.withUnsafeBufferPointer { bytes in
      var i = 0
      while i + keyword.count < bytes.count {
        defer { i += 1 }
        guard bytes[i] == keyword[0], bytes[i + 1] == keyword[1], bytes[i...].starts(with: keyword) else {
          continue
        }
        let start = bytes[..<i].lastIndex(of: UInt8(ascii: "\n")).map { $0 + 1 } ?? 0
        i = bytes[i...].firstIndex(of: UInt8(ascii: "\n")) ?? bytes.count
        if JepsenConsoleLine(ArraySlice(bytes[start..<i]))?.fields(reading) != nil { return true }
      }
      return false
    }
  }

  static func recognizesMaps(_ prefix: Span<UInt8>) -> Bool {
    let reading = ClientEDNFields(symbols: TraceSymbols())
    var scanner = EDNScanner()
    for _ in 0..<recordCount {
      guard let value = try? scanner.nextRecord(prefix) else { return false }
      if let fields = reading.fields(of: value, prefix), isOperation(fields) { return true }
    }
    return false
  }

  private static func isOperation(_ fields: ClientFields) -> Bool {
    fields.client != nil && fields.hasFunction
      && (fields.type != nil
        || (fields.called != nil || fields.unreadableTime != nil) && fields.outcome != nil)
  }
}
