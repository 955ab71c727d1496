/// The values that two prints of a command share, and those in which they differ.
///
/// A name that only one of them shows is no difference, and neither is a missing default value. `PartMatcher` pairs the values.
/// A comparison knows only these two prints; `PrintingHabits` knows what the other entries show.
struct CommandComparison {
  /// The field or the position of a value, with its kind.
  struct Slot: Hashable {
    let name: String
    let kind: CommandPart.Kind

    init(_ part: CommandPart, beside other: CommandPart? = nil) {
      name = part.key ?? other?.key ?? "#\(min(part.place, other?.place ?? .max))"
      kind = part.kind
    }
  }

  struct Difference {
    enum Relation {
      /// The values certainly stand for the same part of the command.
      case aligned
      /// They are what is left when the others are matched.
      case leftOver
      /// One field has two structures, such as a date and its text, or an equal value may have taken a part's partner.
      case uncertain
      /// They differ only in letter case, or in the ending of a type.
      case respelled
      /// A list in a field has the same values in another order, as a set may.
      case reordered
    }

    let part: CommandPart
    /// Nil if the other print lacks the value.
    let other: CommandPart?
    let relation: Relation

    var parts: [CommandPart] { [part] + other.asList }
    var slots: [Slot] { [Slot(part, beside: other)] + other.map { Slot($0, beside: part) }.asList }
    var values: Set<String> { Set(parts.map(\.text)) }
    var lacksValue: Bool { other == nil }
    var isAligned: Bool { relation == .aligned }
    var isOfOneKind: Bool { part.kind == other?.kind }
    /// Whether one part of the command certainly has two values of one kind.
    var isOtherValue: Bool { isAligned && isOfOneKind }
  }

  let shared: [(slot: Slot, text: String)]
  /// The names that are shared in two spellings, such as `Put` and `PUT`.
  let respellings: [(slot: Slot, texts: [String])]
  let differences: [Difference]
  private(set) var edit: TextEdit?
  /// The shape of one print, if the other may be its hash.
  private(set) var digestedShape: String?
  let prints: [CommandParts]
  let outlines: Set<String>
  /// Whether the prints have the same brackets and keys.
  let hasOneNotation: Bool
  /// Whether they also have as many values, so that these are compared in order.
  let hasOneLayout: Bool
  /// Whether a print leaves something out.
  let isElided: Bool
  /// Whether the prints have a value in common.
  let sharesValue: Bool

  /// Compares the readings of the two that fit best; the first reading of each is its text as printed.
  init(_ first: [CommandParts], _ second: [CommandParts]) {
    self = Self.closest(first, second)
    if hasOneNotation, !isElided {
      edit = TextEdit(prints[0], prints[1], haveSameValues: differences.isEmpty)
    }
    let differsEntirely = !sharesValue && !differences.isEmpty
    if differsEntirely, first[0].mayBeDigest != second[0].mayBeDigest {
      digestedShape = first[0].mayBeDigest ? second[0].shape : first[0].shape
    }
  }

  private init(_ a: CommandParts, _ b: CommandParts) {
    prints = [a, b]
    outlines = [a.outline, b.outline]
    hasOneNotation = a.outline == b.outline && a.brackets == b.brackets && a.keys == b.keys
    hasOneLayout = hasOneNotation && a.parts.elementsEqual(b.parts, by: Self.haveOneRole)
    var matcher = PartMatcher(a, b)
    if hasOneLayout { matcher.matchInOrder() } else { matcher.matchAcrossLayouts() }
    shared = matcher.shared
    respellings = matcher.respellings
    differences = matcher.differences
    isElided = matcher.isElided
    sharesValue = matcher.sharesValue
  }

  var hasOneOutline: Bool { outlines.count == 1 }

  /// Of equally close readings, the earliest wins.
  private static func closest(_ first: [CommandParts], _ second: [CommandParts]) -> CommandComparison {
    var best = CommandComparison(first[0], second[0])
    for (i, a) in first.enumerated() {
      for (j, b) in second.enumerated() where i + j > 0 && best.distance > 0 {
        let candidate = CommandComparison(a, b)
        if candidate.distance < best.distance { best = candidate }
      }
    }
    return best
  }

  private var distance: Int { differences.reduce(0) { $0 + ($1.isOfOneKind ? 2 : 3) } }

  /// Whether two parts are in one field, and are both types or both values.
  private static func haveOneRole(_ a: CommandPart, _ b: CommandPart) -> Bool {
    a.key == b.key && (a.kind == .type) == (b.kind == .type)
  }
}
