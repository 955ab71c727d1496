import SafetyRules
import TraceEvents

/// A log of up to three entries, each of which is only its term.
///
/// The search uses plain integers throughout, because tests are compiled without optimization.
struct PackedLog {
  static let capacity = 3
  static let bitWidth = 3 * capacity

  private static let knownLogs = (0..<1 << bitWidth).map { bits in
    let log = PackedLog(bits: bits)
    return KnownLog(terms: (0..<log.count).map { log.position(at: $0 + 1).term })
  }

  /// One octal digit for each entry: 0o31 is an entry of term 1, followed by one of term 3.
  private(set) var bits = 0

  var count: Int { (Int.bitWidth - bits.leadingZeroBitCount + 2) / 3 }
  var known: KnownLog { Self.knownLogs[bits] }

  func term(at index: Int) -> Int { bits &>> (3 * (index - 1)) & 0o7 }

  func position(at index: Int) -> LogPosition {
    LogPosition(term: Term(number: term(at: index)), index: LogIndex(UInt64(index)))
  }

  func appending(_ term: Int) -> PackedLog { PackedLog(bits: bits | term &<< (3 * count)) }
  func prefix(_ length: Int) -> PackedLog { PackedLog(bits: bits & (1 &<< (3 * length) - 1)) }
  func starts(with other: PackedLog) -> Bool { prefix(other.count).bits == other.bits }

  /// The highest index at which both logs have an entry of the same term; 0 for none.
  func lastIndex(sharedWith other: PackedLog) -> Int {
    var index = count
    while index > 0, term(at: index) != other.term(at: index) { index -= 1 }
    return index
  }
}

extension Term {
  init(number: Int) { self.init(UInt64(number)) }
}
