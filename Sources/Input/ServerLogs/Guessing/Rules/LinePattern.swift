/// What a user says that a line means: `leader=S{server} won term {term}`.
package struct LinePattern: Sendable {
  enum Kind: String, CaseIterable {
    case leader, candidate, follower, vote, commit, apply, start, term
    /// Only supplies the slots that the other patterns lack.
    case any
  }

  private static let slotNames = ["server", "term", "peer", "index", "command", "_"]
  private static let lengthMaximum = 1000

  /// The option's value, as it was given.
  package let text: String
  let kind: Kind
  /// The pattern as the `part` of a mapping's rule.
  let part: String
  let template: Template
  let rule: LineRule

  package init(_ text: String) throws(MappingFault) {
    let name = text.prefix { $0 != "=" }
    guard let kind = Kind(rawValue: String(name)), text.utf8.count <= Self.lengthMaximum,
      case let pattern = LineSplitter.plain(Array(text.utf8.dropFirst(name.utf8.count + 1)).span),
      !pattern.isEmpty
    else {
      let kinds = Kind.allCases.map(\.rawValue).joined(separator: ", ")
      throw MappingFault(
        found: ReadingError.quote(text),
        expected: "KIND=PATTERN in at most \(Self.lengthMaximum) bytes, with one of the kinds \(kinds)")
    }
    var parser = TemplateParser()
    self.text = text
    self.kind = kind
    part = try Self.part(for: pattern[...], kind)
    template = try parser.template(part)
    let slots: [LineRule.Slot] = template.placeholders.map {
      if case .field(let field) = $0.target { .field(field) } else { .ignored }
    }
    rule = LineRule(slots: slots, events: kind.event.asList, isPart: true)
  }

  /// Renames the slots, and doubles each brace that opens none.
  private static func part(for pattern: ArraySlice<UInt8>, _ kind: Kind) throws(MappingFault) -> String {
    var part: [UInt8] = []
    var used: Set<String> = []
    var rest = pattern
    while let byte = rest.popFirst() {
      part.append(byte)
      guard byte.is("{") else { continue }
      let name = String(decoding: rest.prefix(while: \.isWordByte), as: UTF8.self)
      let next = rest.dropFirst(name.utf8.count).first ?? 0x20
      let isSlot =
        next.is("}") ? name.first?.isNumber == false : slotNames.contains(name) && !next.isOne(of: ":=")
      guard isSlot else {
        part.append(byte)
        continue
      }
      guard next.is("}"), slotNames.contains(name), used.insert(name).inserted || name == "_" else {
        throw MappingFault(
          found: "{\(name)\(next.is("}") ? "}" : "")",
          expected: "{server}, {term}, {peer}, {index} and {command} at most once each, or {_}")
      }
      part += kind.placeholder(for: name).utf8
      rest = rest.dropFirst(name.utf8.count)
    }
    if let needed = kind.neededSlot, !used.contains(needed) {
      throw MappingFault(found: "no {\(needed)}", expected: "one in a pattern of the kind \(kind.rawValue)")
    }
    return String(decoding: part, as: UTF8.self)
  }
}

extension LinePattern.Kind {
  fileprivate var neededSlot: String? {
    switch self {
    case .vote: "peer"
    case .commit, .apply: "index"
    case .term: "term"
    default: nil
    }
  }

  fileprivate func placeholder(for slot: String) -> String {
    switch (slot, self) {
    case ("term", .vote): "term"
    // The term in such a line may be that of the entry.
    case ("term", .commit), ("term", .apply): "_:int"
    case ("term", _): "currentTerm"
    case ("peer", _): self == .vote ? "candidate" : "_:word"
    case ("index", _): neededSlot == slot ? slot : "_:int"
    case ("command", _): self == .apply ? "payload:text" : "_"
    default: slot
    }
  }

  fileprivate var event: EventRule? {
    func change(to role: Role) -> EventRule {
      EventRule(
        name: .roleChanged,
        settings: [Setting(field: .event(.role), source: .constant(UInt64(role.rawValue)))])
    }
    let names: [Self: EventName] = [
      .candidate: .campaignStarted, .vote: .voteGranted, .commit: .committed, .apply: .applied,
      .start: .start, .term: .observed,
    ]
    return Role(word: rawValue).flatMap { $0 == .candidate ? nil : change(to: $0) }
      ?? names[self].map { EventRule(name: $0, settings: []) }
  }
}

extension LineRule {
  /// The kinds of step that the rule's lines show or imply.
  var kinds: Set<LinePattern.Kind> {
    var kinds = Set(
      role.flatMap { role in
        [LinePattern.Kind.leader, .candidate, .follower].first { Role(word: $0.rawValue) == role }
      }.asList)
    let type = constant(.message(.type)).map { MessageType.allCases[Int($0)] }
    let name = events.first?.name
    if name == .leaderObserved || type == .appendEntriesRequest { kinds.insert(.leader) }
    if slots.contains(.field(.shownRole)) { kinds.formUnion([.leader, .candidate, .follower]) }
    if name == .voteGranted || type == .requestVoteResponse
      || slots.contains(.field(.state(.votedFor, .after)))
    {
      kinds.insert(.vote)
    }
    if name == .committed { kinds.insert(.commit) }
    if name == .applied { kinds.insert(.apply) }
    if name == .start { kinds.insert(.start) }
    return kinds
  }

  /// The guessed rule once the user has stated some kinds; a line of such a kind keeps only its server and its terms.
  func yielding(to stated: Set<LinePattern.Kind>) -> LineRule? {
    let isReplaced = !kinds.isDisjoint(with: stated)
    if stated.contains(.term), isReplaced || onlyObserves && kinds.isEmpty { return nil }
    guard isReplaced else { return self }
    let kept: [Slot] = [.field(.event(.server)), .field(.event(.group)), .field(.ownTerm)]
    return LineRule(
      slots: slots.map { kept.contains($0) ? $0 : $0.isTerm ? .mention(.term) : .ignored },
      events: [EventRule(name: .observed, settings: [])])
  }
}

extension LogMapping {
  /// The name of the format that reads only stated lines.
  package static let statedLinesName = "lines"

  /// The format of logs with stated lines.
  ///
  /// - Parameter guessesOthers: whether the other kinds of line are guessed; if not, no verdict rests on a guess.
  package convenience init(stating patterns: [LinePattern], guessesOthers: Bool) {
    var parts = MappingParts(
      name: guessesOthers ? LogGuess.format.name : Self.statedLinesName, title: "lines that --line describes")
    parts.dialect.isGuess = guessesOthers
    parts.dialect.isDrafted = !guessesOthers
    parts.linePatterns = patterns
    parts.partRules = patterns.map { PartRule(template: $0.template, rule: $0.rule) }
    self.init(parts, isFromKnownSystem: false)
  }
}
