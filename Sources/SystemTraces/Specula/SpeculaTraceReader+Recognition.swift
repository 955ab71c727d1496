extension SpeculaTraceReader {
  /// Guesses from the first bytes of an input whether it is such a trace.
  ///
  /// True where one of the lines has the tag, an event's name, the server's id and the role in hashicorp's words: others write
  /// traces with the same tag.
  public static func recognizes(_ prefix: Span<UInt8>) -> Bool {
    lazy var scanner = SpeculaLineScanner(symbols: TraceSymbols())
    return prefix.hasLine(withKey: #""role""#) { isTraceLine($0, scanner) }
  }

  private static func isTraceLine(_ bytes: Span<UInt8>, _ scanner: SpeculaLineScanner) -> Bool {
    guard let line = try? scanner.scan(bytes), let name = line.name else { return false }
    return name != .other && line.server != nil && line.role.isKnown
  }
}
