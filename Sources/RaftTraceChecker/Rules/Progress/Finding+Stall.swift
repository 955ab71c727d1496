extension Finding {
  /// - Parameter lines: the line from which the step was due, and the last one that shows it missing.
  init(_ stall: Stall, citing lines: [SeenLine]) {
    var cited: Set<SourcePosition> = []
    let witnesses = lines.filter { cited.insert($0.position).inserted }.map(\.witness)
    self.init(property: nil, group: lines[0].group, values: .stall(stall), witnesses: witnesses)
  }

  /// Takes the count, the duration and the lines from a streak.
  init(_ stall: Stall, during streak: Streak, indices: [LogIndex]) {
    var stall = stall
    stall.count = streak.count
    stall.duration = streak.length
    stall.indices = indices
    self.init(stall, citing: streak.ends)
  }

  /// The values of a finding of the rules of progress; any other finding traps.
  package var stall: Stall {
    get {
      guard case .stall(let stall) = values else { preconditionFailure("the finding is not about a stall") }
      return stall
    }
    set { values = .stall(newValue) }
  }
}

/// A stall is the evidence of a warning.
extension Finding: Fact {
  package var lines: [SourcePosition] {
    get { witnesses.map(\.position) }
    set { for (i, line) in zip(witnesses.indices, newValue) { witnesses[i].position = line } }
  }

  /// A measurement is about the server that stands still, and a missing step about the one that owes it.
  package var subject: ServerID? { stall.isStandstill ? stall.peer ?? stall.server : stall.server }

  package var needsAllLines: Bool { !stall.isStandstill }
}

extension [Finding] {
  /// The stalls in the order of their first lines, and on one line in that of their servers.
  func earliestFirst(_ numbers: LineNumbers) -> [Finding] {
    sorted { (numbers.turned($0.lines[0]), $0.stall.server) < (numbers.turned($1.lines[0]), $1.stall.server) }
  }
}
