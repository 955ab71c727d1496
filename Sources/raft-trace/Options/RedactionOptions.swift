import ArgumentParser
import TraceFormat

/// How much of the input an output reveals, shared by all commands that read input.
struct RedactionOptions: ParsableArguments {
  @Flag(
    help:
      "Replace names and data with pseudonyms. This covers host names, addresses, file names, keys and values, consistently in every output. Tokens and passwords are masked even without it. Documentation/Privacy.md lists what both can miss."
  )
  var redact = false

  /// Starts the redaction, if it is wanted, before any of the paths can appear in a message.
  func begin(inputs paths: [String]) {
    guard redact else { return }
    Redaction.begin()
    Redaction.learn(paths: paths)
  }
}
