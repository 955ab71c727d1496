package import MappingSyntax
import TraceEvents
package import TraceIO
import TraceReading

/// What a user says that a line means: `leader=S{server} won term {term}`.
///
/// What the pattern has no slot for comes from the line's fields.
package struct LinePattern: Sendable {
  package enum Kind: String, CaseIterable {
    case leader, candidate, follower, vote, append, truncate, commit, apply, start, crash, term, state
    case voteRequest = "vote-request"
    case voteReply = "vote-reply"
    case appendRequest = "append-request"
    case appendReply = "append-reply"
    /// Only supplies the slots that the other patterns lack.
    case any
  }

  private static let slotMeanings: [FieldMeaning] = [
    .server, .term, .peer, .index, .command, .role, .vote, .log, .commitIndex, .appliedIndex, .entryTerm,
    .logLength,
    .sender, .receiver, .lastIndex, .lastTerm, .prevIndex, .prevTerm, .leaderCommit, .granted, .success,
    .matchIndex,
  ]
  /// The slots whose opening alone is an error, because it can hardly be text.
  private static let usualSlots = ["server", "term", "peer", "index", "command", "_"]
  private static let lengthMaximum = 1000

  /// The option's value, as it was given.
  package let text: String
  /// The slot that its step needs, if lines match the pattern but have no field for it.
  package var missingSlot: String?
  package let kind: Kind
  let template: Template
  let rule: LineRule
  /// The meaning of each placeholder.
  private var meanings: [FieldMeaning?] = []
  /// For a state, the template once for each slot of a term, a role, a vote or a commit index, with any text in that slot.
  private var loosened: [(meaning: FieldMeaning, template: Template)] = []
  /// The pattern, if it is one word, which stands for the whole name of a record.
  private(set) var recordName: String?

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
    template = try parser.template(try Self.part(for: pattern[...], kind, &meanings))
    let slots: [LineRule.Slot] = template.placeholders.map {
      if case .field(let field) = $0.target { .field(field) } else { .ignored }
    }
    rule = LineRule(slots: slots, events: kind.event.asList, isPart: true)
    for meaning in FieldMeaning.essential
    where kind == .state && meaning != .log && meanings.contains(meaning) {
      var others: [FieldMeaning?] = []
      let part = try Self.part(for: pattern[...], kind, loosening: meaning, &others)
      if let template = try? parser.template(part) { loosened.append((meaning, template)) }
    }
    let mayBeAnyText = [.leader, .candidate, .follower, .start, .any].contains(kind)
    if !mayBeAnyText, pattern.allSatisfy({ $0.isWordByte || $0.is("-") }) {
      recordName = pattern.span.decoded
    }
  }

  /// Whether a run may well have no such step, as a run without conflicts has no truncation.
  package var mayBeAbsent: Bool { [.append, .truncate, .crash].contains(kind) || kind.messageType != nil }

  /// The numbers of the placeholders for lists of entries.
  var lists: Set<Int> { Set(meanings.indices.filter { meanings[$0] == .log }) }

  /// The values of the slots; nil if a line does not have the pattern.
  package func values(in text: [UInt8]) -> [(meaning: FieldMeaning, value: PrintedValue)]? {
    template.values(within: text, lists: lists).map(meanings(of:))
  }

  /// The values of a line that has the pattern but for one slot, which holds one value of another form.
  package func valuesWithOneMisfit(in text: [UInt8]) -> [(meaning: FieldMeaning, value: PrintedValue)]? {
    for (loose, template) in loosened {
      guard let values = template.values(within: text, lists: lists).map(meanings(of:)) else { continue }
      let fits = values.allSatisfy { meaning, value in
        if meaning == loose { return (value.split()?.count).mayBeAtMost(1) || value.brackets != nil }
        return meaning != .role || value.printedRole.role != nil || value.number != nil
      }
      if fits { return values }
    }
    return nil
  }

  func meanings(of values: [String]) -> [(meaning: FieldMeaning, value: PrintedValue)] {
    zip(meanings, values).compactMap { meaning, value in meaning.map { ($0, PrintedValue(text: value)) } }
  }

  /// Renames the slots, and doubles each brace that opens none.
  private static func part(
    for pattern: ArraySlice<UInt8>, _ kind: Kind, loosening loose: FieldMeaning? = nil,
    _ meanings: inout [FieldMeaning?]
  ) throws(MappingFault) -> String {
    var part: [UInt8] = []
    var rest = pattern
    while let byte = rest.popFirst() {
      part.append(byte)
      guard byte.is("{") else { continue }
      let name = String(decoding: rest.prefix(while: \.isWordByte), as: UTF8.self)
      let next = rest.dropFirst(name.utf8.count).first ?? 0x20
      let isSlot =
        next.is("}") ? name.first?.isNumber == false : usualSlots.contains(name) && !next.isOne(of: ":=")
      guard isSlot else {
        part.append(byte)
        continue
      }
      let meaning = name == "entries" ? .log : slotMeanings.first { $0.optionName == name }
      guard next.is("}"), name == "_" || meaning != nil && !meanings.contains(meaning) else {
        let names = slotMeanings.map { "{\($0.optionName)}" }.joined(separator: ", ")
        throw MappingFault(
          found: "{\(name)\(next.is("}") ? "}" : "")", expected: "\(names) at most once each, or {_}")
      }
      meanings.append(meaning)
      part += (meaning.flatMap { $0 == loose ? nil : kind.placeholder(for: $0) } ?? "_").utf8
      rest = rest.dropFirst(name.utf8.count)
    }
    return String(decoding: part, as: UTF8.self)
  }
}

extension LinePattern.Kind {
  var messageType: MessageType? {
    switch self {
    case .voteRequest: .requestVoteRequest
    case .voteReply: .requestVoteResponse
    case .appendRequest: .appendEntriesRequest
    case .appendReply: .appendEntriesResponse
    default: nil
    }
  }

  /// The field of a mapping for a slot; `FieldSteps` decides about those that are `_`.
  fileprivate func placeholder(for slot: FieldMeaning) -> String {
    let showsOwnTerm = [.leader, .candidate, .follower, .start, .term, .any].contains(self)
    switch (slot, self) {
    case (.server, _): return "server"
    case (.term, .vote): return "term"
    case (.term, _) where showsOwnTerm: return "currentTerm"
    case (.peer, .vote): return "candidate"
    case (.index, .commit), (.index, .apply): return "index"
    case (.command, .apply): return "payload:text"
    case (.command, _), (.log, _): return "_"
    default: return slot.isNumeric ? "_:int" : "_:word"
    }
  }

  var event: EventRule? {
    if self == .leader || self == .follower {
      let role = UInt64((self == .leader ? Role.leader : .follower).rawValue)
      return EventRule(name: .roleChanged, settings: [Setting(field: .event(.role), source: .constant(role))])
    }
    let names: [Self: EventName] = [
      .candidate: .campaignStarted, .vote: .voteGranted, .append: .entriesAppended, .truncate: .logTruncated,
      .commit: .committed, .apply: .applied, .start: .start, .crash: .crash, .term: .observed,
      .state: .observed,
    ]
    return (messageType == nil ? names[self] : .messageSent).map { EventRule(name: $0, settings: []) }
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
    if name == .crash { kinds.insert(.crash) }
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
  package static let statesName = "states"

  /// The format of logs with stated lines.
  ///
  /// - Parameter guessesOthers: whether the other kinds of line are guessed; if not, no verdict rests on a guess.
  package convenience init(stating patterns: [LinePattern], guessesOthers: Bool) {
    let readsStates = patterns.contains { $0.kind == .state }
    var parts = MappingParts(
      name: readsStates ? Self.statesName : guessesOthers ? LogGuess.format.name : Self.statedLinesName,
      title: "lines that --line describes")
    parts.dialect.isGuess = guessesOthers
    if !guessesOthers { parts.dialect.defaults = .ofPrints }
    parts.readsStates = readsStates
    parts.add(patterns)
    self.init(parts, isFromKnownSystem: false)
  }
}

extension MappingParts {
  mutating func add(_ patterns: [LinePattern]) {
    linePatterns += patterns
    partRules += patterns.map { PartRule(template: $0.template, rule: $0.rule, pattern: $0) }
  }
}

extension [LinePattern] {
  /// The first pattern that cannot be used beside one for states, which show their steps themselves.
  package var misfitBesideStates: LinePattern? {
    contains { $0.kind == .state } ? first { ![.state, .start, .crash, .any].contains($0.kind) } : nil
  }
}
