import ArgumentParser

/// The page that `--help` prints, from which `-h` takes one screen.
///
/// The parser offers the declarations of options only as this text.
struct HelpPage {
  private typealias Row = (label: String, text: String)

  /// The column in which the parser begins the description of an option.
  private static let column = 26

  /// Nil for the program as a whole.
  private let command: (any Subcommand.Type)?

  init(of command: (any Subcommand.Type)?) { self.command = command }

  private var type: any ParsableCommand.Type { command ?? RaftTrace.self }

  /// The words that run the command.
  var name: String { "raft-trace" + (command.map { " " + $0.name } ?? "") }

  var usage: String { RaftTrace.usageString(for: type) }

  var optionNames: [String] { options.flatMap(Self.names) }

  /// The purpose, two examples, and the commands or the most used options.
  var short: String {
    let examples = type.configuration.discussion.split(separator: "\n").filter {
      $0.hasPrefix("  raft-trace ")
    }
    var rows: [Row] = RaftTrace.commands.map { ($0.name, $0.configuration.abstract) }
    if let command {
      let options = options
      rows = command.commonOptions.compactMap { name in options.first { Self.names($0).contains(name) } }
    }
    let width = (rows.map(\.label.count).max() ?? 0) + 2
    var tables: [[String]] = []
    for row in rows {
      let heading = Self.names(row).compactMap { command?.optionHeadings[$0] }.first
      if heading != nil || tables.isEmpty {
        tables.append([heading ?? (command == nil ? "Commands:" : "Common options:")])
      }
      let sentence = row.text.firstRange(of: ". ").map { row.text[...$0.lowerBound] } ?? row.text[...]
      let padding = String(repeating: " ", count: width - row.label.count)
      tables[tables.count - 1].append("  " + row.label + padding + sentence)
    }
    let opening: [[String]] = [
      [type.configuration.abstract, "Usage: \(usage)"],
      ["Examples:"] + examples.prefix(2).map(String.init),
    ]
    let closing = (command == nil ? "Each command has its own -h. " : "") + "'\(name) --help' has the rest."
    return (opening + tables + [[closing]]).map { $0.joined(separator: "\n") + "\n" }.joined(separator: "\n")
  }

  private var options: [Row] {
    let lines = Array(
      RaftTrace.helpMessage(for: type, columns: 10_000).split(separator: "\n").drop {
        !$0.hasPrefix("USAGE:")
      })
    let indent = String(repeating: " ", count: Self.column)
    return lines.indices.filter { lines[$0].hasPrefix("  -") }.map { i in
      // A long label has its description on the next line.
      let isLong = i + 1 < lines.count && lines[i + 1].hasPrefix(indent)
      let label = isLong ? lines[i] : lines[i].prefix(Self.column)
      return (
        label.split(separator: " ").joined(separator: " "),
        String(lines[isLong ? i + 1 : i].dropFirst(Self.column))
      )
    }
  }

  private static func names(_ row: Row) -> [String] {
    row.label.split { $0 == " " || $0 == "," }.filter { $0.hasPrefix("-") }.map(String.init)
  }
}
