/// How the lines of an unknown log show their server and its term, as a sample of them suggests.
struct LogStyle {
  /// Enough for the servers of one cluster and their replacements.
  static let serverCountMaximum = 15

  /// The ways in which the log writes the server of a line.
  private var forms: Set<ServerMention.Form> = [.labelled]
  /// The most common name prefix, which is also added to bare numbers: `S` if `1` means `S1`.
  private var prefix = ""
  /// The servers that log their own changes of role, in natural order.
  private(set) var servers: [String] = []
  /// Whether other logs can be expected to call the only server by its name; `[1]` may be a process.
  private(set) var namesItself = false
  /// Whether the number directly after the server is its term.
  private(set) var tagsTerm = false
  /// Whether the lines about elections name a Raft group.
  private(set) var namesGroups = false

  /// Whether large numbers that look like servers are the IDs of messages or lines of source code.
  private var hasCodes = false

  /// Whether a value stands for a statement of the program, and not for a server.
  func isCode(_ value: String) -> Bool { hasCodes && ServerMention.mayBeCode(value) }

  /// Whether the log has the lines of several servers.
  var isMerged: Bool { 2...LogStyle.serverCountMaximum ~= servers.count }

  /// The position of the server that logged a message; nil if the message does not name it.
  func server(in pieces: [MessagePiece], _ phrase: Phrase) -> Int? {
    ServerMention.all(in: pieces, phrase).first { forms.contains($0.form) }?.place
  }

  /// The canonical spelling of a server that lines call `1`, `S1` or `node1`.
  func name(_ value: String) -> String {
    if let name = ServerName(value), name.isUsual { return prefix + name.number }
    return value.utf8.count <= 3 && value.utf8.allSatisfy(\.isDigit) ? prefix + value : value
  }
}

extension LogStyle {
  /// Collects the messages of a sample.
  struct Survey {
    private struct Shape {
      let mentions: [ServerMention]
      let statement: RaftStatement?
      /// Whether only the server itself would log this.
      let isFirstPerson: Bool
      let hasGroup: Bool
    }

    /// A message with the number of its shape; nil separates two clusters.
    private var lines: [(pieces: [MessagePiece], shape: Int)?] = []
    private var shapes: [Shape] = []
    private var numbers: [String: Int] = [:]

    private static let lineCountMaximum = 10_000

    mutating func add(_ pieces: [MessagePiece]) {
      guard lines.count < Self.lineCountMaximum else { return }
      let name = MessageForm.name(pieces, [])
      if numbers[name] == nil {
        let phrase = Phrase(pieces)
        let statement = RaftStatement(phrase)
        numbers[name] = shapes.count
        shapes.append(
          Shape(
            mentions: ServerMention.all(in: pieces, phrase), statement: statement,
            isFirstPerson: statement?.isFirstPerson(phrase) == true
              || phrase.labelledRole != nil,
            hasGroup: ShapeValues(MessageForm(pieces), phrase).group != nil))
      }
      lines.append(numbers[name].map { (pieces, $0) })
    }

    /// Marks the start of a new cluster, whose terms begin again.
    mutating func beginCluster() {
      if lines.count < Self.lineCountMaximum { lines.append(nil) }
    }

    var style: LogStyle {
      var style = LogStyle()
      style.forms.formUnion(unlabelledForms)
      style.hasCodes =
        !style.forms.contains(.code) && shapes.contains { $0.mentions.contains { $0.form == .code } }
      let named = lines.compactMap { line in line.flatMap { server(of: $0, style) } }
      style.prefix = Self.commonestPrefix(of: named.map(\.value))
      let own = named.filter(\.isFirstPerson)
      style.servers = Set(own.map { style.name($0.value) }).sorted(by: NaturalOrder.isBefore)
      if style.servers.isEmpty, case let all = Set(named.map { style.name($0.value) }), all.count == 1,
        named.count * 2 > lines.count
      {
        style.servers = Array(all)
      }
      style.namesItself =
        style.servers.count == 1
        && own.contains { if case .number = $0.mention.form { false } else { true } }
      style.tagsTerm = tagsTerm(style, namedCount: named.count)
      let elections = lines.compactMap { $0.map { shapes[$0.shape] } }.filter(\.isFirstPerson)
      style.namesGroups = elections.count(where: \.hasGroup) * 3 > elections.count * 2
      return style
    }

    private func server(
      of line: (pieces: [MessagePiece], shape: Int), _ style: LogStyle
    ) -> (mention: ServerMention, value: String, isFirstPerson: Bool)? {
      let shape = shapes[line.shape]
      guard let mention = shape.mentions.first(where: { style.forms.contains($0.form) }),
        let value = line.pieces[mention.place].value
      else { return nil }
      let isTagged = StateTag(line.pieces, server: mention.place).role != nil
      return (mention, value, shape.isFirstPerson || isTagged)
    }

    /// The forms without a label whose values behave like servers.
    ///
    /// Such a form has few values. Names also appear elsewhere in lines; numbers rise and fall, unlike terms. A server logs
    /// several messages, and a code belongs to one.
    private var unlabelledForms: [ServerMention.Form] {
      var columns: [ServerMention.Form: Column] = [:]
      var subjects: Set<ServerMention.Form> = []
      var elsewhere: Set<String> = []
      var shapesOfCodes: [String: Set<Int>] = [:]
      for case (let pieces, let number)? in lines {
        let shape = shapes[number]
        var seen: Set<ServerMention.Form> = []
        let mentions = shape.mentions.filter { seen.insert($0.form).inserted }
        for mention in mentions {
          columns[mention.form, default: Column()].add(pieces[mention.place].value ?? "")
          if mention.form == .code {
            shapesOfCodes[pieces[mention.place].value ?? "", default: []].insert(number)
          }
          if case .takesRole(_, .value(mention.place))? = shape.statement { subjects.insert(mention.form) }
        }
        for case (let place, .word(let word)) in pieces.enumerated()
        where !mentions.contains(where: { $0.place == place }) {
          elsewhere.insert(word)
        }
      }
      return columns.filter { form, column in
        guard column.values.count <= LogStyle.serverCountMaximum else { return false }
        if form == .code {
          return shapesOfCodes.values.count { $0.count > 1 } * 2 > shapesOfCodes.count
            || shapesOfCodes.count == 1
        }
        guard case .number = form else {
          return subjects.contains(form)
            || column.values.intersection(elsewhere).count * 2 >= column.values.count
        }
        return subjects.contains(form) || column.values.count == 1 || column.falls * 4 > column.rises
      }.map(\.key)
    }

    /// Whether most lines have a number after their server that behaves like a term: it rises, and rarely changes.
    private func tagsTerm(_ style: LogStyle, namedCount: Int) -> Bool {
      var columns: [String: Column] = [:]
      var (count, rises, falls) = (0, 0, 0)
      for line in lines + [nil] {
        guard let line else {
          rises += columns.values.reduce(0) { $0 + $1.rises }
          falls += columns.values.reduce(0) { $0 + $1.falls }
          columns = [:]
          continue
        }
        guard let server = server(of: line, style),
          let number = StateTag(line.pieces, server: server.mention.place).number
        else { continue }
        count += 1
        columns[server.value, default: Column()].add(line.pieces[number].value ?? "")
      }
      return count * 2 > namedCount && rises > falls && (falls == 0 || (rises + falls) * 5 < count)
    }

    private static func commonestPrefix(of names: [String]) -> String {
      var counts: [String: Int] = [:]
      for name in names.compactMap(ServerName.init) where name.isUsual {
        counts[name.prefix, default: 0] += 1
      }
      return counts.max { ($0.value, $0.key) < ($1.value, $1.key) }?.key ?? ""
    }
  }

  /// The values seen at one position, and how often a number there increased and decreased.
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
