/// A rule that a draft proposes: one shape of messages, and what it may mean.
struct DraftRule {
  let shape: MessageForm
  /// Holes by the place of their value in the shape; all other values are passed over.
  var holes: [Int: String] = [:]
  var event: EventName?
  var settings: [(field: String, value: String)] = []
  /// What has to be answered before the rule may be followed; nil where the words prove what it says.
  var question: String?
  /// Whether a later line names the server that this one is of.
  var ownerFollows = false
  /// Whether it takes all lines of the program, so that it must be the last.
  var takesAnyLine = false
  /// Of a campaign, the number that seems to be its term, as the first such line has it.
  var campaignTerm: String?
  /// What the line may say besides, and what the user writes if it does.
  var hints: [String] = []

  /// How much is known by it; rules that say most come first.
  var weight: Int {
    if takesAnyLine { return 6 }
    return switch event {
    case .start: 0
    // Before the leaders, whose rules may use a variable that it fills.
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
      case .number: line += holes[place] ?? "{_:int}"
      case .list: line += "{_}"
      case .command:
        let type = place + 1 == shape.pieces.count ? "rest" : "text"
        line += holes[place] == nil ? "{_}" : "{payload:\(type)}"
      case .word(let word): line += word.isEmpty ? "{_}" : holes[place] ?? "{_:word}"
      }
      if let value = piece.value { sample.skip(value) }
    }
    if sample.hasHoles { line = HiddenText.joiningHoles(line) }
    guard settings.contains(where: { $0 == ("role", "leader") }) else { return line }
    // A healthy run shows only candidates that become leaders; the one that matters may have been a follower.
    return line.replacing(/([ .:=])(?i:candidate)( ?[-=]+> ?)/) { "\($0.1){_:word}\($0.2)" }
  }

  /// The template as lines are held against it; nil where keys decide too.
  var template: Template? {
    var parser = TemplateParser()
    return keys.isEmpty ? try? parser.template(line, at: .rule) : nil
  }

  /// The templates of other keys.
  var keys: [(key: String, template: String)] {
    shape.keys.enumerated().compactMap { number, key in
      holes[shape.pieces.count + number].map { (key.key, $0) }
    }
  }

  /// Removes what fills a field, and says why.
  mutating func drop(_ field: String, because reason: String) {
    for (place, hole) in holes where hole == "{\(field)}" { holes[place] = nil }
    hints.append(reason)
  }
}
