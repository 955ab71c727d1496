/// What a judgement takes for granted beyond the values that lines state.
///
/// A step is proven wrong only if it is wrong under the assumptions that its trace declares (law 1).
package struct Assumptions: OptionSet, Hashable, Sendable {
  package let rawValue: UInt16

  package init(rawValue: UInt16) { self.rawValue = rawValue }

  /// A value stays as a line has set it, until another line changes it.
  package static let writing = Assumptions(rawValue: 1 << 0)
  /// A vote, a copy or a commit that has no line did not happen.
  package static let absence = Assumptions(rawValue: 1 << 1)
  /// The servers that are shown are the voters.
  package static let voters = Assumptions(rawValue: 1 << 2)
  /// The lines of one file are in the order in which they happened.
  package static let order = Assumptions(rawValue: 1 << 3)
  /// The program has no `Habit` at all, whatever its lines say.
  package static let noHabits = Assumptions(rawValue: 1 << 4)
  /// A server still has what it once appended or acknowledged, and logs a message when it builds it.
  package static let inference = Assumptions(rawValue: 1 << 5)
  /// No server's lines end before it does.
  package static let ending = Assumptions(rawValue: 1 << 6)
  /// The program lacks each habit that one of its lines speaks against.
  package static let answers = Assumptions(rawValue: 1 << 7)
  /// A state is printed by the step that leads to it, and not later.
  package static let promptness = Assumptions(rawValue: 1 << 8)
  /// A restart loses only by a fault what its server has relied on, or what every restart loses.
  package static let durability = Assumptions(rawValue: 1 << 9)

  /// What `--complete` declares.
  package static let completeness: Assumptions = [.writing, .absence, .ending, .answers, .promptness]
  /// What `--every-step` declares.
  package static let declarable: Assumptions = [.completeness, .voters, .order]
  /// The assumptions under which the cause of proven damage is sought.
  static let all: Assumptions = [.writing, .absence, .ending, .voters, .order, .noHabits, .inference]
}
