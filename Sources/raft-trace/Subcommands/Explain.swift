import ArgumentParser
import RaftTraceChecker
import TraceRendering

/// Explains any name that a command prints.
struct Explain: Subcommand {
  static let configuration = CommandConfiguration(
    commandName: "explain",
    abstract: "Explain a property or any other name that a command prints.",
    discussion: """
      Examples:
        raft-trace explain ElectionSafety
        raft-trace explain printing
        raft-trace explain voteIsKept
        raft-trace explain damage
        raft-trace explain --list

      You can look up properties, rules, warnings, causes, the reasons for INCONCLUSIVE, the words of the glossary, \
      the model's invariants, mutants and "sometimes" conditions, the questions and findings of stats, formats, events \
      and dialect parameters. "printing" shows the print of a server's state to add to your program. "causes", \
      "warnings" and "inconclusive" print lists.
      """)

  static let commonOptions = ["--list"]

  @Argument(
    help: ArgumentHelp("The name to explain. Omit it to list the properties.", valueName: "name"),
    completion: .names(ExplainTopic.all.map(\.name)))
  var property: String?

  @Flag(help: "List every name that can be explained, one per line.")
  var list = false

  @OptionGroup var colour: ColourOptions

  func validate() throws {
    if list, property != nil { throw ValidationError("--list cannot be combined with a name.") }
  }

  func run() throws {
    if list {
      return try Console.write(Set(ExplainTopic.all.map(\.name)).sorted().map { $0 + "\n" }.joined())
    }
    let text = ExplainText(options: colour.textOptions())
    guard let property else {
      return try Console.write(
        "Properties\n\(text.table(TraceChecker.descriptions))\nWarnings\n\(text.warningTable)")
    }
    let topics = ExplainTopic.named(property)
    guard !topics.isEmpty else { throw Self.unknown(property) }
    try Console.write(topics.map { text.text($0) }.joined(separator: "\n"))
  }

  private static func unknown(_ name: String) -> ValidationError {
    let similar = ExplainTopic.names(similarTo: name)
    return ValidationError(
      "Unknown name '\(name)'. "
        + (similar.isEmpty ? "" : "Similar names: \(similar.joined(separator: ", ")). ")
        + "'raft-trace explain --list' prints all names.")
  }
}
