import TraceEvents
import TraceIO
import TraceReading

/// How unlikely a field is to hold the part of a state that its name suggests; the lowest distance is read.
///
/// Distances are only compared among the fields of one meaning in one record. A name that the user states has
/// the distance 0, so that no other name outranks it.
enum FieldDistance {
  private static let perLevel = 2
  private static let vagueName = 100
  /// For a name whose first meaning is another one, such as a peer's for the server's.
  private static let borrowedName = 1
  private static let vagueBorrowedName = 20
  /// The values in a span of Rust's `tracing` may be older than the line.
  private static let inSpan = 50
  private static let unknownRole = 1000
  /// A field within the object names the list better than the object's own key does.
  private static let wrappedLog = 500

  /// The part that is due to the field's name and its place in the record.
  static func ofName(_ sense: Lexicon.Sense, depth: Int, isInSpan: Bool) -> Int {
    var distance = 0
    if !sense.isStated {
      distance += perLevel * depth
      if sense.isVague { distance += vagueName + sense.rank % 100 }
    }
    let isBorrowed = sense.meaning == .snapshotIndex || sense.meaning == .peer
    if isBorrowed { distance += sense.isVague ? vagueBorrowedName : borrowedName }
    if isInSpan { distance += inSpan }
    return distance
  }

  /// The part that is due to the field's value; nil if it cannot be such a field.
  static func ofValue(_ field: StateRecord.Field, _ roles: RoleTexts) -> Int? {
    switch field.meaning {
    case .log: ofLog(field.value)
    case .role: ofRole(field.value, roles)
    default: hasFittingValue(field) ? 0 : nil
    }
  }

  private static func ofLog(_ value: PrintedValue) -> Int? {
    if value.bytes.first?.is("[") == true { return 0 }
    guard let list = PrintedList(value) else { return nil }
    let isWrapped = !list.isMap && value.unquoted.unwrapped.members != nil
    return isWrapped ? wrappedLog : 0
  }

  private static func ofRole(_ value: PrintedValue, _ roles: RoleTexts) -> Int? {
    let meaning = roles[value]
    if meaning.role != nil || meaning.isDown { return 0 }
    return value.brackets == nil ? unknownRole : nil
  }

  private static func hasFittingValue(_ field: StateRecord.Field) -> Bool {
    let value = field.value
    // A program that counts from 0 begins at -1, and none begins lower.
    let isInRange = field.number.isKnownAbove(-2)
    switch field.meaning {
    case .server, .group: return value.serverName != nil
    case .isLeader: return value.boolean != nil
    case .vote: return value.serverName != nil || value.showsNoVote
    case .event, .time: return value.brackets == nil
    case .term: return isInRange
    case .commitIndex: return isInRange || value.isNothing
    default: return field.number != nil || value.isNothing
    }
  }
}

extension PrintedValue {
  fileprivate var showsNoVote: Bool { isNothing || held.isNothing || isNullPointer }

  /// Whether it is Go's `(*int)(nil)` or C's `(null)`.
  private var isNullPointer: Bool {
    bytes.suffix(5).elementsEqual("(nil)".utf8) || bytes.elementsEqual("(null)".utf8)
  }
}
