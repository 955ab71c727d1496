import ArgumentParser
import TraceFormat

#if Graphviz
  import GraphvizLayout
#endif

/// The child process in which other subcommands lay out a large graph.
struct LayOut: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "lay-out", abstract: "Lay out a graph for another raft-trace process.", shouldDisplay: false)

  @Argument var format: PictureFile

  #if Graphviz
    /// The command that starts this subcommand in the running executable.
    static func command(_ format: PictureFormat) -> [String] {
      let link = "/proc/self/exe"
      return [Platform.status(of: link) == nil ? CommandLine.arguments[0] : link, "lay-out", format.rawValue]
    }
  #endif

  func run() throws {
    #if Graphviz
      if let format = PictureFormat(rawValue: format.rawValue) {
        return try Platform.write(try ChildLayout.serve(format), to: Platform.standardOutput)
      }
    #endif
    throw Console.fail("cannot lay out a graph as \(format.rawValue)", .usage)
  }
}
