import ArgumentParser
import TraceRendering

/// The help page of `--dialect`.
///
/// It has no `run()`, so running it prints its help.
struct Dialect: Subcommand {
  static let configuration = CommandConfiguration(
    commandName: "dialect",
    abstract: "List the parameters of the --dialect option.",
    discussion: """
      Examples:
        raft-trace check --dialect isComplete=true trace.ndjson
        raft-trace check --dialect durability=atOnce n1.log n2.log n3.log

      A dialect is the set of assumptions that raft-trace makes about an input. The input's format, mapping or header \
      sets it. --dialect PARAMETER=VALUE overrides one parameter for all files. A wrong assumption can cause a false \
      violation. See Documentation/Assumptions.md.

      \(DialectHelp.text)
      """)

  static let commonOptions: [String] = []
}
