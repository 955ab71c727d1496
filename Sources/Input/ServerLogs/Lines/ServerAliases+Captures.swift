import TraceEvents
import TraceIO

/// Converts captured text to values.
extension ServerAliases {
  /// Encodes a capture as a value of `kind`; nil if it names no known server and the kind cannot express that.
  func value(of capture: Capture, as kind: FieldKind, _ type: PlaceholderType, in text: Span<UInt8>)
    -> UInt64?
  {
    switch kind {
    case .time:
      if capture.isLocalTime { symbols.hasLocalTimes = true }
      guard capture.dependsOnCalendar, let time = Timestamp.read(text.extracting(capture.range)) else {
        return capture.number
      }
      return UInt64(bitPattern: symbols.calendar.nanoseconds(of: time))
    case .number, .duration, .boolean, .role, .messageType, .action, .outcome, .trouble, .servers:
      return capture.number
    case .server: return server(of: capture, type, in: text).map { UInt64($0.rawValue) }
    case .serverOrNobody:
      if let server = server(of: capture, type, in: text) { return UInt64(server.rawValue) }
      return text.extracting(capture.range).isUnknown ? nil : FieldKind.nobody
    case .group:
      let name = text.extracting(content(of: capture, type))
      return UInt64(symbols.group(name.extracting(name.rangeOfGroup)).rawValue)
    case .name: return UInt64(symbols.name(text.extracting(content(of: capture, type))).rawValue)
    case .detail:
      return symbols.detail(text.extracting(content(of: capture, type))).map { UInt64($0.rawValue) }
    case .digest:
      let command = text.extracting(content(of: capture, type))
      symbols.printedCommands.keep(command)
      if Redaction.isActive { Redaction.learn(command: PrintedValue(command.copied[...])) }
      return symbols.payloadTexts.digest(command: command).rawValue
    }
  }

  func servers(of capture: Capture, _ type: PlaceholderType, in text: Span<UInt8>) -> [ServerID] {
    var servers: [ServerID] = []
    var position = capture.start
    while position < capture.end {
      let end = text.endOfElement(type.element, from: position)
      servers.append(server(type.element, text.extracting(position..<end)))
      position = text.endOfSeparator(from: end)
    }
    return servers
  }

  /// The number of a captured name, for `declare`; nil if it names no known server.
  func number(of capture: Capture, _ type: PlaceholderType, in text: Span<UInt8>) -> Int? {
    let name = text.extracting(content(of: capture, type))
    guard !name.isNobody, !name.isZero, !name.isUnknown else { return nil }
    if type.element == .hex { return number(of: name.plainHexadecimal.span) }
    if type.element == .decimalAsHex { return number(of: name.decimalAsHexadecimal.span) }
    return number(of: name)
  }

  /// The server that a capture names; nil where it says that there is none, or that it is unknown.
  private func server(of capture: Capture, _ type: PlaceholderType, in text: Span<UInt8>) -> ServerID? {
    let name = text.extracting(content(of: capture, type))
    if name.isNobody || name.isUnknown || (type.mayBeNobody && name.isZero) { return nil }
    return server(type.element, name)
  }

  private func server(_ element: PlaceholderType.Element, _ name: Span<UInt8>) -> ServerID {
    switch element {
    case .hex:
      if name.isPlainHexadecimal { return server(name) }
      let digits = name.plainHexadecimal
      return server(digits.span)
    case .decimalAsHex:
      let digits = name.decimalAsHexadecimal
      return server(digits.span)
    case .int, .word, .quoted, .text, .rest, .date, .seconds, .milliseconds, .microseconds, .nanoseconds,
      .duration, .table:
      return server(name)
    }
  }

  /// The range of a capture without its quotation marks.
  private func content(of capture: Capture, _ type: PlaceholderType) -> Range<Int> {
    type.element == .quoted ? capture.start + 1..<capture.end - 1 : capture.range
  }
}
