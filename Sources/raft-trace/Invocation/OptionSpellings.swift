import ArgumentParser
import TraceFormat

/// Translates the options of earlier releases to today's, and rejects a value that has two meanings.
///
/// The parser cannot hide one of an option's names, so it sees only the present ones.
struct OptionSpellings {
  private static let renamed: [(old: String, new: String, commands: [String])] = [
    ("--format", "--input-format", ["check", "view", "stats", "minimize", "diff", "render", "convert"]),
    ("--format-a", "--input-format-a", ["diff"]),
    ("--format-b", "--input-format-b", ["diff"]),
    ("--to", "--output-format", ["convert", "minimize"]),
    ("--as", "--output-format", ["render"]),
    ("--counterexample", "--output", ["minimize", "explore", "hunt"]),
    ("--html", "--output", ["diff"]),
    ("--property", "--only", ["minimize"]),
    ("--workers", "--jobs", ["explore", "hunt"]),
    ("--from", "--trace", ["explore"]),
    ("--max", "--max-events", ["view", "render"]),
    ("--graph-states", "--max-nodes", ["render", "explore"]),
    ("--layout-seconds", "--max-layout-seconds", ["render", "explore"]),
    ("--budget", "--max-seconds", ["minimize"]),
    ("--candidates", "--max-candidates", ["minimize"]),
    ("--steps", "--max-steps", ["simulate", "hunt"]),
    ("--depth", "--max-steps", ["explore"]),
    ("--states", "--max-states", ["explore"]),
    ("--walks", "--max-walks", ["hunt"]),
  ]

  /// The options whose meaning depends on their value.
  private static let valued = ["-o", "--output", "--format", "--output-format"]

  let command: any Subcommand.Type
  /// The command line after the program's name.
  let words: [String]

  /// The command line in today's spelling.
  func translated() throws -> [String] {
    var result: [String] = []
    var rest: ArraySlice<String> = words[...]
    while rest.first != "--", let word = rest.popFirst() {
      let name = Self.name(in: word)
      let isJoined = name != word
      let value = isJoined ? String(word.dropFirst(name.count + 1)) : rest.first
      if Self.valued.contains(name), let value, !value.hasPrefix("-"), let meaning = try meaning(name, value)
      {
        if !isJoined { rest.removeFirst() }
        // As with any option, the last one counts.
        if meaning.isEmpty { result.removeAll { $0 == "--json" } }
        result += meaning
      } else {
        result.append(current(name) + word.dropFirst(name.count))
      }
    }
    return result + rest
  }

  private static func name(in word: String) -> String { String(word.prefix { $0 != "=" }) }

  private func current(_ name: String) -> String {
    Self.renamed.first { $0.old == name && $0.commands.contains(command.name) }?.new ?? name
  }

  private func has(_ option: String) -> Bool { words.contains { current(Self.name(in: $0)) == option } }

  /// The words that replace an option and its value; nil if the value does not change what the option means.
  private func meaning(_ option: String, _ value: String) throws -> [String]? {
    let isPath = value.contains(".") || value.contains("/")
    switch (command.name, option) {
    case ("minimize", "--format") where value == ResultFormat.logsName: return ["--output-format", value]
    case ("render", "--format") where PictureFile(argument: value) != nil && !has("--mapping"):
      return ["--output-format", value]
    case (_, "--format"):
      guard let format = spelling(ofFormat: value), current(option) != option, !has("--mapping"),
        FormatTable()[value] == nil
      else { return nil }
      throw ambiguous(
        option, value, "For the format of the result, use '\(format)'.",
        "For that of the input, use --input-format with a name that 'raft-trace formats' lists.")
    case ("diff", _) where value == "json", ("minimize", "--output") where value == "json": return ["--json"]
    case ("diff", _) where value == "text", ("minimize", "--output") where value == "text": return []
    case ("minimize", "--output-format") where value == "json":
      throw ambiguous(
        option, value, "For a report in JSON, use '--json'.",
        "For a trace in JSON lines, use '--output-format native', the default.")
    case (_, "--output-format"), ("diff", _), ("view", _): return nil
    case ("check", _), ("stats", _):
      guard isPath else { return ["--output-format", value] }
      throw reportIsPrinted(option, value)
    default:
      guard !isPath else { return nil }
      let file = "For a file of that name, use '-o ./\(ReadingError.escape(value))'."
      if let format = spelling(ofFormat: value), !has("--output-format"), !has("--json") {
        throw ambiguous(option, value, "For the format, use '\(format)'.", file)
      }
      // In minimize, `--output` used to take a format, so any other word may be a mistyped one.
      let isFormat =
        command.name == "minimize" || value == "json" && ["explore", "hunt"].contains(command.name)
      guard option == "--output", isFormat, !has("--output-format"), !has("--json") else { return nil }
      throw ambiguous(option, value, "\(command.name) has no format of that name.", file)
    }
  }

  /// The option that selects a format of the command's result; nil if it has no such format.
  private func spelling(ofFormat value: String) -> String? {
    let writesJSON = ["check", "stats", "diff", "minimize", "convert", "simulate"].contains(command.name)
    if writesJSON, value == "json" || value == "ndjson" { return "--json" }
    return command.outputFormats.contains(value) ? "--output-format \(value)" : nil
  }

  /// The error for a file name that is given to a command that only prints.
  private func reportIsPrinted(_ option: String, _ path: String) -> ValidationError {
    let ending = path.split(separator: ".").last?.lowercased() ?? ""
    let file = ReadingError.escape(path)
    let formatted = spelling(ofFormat: ["md": "markdown", "xml": "junit"][ending] ?? ending).map {
      "For the format that the name suggests, use '\($0) > \(file)'. "
    }
    return ValidationError(
      "\(command.name) prints its report, so \(option) cannot name a file. \(formatted ?? "")For text, use '> \(file)'."
    )
  }

  private func ambiguous(_ option: String, _ value: String, _ one: String, _ other: String) -> ValidationError
  {
    ValidationError("'\(option) \(ReadingError.escape(value))' is ambiguous. \(one) \(other)")
  }
}
