import TraceEvents
import TraceIO

/// Proposes the rule for the lines of one shape, from their wording and the names of their fields.
struct LineMeaning {
  let line: GuessedLine
  let style: LogStyle
  let phrase: Phrase
  let values: ShapeValues
  let terms: LineTerms
  /// The place of the server that logged the line.
  var server: Int?
  /// The role that the line shows as the server's state, or the place of a word for it.
  let shownRole: Role?
  private let roleWord: Int?

  var event: EventName?
  var settings: [Setting] = []
  /// The use of each value, by its place.
  private var slots: [Int: LineRule.Slot] = [:]

  var fields: RecordFields { line.fields }

  init(_ line: GuessedLine, style: LogStyle) {
    self.line = line
    self.style = style
    phrase = Phrase(line.wording)
    server = style.server(in: line, phrase)
    let tag = server.map { StateTag(line.wording, server: $0) }
    let taggedTerm = tag?.role != nil || style.tagsTerm ? tag?.number : nil
    values = ShapeValues(line.wording, phrase, ownTerm: taggedTerm, style: style)
    shownRole = line.fields.role ?? tag?.role ?? phrase.labelledRole
    roleWord = tag?.roleWord
    terms = LineTerms(line, phrase, values, server: server, showsRole: shownRole != nil)
    guard style.tagsTerm || line.mayShowStep else { return }
    readStep()
    readState()
    fill(.event(.server), server)
    if style.namesGroups { fill(.event(.group), groupPlace) }
  }

  var groupPlace: Int? { style.tagsGroup ? server.flatMap(line.wording.tag) : fields[.group] ?? values.group }

  /// Nil if the line says nothing about Raft, or not about which group.
  var rule: LineRule? {
    guard let event, !style.namesGroups || has(.event(.group)) else { return nil }
    return LineRule(slots: allSlots, events: [EventRule(name: event, settings: settings)])
  }

  /// The use of each value in order.
  var allSlots: [LineRule.Slot] {
    line.pieces.indices.filter { line.pieces[$0].text == nil }.map { slots[$0] ?? .ignored }
  }

  /// Gives a value to a field, unless either is taken.
  mutating func fill(_ field: MappingField, _ place: Int?) {
    guard let place, slots[place] == nil, !has(field) else { return }
    slots[place] = .field(field)
  }

  func has(_ field: MappingField) -> Bool { slots.values.contains(.field(field)) }

  mutating func set(_ field: MappingField, to value: some BinaryInteger) {
    settings.append(Setting(field: field, source: .constant(UInt64(value))))
  }

  /// Keeps the terms that no field has taken for later lines.
  mutating func mention(_ places: [Int]) {
    for place in places where slots[place] == nil {
      slots[place] = .mention(phrase.isAboutElection ? .election : .term)
    }
  }

  /// Reads what the line shows of the server's state besides its step.
  private mutating func readState() {
    guard ![.roleChanged, .campaignStarted, .leaderObserved, .crash].contains(event) else { return }
    // A program may print a start before it has read its term from disk.
    guard event != .start else { return fill(.ownTerm, fields[.term]) }
    guard !has(.state(.commitIndex, .before)) else { return }
    fill(.ownTerm, terms.own)
    if event != .applied, event != .committed, !phrase.isAboutPreVote { mention(terms.all) }
    if let shownRole { set(.shownRole, to: shownRole.rawValue) } else { fill(.shownRole, roleWord) }
    if event == nil, terms.own != nil {
      fill(.state(.votedFor, .after), fields[.vote])
      fill(.state(.commitIndex, .after), fields[.commitIndex])
      fill(.state(.lastApplied, .after), fields[.appliedIndex])
    }
    if event == nil, !slots.isEmpty || !settings.isEmpty { event = .observed }
  }
}

/// The places of the terms in a line.
struct LineTerms {
  /// The server's current term, if the line says that it is.
  private(set) var own: Int?
  /// Its own term and those of messages.
  private(set) var all: [Int]
  /// Those that are labelled as a message's.
  private(set) var quoted: [Int]

  /// The terms that may be the server's own.
  var unquoted: [Int] { all.filter { !quoted.contains($0) } }

  /// The term of what the line is about, if there is only one besides the server's own.
  var ofSubject: Int? {
    let others = quoted.isEmpty ? all.filter { $0 != own } : quoted
    return others.count == 1 ? others[0] : nil
  }

  init(_ line: GuessedLine, _ phrase: Phrase, _ values: ShapeValues, server: Int?, showsRole: Bool) {
    let pieces = line.wording
    let plain = values.places(of: .term)
    func words(before place: Int) -> Phrase { Phrase(Array(pieces[..<place])) }
    let named = [line.fields[.term], line.fields[.messageTerm]].compactMap { $0 }
    all = values.places(of: .ownTerm, .term, .messageTerm) + named
    quoted = values.places(of: .messageTerm) + named.filter { $0 == line.fields[.messageTerm] }
    // `S1 T3` and `term 3 server 1`.
    let besideServer = plain.first { place in
      guard let server, abs(place - server) == 2, server < pieces.count else { return false }
      return Phrase(text: pieces.text(before: max(place, server))).words.count <= 1
    }
    // `{state Leader, term 1} after request {Term:2}`.
    let withRole = plain.filter {
      showsRole && !words(before: $0).isAboutMessage && !words(before: $0).has(["args"])
    }
    let isStatus = showsRole || pieces.isEmpty || all.count > 1
    own =
      (isStatus ? line.fields[.term] : nil) ?? values.places(of: .ownTerm).first ?? besideServer
      ?? (withRole.count == 1 ? withRole[0] : nil)
  }
}
