/// The other lines of a file from which a line takes values, such as an earlier line that gives the term.
///
/// Holds two; a third replaces the one that was added first.
package struct ContextLines: Sendable, BitwiseCopyable {
  /// Line numbers; 0 means that the slot is empty.
  private var older: UInt32 = 0
  private var newer: UInt32 = 0

  package init() {}

  /// The line numbers, counted from 1, in ascending order.
  package var numbers: [Int] { [older, newer].filter { $0 > 0 }.sorted().map { Int($0) } }

  package mutating func add(_ line: UInt32) {
    if line > 0, line != older, line != newer {
      older = newer
      newer = line
    }
  }

  package mutating func add(_ other: ContextLines, except line: UInt32 = 0) {
    if other.older != line { add(other.older) }
    if other.newer != line { add(other.newer) }
  }
}
