/// Parses durations with units: `1h2m3.5s`, `102.3ms`, `45µs`, `4002ms`.
enum DurationText {
  private static let units: [(name: [UInt8], nanoseconds: UInt64)] = [
    (Array("ns".utf8), 1), (Array("us".utf8), 1000), (Array("µs".utf8), 1000), (Array("μs".utf8), 1000),
    (Array("ms".utf8), 1_000_000), (Array("s".utf8), 1_000_000_000), (Array("m".utf8), 60_000_000_000),
    (Array("h".utf8), 3_600_000_000_000),
  ]

  /// The duration in nanoseconds, rounded down.
  static func duration(in text: Span<UInt8>, at start: Int) -> Capture? {
    var capture = Capture(start: start, end: start)
    while let part = part(in: text, at: capture.end) {
      let (sum, overflows) = capture.number.addingReportingOverflow(part.nanoseconds)
      guard !overflows, sum <= UInt64(Int64.max) else { return nil }
      capture.number = sum
      capture.end = part.end
    }
    return capture.end > start ? capture : nil
  }

  private static func part(in text: Span<UInt8>, at start: Int) -> (nanoseconds: UInt64, end: Int)? {
    let endOfWhole = text.endOfDigits(from: start)
    guard endOfWhole > start, endOfWhole - start <= 19 else { return nil }
    var end = endOfWhole
    if end < text.count, text[end] == UInt8(ascii: ".") { end = text.endOfDigits(from: end + 1) }
    guard let unit = units.first(where: { text.has($0.name, at: end) }) else { return nil }
    let whole = digits(text, start..<endOfWhole)
    let (scaled, overflows) = whole.multipliedReportingOverflow(by: unit.nanoseconds)
    guard !overflows, scaled <= UInt64(Int64.max) else { return nil }
    var nanoseconds = scaled
    var scale = unit.nanoseconds
    for i in endOfWhole + 1..<max(end, endOfWhole + 1) {
      scale /= 10
      nanoseconds += UInt64(text[i] - UInt8(ascii: "0")) * scale
    }
    return (nanoseconds, end + unit.name.count)
  }

  private static func digits(_ text: Span<UInt8>, _ range: Range<Int>) -> UInt64 {
    var value: UInt64 = 0
    for i in range { value = value &* 10 &+ UInt64(text[i] - UInt8(ascii: "0")) }
    return value
  }
}
