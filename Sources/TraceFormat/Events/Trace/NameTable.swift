/// Names and their numbers: equal bytes get equal numbers, counted from 0 in the order of first appearance.
///
/// Looked up by bytes, so that reading an event makes no `String`.
package struct NameTable: Sendable {
  /// All names, concatenated; `ends` has the end offset of each.
  private var bytes: [UInt8] = []
  private var ends: [Int] = []
  /// Open addressing; 0 is free, otherwise the number plus one.
  private var slots: [UInt32] = Array(repeating: 0, count: 64)
  /// By number, the text that is shown in place of a name: the name without its secrets, or a pseudonym.
  var spellings: [UInt32: [UInt8]] = [:]

  package init() {}

  package var count: Int { ends.count }

  /// The number of a name, which is assigned if the name is new.
  package mutating func intern(_ name: Span<UInt8>) -> UInt32 {
    let slot = slot(of: name)
    return slots[slot] == 0 ? insert(name, at: slot) : slots[slot] - 1
  }

  /// Adds a name, which is shown without the secrets in it.
  ///
  /// The masked spelling ends with the name's digest, so that different names still look different.
  mutating func internMasking(_ name: Span<UInt8>) -> UInt32 {
    let number = intern(name)
    if let masked = SecretMask.masking(name: Array(bytes[range(of: number)])) {
      spellings[number] = masked + "#\(PayloadHash(of: name))".utf8
    }
    return number
  }

  /// The number of a name; nil if it was never seen.
  func number(of name: Span<UInt8>) -> UInt32? {
    let slot = slot(of: name)
    return slots[slot] == 0 ? nil : slots[slot] - 1
  }

  /// The slot that holds a name's number, or the free one where it would go.
  private func slot(of name: Span<UInt8>) -> Int {
    var slot = Int(truncatingIfNeeded: PayloadHash(of: name).rawValue) & (slots.count - 1)
    while slots[slot] != 0, !isEqual(slots[slot] - 1, name) { slot = (slot + 1) & (slots.count - 1) }
    return slot
  }

  package mutating func intern(_ name: String) -> UInt32 {
    let utf8 = Array(name.utf8)
    return intern(utf8.span)
  }

  /// Adds a second number for an existing name; `intern` keeps returning the first.
  package mutating func addAgain(_ number: UInt32) -> UInt32 {
    bytes += Array(bytes[range(of: number)])
    spellings[UInt32(ends.count)] = spellings[number]
    ends.append(bytes.count)
    if ends.count * 2 > slots.count { grow() }
    return UInt32(ends.count - 1)
  }

  /// The name of a number that this table gave, as it is shown.
  package subscript(number: UInt32) -> String {
    withBytes(of: number) { String(decoding: $0, as: UTF8.self) }
  }

  /// The name as the input has it.
  func original(_ number: UInt32) -> String { String(decoding: bytes[range(of: number)], as: UTF8.self) }

  /// The bytes of a name, for writers.
  package func withBytes<Result>(of number: UInt32, _ body: (ArraySlice<UInt8>) -> Result) -> Result {
    if !spellings.isEmpty, let spelling = spellings[number] { return body(spelling[...]) }
    return body(bytes[range(of: number)])
  }

  private func range(of number: UInt32) -> Range<Int> {
    let i = Int(number)
    return (i == 0 ? 0 : ends[i - 1])..<ends[i]
  }

  private func isEqual(_ number: UInt32, _ name: Span<UInt8>) -> Bool {
    let range = range(of: number)
    guard range.count == name.count else { return false }
    for i in name.indices where bytes[range.lowerBound + i] != name[i] { return false }
    return true
  }

  private mutating func insert(_ name: Span<UInt8>, at slot: Int) -> UInt32 {
    for i in name.indices { bytes.append(name[i]) }
    ends.append(bytes.count)
    slots[slot] = UInt32(ends.count)
    if ends.count * 2 > slots.count { grow() }
    return UInt32(ends.count - 1)
  }

  private mutating func grow() {
    slots = Array(repeating: 0, count: slots.count * 2)
    for number in ends.indices {
      let hash = PayloadHash(of: bytes.span.extracting(range(of: UInt32(number))))
      var slot = Int(truncatingIfNeeded: hash.rawValue) & (slots.count - 1)
      while slots[slot] != 0 { slot = (slot + 1) & (slots.count - 1) }
      slots[slot] = UInt32(number + 1)
    }
  }
}
