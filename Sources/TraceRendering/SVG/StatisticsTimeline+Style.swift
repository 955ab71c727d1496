import RaftTraceChecker
import TraceFormat

/// How a timeline shows the state of a server.
extension StatisticsTimeline.State {
  var word: String {
    switch self {
    case .unknown: "role unknown"
    case .follower: "follower"
    case .leaderless: "follower, no known leader"
    case .candidate: "candidate"
    case .leader: "leader"
    case .followed: "presumed leader"
    case .learner: "learner"
    case .down: "down"
    }
  }

  /// Draws a bar; roles differ in height as well as in colour, as they do in the space-time diagram.
  func draw(from: Double, to: Double, y: Double, title: String? = nil, into svg: inout SVGText) {
    let (colour, height): (String, Double) =
      switch self {
      case .leader: (Palette.colour(of: Role.leader), 18)
      case .followed: (Palette.paleGreen, 16)
      case .candidate: (Palette.colour(of: Role.candidate), 12)
      case .leaderless: (Palette.paleBlue, 9)
      case .follower: (Palette.colour(of: Role.follower), 5)
      case .learner: (Palette.colour(of: Role.learner), 3)
      case .unknown, .down: (Palette.grey, 1.5)
      }
    guard self != .down else {
      return svg.line(x1: from, y1: y, x2: to, y2: y, stroke: Palette.text, width: 2, dashes: "5 4")
    }
    svg.rectangle(
      x: from, y: y - height / 2, width: max(to - from, 1), height: height, fill: colour, title: title)
  }

  /// The state with the higher rank is drawn if two share a pixel.
  var rank: Int {
    switch self {
    case .down: 0
    case .unknown: 1
    case .follower: 2
    case .learner: 3
    case .leaderless: 4
    case .candidate: 5
    case .followed: 6
    case .leader: 7
    }
  }
}
