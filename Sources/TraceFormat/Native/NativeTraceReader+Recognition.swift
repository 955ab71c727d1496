extension NativeTraceReader {
  /// Whether a file's first bytes, which may end anywhere, are a header of any version or an event with a known name.
  public static func recognizes(_ prefix: Span<UInt8>) -> Bool {
    text(of: "format", prefix) == "\(NativeHeader.format)"
      || text(of: "event", prefix).flatMap(EventName.init) != nil
  }

  /// The string under a key of the first line, if any.
  static func text(of key: StaticString, _ prefix: Span<UInt8>) -> String? {
    do throws(ReadingError) {
      guard var scanner = try NativeHeader.value(of: key, prefix) else { return nil }
      return try scanner.string(prefix).text(in: prefix)
    } catch {
      return nil
    }
  }
}
