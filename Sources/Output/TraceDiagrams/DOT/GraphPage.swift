/// The frame of a state graph in the DOT language: a heading, the nodes and edges, and a legend.
struct GraphPage {

  private var heading = Label()
  private var legend = Label()
  private var isBare = false
  private let textWidth: Int

  /// - Parameter width: the width of the nodes together, as far as it is known.
  init(width: Int) { textWidth = max(width, 760) - 2 * Label.inset }

  /// An empty headline makes a bare diagram, to which no other text is added either.
  mutating func add(headline: String, isViolation: Bool) {
    isBare = headline.isEmpty
    guard !isBare else { return }
    let style = LabelStyle(size: 13, isBold: true, colour: isViolation ? Palette.wrong : Palette.text)
    heading.add(headline, style, width: textWidth, lineMaximum: 6)
  }

  mutating func add(explanation: String) {
    guard !isBare else { return }
    heading.add(space: 2)
    heading.add(explanation, LabelStyle(size: 10), width: textWidth, lineMaximum: 6)
  }

  /// - Parameter remarks: sentences about what the diagram shows and omits, each on a line of its own.
  mutating func add(signs: [String], remarks: [String]) {
    legend.add(space: 6)
    guard !isBare else { return }
    legend.add(signs.prefix(Legend.itemMaximum).joined(separator: " "), .faint, width: textWidth)
    for remark in remarks { legend.add(remark, .faint, width: textWidth) }
  }

  /// The whole text; a graph has only one label, so the legend is that of a cluster without a border.
  func text(name: String, spacing: (nodes: Int, ranks: Int), statements: [String]) -> String {
    var top = DOTAttributes()
    var bottom = DOTAttributes()
    var heading = heading
    heading.add(space: 4)
    top.setHTML("label", heading.markup())
    bottom.setHTML("label", legend.markup())
    let gaps = "nodesep=\(Self.inches(spacing.nodes)), ranksep=\(Self.inches(spacing.ranks))"
    let opening = [
      "digraph \(name) {",
      "  graph [\(gaps), pad=0.12, bgcolor=\"\(Palette.background)\", labelloc=t, labeljust=l, \(LabelStyle.attributes)];",
      "  node [shape=plain, \(LabelStyle.attributes)];",
      "  edge [arrowsize=0.7, color=\"\(Palette.darkGrey)\", \(LabelStyle.attributes)];",
      "  graph\(top.list);",
      "  subgraph cluster_states {",
      "  graph [peripheries=0, margin=4, labelloc=b, tooltip=\" \"];",
      "  graph\(bottom.list);",
    ]
    return (opening + statements.map { "  " + $0 } + ["  }", "}"]).joined(separator: "\n") + "\n"
  }

  private static func inches(_ points: Int) -> Double { Double(points * 1_000 / 72) / 1_000 }
}
