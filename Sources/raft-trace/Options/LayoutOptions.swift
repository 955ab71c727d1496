import ArgumentParser
import TraceRendering

/// How state graphs are folded and laid out.
struct LayoutOptions: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "Merge states that agree in: roles (and terms), leaders, commits, server:NAME, or none. (default: by size)",
      valueName: "projection"), completion: .list(["roles", "leaders", "commits", "none"]))
  var fold: String?

  @Option(help: ArgumentHelp("Maximum number of nodes to draw. (default: by size)", valueName: "count"))
  var maxNodes: Int?

  @Option(
    help: ArgumentHelp(
      "Time limit for the layout of a large graph, after which it is folded further.", valueName: "seconds"))
  var maxLayoutSeconds = 10

  func validate() throws {
    if let fold, StateFold(fold) == nil {
      throw ValidationError("Unknown projection '\(fold)'. Use roles, leaders, commits, server:NAME or none.")
    }
    try require("--max-nodes", maxNodes, in: 1...LayoutBudget.full.nodeMaximum)
    try require("--max-layout-seconds", maxLayoutSeconds, in: 0...86_400)
  }

  /// The projection that the user has chosen, if any.
  func fold(ofServers names: [String]) throws -> StateFold? {
    let fold = self.fold.flatMap { StateFold($0) }
    if case .server(let name)? = fold, !names.contains(name) {
      throw ValidationError(
        "Unknown server '\(name)' in --fold. The servers are \(names.joined(separator: ", ")).")
    }
    return fold
  }
}
