import TraceFormat

/// The colours of all diagrams, the viewer and the whiteboard.
///
/// Healthy is pale, a leader is dark, a fault is amber, and only a violation is red. The plain hues are those of Okabe and Ito for
/// colour-blind readers.
///
/// Colour is never the only cue: a word, a mark or a line width says the same. A diagram paints its own background, so that it stays
/// readable on a dark page.
package enum Palette {
  static let blue = "#0072B2"
  static let purple = "#CC79A7"
  static let palePurple = "#F3DEEA"
  static let faintBlue = "#E8F3FA"
  static let grey = "#999999"
  static let darkGrey = "#555555"
  static let lightGrey = "#C4C4C4"
  static let paleGrey = "#E6E6E6"
  static let faintGrey = "#F2F2F2"
  static let white = "#FFFFFF"

  static let background = white
  static let text = "#1A1A1A"
  /// A violation, as a line or as text, and as a background.
  static let wrong = "#C0300B"
  static let paleWrong = "#FDEEE8"
  /// A crash or a partition: the dashed outline of a server that is down, and the wall of a cut.
  static let fault = "#E69F00"
  /// The ground behind the servers that are cut off.
  static let paleFault = "#FDF3DC"
  /// A server that runs badly.
  static let lightFault = "#F8DFA8"
  /// A cluster that serves nobody.
  static let outage = warning
  /// The line of a server's lane, and the outline of a follower.
  static let lifeline = "#B8C4CE"
  static let leader = "#27496D"
  static let paleLeader = "#A9B6C5"
  static let healthy = "#CDE6D8"
  static let idle = "#E6EAF0"

  /// The evidence for a warning.
  static let warning = "#8A5A00"
  /// The background of a value that has just changed.
  static let changed = "#FBF6B8"

  /// The fill of a role; grey if it is unknown.
  ///
  /// A candidate's is white, and needs its `outline(of:)`.
  static func colour(of role: Role?) -> String {
    switch role {
    case .leader?: leader
    case .candidate?, .preCandidate?: white
    case .follower?: idle
    case .learner?: purple
    case nil: grey
    }
  }

  /// The line around a role's fill.
  static func outline(of role: Role?) -> String {
    switch role {
    case .leader?, .candidate?, .preCandidate?: leader
    case .follower?: lifeline
    case .learner?: purple
    case nil: grey
    }
  }

  /// The colour of text on a role's colour.
  static func ink(on role: Role?) -> String { role == .leader ? white : text }

  /// The backgrounds of log entries, which begin at term 1 and repeat; all are light enough for dark text, and none is amber or red.
  static let termColours = ["#BBE1F6", "#B4E2C1", "#D8CBF3", "#F0CDE6"]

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

  static func colour(of term: Term) -> String {
    let count = termColours.count
    return termColours[(Int(term.rawValue % UInt64(count)) + count - 1) % count]
  }

  /// The colours that the viewer and the whiteboard use, by the names of their CSS variables.
  package static var variables: [(name: String, colour: String)] {
    var variables: [(name: String, colour: String)] = [
      ("leader", colour(of: Role.leader)), ("ink-on-leader", ink(on: .leader)),
      ("candidate", colour(of: Role.candidate)), ("follower", colour(of: Role.follower)),
      ("learner", colour(of: Role.learner)), ("unknown", grey),
      ("healthy", healthy), ("fault", fault), ("pale-fault", paleFault), ("impaired", lightFault),
      ("outage", outage), ("lifeline", lifeline),
      ("bad", wrong), ("warn", warning), ("changed", changed), ("user-mark", blue),
      ("surface", background), ("ink", text),
    ]
    // A page looks up the remainder of a term.
    for remainder in termColours.indices {
      variables.append(("term-\(remainder)", colour(of: Term(UInt64(remainder)))))
    }
    return variables
  }
}
