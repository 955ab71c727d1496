import TraceEvents
import TraceIO
import TraceReading

/// Remembers what the printed roles mean, because each line repeats one of a few texts.
///
/// The table is bounded (law 5); a text that finds no room is read again each time.
final class RoleTexts {
  typealias Meaning = (role: Role?, isDown: Bool)

  private static let countMaximum = 20_000
  private static let lengthMaximum = 99
  /// The first texts are compared by their bytes, which is faster than hashing them.
  private static let listedCountMaximum = 8

  private var listed: [(bytes: [UInt8], meaning: Meaning)] = []
  private var others: [[UInt8]: Meaning] = [:]

  subscript(value: PrintedValue) -> Meaning {
    let endsInWord = value.bytes.last?.isDigit == false
    guard endsInWord || value.isReference else { return (nil, false) }
    guard value.bytes.count <= Self.lengthMaximum else { return value.printedRole }
    for place in listed.indices where listed[place].bytes.elementsEqual(value.bytes) {
      return listed[place].meaning
    }
    let bytes = Array(value.bytes)
    if let known = others[bytes] { return known }

    let meaning = value.printedRole
    if listed.count < Self.listedCountMaximum {
      listed.append((bytes, meaning))
    } else if others.count < Self.countMaximum {
      others[bytes] = meaning
    }
    return meaning
  }
}
