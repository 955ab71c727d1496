import ArgumentParser

/// The diagrams that `render` draws.
enum DiagramView: String, CaseIterable, ExpressibleByArgument {
  case storyboard
  case state
  case sequence = "space-time"
  case timeline
  case logs

  /// Also accepts `sequence`, which is Mermaid's word for a space-time diagram.
  init?(argument: String) { self.init(rawValue: argument == "sequence" ? Self.sequence.rawValue : argument) }

  /// The file formats in which the diagram can be written.
  var formats: [PictureFile] {
    switch self {
    case .state, .storyboard, .logs: [.svg, .png, .pdf, .dot]
    case .sequence: [.svg, .png, .mmd, .md]
    case .timeline: [.svg, .png]
    }
  }
}
