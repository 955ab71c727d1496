import TraceEvents
import TraceIO

/// Converts the times of a client history into numbers that keep their order.
///
/// A bare number may count any unit from any origin, so it is only scaled, by the same factor in the whole file. Digits that do not
/// fit are rounded so that an operation appears longer, which cannot create a violation.
struct ClientClock {
  /// How many digits after the decimal point are kept.
  private var decimals = 0

  /// A clock for whole numbers.
  init() {}

  /// A clock that keeps as many decimals, up to nine, as fit in the 19 digits of an `Int64`.
  init(firstNumber: Int64) {
    decimals = max(0, min(9, 19 - max(10, String(firstNumber.magnitude).count)))
    // Unix seconds fit as nanoseconds. Other numbers keep three fewer decimals, to leave room for growth.
    if !Self.unixSeconds.contains(firstNumber) { decimals = max(0, decimals - 3) }
  }

  private static let unixSeconds: Range<Int64> = 1_000_000_000..<4_000_000_000

  /// The moment that a timestamp or a number stands for; nil if it is neither, or does not determine an order.
  func moment(_ text: Span<UInt8>, roundsUp: Bool) -> ClientFields.Moment? {
    let string = text.decoded
    if decimals == 0, let order = Int64(string) { return ClientFields.Moment(order: order, time: .unknown) }
    guard Double(string) == nil else {
      return number(string, roundsUp: roundsUp).map { ClientFields.Moment(order: $0, time: .unknown) }
    }
    guard let time = Timestamp.read(text), time.end == text.count, time.hasYear, time.hasSeconds,
      !time.isAmbiguous
    else { return nil }
    return ClientFields.Moment(order: time.nanoseconds, time: .known(WallTime(nanoseconds: time.nanoseconds)))
  }

  private func number(_ text: String, roundsUp: Bool) -> Int64? {
    let parts = text.split(omittingEmptySubsequences: false) { $0 == "e" || $0 == "E" }
    guard parts.count <= 2, let exponent = parts.count == 2 ? Int8(parts[1]) : 0 else { return nil }
    let digits = parts[0].split(separator: ".", maxSplits: 1, omittingEmptySubsequences: false)
    let fraction = digits.count == 2 ? digits[1] : ""
    let shift = decimals + Int(exponent) - fraction.count
    guard parts[0].count <= 30, abs(shift) <= 30, let value = Int128(String(digits[0] + fraction)) else {
      return nil
    }
    let power = (0..<abs(shift)).reduce(Int128(1)) { power, _ in power * 10 }
    guard shift < 0 else {
      let (product, overflows) = value.multipliedReportingOverflow(by: power)
      return overflows ? nil : Int64(exactly: product)
    }
    let (quotient, remainder) = value.quotientAndRemainder(dividingBy: power)
    return Int64(exactly: quotient + (roundsUp && remainder > 0 ? 1 : !roundsUp && remainder < 0 ? -1 : 0))
  }
}
