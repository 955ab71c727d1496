import ArgumentParser

/// The options of `explore --serve`.
struct ServeArguments: ParsableArguments {
  @Flag(help: "Step through the model by hand in a web browser, instead of checking every state.")
  var serve = false

  @Option(help: "Port to listen on, on 127.0.0.1. (default: any free port)")
  var port: Int?

  @Option(
    help: ArgumentHelp("Open this model trace or minimized counterexample.", valueName: "trace"),
    completion: .file())
  var from: String?

  @Option(help: ArgumentHelp("Open the trace after this many steps. (default: all)", valueName: "n"))
  var step: Int?

  @Flag(help: "Print the URL without opening a browser.")
  var noOpen = false

  func validate() throws {
    if !serve, port != nil || from != nil || step != nil || noOpen {
      throw ValidationError("--port, --from, --step and --no-open apply only to --serve.")
    }
    try require("--port", port, in: 0...Int(UInt16.max))
    if step != nil, from == nil { throw ValidationError("--step needs --from.") }
  }
}
