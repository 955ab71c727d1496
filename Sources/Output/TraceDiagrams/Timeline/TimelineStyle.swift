import RaftTraceChecker
import TraceFormat

/// What a bar of a timeline stands for.
package enum TimelineStyle: Hashable {
  case server(ServerCondition)
  case possibleOutage
  case outage(isGuess: Bool)
  case problem(isGuess: Bool)

  /// The key of its look in the viewer.
  package var name: String {
    switch self {
    case .server(let condition): condition.state.rawValue
    case .possibleOutage: "possibleOutage"
    case .outage: "outage"
    case .problem: "problem"
    }
  }

  package var isGuess: Bool {
    switch self {
    case .server(let condition): condition.isGuess
    case .possibleOutage: false
    case .outage(let isGuess), .problem(let isGuess): isGuess
    }
  }

  package var word: String {
    switch self {
    case .server(let condition): condition.meaning
    case .possibleOutage: "possibly no leader"
    case .outage: isGuess ? "probably no leader" : "no leader"
    case .problem: isGuess ? "probable incident" : "incident"
    }
  }

  var state: ServerCondition.State? { if case .server(let condition) = self { condition.state } else { nil } }

  var look: BarLook {
    let outage = BarLook(Palette.proof, thickness: 16)
    let problem = BarLook(Palette.palePurple, border: Palette.cause, thickness: 22)
    return switch self {
    case .server(let condition): condition.look
    case .possibleOutage: .unknown(Palette.proof, thickness: 16)
    case .outage: isGuess ? outage.guessed(Palette.paleOutage) : outage
    case .problem: isGuess ? problem.guessed() : problem
    }
  }

  var textColour: String {
    self == .server(ServerCondition(.down)) || self == .outage(isGuess: false) ? Palette.white : Palette.text
  }

  /// The higher rank is drawn if two bars share a pixel.
  package var rank: Int {
    let states = ServerCondition.State.allCases
    let place =
      switch self {
      case .server(let condition): states.firstIndex(of: condition.state) ?? 0
      case .possibleOutage: states.count
      case .outage: states.count + 1
      case .problem: states.count + 2
      }
    return 2 * place + (isGuess ? 0 : 1)
  }

  var leads: Bool { state == .leader }

  /// Whether a member is kept from taking part.
  var isTrouble: Bool { state?.isFault == true && state != .removed }

  var isProblem: Bool { if case .problem = self { true } else { false } }

  /// The style whose entry in a legend also explains this one.
  var family: TimelineStyle {
    switch self {
    case .server(let condition): .server(ServerCondition(condition.state.family))
    case .possibleOutage: .possibleOutage
    case .outage: .outage(isGuess: false)
    case .problem: .problem(isGuess: false)
    }
  }

  func draw(from: Double, to: Double, y: Double, title: String? = nil, into canvas: inout Canvas) {
    let widthMinimum = rank >= Self.server(ServerCondition(.paused)).rank ? 3.0 : 1
    look.draw(from: (from, y), to: (max(to, from + widthMinimum), y), title: title, into: &canvas)
  }
}

extension ServerCondition {
  /// Conditions differ in thickness, border or label as well as in colour.
  var look: BarLook {
    let (look, pale): (BarLook, String?) =
      switch state {
      case .unknown, .up: (.unknown(Palette.darkGrey), nil)
      case .possiblyDown: (.unknown(Palette.darkGrey, thickness: 16), nil)
      case .follower: (BarLook(Palette.colour(of: Role.follower), thickness: 5), Palette.paleBlue)
      case .learner: (BarLook(Palette.colour(of: Role.learner), thickness: 3), Palette.palePurple)
      case .leaderless: (BarLook(Palette.paleBlue, thickness: 9), nil)
      case .candidate: (BarLook(Palette.colour(of: Role.candidate), thickness: 12), Palette.paleOrange)
      case .removed: (BarLook(Palette.faintGrey, thickness: 16), nil)
      case .silent, .failing: (BarLook(Palette.changed, thickness: 16), nil)
      case .cutOff, .unreachable: (BarLook(Palette.lightPurple, thickness: 16), Palette.palePurple)
      case .paused: (BarLook(Palette.yellow, border: Palette.darkGrey, thickness: 16), nil)
      case .down: (BarLook(Palette.darkGrey, thickness: 16), Palette.paleGrey)
      case .leader: (BarLook(Palette.colour(of: Role.leader), thickness: 18), Palette.paleGreen)
      }
    return isGuess ? look.guessed(pale) : look
  }
}
