import RaftTraceChecker
import TraceFormat

extension ChapterTable.Row {
  /// The background of the role.
  var fill: String {
    if hasFault { return Palette.lightFault }
    if standing.term == nil || !standing.isMember && !standing.leads { return Palette.faintGrey }
    let role = standing.role
    return role == .leader || role == .candidate ? Palette.colour(of: role) : Palette.idle
  }

  var ink: String { hasFault ? Palette.text : Palette.ink(on: standing.role) }
}

extension ChapterTable.Cell {
  var fill: String { term.map { Palette.colour(of: $0) } ?? Palette.faintGrey }
}
