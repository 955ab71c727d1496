import RaftTraceChecker
package import TraceFormat

/// A story as a graph that `dot` lays out: the servers' states are nodes, and the steps between them are edges.
package struct StoryGraph {
  private static let captionWidth = 340.0

  /// A whole run of more steps than this lists up to as many on one edge.
  private static let captionMaximum = 10

  private let beats: Scene
  private let heading: PictureHeading
  private let remarks: [String]
  private let table: StoryGraphTable
  private let sentences: Sentences
  private let omission: Omission
  private let asides: [SourcePosition: String]

  /// Nil unless the selection is that of a story.
  package init?(_ selection: EventSelection, symbols: TraceSymbols) {
    guard selection.isStory, let beats = selection.beats, !beats.all.isEmpty,
      let heading = selection.marks?.heading
    else {
      return nil
    }
    self.init(beats, heading: heading, of: selection, Sentences(forDiagrams: symbols))
  }

  init(_ beats: Scene, heading: PictureHeading, of selection: EventSelection, _ sentences: Sentences) {
    self.beats = beats
    self.heading = heading
    self.sentences = sentences
    table = StoryGraphTable(beats, sentences)
    remarks = beats.sources + selection.remarks(sentences) + heading.remarks
    omission = selection.omission
    asides = selection.asides
  }

  package var drawing: GraphDrawing {
    let steps = Numerals.count(beats.all.count, "step")
    return GraphDrawing(
      dot: heading.graph(of: path, rule: beats.argument.rule, notes: table.legend + [extent] + remarks),
      nodeCount: beats.all.count,
      summary: "showing \(steps) of \(Numerals.count(omission.total, omission.unit))")
  }

  /// The file of all steps; nil if they have several, or are a model's.
  private var file: FileID? {
    let files = beats.all.flatMap(\.positions).map { sentences.symbols.located($0).file }.uniqued
    return files.count == 1 && !beats.areStates ? files[0] : nil
  }

  private var extent: String {
    if beats.isWhole { return "Each server has the values that it showed last." }
    guard let file else { return "Other steps are left out." }
    return
      "Each server has the values that it showed last in \(LinePlaces(sentences.symbols).name(file)). Other steps are left out."
  }

  /// The nodes, each followed by the edge that leads to it.
  private var path: [String] {
    var statements = ["start [shape=point, width=0.12]"]
    var previous = "start"
    var shown: [ServerID: ServerValues] = [:]
    // The captions of the steps that have no node of their own.
    var pending: [String] = []
    func add(_ name: String, _ node: DOTAttributes, by edge: DOTAttributes) {
      statements += [name + node.list, "\(previous) -> \(name)\(edge.list)"]
      previous = name
      pending = []
    }
    for (column, beat) in beats.all.enumerated() {
      if beat.part == .wrongStep, needsStateBefore(beat, after: shown) {
        var before = DOTAttributes()
        before.setHTML("label", table.markup(before: column))
        add("before\(beat.number)", before, by: skippingEdge(column == 0 ? "earlier steps" : "other steps"))
        shown = beat.valuesBefore
      }
      pending += captions(of: beat, after: shown)
      shown = beat.values
      guard hasNode(column) || beats.isWhole && pending.count >= Self.captionMaximum else { continue }
      var node = DOTAttributes()
      var edge = Self.edge(labelled: pending)
      node.setHTML("label", table.markup(after: column))
      if beat.part != .origin { emphasize(&node) }
      if beat.part == .wrongStep {
        emphasize(&edge)
        edge.set("fontcolor", Palette.wrong)
      }
      add("s\(beat.number)", node, by: edge)
    }
    return statements
  }

  /// A message that changes no drawn value shares the edge of the next step, unless that is the wrong one.
  ///
  /// So does each step of a long run that changes no leader and commits nothing.
  private func hasNode(_ column: Int) -> Bool {
    let beat = beats.all[column]
    guard beat.part == .origin, column + 1 < beats.all.count, beats.all[column + 1].part != .wrongStep else {
      return true
    }
    if beats.isWhole, !beats.areStates, beats.all.count > Self.captionMaximum, column > 0 {
      return beat.values.contains { server, now in
        let earlier = beats.all[column - 1].values[server]
        return now.leads != (earlier?.leads ?? false) || now.leads && now.commit != earlier?.commit
      }
    }
    switch beat.statement {
    case .received?, .candidateLog?, .askedToAppend?, .countedVote?, .hearsAcknowledgement?: return false
    default: return true
    }
  }

  /// The wrong step's edge must not seem to make changes that other steps have made.
  private func needsStateBefore(_ beat: Beat, after shown: [ServerID: ServerValues]) -> Bool {
    guard let before = beat.valuesBefore[beat.server] else { return false }
    return ![shown, beat.values].contains { table.looksAlike($0[beat.server] ?? ServerValues(), before) }
  }

  private func captions(of beat: Beat, after shown: [ServerID: ServerValues]) -> [String] {
    let lines = LinePlaces(sentences.symbols)
    let locations = (beats.isWhole || beats.areStates ? [] : beat.positions).map {
      file == nil
        ? lines.location($0, isNamed: true) : "line " + lines.location($0, isNamed: false).dropFirst()
    }
    let restarted = beats.servers.filter { server in
      guard !beats.isWhole, shown[server]?.role == .down, let now = beat.values[server] else { return false }
      return now.role != .down && now != ServerValues() && !now.hasJustStarted
    }
    let meanwhile = beat.skipped.asList + restarted.map { "\(sentences.name($0)) restarts" }
    let caption = beat.caption + (locations.isEmpty ? "" : " (\(locations.joined(separator: ", ")))")
    let closing: [String?] =
      switch beat.part {
      case .origin: [beat.detail]
      case .wrongStep: [beats.argument.code.map { "in \($0)" }, beats.verdict]
      case .damage: [beat.result]
      }
    return meanwhile.map { "(\($0))" } + beat.earlierCaptions + [caption]
      + ([asides[beat.position]] + closing).compactMap(\.self)
  }

  private func skippingEdge(_ text: String) -> DOTAttributes {
    var edge = Self.edge(labelled: [text])
    edge.set("style", "dashed")
    return edge
  }

  private static func edge(labelled texts: [String]) -> DOTAttributes {
    var edge = DOTAttributes()
    edge.set(
      "label",
      lines: texts.flatMap { TextStyle().lines(of: $0, width: captionWidth, maximum: 8) }.map {
        "\u{A0}" + $0
      })
    return edge
  }

  private func emphasize(_ attributes: inout DOTAttributes) {
    attributes.set("color", Palette.wrong)
    attributes.set("penwidth", 2)
  }
}
