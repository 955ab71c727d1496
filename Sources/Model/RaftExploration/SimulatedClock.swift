package import TraceEvents

/// The clocks of simulated servers, each with a fixed skew; they are for display only.
///
/// They use a separate random generator, so that they do not affect the steps of a simulation.
package struct SimulatedClock: Sendable {
  private var random: SplitMix64
  private var elapsed: Int64 = 0
  private var offsets: [Int64] = []

  /// 2024-01-01T00:00:00Z, in nanoseconds since 1970.
  private static let beginning: Int64 = 1_704_067_200_000_000_000
  private static let millisecond: Int64 = 1_000_000

  /// - Parameter skewMaximum: the maximum skew of a clock in either direction, in milliseconds.
  package init(seed: UInt64, serverCount: Int, skewMaximum: Int) {
    random = SplitMix64(seed: ~seed)
    for _ in 0..<serverCount {
      offsets.append(Int64(random.below(2 * skewMaximum + 1) - skewMaximum) * Self.millisecond)
    }
  }

  /// Advances all clocks by 1 to 20 milliseconds.
  package mutating func advance() { elapsed += Int64(1 + random.below(20)) * Self.millisecond }

  /// What a server's clock shows.
  package func time(at server: ServerID) -> WallTime {
    WallTime(nanoseconds: Self.beginning + elapsed + offsets[Int(server.rawValue)])
  }
}
