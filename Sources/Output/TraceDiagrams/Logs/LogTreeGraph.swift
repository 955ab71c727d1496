package import RaftTraceChecker
import TraceFormat
package import TraceScenes
import TraceWording

/// Draws the tree of entries in the DOT language, like the branches of a repository.
package struct LogTreeGraph {
  /// In points; Graphviz cannot lay out a box of any width.
  private static let lineWidth = 400

  private let tree: LogTree
  private let ends: [ServerID: LogPath]
  private let heading: PictureHeading
  private let sentences: Sentences

  /// Nil if the trace shows no entry with its term.
  package init?(_ survey: LogSurvey, of result: CheckResult, title: String? = nil) {
    tree = LogTree(survey, disputed: survey.disputed)
    guard tree.stretches.contains(where: { $0.indices != nil }) else { return nil }

    ends = survey.ends
    sentences = Sentences(forDiagrams: result.symbols)
    let report = StoryMarks(result, behavior: DrawnBehavior(result, group: survey.group)).heading
    var own = PictureHeading(title: "The logs as a tree", sentence: report.title + ".")
    if let violation = survey.violation, result.verdict == .violates {
      own = PictureHeading(title: sentences.explanation(of: violation).headline)
      own.capitalize(sentences)
      if result.diagnosis.story?.fault?.damage?.property == violation.property {
        own = PictureHeading(title: report.title, sentence: sentences.sentence(ofDamage: violation))
      } else if own.title.lowercased() != report.title.lowercased() {
        own.sentence = "First finding: \(report.title)."
      }
    }
    own.remarks = report.remarks
    heading = own.titled(title)
  }

  package var drawing: GraphDrawing {
    let drawn = tree.stretches.indices.filter { tree.stretches[$0].isDrawn }
    let hasStart = drawn.contains { tree.stretches[$0].isFirst }
    var statements = hasStart ? ["start [shape=point, width=0.12]"] : []
    for (offset, number) in drawn.enumerated() {
      statements += self.statements(of: number, below: drawn[..<offset].last)
    }
    let omitted =
      Numerals.count(tree.omittedBranchCount, "other branch is", "other branches are") + " not drawn"
    let omission = tree.omittedBranchCount > 0 ? omitted : nil
    let notes =
      ["Each log is a path from the top, as far as the trace shows it."] + omission.asList.map { $0 + "." }
    return GraphDrawing(
      dot: heading.graph(of: statements, notes: notes + sentences.shortenedNames.asList + heading.remarks),
      nodeCount: drawn.count,
      summary: (["showing the tree of entries"] + omission.asList).joined(separator: "; "))
  }

  private func statements(of number: Int, below previous: Int?) -> [String] {
    let stretch = tree.stretches[number]
    var node = DOTAttributes()
    node.setHTML("label", label(of: stretch))
    node.set("style", stretch.commit == nil ? "rounded,dashed" : "rounded,filled")
    let isOneTerm = stretch.terms.lowerBound == stretch.terms.upperBound
    node.set("fillcolor", isOneTerm ? Palette.colour(of: stretch.terms.lowerBound) : Palette.idle)
    node.set("color", stretch.isDisputed ? Palette.wrong : Palette.darkGrey)
    if stretch.isDisputed { node.set("penwidth", 2) }
    var statements = ["s\(number)\(node.list)"]

    if let parent = stretch.isFirst ? "start" : stretch.parent.map({ "s\($0)" }) {
      let look = stretch.commit == nil ? "color=\"\(Palette.grey)\"" : "penwidth=2, weight=5"
      statements.append("\(parent) -> s\(number) [\(look)]")
    } else if let previous {
      statements.append("s\(previous) -> s\(number) [style=invis]")
    }
    guard !stretch.servers.isEmpty else { return statements }
    var tag = DOTAttributes()
    tag.set("shape", "plaintext")
    tag.set(
      "label", lines: tags(of: stretch.servers).flatMap { TextStyle().lines(of: $0, width: 220, maximum: 4) })
    return statements + ["end\(number)\(tag.list)", "s\(number) -> end\(number) [style=dotted, dir=none]"]
  }

  private func tags(of servers: [ServerID]) -> [String] {
    let odd = servers.filter(tree.serversOffPath.contains).sorted().map {
      "\(sentences.name($0)) has the last of these after other entries"
    }
    let sorted = servers.filter { !tree.serversOffPath.contains($0) }.sorted {
      NaturalOrder.isBefore(sentences.name($0), sentences.name($1))
    }
    let exact = sorted.filter { ends[$0]?.isExact == true }
    let others = sorted.filter { ends[$0]?.isExact != true }
    let ending =
      exact.count == 1
      ? "\(sentences.names(exact))'s log ends here" : "the logs of \(sentences.names(exact)) end here"
    return odd + (exact.isEmpty ? [] : [ending])
      + (others.isEmpty ? [] : ["the last entry shown of \(sentences.names(others))"])
  }

  private func label(of stretch: LogTree.Stretch) -> String {
    let first = stretch.terms.lowerBound
    let terms =
      first == stretch.terms.upperBound ? "term \(first)" : "terms \(first)–\(stretch.terms.upperBound)"
    let leaders =
      stretch.leaders.count > 3
      ? Numerals.count(stretch.leaders.count, "server") : sentences.names(stretch.leaders)
    let plain = LabelStyle(size: 12, colour: Palette.text)
    let lines: [(String?, LabelStyle)] = [
      (entries(of: stretch), LabelStyle(size: 12, isBold: true, colour: Palette.text)),
      (
        terms + (stretch.leaders.isEmpty ? "" : ", \(stretch.lacksLeader ? "partly " : "")led by \(leaders)"),
        plain
      ),
      (fate(of: stretch), stretch.isDisputed ? LabelStyle(size: 12, colour: Palette.wrong) : plain),
      (doubt(about: stretch), LabelStyle(size: 10, colour: Palette.darkGrey)),
    ]
    let rows = lines.flatMap { text, style -> [String] in
      style.lines(text ?? "", width: Self.lineWidth, maximum: 3).map {
        "<TR><TD WIDTH=\"\(style.width(of: $0) + 12)\">\(style.markup($0))</TD></TR>"
      }
    }
    return "<TABLE BORDER=\"0\" CELLPADDING=\"0\">\(rows.joined())</TABLE>"
  }

  private func entries(of stretch: LogTree.Stretch) -> String {
    guard let indices = stretch.indices else { return "no entry is shown" }
    let range = Numerals.entries(from: indices.lowerBound, to: indices.upperBound)
    guard let command = stretch.command else { return stretch.isFork ? range + ": command not shown" : range }
    return range + ": " + ClippedText.middle(sentences.phrase(command), limit: 20)
  }

  private func fate(of stretch: LogTree.Stretch) -> String? {
    guard stretch.indices != nil else { return nil }
    guard let commit = stretch.commit else {
      return stretch.isAbandoned ? "abandoned" : "not known to be committed"
    }
    guard stretch.isDisputed else { return "committed" }
    return
      "committed, as \(sentences.name(commit.server)) shows (\(LinePlaces(sentences.symbols).location(commit.position, isNamed: true)))"
  }

  private func doubt(about stretch: LogTree.Stretch) -> String? {
    if stretch.isContested { return "the lines disagree about this term" }
    return stretch.parent == nil && !stretch.isFirst ? "what precedes it is not shown" : nil
  }
}
