import ArgumentParser

/// The specification with which TLC shortens a counterexample.
struct SpecificationOptions: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "The TLA+ module that produced the counterexample. TLC then computes a shorter behavior in which the same invariant fails. It needs Java.",
      valueName: "file"), completion: .file(extensions: ["tla"]))
  var spec: String?

  @Option(
    help: ArgumentHelp("TLC's configuration. (default: the module's .cfg)", valueName: "file"),
    completion: .file(extensions: ["cfg"]))
  var config: String?

  @Option(
    name: .customLong("tla2tools"),
    help: ArgumentHelp(
      "The jar with TLC. (default: TLA2TOOLS, CLASSPATH, beside the module, or VS Code's TLA+ extension)",
      valueName: "file"), completion: .file(extensions: ["jar"]))
  var jar: String?

  func validate() throws {
    if spec == nil, config != nil || jar != nil {
      throw ValidationError("--config and --tla2tools apply only with --spec.")
    }
  }
}
