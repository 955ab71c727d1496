import RaftTraceChecker
import TraceFormat

/// The table in a node of a `StoryGraph`: a row for each server, with the values that the story is about.
struct StoryGraphTable {
  private static let columnMaximum = 14

  private let beats: Scene
  private let sentences: Sentences
  /// The drawn log indices; nil stands for those that are left out between two.
  private var indices: [LogIndex?] = []
  private let showsMembers: Bool
  private let servers: [ServerID]
  /// The indices at which the story has different payloads that matter.
  private var clashes: Set<LogIndex> = []

  init(_ beats: Scene, _ sentences: Sentences) {
    self.beats = beats
    self.sentences = sentences
    var last = LogIndex.zero
    for index in Self.columns(for: beats) {
      indices += index.previous == last ? [index] : [nil, index]
      last = index
    }
    let values = beats.all.flatMap(\.values.values)
    if !indices.isEmpty, values.contains(where: { $0.log.lastKnownIndex > last }) { indices.append(nil) }
    let members = values.compactMap(\.members).uniqued.map { sentences.symbols[$0] }.filter {
      !$0.voters.isEmpty
    }
    showsMembers = members.count > 1 || members.contains { $0.voters.count < beats.servers.count }
    servers = beats.servers
    clashes = Set(
      indices.compactMap(\.self).filter { index in
        let entries = Set(values.map { $0.log[index] }.filter(\.payload.isKnown))
        let differInOneTerm = Set(entries.map(\.term)).count < entries.count
        let texts = Set(entries.compactMap { $0.payload.value.flatMap(sentences.text) })
        return differInOneTerm || texts.count > 1
      })
  }

  /// The indices that the steps are about, the ends of their servers' logs, and as many neighbours as fit.
  private static func columns(for beats: Scene) -> [LogIndex] {
    let told = beats.argument.indices + beats.all.compactMap { $0.statement?.logIndex }
    let top =
      (beats.all.flatMap(\.values.values).map(\.log.lastKnownIndex) + beats.argument.indices).max() ?? .zero
    guard top > .zero, !told.isEmpty || beats.areStates || beats.isWhole || beats.argument.isAboutLogs else {
      return []
    }
    if top.rawValue <= columnMaximum { return (1...top.rawValue).map { LogIndex($0) } }
    let ends = beats.all.reversed().flatMap { beat in
      (beats.isWhole ? beats.servers : [beat.server]).compactMap { beat.values[$0]?.log.lastKnownIndex }
    }
    let wanted =
      told + ends
      + (told + ends).filter { $0 > .zero && ($0 < top || beats.isWhole) }.flatMap { [$0.previous, $0.next] }
    return wanted.filter { $0 > .zero && $0 <= top }.uniqued.prefix(columnMaximum - 3).sorted()
  }

  var legend: [String] {
    let content =
      beats.argument.subject == .commands
      ? "command" : clashes.isEmpty ? "term" : "term, and a command that clashes,"
    return indices.isEmpty
      ? []
      : [
        "A log entry shows its \(content) if that is known, and is underlined where it is known to be committed."
      ]
  }

  func markup(after column: Int) -> String {
    let beat = beats.all[column]
    // Over a long stretch, each state needs other indices.
    if beats.isWhole, indices.contains(nil), beats.all.count > 1 {
      var one = beats
      one.all = [beat]
      return StoryGraphTable(one, sentences).markup(after: 0)
    }
    let title = beat.title ?? (beats.areStates ? "State \(beat.number)" : nil)
    let variables = beats.variables.compactMap { path, cells in
      cells[column].map {
        Self.cell(path)
          + Self.cell($0.text, isBold: $0.isNew, attributes: " COLSPAN=\"\(indices.count + 1)\"")
      }
    }
    return markup(
      beat.values, state: title, actors: beat.companions.map(\.server) + [beat.server], variables)
  }

  func markup(before column: Int) -> String {
    markup(beats.all[column].valuesBefore, state: nil, actors: [], [])
  }

  func looksAlike(_ first: ServerValues, _ second: ServerValues) -> Bool { cells(first) == cells(second) }

  private func markup(
    _ values: [ServerID: ServerValues], state: String?, actors: [ServerID], _ variables: [String]
  ) -> String {
    var rows: [String] = []
    if state != nil || !indices.isEmpty || servers.isEmpty {
      let heading =
        beats.isWhole
        ? Self.note(state ?? "", "LEFT", span: 2)
        : Self.note(state ?? "", "LEFT") + Self.note(indices.isEmpty ? "" : "index", "RIGHT")
      let numbers = indices.map { Self.note($0.map { "\($0)" } ?? "", "CENTER") }
      rows.append(
        heading + numbers.joined()
      )
    }
    for server in servers {
      let name = Self.cell(
        ClippedText.middle(sentences.name(server), limit: 24), isBold: actors.contains(server))
      rows.append(name + cells(values[server] ?? ServerValues()))
    }
    return "<TABLE BORDER=\"0\" CELLPADDING=\"2\">"
      + (rows + variables).map { "\n    <TR>\($0)</TR>" }.joined() + "</TABLE>"
  }

  private func cells(_ values: ServerValues) -> String {
    let standing = values.stated ?? ServerValues.Standing(role: values.role, term: values.term)
    // A server that is no member may still lead.
    let word = standing.role == .removed ? nil : standing.role.word
    let words =
      values.status ?? (word.asList + standing.term.map { "term \($0)" }.asList).joined(separator: ", ")
    var role: Role?
    if case .role(let known) = standing.role, known != .follower { role = known }
    let fill = role == nil ? Palette.idle : Palette.colour(of: role)
    let isIdle = words.isEmpty || values.role == .down
    let status = Self.cell(
      words, colour: role == nil ? nil : Palette.ink(on: role),
      attributes: " WIDTH=\"112\"" + (isIdle ? "" : " BGCOLOR=\"\(fill)\""))
    let entries = indices.indices.map { entry(in: $0, values) }
    return status + entries.joined() + Self.cell(remarks(values).joined(separator: "; "))
  }

  private func entry(in column: Int, _ values: ServerValues) -> String {
    guard let index = indices[column] else {
      let previous = column > 0 ? indices[column - 1] : nil
      return Self.note(values.log.lastKnownIndex > previous ?? .zero ? "..." : "", "CENTER")
    }
    guard index <= values.log.lastKnownIndex else { return "<TD WIDTH=\"24\"></TD>" }
    let entry = values.log[index]
    let command = entry.payload.value.map { ClippedText.middle(sentences.phrase($0), limit: 8) }
    let term = entry.term.value.map { "\($0)" }
    let parts =
      beats.argument.subject == .commands ? [command] : clashes.contains(index) ? [term, command] : [term]
    let text = parts.compactMap(\.self).joined(separator: ": ")
    let fill = entry.term.value.map { Palette.colour(of: $0) } ?? Palette.faintGrey
    let underline =
      index <= max(values.commit ?? .zero, values.log.snapshotIndex.value ?? .zero)
      ? " BORDER=\"2\" SIDES=\"B\" COLOR=\"\(Palette.text)\"" : ""
    return "<TD WIDTH=\"24\" BGCOLOR=\"\(fill)\"\(underline)>\(DOTText.html(text))</TD>"
  }

  private func remarks(_ values: ServerValues) -> [String] {
    var remarks: [String?] = values.remarks
    if beats.argument.subject == .votes {
      remarks.append(values.vote.value.map { $0.map { "voted for " + sentences.name($0) } ?? "no vote" })
      remarks.append(values.counted.flatMap { $0.isEmpty ? nil : "counts " + sentences.names($0) })
    }
    if beats.argument.subject == .applied, let entry = values.applied {
      let command = entry.payload.value.map { ": " + ClippedText.end(sentences.phrase($0), limit: 16) }
      remarks.append("applied entry \(entry.index)\(command ?? "")")
    }
    let isLogUnknown = !values.log.end.isKnown && values.log.lastKnownIndex == .zero
    if isLogUnknown, !indices.isEmpty { remarks.append("log not shown") }
    if showsMembers { remarks.append(values.members.map { sentences.set($0) }) }
    if values.isCutOff, values.role != .down { remarks.append("cut off") }
    return remarks.compactMap(\.self)
  }

  private static func cell(
    _ text: String, isBold: Bool = false, colour: String? = nil, attributes: String = ""
  ) -> String {
    let style = LabelStyle(isBold: isBold, colour: colour ?? Palette.text)
    return "<TD ALIGN=\"LEFT\"\(attributes)>\(text.allSatisfy(\.isWhitespace) ? "" : style.markup(text))</TD>"
  }

  private static func note(_ text: String, _ alignment: String, span: Int = 1) -> String {
    let style = LabelStyle(size: 10, colour: Palette.darkGrey)
    let width = span > 1 ? " COLSPAN=\"\(span)\"" : ""
    return text.isEmpty
      ? "<TD\(width)></TD>" : "<TD ALIGN=\"\(alignment)\"\(width)>\(style.markup(text))</TD>"
  }
}
