import TraceEvents
import TraceIO

/// Derives a `LogStyle` from samples of all logs of an input.
struct StyleSurvey {
  private final class Shape {
    let phrase: Phrase
    let mentions: [ServerMention]
    /// The places of the mentions that a verb follows.
    let subjects: [Int]
    let statement: RaftStatement?
    /// Whether only the server itself would log this.
    let isFirstPerson: Bool
    let hasGroup: Bool
    let dump: RequestDump?
    /// The place of the term in a line about a new leader.
    let statedTerm: Int?
    /// The places of two numbers that are labelled `t` and `term`.
    let rivalTerms: (short: Int, long: Int)?

    init(_ line: GuessedLine) {
      let phrase = Phrase(line.wording)
      let values = ShapeValues(line.wording, phrase)
      self.phrase = phrase
      mentions = ServerMention.all(in: line, phrase)
      subjects = mentions.map(\.place).filter { ServerMention.isSubject($0, in: phrase) }
      statement = RaftStatement(phrase)
      dump = RequestDump(line.wording)
      isFirstPerson =
        statement?.isFirstPerson(phrase) == true || (line.fields.role ?? phrase.labelledRole) != nil
      hasGroup = (line.fields[.group] ?? values.group) != nil
      let terms = values.places(of: .term, .ownTerm)
      var leads = phrase.labelledRole == .leader && !phrase.isAboutMessage
      if case .takesRole(.leader, _)? = statement { leads = true }
      statedTerm = leads && terms.count == 1 ? terms[0] : nil
      let short = terms.first.flatMap { phrase.word(before: $0) == "t" ? $0 : nil }
      rivalTerms = short.flatMap { short in
        terms.last { phrase.word(before: $0) == "term" }.map { (short, $0) }
      }
    }
  }

  private struct Line {
    let pieces: [MessagePiece]
    let shape: Shape
    let log: Int
    /// Counts the logs and the tests in them, because the terms of each begin again.
    let cluster: Int

    subscript(place: Int) -> String { pieces[place].value ?? "" }

    func server(_ style: LogStyle) -> Int? { shape.mentions.first { style.forms.contains($0.form) }?.place }
  }

  private var lines: [Line] = []
  /// Whether a collector names several pods or hosts in one log.
  private let hasSources: Bool

  init(_ samples: [LogSample]) {
    hasSources = samples.contains(where: \.hasSeveralSources)
    var shapes: [String: Shape] = [:]
    var cluster = 0
    for (log, sample) in samples.enumerated() {
      for test in sample.clusters {
        cluster += 1
        for line in test where line.mayShowStep {
          let name = line.pieces.shape
          let shape = shapes[name] ?? Shape(line)
          shapes[name] = shape
          lines.append(Line(pieces: line.pieces, shape: shape, log: log, cluster: cluster))
        }
      }
    }
  }

  var style: LogStyle {
    var style = LogStyle()
    style.forms.formUnion(unlabelledForms)
    style.prefix = Self.commonestPrefix(
      of: lines.flatMap { $0.pieces.compactMap(\.value) }, own: ownNames(style))
    let names = Set(ownNames(style)).compactMap(ServerName.init)
    style.hasQualifiedNames = !names.isEmpty && !names.contains(where: \.isOnlyLabel)
    style.tagsTerm = tagsTerm(style)
    let elections = lines.filter(\.shape.isFirstPerson)
    style.dumpsRequests = dumpsRequests(style)
    style.tagsGroup = tagsGroup(in: elections, style)
    style.namesGroups = style.tagsGroup || elections.count(where: \.shape.hasGroup) * 3 > elections.count * 2
    let differences = lines.compactMap { line in line.shape.rivalTerms.map { line[$0.short] != line[$0.long] }
    }
    style.countsTime = differences.count(where: { $0 }) * 2 > differences.count
    let preVotes = distinctShapes.filter(\.phrase.isAboutPreVote)
    style.hidesPreVotes = !preVotes.isEmpty && !preVotes.contains { $0.phrase.has(Vocabulary.grants) }
    style.announcesLeaders = elections.contains {
      if case .takesRole(.leader, _)? = $0.shape.statement { true } else { false }
    }
    return style
  }

  private var distinctShapes: [Shape] {
    var seen: Set<ObjectIdentifier> = []
    return lines.map(\.shape).filter { seen.insert(ObjectIdentifier($0)).inserted }
  }

  private func ownNames(_ style: LogStyle) -> [String] {
    lines.compactMap { line in line.server(style).map { line[$0] } }
  }

  /// What the values of one form do in the samples.
  private struct Usage {
    var columns: [Int: Column] = [:]
    var shapesOfValues: [String: Set<ObjectIdentifier>] = [:]
    var isSubject = false
    /// Whether it is the only hint at the server in some line about a change of role.
    var isNeeded = false
  }

  /// The forms without a label whose values behave like servers.
  private var unlabelledForms: [ServerMention.Form] {
    var usages: [ServerMention.Form: Usage] = [:]
    var elsewhere: Set<String> = []
    for line in lines {
      var seen: Set<ServerMention.Form> = []
      let mentions = line.shape.mentions.filter { seen.insert($0.form).inserted }
      for mention in mentions {
        var usage = usages.removeValue(forKey: mention.form) ?? Usage()
        usage.columns[line.log, default: Column()].add(line[mention.place])
        usage.shapesOfValues[line[mention.place], default: []].insert(ObjectIdentifier(line.shape))
        if case .takesRole(_, .value(mention.place))? = line.shape.statement { usage.isSubject = true }
        if line.shape.isFirstPerson, !seen.contains(.labelled) { usage.isNeeded = true }
        if case .number = mention.form, line.shape.subjects.contains(mention.place), !seen.contains(.labelled)
        {
          usage.isSubject = true
          usage.isNeeded = true
        }
        usages[mention.form] = usage
      }
      for case (let place, .word(let word)) in line.pieces.enumerated()
      where !mentions.contains(where: { $0.place == place }) {
        elsewhere.insert(word)
      }
    }
    let hasElections = lines.contains(where: \.shape.isFirstPerson)
    return usages.filter { ($1.isNeeded || !hasElections) && namesServers($0, $1, elsewhere) }.map(\.key)
  }

  /// Servers are few, take turns in a shared log or have a log each, and log several messages.
  private func namesServers(_ form: ServerMention.Form, _ usage: Usage, _ elsewhere: Set<String>) -> Bool {
    let values = Set(usage.shapesOfValues.keys)
    let columns = usage.columns.values
    guard columns.allSatisfy({ $0.values.count <= LogStyle.serverCountMaximum }) else { return false }
    let hasLogEach =
      !hasSources && values.count == columns.count && columns.allSatisfy { $0.values.count == 1 }
    let takeTurns = columns.contains { $0.falls * 4 > $0.rises }
    let logSeveral = usage.shapesOfValues.values.count { $0.count > 1 } * 2 > values.count
    switch form {
    case .labelled: return true
    case .field: return values.count > 1 || hasLogEach
    case .code: return logSeveral || hasLogEach
    case .number: return usage.isSubject || hasLogEach || takeTurns
    case .port: return logSeveral && takeTurns
    case .name, .identifier:
      return usage.isSubject || hasLogEach || values.intersection(elsewhere).count * 2 >= values.count
    }
  }

  /// Whether most lines have a number after their server that behaves like a term: it rises, and rarely changes.
  private func tagsTerm(_ style: LogStyle) -> Bool {
    var columns: [String: Column] = [:]
    var named = 0
    var tagged = 0
    for line in lines {
      guard let server = line.server(style) else { continue }
      named += 1
      guard let number = StateTag(line.pieces, server: server).number else { continue }
      // A line that states its term shows whether the number is something else.
      if let term = line.shape.statedTerm, Int(line[term]) != Int(line[number]) { return false }
      tagged += 1
      columns["\(line.cluster) \(line[server])", default: Column()].add(line[number])
    }
    let rises = columns.values.reduce(0) { $0 + $1.rises }
    let falls = columns.values.reduce(0) { $0 + $1.falls }
    return tagged * 2 > named && rises > falls && (falls == 0 || (rises + falls) * 5 < tagged)
  }

  /// Whether several words after the server each have whole elections of their own, as no thread or topic does.
  private func tagsGroup(in elections: [Line], _ style: LogStyle) -> Bool {
    var roles: [String: Set<Role>] = [:]
    for line in elections {
      guard case .takesRole(let role, _)? = line.shape.statement,
        let tag = line.server(style).flatMap(line.pieces.tag)
      else { continue }
      roles[line[tag], default: []].insert(role)
    }
    let servers = Dictionary(grouping: elections) { line in
      line.server(style).flatMap(line.pieces.tag).map { line[$0] }
    }
    .mapValues { Set($0.compactMap { line in line.server(style).map { line[$0] } }) }
    let groups = roles.filter { tag, taken in
      taken.isSuperset(of: [.candidate, .leader]) && Role(word: tag) == nil && servers[tag]?.count ?? 0 > 1
    }
    return groups.count > 1
  }

  /// Whether each dump begins with a possible term and a server, which is the line's own if that sends it.
  private func dumpsRequests(_ style: LogStyle) -> Bool {
    let servers = Set(Set(ownNames(style)).map(style.name))
    return lines.allSatisfy { line in
      guard let dump = line.shape.dump, let server = line.server(style) else { return true }
      let sender = style.name(line[dump.sender])
      let isOwn = sender == style.name(line[server])
      let sends = line.shape.phrase.has(Vocabulary.sends)
      let receives = line.shape.phrase.has(Vocabulary.receives)
      return line[dump.term] != "0" && servers.contains(sender) && (sends == receives || isOwn == sends)
    }
  }

  /// The prefix of the names that servers use for themselves, or if they use none, for each other.
  private static func commonestPrefix(of values: [String], own: [String]) -> String {
    var counts: [String: Int] = [:]
    for (value, count) in Dictionary((own.isEmpty ? values : own).map { ($0, 1) }, uniquingKeysWith: +) {
      guard let name = ServerName(value), name.isUsual, !name.isAfterRole else { continue }
      counts[name.prefix, default: 0] += count
    }
    return counts.max { ($0.value, $0.key) < ($1.value, $1.key) }?.key ?? ""
  }

  /// The values seen at one place, and how often they increased and decreased.
  private struct Column {
    private(set) var values: Set<String> = []
    private(set) var rises = 0
    private(set) var falls = 0
    private var latest: UInt64?

    mutating func add(_ value: String) {
      values.insert(value)
      guard let number = UInt64(value) else { return }
      if let latest, number > latest { rises += 1 }
      if let latest, number < latest { falls += 1 }
      latest = number
    }
  }
}
