import ArgumentParser
import TraceFormat

/// The command line: reads traces, checks them, draws them.
@main
struct RaftTrace: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "raft-trace",
    abstract:
      "Did Raft break, and where? Reads traces of Raft, checks them and shows what happened.",
    discussion: """
      Exit status: 0 no violation, 1 violation, 2 nothing decided, 3 nothing to minimize, 64 usage, 65 malformed input, \
      66 input missing or unreadable, 70 internal error, 73 output cannot be written.
      """,
    version: "0.1.0",
    subcommands: [
      Check.self, Stats.self, Minimize.self, Diff.self, Render.self, Convert.self,
      Simulate.self, Explore.self, HuntCommand.self, Formats.self, Explain.self,
    ])

  /// Runs the subcommand, and gives the library's errors their messages and exit statuses.
  static func main() {
    do {
      var command = try parseAsRoot()
      try command.run()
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
