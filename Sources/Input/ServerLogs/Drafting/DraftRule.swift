/// A proposed rule: one message format and its likely meaning.
struct DraftRule {
  let shape: MessageForm
  /// The placeholders, keyed by the position of their value (see `MessageForm`); other values are ignored.
  var placeholders: [Int: String] = [:]
  var event: EventName?
  var settings: [(field: String, value: String)] = []
  /// The question to answer before the rule is enabled; nil if the wording proves the rule.
  var question: String?
  /// Whether a later line names this line's server.
  var ownerFollows = false
  /// Whether the rule matches every line of the program and must therefore come last.
  var takesAnyLine = false
  /// For an election start, the number in the first such line that appears to be the term.
  var campaignTerm: String?
  /// Comments that suggest further captures to the user.
  var hints: [String] = []

  /// The sort key; the most informative rules have the lowest weight.
  var weight: Int {
    if takesAnyLine { return 6 }
    return switch event {
    case .start: 0
    // Precedes the leader rules, which may use a variable that this rule sets.
    case .campaignStarted: 1
    case .roleChanged: 2
    case .voteGranted, .messageReceived, .leaderObserved: 3
    case .committed, .applied: 4
    default: 5
    }
  }

  /// The template of the message.
  var line: String {
    var line = ""
    var sample = HiddenText(shape.text)
    for (place, piece) in shape.pieces.enumerated() {
      switch piece {
      case .text(let text): line += sample.template(ofNext: text)
      case .number: line += placeholders[place] ?? "{_:int}"
      case .list: line += "{_}"
      case .command:
        let type = place + 1 == shape.pieces.count ? "rest" : "text"
        line += placeholders[place] == nil ? "{_}" : "{payload:\(type)}"
      case .word(let word): line += word.isEmpty ? "{_}" : placeholders[place] ?? "{_:word}"
      }
      if let value = piece.value { sample.skip(value) }
    }
    if sample.hasPlaceholders { line = HiddenText.joiningPlaceholders(line) }
    guard settings.contains(where: { $0 == ("role", "leader") }) else { return line }
    // A healthy run shows only candidates becoming leader, but a faulty server may become leader from another role.
    return line.replacing(/([ .:=])(?i:candidate)( ?[-=]+> ?)/) { "\($0.1){_:word}\($0.2)" }
  }

  /// The parsed template; nil if the rule also matches on keys.
  var template: Template? {
    var parser = TemplateParser()
    return keys.isEmpty ? try? parser.template(line, at: .rule) : nil
  }

  /// The templates for keys other than the message.
  var keys: [(key: String, template: String)] {
    shape.keys.enumerated().compactMap { number, key in
      placeholders[shape.pieces.count + number].map { (key.key, $0) }
    }
  }

  /// Removes a field's placeholder and adds the reason as a hint.
  mutating func drop(_ field: String, because reason: String) {
    for (place, placeholder) in placeholders where placeholder == "{\(field)}" { placeholders[place] = nil }
    hints.append(reason)
  }
}
