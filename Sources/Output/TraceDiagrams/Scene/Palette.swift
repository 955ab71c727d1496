import TraceFormat

/// The colours of all diagrams, the viewer and the whiteboard.
///
/// Healthy is pale, a leader is dark, degraded is amber, and only what is wrong is red. The plain hues are those of Okabe and Ito for
/// colour-blind readers.
///
/// Colour is never the only cue: a word, a mark or a line width says the same. A diagram paints its own background, so that it stays
/// readable on a dark page.
package enum Palette {
  static let orange = "#E69F00"
  static let skyBlue = "#56B4E9"
  static let blue = "#0072B2"
  static let purple = "#CC79A7"
  static let paleOrange = "#F8DFA8"
  static let palePurple = "#F3DEEA"
  static let paleBlue = "#BBE1F6"
  static let faintBlue = "#E8F3FA"
  static let grey = "#999999"
  static let darkGrey = "#555555"
  static let lightGrey = "#C4C4C4"
  static let paleGrey = "#E6E6E6"
  static let faintGrey = "#F2F2F2"
  static let white = "#FFFFFF"

  static let background = white
  static let text = "#1A1A1A"
  /// What is wrong, as a line or as text, as a bar, and as a background.
  static let wrong = "#C0300B"
  static let lightWrong = "#F6C9B8"
  static let paleWrong = "#FDEEE8"
  static let leader = "#27496D"
  static let paleLeader = "#A9B6C5"
  static let healthy = "#CDE6D8"
  static let idle = "#E6EAF0"

  /// The evidence for a warning.
  static let warning = "#8A5A00"
  /// The background of a value that has just changed.
  static let changed = "#FBF6B8"

  /// The colour of a role; grey if it is unknown.
  static func colour(of role: Role?) -> String {
    switch role {
    case .leader?: leader
    case .candidate?, .preCandidate?: skyBlue
    case .follower?: paleBlue
    case .learner?: purple
    case nil: grey
    }
  }

  /// The colour of text on a role's colour.
  static func ink(on role: Role?) -> String { role == .leader ? white : text }

  /// The backgrounds of log entries, which repeat after seven terms; all are light enough for dark text.
  static let termColours = [
    "#D9D9D9", "#BBE1F6", "#F8DFA8", "#A9E0D0", "#EBC9DC", "#F8F2A6", "#F2BF99",
  ]

  /// A colour in the notation `rgba(…)`.
  static func translucent(_ colour: String, opacity: Double) -> String {
    let value = Int(colour.dropFirst(), radix: 16) ?? 0
    return "rgba(\(value >> 16), \(value >> 8 & 255), \(value & 255), \(opacity))"
  }

  /// A colour with three fifths of white, for what takes no part.
  static func faded(_ colour: String) -> String {
    let value = Int(colour.dropFirst(), radix: 16) ?? 0
    return "#"
      + [16, 8, 0].map { String(153 + (value >> $0 & 255) * 2 / 5, radix: 16, uppercase: true) }.joined()
  }

  static func colour(of term: Term) -> String { termColours[Int(term.rawValue % UInt64(termColours.count))] }

  /// The colours that the viewer and the whiteboard use, by the names of their CSS variables.
  package static var variables: [(name: String, colour: String)] {
    var variables: [(name: String, colour: String)] = [
      ("leader", colour(of: Role.leader)), ("ink-on-leader", ink(on: .leader)),
      ("candidate", colour(of: Role.candidate)), ("follower", colour(of: Role.follower)),
      ("learner", colour(of: Role.learner)), ("unknown", grey),
      ("healthy", healthy), ("degraded", orange), ("impaired", paleOrange), ("out", lightWrong),
      ("bad", wrong), ("warn", warning), ("changed", changed), ("user-mark", blue),
      ("surface", background), ("ink", text),
    ]
    for (index, fill) in termColours.enumerated() { variables.append(("term-\(index)", fill)) }
    return variables
  }
}
