import TraceEvents
import TraceIO

/// The fixed words of a mapping's election rules, by which such a line is recognized even if it cannot be read.
struct ElectionPhrases {
  /// Shorter texts also occur in unrelated lines.
  private static let lengthMinimum = 12
  private static let words = ["leader", "candidate", "vot", "elect"].map { Array($0.utf8) }

  private let search: KeywordSearch
  private let votePhrases: [[UInt8]]
  /// Those whose message alone shows the vote; the fields of another rule may show a pre-vote or a refusal.
  private let plainVotePhrases: [[UInt8]]
  /// The templates of the election rules that read nothing but the message.
  private let templates: [Template]

  init(_ mapping: LogMapping) {
    search = KeywordSearch(Self.phrases(of: mapping.patterns, mapping.rules))
    let votes = mapping.patterns.filter { mapping.rules[$0.rule].events.contains { $0.name == .voteGranted } }
    votePhrases = Self.phrases(of: votes, mapping.rules).map(Array.init)
    let plainVotes = votes.filter { mapping.rules[$0.rule].keys.isEmpty }
    plainVotePhrases = Self.phrases(of: plainVotes, mapping.rules).map(Array.init)
    templates = mapping.patterns.filter {
      mapping.rules[$0.rule].isAboutElection && mapping.rules[$0.rule].keys.isEmpty
    }.map(\.template)
  }

  /// The longest fixed text with an election word from each election rule.
  static func phrases(of patterns: [MappingPattern], _ rules: [MappingRule]) -> [ArraySlice<UInt8>] {
    var phrases: [ArraySlice<UInt8>] = []
    for pattern in patterns where rules[pattern.rule].isAboutElection {
      let texts = pattern.template.parts.map { Array(pattern.template.literal($0)) }.filter { text in
        guard text.count >= Self.lengthMinimum else { return false }
        let lowercase = text.map { $0 &- UInt8(ascii: "A") < 26 ? $0 | 0x20 : $0 }
        return Self.words.contains { word in lowercase.indices.contains { lowercase.span.has(word, at: $0) } }
      }
      guard let longest = texts.max(by: { $0.count < $1.count }) else { continue }
      let phrase = longest.drop { $0 == UInt8(ascii: " ") }
      if phrase.count >= KeywordSearch.lengthMinimum, !phrases.contains(phrase) { phrases.append(phrase) }
    }
    return phrases
  }

  func occur(in line: Span<UInt8>) -> Bool { search.occurs(in: line) }

  /// Whether a message has the words of a granted vote, as a port of the library may log it.
  func resemblesVote(_ message: Span<UInt8>) -> Bool {
    occur(in: message) && votePhrases.contains { message.contains(phrase: $0) }
      && !Phrase(text: message.decoded).has(Vocabulary.refusals)
  }

  /// Whether a message that resembles a vote needs no further field to be one.
  func showsVote(_ message: Span<UInt8>) -> Bool {
    plainVotePhrases.contains { message.contains(phrase: $0) }
  }

  /// Whether a message is that of an election rule, followed by unknown text.
  func isExtended(_ message: Span<UInt8>) -> Bool {
    occur(in: message) && templates.contains { $0.matchesOnlyStart(of: message) }
  }
}

extension MappingRule {
  /// Whether its lines show a vote, a new candidate or leader, or the term of one.
  var isAboutElection: Bool {
    events.contains { $0.name == .voteGranted || $0.name == .roleChanged && !$0.setsFollower }
      || events.contains(where: \.onlySetsTerm)
  }
}

extension EventRule {
  /// Whether the event only supplies a term, as "election won" does for the line that names the leader.
  fileprivate var onlySetsTerm: Bool {
    name == .observed
      && settings.contains { if case .state(.currentTerm, _) = $0.field { true } else { false } }
  }

  fileprivate var setsFollower: Bool {
    settings.contains { setting in
      guard setting.field == .event(.role), case .constant(let role) = setting.source else { return false }
      return role == UInt64(Role.follower.rawValue)
    }
  }
}

extension LogMapping {
  /// Whether a pattern has no fixed words, and only marks all remaining messages as known.
  func discardsAnyMessage(_ pattern: Int) -> Bool {
    patterns[pattern].template.literals.count <= 2
      && patterns[pattern].template.placeholders.last?.target == .ignored
      && rules[patterns[pattern].rule].events.isEmpty
  }
}
