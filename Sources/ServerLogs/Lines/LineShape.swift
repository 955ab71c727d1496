/// How the lines of a log are laid out: where the message stands, and what else a line tells.
struct LineShape: Sendable {
  enum Layout: Sendable, BitwiseCopyable {
    /// One JSON object a line, a key of which has the message.
    case json
    /// Pairs `key=value`, one of which has the message.
    case logfmt
    /// A template with holes, one of them `{message}`.
    case text
  }

  let layout: Layout
  /// The slot of the key with the message; 0 in text.
  let messageSlot: Int
  /// The template of text; empty elsewhere.
  let prefix: Template
  /// What keys tell of any line, as its time, where a line has them.
  let keys: [KeyTemplate]
  /// Those of the keys that tell whose line it is, whatever it says.
  let serverKeys: [KeyTemplate]
  /// Whether any line tells which process printed it.
  let tellsLife: Bool
  /// Whether the format has a placeholder for the time.
  let hasTime: Bool
  /// Whether the message is the last part of a line.
  let endsWithMessage: Bool
  /// Whether `key=value` pairs are the last part of a line.
  let endsWithPairs: Bool
  /// Whether a line of the shape is its message, with nothing before or after it.
  let isBare: Bool

  init(layout: Layout, messageSlot: Int = 0, prefix: Template = Template(), keys: [KeyTemplate]) {
    self.layout = layout
    self.messageSlot = messageSlot
    self.prefix = prefix
    self.keys = keys
    serverKeys = keys.filter { key in key.template.holes.contains { $0.target == .field(.event(.server)) } }
    tellsLife = (keys.flatMap(\.template.holes) + prefix.holes).contains {
      $0.target == .life(isOfGroup: false)
    }
    hasTime = (keys.flatMap(\.template.holes) + prefix.holes).contains { $0.target == .field(.time) }
    let last = prefix.parts.last?.isHole == true ? prefix.holes.last?.target : nil
    endsWithMessage = last == .message || last == .line
    endsWithPairs = last == .pairs
    isBare = layout == .text && prefix.parts.count == 1
  }

  /// Whether a line of the shape may be one of any program, as the last words of a runtime.
  var isOfAnyProgram: Bool { prefix.holes.contains { $0.target == .line } }

  /// The bytes that a line of the shape can begin with.
  var openings: ByteSet {
    switch layout {
    case .json: return ByteSet(UInt8(ascii: "{"))
    case .logfmt: return ByteSet(0x41...0x5a, 0x61...0x7a)
    case .text: return isBare ? ByteSet() : prefix.openings
    }
  }

  /// The holes of what any line of the shape tells.
  var holes: [Template.Hole] { keys.flatMap(\.template.holes) + prefix.holes }
}

/// What a key of a line must hold, and what its holes fill.
///
/// A class, so that using one for a line does not retain each of its template's arrays.
final class KeyTemplate: Sendable {
  /// The slot of the key in `LineValues`.
  let slot: Int
  let template: Template

  init(slot: Int, template: Template) { (self.slot, self.template) = (slot, template) }
}
