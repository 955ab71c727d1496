import ArgumentParser
import TraceFormat

/// Standard input, which a command reads if it is given no file.
enum StandardInput {
  /// Whether it is a pipe or a file, and neither a terminal, `/dev/null` nor closed.
  static var isRedirected: Bool {
    guard let status = Platform.status(of: Platform.standardInput) else { return false }
    return !Platform.isTerminal(Platform.standardInput)
      && status.identity != Platform.status(of: "/dev/null")?.identity
  }

  /// The files, or `-` if there are none; throws if nothing is piped in either.
  static func orFiles(_ files: [String]) throws -> [String] {
    guard files.isEmpty else { return files }
    guard isRedirected else { throw ValidationError("No input. Name the files to read, or pipe one in.") }
    return ["-"]
  }
}
