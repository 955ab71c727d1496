extension CCFTraceReader {
  /// Guesses from the first bytes of an input whether it is such a trace.
  ///
  /// True where one of the lines has the tag, a known function and the server's id.
  public static func recognizes(_ prefix: Span<UInt8>) -> Bool {
    lazy var scanner = CCFLineScanner(symbols: TraceSymbols())
    return prefix.hasLine(withKey: #""function""#) { isTraceLine($0, scanner) }
  }

  private static func isTraceLine(_ bytes: Span<UInt8>, _ scanner: CCFLineScanner) -> Bool {
    guard let line = try? scanner.scan(bytes), let function = line.function else { return false }
    return function != .other && line.state.server != nil
  }
}
