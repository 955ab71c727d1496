import ArgumentParser
import TraceFormat

/// The command line: reads traces, checks them, draws them.
@main
struct RaftTrace: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "raft-trace",
    abstract: "Check logs and traces of Raft for safety violations, and show what happened.",
    discussion: """
      Examples:
        raft-trace check n1.log n2.log n3.log
        raft-trace view logs/
        raft-trace stats logs/
        raft-trace render -o trace.svg logs/
        raft-trace minimize -o small.ndjson trace.ndjson
        raft-trace explain ElectionSafety

      Exit status:
        0    success; no violation was found
        1    a violation was found (diff: the traces differ)
        2    inconclusive
        3    nothing to minimize
        64   invalid command line
        65   malformed input
        66   input is missing or unreadable
        70   internal error
        73   output cannot be written
        141  the output pipe was closed
      """,
    version: "0.2.0",
    subcommands: [
      Check.self, View.self, Stats.self, Minimize.self, Diff.self, Render.self, Convert.self,
      Simulate.self, Explore.self, HuntCommand.self, Formats.self, Explain.self, Dialect.self,
      LayOut.self,
    ])

  /// Runs the subcommand, and gives the library's errors their messages and exit statuses.
  static func main() {
    // Without /proc, a statically linked runtime finds no arguments, and a check would print the help and succeed.
    guard !CommandLine.arguments.isEmpty else {
      exit(withError: Console.fail("cannot read the command line; mount /proc and try again", .internalError))
    }
    Allocator.returnLargeBlocks()
    do {
      var command = try parseAsRoot()
      try command.run()
    } catch let status as ExitCode {
      NoArguments.exit(withError: status)
    } catch let error as ReadingError {
      exit(withError: Console.fail(error.description, ExitStatus(error)))
    } catch OutputError.closedPipe {
      exit(withError: ExitStatus.closedPipe.code)
    } catch let error as OutputError {
      exit(withError: Console.fail(error.description, ExitStatus(error)))
    } catch {
      exit(withError: error)
    }
  }
}

/// Exits quickly: `exit(withError:)` first prepares the help text of its type, which is slow for all subcommands.
private struct NoArguments: ParsableArguments {}
