/// The positions in a log at which the order of a server's lines is in doubt.
package struct OrderDoubts: Hashable, Sendable {
  package enum Cause: String, Hashable, Sendable {
    /// A term or index decreases where the timestamps do not confirm the order; the lines on the two sides are not compared.
    case progressGoesBack
    /// Only the timestamps go back, as they also do if a clock is set back; the lines are read in the file's order.
    case timeGoesBack
    /// Lines about elections are repeated, or their timestamps do not confirm their order; this matters only if no line may be missing.
    case stepsUnordered
    /// Lines may be missing between two files; this too matters only if no line may be missing.
    case filesNotAdjacent
  }

  /// The first line after a doubtful position.
  package struct Place: Hashable, Sendable {
    package let cause: Cause
    package let position: SourcePosition
    package let server: ServerID
    /// Whether later places of this cause, server and file are not kept, so that one may lie between any two later lines.
    package let representsLaterOnes: Bool
  }

  /// Beyond this many places of a cause, only one more is kept for each server and file.
  private static let placeMaximum = 64

  package private(set) var places: [Place] = []

  package init() {}

  package var isEmpty: Bool { places.isEmpty }

  package mutating func add(_ cause: Cause, at position: SourcePosition, of server: ServerID) {
    let isCovered = places.contains {
      $0.representsLaterOnes && $0.cause == cause && $0.server == server && $0.position.file == position.file
    }
    guard !isCovered else { return }
    let isBeyondLimit = places.count { $0.cause == cause } >= Self.placeMaximum
    places.append(
      Place(cause: cause, position: position, server: server, representsLaterOnes: isBeyondLimit))
  }
}
