import ArgumentParser

/// The options of `explore --serve`.
struct ServeArguments: ParsableArguments {
  @Flag(help: "Take the steps yourself, in a web browser. No search is run.")
  var serve = false

  @Option(help: "Port to listen on, on 127.0.0.1. (default: any free port)")
  var port: Int?

  @Option(
    help: ArgumentHelp("Open this model trace or minimized counterexample.", valueName: "file"),
    completion: .file())
  var trace: String?

  @Option(help: ArgumentHelp("Open the trace after this many steps. (default: all)", valueName: "n"))
  var step: Int?

  @Flag(help: "Print the URL without opening a browser.")
  var noOpen = false

  func validate() throws {
    if !serve, port != nil || trace != nil || step != nil || noOpen {
      throw ValidationError("--port, --trace, --step and --no-open apply only to --serve.")
    }
    try require("--port", port, in: 0...Int(UInt16.max))
    if step != nil, trace == nil { throw ValidationError("--step needs --trace.") }
  }
}
