import RaftTraceChecker
package import TraceFormat

/// A story as a graph that `dot` lays out: the servers' states are nodes, and the steps between them are edges.
package struct StoryGraph {
  private static let captionWidth = 300.0
  private static let headingWidth = 600.0

  private let beats: Beats
  private let heading: PictureHeading
  private let remarks: [String]
  private let table: StoryGraphTable
  private let sentences: Sentences
  private let omission: Omission

  /// Nil unless the selection is that of a story.
  package init?(_ selection: EventSelection, symbols: TraceSymbols) {
    guard let beats = selection.beats, !beats.all.isEmpty, let heading = selection.marks?.heading else { return nil }
    self.beats = beats
    self.heading = heading
    sentences = Sentences(forDiagrams: symbols)
    table = StoryGraphTable(beats, sentences)
    remarks = beats.sources + selection.remarks(sentences) + heading.remarks
    omission = selection.omission
  }

  package var drawing: GraphDrawing {
    let font = "fontname=\"Helvetica,Arial,sans-serif\", fontsize=12, fontcolor=\"\(Palette.text)\""
    let settings = [
      "graph [\(font), bgcolor=\"\(Palette.background)\", labelloc=t, labeljust=l, ranksep=0.25, pad=0.2]",
      "node [\(font), shape=box, style=rounded, color=\"\(Palette.grey)\", margin=0.06]",
      "edge [\(font), color=\"\(Palette.darkGrey)\"]",
    ]
    let statements = settings + title.asList + path
    let steps = Numerals.count(beats.all.count, "step")
    return GraphDrawing(
      dot: "digraph raft_trace {\n" + statements.map { "  \($0);\n" }.joined() + "}\n", nodeCount: beats.all.count,
      summary: "showing \(steps) of \(Numerals.count(omission.total, omission.unit))")
  }

  private var title: String? {
    guard !heading.isBare else { return nil }
    let small = TextStyle(size: 10, colour: Palette.darkGrey)
    let notes = (table.legend + ["Steps that the story does not need are left out."] + remarks).joined(separator: " ")
    let texts = [(heading.title, TextStyle(size: 15, isBold: true)), (heading.sentence ?? "", TextStyle()), (notes, small)]
    let rows = texts.flatMap { text, style in
      style.lines(of: text, width: Self.headingWidth, maximum: 8).map {
        let markup = LabelStyle(size: Int(style.size), isBold: style.isBold, colour: style.colour).markup($0)
        return "\n    <TR><TD ALIGN=\"LEFT\">\(markup)</TD></TR>"
      }
    }
    return "label=<<TABLE BORDER=\"0\" CELLPADDING=\"0\">\(rows.joined())<TR><TD HEIGHT=\"8\"></TD></TR></TABLE>>"
  }

  /// The nodes, each followed by the edge that leads to it.
  private var path: [String] {
    var statements = ["start [shape=point, width=0.12]"]
    var previous = "start"
    func add(_ name: String, _ node: DOTAttributes, by edge: DOTAttributes) {
      statements += [name + node.list, "\(previous) -> \(name)\(edge.list)"]
      previous = name
    }
    for (column, beat) in beats.all.enumerated() {
      if needsStateBefore(column) {
        var before = DOTAttributes()
        before.setHTML("label", table.markup(before: column))
        add("before\(beat.number)", before, by: skippingEdge(column == 0 ? "earlier steps" : "other steps"))
      }
      var node = DOTAttributes()
      node.setHTML("label", table.markup(after: column))
      if beat.part != .origin { emphasize(&node) }
      add("s\(beat.number)", node, by: edge(for: beat))
    }
    guard let ending = beats.ending else { return statements }
    var end = DOTAttributes()
    end.set("shape", "point")
    end.set("width", "0.12")
    add("end", end, by: skippingEdge(ending))
    return statements
  }

  /// The wrong step's edge must not seem to make changes that other steps have made.
  private func needsStateBefore(_ column: Int) -> Bool {
    let beat = beats.all[column]
    guard beat.part == .wrongStep, let before = beat.valuesBefore[beat.server] else { return false }
    let earlier = column > 0 ? beats.all[column - 1].values[beat.server] : nil
    return ![earlier, beat.values[beat.server]].contains { table.looksAlike($0 ?? ServerValues(), before) }
  }

  private func edge(for beat: Beat) -> DOTAttributes {
    let lines = LinePlaces(sentences.symbols)
    let positions = beat.companions.map(\.position) + [beat.position]
    let location = positions.map { lines.location($0, isNamed: true) }.joined(separator: ", ")
    var texts = beat.skipped.map { "(\($0))" }.asList + [beat.caption]
    switch beat.part {
    case .origin: texts += beat.detail.asList
    case .wrongStep: texts += [beats.verdict, beats.argument.code.map { "Look at \($0)" }].compactMap(\.self)
    case .damage: texts += beat.detail.map { "Result: \($0)" }.asList
    }
    if !beats.areStates { texts.append("(\(location))") }
    var edge = Self.edge(labelled: texts)
    if beat.part == .wrongStep {
      emphasize(&edge)
      edge.set("fontcolor", Palette.wrong)
    }
    return edge
  }

  private func skippingEdge(_ text: String) -> DOTAttributes {
    var edge = Self.edge(labelled: [text])
    edge.set("style", "dashed")
    return edge
  }

  private static func edge(labelled texts: [String]) -> DOTAttributes {
    var edge = DOTAttributes()
    edge.set("label", lines: texts.flatMap { TextStyle().lines(of: $0, width: captionWidth, maximum: 6) }.map { "  " + $0 })
    return edge
  }

  private func emphasize(_ attributes: inout DOTAttributes) {
    attributes.set("color", Palette.wrong)
    attributes.set("penwidth", 2)
  }
}
