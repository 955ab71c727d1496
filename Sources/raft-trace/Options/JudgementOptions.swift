public import ArgumentParser
public import RaftTraceChecker

extension CheckLayer: ExpressibleByArgument {}

/// The options that select which layers and properties are checked.
struct JudgementOptions: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "Run only one kind of check: facts (safety properties of the cluster) or conformance (replay of each event against Raft's rules).",
      valueName: "layer"))
  var layer: CheckLayer?

  @Option(
    help: ArgumentHelp(
      "Check only this property. The name Conformance selects the replay. May be repeated.",
      valueName: "property"), completion: .names(CheckName.all))
  var only: [String] = []

  func validate() throws {
    let chosen = try chosenLayers
    guard let layer, !chosen.isSubset(of: [layer]) else { return }
    throw ValidationError("--only names a check that is not part of the layer '\(layer.rawValue)'.")
  }

  /// The options as they were given.
  var arguments: [String] {
    (layer.map { ["--layer", $0.rawValue] } ?? []) + only.flatMap { ["--only", $0] }
  }

  /// The layers to run: those that `--only` needs, or else the one of `--layer`, or else all.
  var layers: Set<CheckLayer> {
    get throws { try only.isEmpty ? layer.map { [$0] } ?? Set(CheckLayer.allCases) : chosenLayers }
  }

  /// The properties to report; nil for all.
  var properties: [PropertyKind]? {
    get throws { try only.isEmpty ? nil : only.compactMap { try CheckName($0).property } }
  }

  private var chosenLayers: Set<CheckLayer> {
    get throws { Set(try only.map { try CheckName($0).property == nil ? .conformance : .facts }) }
  }
}
