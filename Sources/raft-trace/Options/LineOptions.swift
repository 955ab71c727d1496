import ArgumentParser
import TraceFormat

/// What the lines of a program's prints mean.
struct LineOptions: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "State what a line means, as in 'leader=S{server} won term {term}'. The kinds are leader, candidate, follower, vote, commit, apply, start, term and any. The slots are {server}, {term}, {peer}, {index}, {command} and {_}. May be repeated.",
      valueName: "kind=pattern"))
  var line: [String] = []

  var arguments: [String] { line.flatMap { ["--line", $0] } }

  func patterns() throws -> [LinePattern] {
    try line.map { text in
      do throws(MappingFault) {
        return try LinePattern(text)
      } catch {
        throw ValidationError(
          "--line \(ReadingError.quote(text)): found \(error.found), expected \(error.expected).")
      }
    }
  }

  /// A pattern that matches nothing would leave its kind of line unchecked.
  static func reject(unmatched patterns: [LinePattern]) throws {
    guard let pattern = patterns.first else { return }
    throw ValidationError(
      "--line \(ReadingError.quote(pattern.text)) matches no line. Copy a part of the line, and replace its values with slots."
    )
  }
}
