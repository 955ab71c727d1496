import ArgumentParser
import TraceFormat
import TraceRendering

/// When to colour a report.
struct ColourOptions: ParsableArguments {
  enum Colour: String, CaseIterable, ExpressibleByArgument {
    case auto
    case always
    case never
  }

  @Option(help: "When to use color. auto uses it on a terminal, unless NO_COLOR is set.")
  var color: Colour = .auto

  /// The layout for a text that will be written to this file descriptor.
  func textOptions(isDetailed: Bool = false, on file: CInt = Platform.standardOutput) -> TextOptions {
    var options = TextOptions()
    options.isDetailed = isDetailed
    options.width = max(40, min(Console.width, 120))
    options.colour = isColoured(on: file) ? .ansi : .none
    return options
  }

  private func isColoured(on file: CInt) -> Bool {
    switch color {
    case .always: true
    case .never: false
    case .auto: Platform.environment("NO_COLOR") == nil && Console.isTerminal(file)
    }
  }
}
