extension StateGraph {
  /// The graph as text for Graphviz's `dot`; the same graph gives the same text.
  ///
  /// The states are numbered and wrapped into rows, which are read like lines of text.
  public func dot() -> String { drawing.dot }

  package var drawing: GraphDrawing {
    GraphDrawing(dot: StateGraphDOT(self).text, nodeCount: nodes.count, summary: summary)
  }

  /// The same states in one path, whose edges are labelled with the events.
  package var path: GraphDrawing {
    GraphDrawing(dot: StateGraphDOT(self).pathText, nodeCount: nodes.count, summary: summary)
  }
}

/// Writes a state graph in the DOT language, as a grid whose size is known before the layout.
struct StateGraphDOT {
  private let graph: StateGraph
  private let cards: [StateCard]
  private let perRow: Int
  private var page: GraphPage

  private static let gap = 20
  /// The space above and below the arrow that leads from the end of a row to the start of the next.
  private static let rowGap = 13
  private static let cardWidths = 228...330

  init(_ graph: StateGraph) {
    self.graph = graph
    let table = StateTable(
      graph.nodes.flatMap { $0.rows.map(\.server) }, columns: graph.columns, cited: graph.citedIndices)
    let tables = graph.nodes.map { table.label($0.rows) }
    let least = max((tables.map(\.width).max() ?? 0) + StateCard.margins, Self.cardWidths.lowerBound)
    let room = GraphPage.contentWidth + Self.gap
    let fitting = max(1, min(room / (least + Self.gap), graph.nodes.count))
    // Fewer, wider cards if they need no more rows.
    let rowCount = max(1, (graph.nodes.count + fitting - 1) / fitting)
    perRow = max(1, (graph.nodes.count + rowCount - 1) / rowCount)
    let width = max(least, min(room / perRow - Self.gap, Self.cardWidths.upperBound))
    cards = graph.nodes.indices.map { i in
      StateCard(
        title: graph.nodes[i].title, steps: graph.steps(leadingTo: i), table: tables[i],
        violated: graph.nodes[i].violated, width: width, listMaximum: graph.listMaximum)
    }
    page = GraphPage(width: perRow * (width + Self.gap) - Self.gap)
    page.add(headline: graph.headline, isViolation: graph.isViolation)
    for explanation in graph.explanations { page.add(explanation: explanation) }
    page.add(
      signs: graph.legend + table.legend(graph.nodes.map(\.rows), ofBehavior: graph.isBehavior),
      remarks: graph.remarks)
  }

  /// The height of the image in points.
  var height: Int {
    page.height + rows.reduce(0) { $0 + height(of: $1) } + max(0, rows.count - 1) * (2 * Self.rowGap + 2)
  }

  var text: String {
    var statements: [String] = []
    for row in rows {
      statements += row.map {
        "s\($0)\(attributes(ofNode: $0, label: cards[$0].markup(height: height(of: row))).list);"
      }
      statements.append("{ rank=same; \(row.map { "s\($0);" }.joined(separator: " ")) }")
    }
    statements += graph.edges.flatMap(self.statements)
    if graph.nodes.isEmpty { statements.append("empty [label=\"\"];") }
    return page.text(
      name: "raft_trace", spacing: (nodes: Self.gap, ranks: Self.rowGap), statements: statements)
  }

  var pathText: String {
    var statements =
      cards.first?.stepMarkup != nil || cards.isEmpty ? ["start [shape=point, width=0.1];"] : []
    for (i, card) in cards.enumerated() {
      statements.append("s\(i)\(attributes(ofNode: i, label: card.stateMarkup).list);")
      guard i > 0 || card.stepMarkup != nil else { continue }
      var edge = DOTAttributes()
      if let steps = card.stepMarkup { edge.setHTML("label", steps) }
      if graph.edges.contains(where: { $0.target == i && $0.isCrash }) { edge.set("style", "dashed") }
      statements.append("\(i == 0 ? "start" : "s\(i - 1)") -> s\(i)\(edge.list);")
    }
    return page.text(name: "raft_trace", spacing: (nodes: Self.gap, ranks: Self.gap), statements: statements)
  }

  private var rows: [Range<Int>] {
    stride(from: 0, to: cards.count, by: perRow).map { $0..<min($0 + perRow, cards.count) }
  }

  private func height(of row: Range<Int>) -> Int { cards[row].map(\.height).max() ?? 0 }

  private func attributes(ofNode i: Int, label: String) -> DOTAttributes {
    var attributes = DOTAttributes()
    attributes.setHTML("label", label)
    let lines = graph.steps(leadingTo: i).suffix(40).map { "\($0.location): \($0.label)" }
    attributes.set("tooltip", lines.isEmpty ? " " : lines.joined(separator: "\n"))
    return attributes
  }

  /// An edge into the next row runs between the rows, through a point at each side.
  private func statements(_ edge: StateGraph.Edge) -> [String] {
    let (source, target) = ("s\(edge.source)", "s\(edge.target)")
    let style = edge.isCrash ? "style=dashed, " : ""
    guard edge.target.isMultiple(of: perRow), perRow > 1 else {
      return ["\(source) -> \(target) [\(style)tooltip=\" \"];"]
    }
    let (left, right) = ("left\(edge.target)", "right\(edge.target)")
    let point = "[shape=point, width=0.01, color=\"\(Palette.darkGrey)\", tooltip=\" \"]"
    return [
      "{ rank=same; \(left) \(point); \(right) \(point); }",
      "s\(edge.target - perRow) -> \(left) [style=invis, weight=100];",
      "\(source) -> \(right) [\(style)dir=none, weight=100, tooltip=\" \"];",
      "\(left) -> \(right) [\(style)dir=none, tooltip=\" \"];",
      "\(left) -> \(target) [\(style)weight=100, tooltip=\" \"];",
    ]
  }
}
