import ArgumentParser
import TraceFormat

/// Decides which command a command line is for.
enum CommandChoice {
  private static let commands = RaftTrace.configuration.subcommands.compactMap {
    $0.configuration.commandName
  }

  /// The beginnings of the options that the parser answers by itself.
  private static let builtIn = [
    "-h", "--help", "--version", "--generate-completion-script", "--experimental-dump-help", "---completion",
  ]

  /// The words with `check` before them, if they have an input but no command.
  ///
  /// Throws for an unknown command.
  static func completing(_ words: [String]) throws -> [String] {
    guard let first = words.first else { return [StandardInput.isRedirected ? Check.name : "-h"] }
    // The names of the later commands are in their help texts, which take long to build.
    if RaftTrace.commands.contains(where: { $0.name == first }) { return words }
    if first == "help" {
      guard words.count > 1, !words[1].hasPrefix("-"), !(commands + [first]).contains(words[1]) else {
        return words
      }
      throw unknown(words[1], "")
    }
    if commands.contains(first) || builtIn.contains(where: first.hasPrefix) { return words }
    if first.hasPrefix("-"), first != "-" {
      let hasInput = StandardInput.isRedirected || words.contains(where: exists)
      return hasInput && !words.contains(where: commands.contains) ? [Check.name] + words : words
    }
    guard first == "-" || exists(first) || first.contains(".") || first.contains("/") else {
      throw unknown(first, ", and no file has that name")
    }
    return [Check.name] + words
  }

  private static func exists(_ path: String) -> Bool { Platform.status(of: path) != nil }

  private static func unknown(_ word: String, _ remark: String) -> ValidationError {
    let names = RaftTrace.commands.map { $0.name }
    let advice =
      UsageError.suggestion(for: word, among: names + ["help", "--version"])
      ?? "The commands are \(names.joined(separator: ", "))."
    return ValidationError("Unknown command '\(ReadingError.escape(word))'\(remark). \(advice)")
  }
}
