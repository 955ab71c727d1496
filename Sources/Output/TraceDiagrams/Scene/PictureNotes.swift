package import RaftTraceChecker
import TraceFormat
import TraceScenes

/// A moment or a period that the user has named, such as a deployment or an injected fault.
package struct UserMark: Hashable, Sendable {
  package var time: WallTime
  /// Nil for a moment.
  package var end: WallTime?
  package var label: String

  package init(time: WallTime, end: WallTime? = nil, label: String) {
    self.time = time
    self.end = end
    self.label = label
  }
}

/// What the user adds to a diagram or to the viewer.
package struct PictureNotes: Hashable, Sendable {
  /// Nil for the report's sentence; empty for a bare diagram, without a title or prose.
  package var title: String?
  /// In the order of their times.
  package var marks: [UserMark]

  package init(title: String? = nil, marks: [UserMark] = []) {
    self.title = title
    self.marks = marks
  }

  package var isBare: Bool { title == "" }
}

extension CheckResult {
  /// The time that the timelines can cover; nil if none of them has a time axis.
  package var drawnTimes: ClosedRange<WallTime>? {
    let groups = diagnosis.statistics?.groups ?? []
    let clocks = groups.map { TimelineClock($0, marked: []) }
    let ranges = clocks.filter { $0.scale == .time }.map(\.range)
    guard let first = ranges.map(\.lowerBound).min(), let last = ranges.map(\.upperBound).max() else {
      return nil
    }
    // A log may begin long before its first event.
    let starts = groups.flatMap(\.datedLogs).map(\.during.begin)
    return starts.reduce(WallTime(nanoseconds: first), min)...WallTime(nanoseconds: last)
  }
}
