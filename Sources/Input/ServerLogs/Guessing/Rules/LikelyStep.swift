import TraceEvents
import TraceIO
import TraceReading

/// Ranks a line that was not checked as a new leader, a vote or an applied command, and writes a pattern for it.
///
/// It decides no event: a user who agrees passes the pattern to `--line`.
struct LikelyStep {
  private static let stems: [StepSample.Kind: [String]] = [
    .leader: ["lead", "elected", "won"], .vote: ["vot"], .apply: ["apply", "applie"],
  ]
  private static let denials = Vocabulary.refusals.union([
    "not", "no", "already", "fail", "failed", "lost", "nothing",
  ])

  /// The most characters that an excerpt has before its keyword.
  private static let leadLength = 20

  private let kind: StepSample.Kind
  private let pieces: [MessagePiece]
  private let words: Set<String>
  /// The slot of each place that the pattern names.
  private var slots: [Int: String] = [:]

  /// Nil if the line is unlikely to be of the kind.
  init?(_ kind: StepSample.Kind, _ line: GuessedLine, _ style: LogStyle) {
    self.kind = kind
    pieces = line.pieces
    words = Set(Phrase(text: line.pieces.text).words)
    guard words.contains(where: isKeyword), words.isDisjoint(with: Self.denials) else { return nil }
    assignSlots(LineMeaning(line, style: style))
    let named = Set(slots.values)
    switch kind {
    case .leader: break
    case .vote: guard named.contains("peer"), isAffirmed || !isAboutMessage else { return nil }
    case .apply: guard named.isSuperset(of: ["index", "command"]) else { return nil }
    }
  }

  /// A record that was read as an applied entry, with neither a command nor a term by which to compare it.
  ///
  /// - Parameter termMayBeOfEntry: whether the term beside it is sometimes below its server's.
  init(bareApply line: GuessedLine, _ style: LogStyle, termMayBeOfEntry: Bool) {
    kind = .apply
    pieces = line.pieces
    words = Set(Phrase(text: line.pieces.text).words)
    assignSlots(LineMeaning(line, style: style))
    if termMayBeOfEntry, let term = line.fields[.term] { slots[term] = "entryTerm" }
  }

  func place(of slot: String) -> Int? { slots.first { $0.value == slot }?.key }

  var rank: Int {
    2 * slots.count + (isAffirmed ? 4 : 0) - (isAboutMessage ? 2 : 0) - (words.contains("from") ? 1 : 0)
  }

  /// The line without most of a long prefix, so that its keyword is in view.
  static func excerpt(of line: GuessedLine, _ kind: StepSample.Kind) -> String {
    let text =
      line.fields.isRecord || !line.pieces.contains(.list)
      ? line.pieces.text : String(decoding: line.text, as: UTF8.self)
    let words = SecretMask.masked(text).split(separator: " ")
    let keyword =
      words.indices.dropFirst().first {
        stems[kind, default: []].contains(where: words[$0].lowercased().hasPrefix)
      } ?? 0
    let start = (0..<keyword).first { words[$0..<keyword].joined().count <= leadLength } ?? keyword
    return (start > 0 ? "…" : "") + words[start...].joined(separator: " ")
  }

  private var isAffirmed: Bool {
    !words.isDisjoint(
      with: kind == .vote
        ? Vocabulary.grants.union(["voted", "true"]) : Vocabulary.becomes.union(["elected", "won"]))
  }

  private var isAboutMessage: Bool {
    [Vocabulary.messages, Vocabulary.sends, Vocabulary.receives].contains { !words.isDisjoint(with: $0) }
      || words.contains { $0.hasPrefix("req") || $0.hasPrefix("ask") }
  }

  private func isKeyword(_ word: String) -> Bool {
    Self.stems[kind, default: []].contains(where: word.hasPrefix)
  }

  private mutating func assignSlots(_ meaning: LineMeaning) {
    let places = pieces.indices.filter { pieces[$0].text == nil }
    let guessed = Dictionary(zip(meaning.allSlots, places)) { first, _ in first }
    var free = places.filter { isVariable(pieces[$0]) && !meaning.terms.all.contains($0) }
    func assign(_ slot: String, _ place: Int?) {
      guard let place, slots[place] == nil else { return }
      slots[place] = slot
      free.removeAll { $0 == place }
    }
    assign(
      "server",
      meaning.server ?? free.first { !pieces[$0].isNumber && pieces[$0].value?.contains(".") == false })
    free.removeAll { $0 < slots.keys.min() ?? 0 && !meaning.fields.isRecord }
    switch kind {
    case .leader:
      assign("term", meaning.terms.own ?? meaning.terms.all.first ?? free.first { pieces[$0].isNumber })
    case .vote:
      assign("term", meaning.terms.ofSubject ?? meaning.terms.own)
      assign(
        "peer",
        guessed[.field(.event(.candidate))] ?? meaning.reportedVote
          ?? free.first { $0 < meaning.line.wording.count && meaning.values.mayBeServer($0) })
    case .apply:
      let index = guessed[.field(.event(.index))] ?? free.first { pieces[$0].isNumber || pieces[$0] == .list }
      assign("index", index)
      let counters = meaning.values.places(of: .index, .commitIndex, .appliedIndex, .entryTerm)
      assign(
        "command",
        guessed[.field(.event(.payload))]
          ?? free.last {
            $0 < meaning.line.wording.count && !counters.contains($0)
              && !pieces.isChange(from: index ?? 0, to: $0)
          })
    }
  }

  private func isVariable(_ piece: MessagePiece) -> Bool {
    if case .word(let word) = piece { word.contains(where: \.isNumber) } else { piece.text == nil }
  }

  /// The line from its first slot or keyword to its last.
  var pattern: String {
    let texts = pieces.indices.map { place in
      slots[place].map { "{\($0)}" }
        ?? (isVariable(pieces[place]) ? "{_}" : pieces[place].text ?? pieces[place].value ?? "")
    }
    let keyword = pieces.indices.last { Phrase(text: texts[$0]).words.contains(where: isKeyword) }
    let places = Array(slots.keys) + keyword.asList
    guard var first = places.min(), var last = places.max() else { return texts.joined() }
    if first > 0, pieces[first].text == nil { first -= 1 }
    if last + 1 < pieces.count, pieces[last].text == nil { last += 1 }
    return texts[first...last].joined().split(separator: " ").joined(separator: " ")
  }
}
