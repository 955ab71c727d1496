import RaftTraceChecker

/// How the picture of roles and terms shows what a server is.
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

  var colour: String {
    switch self {
    case .unknown: Palette.grey
    case .follower: Palette.skyBlue
    case .leaderless: Palette.yellow
    case .candidate: Palette.orange
    case .leader, .followed: Palette.green
    case .learner: Palette.purple
    case .down: Palette.white
    }
  }

  /// The height of its bar; a role is told by this too, not by colour alone.
  var thickness: Double {
    switch self {
    case .unknown: 2
    case .follower: 8
    case .leaderless: 6
    case .candidate: 4
    case .leader: 20
    case .followed: 8
    case .learner: 8
    case .down: 0
    }
  }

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
