import ArgumentParser

/// A command that users run; its discussion begins with examples, of which `-h` shows the first two.
protocol Subcommand: ParsableCommand {
  /// The options that `-h` shows, each with the first sentence of its help.
  static var commonOptions: [String] { get }
  /// The headings that divide `commonOptions`, by the option that follows each.
  static var optionHeadings: [String: String] { get }
  /// The values of its `--output-format`.
  static var outputFormats: [String] { get }
}

extension Subcommand {
  static var name: String { configuration.commandName ?? "" }

  static var optionHeadings: [String: String] { [:] }

  static var outputFormats: [String] { [] }
}
