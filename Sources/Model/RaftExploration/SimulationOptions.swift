/// The seed and the length of a simulation, and the probabilities of its events.
///
/// Probabilities range from 0 to 1 and, except for those of messages, apply to each attempt to choose a step.
/// Features that the model's options disable never occur.
public struct SimulationOptions: Sendable {
  public var seed: UInt64 = 1
  /// The maximum number of steps.
  public var stepMaximum = 1000
  /// Whether the first violated invariant ends the simulation.
  public var stopsAtViolation = true

  /// The probability that the message chosen for delivery is lost.
  public var loss = 0.03
  /// The probability that a copy of a delivered message stays in flight.
  public var duplication = 0.03
  /// The probability that a random message is delivered instead of the oldest one.
  public var reordering = 0.2

  /// The probability that a partition splits the servers in two; messages between the sides are lost.
  public var partition = 0.005
  /// The probability that the partition heals.
  public var healing = 0.02
  /// The probability that a server crashes and restarts.
  public var restart = 0.005
  /// The probability that a random server times out; it is ten times higher if the server reaches no leader.
  public var timeout = 0.003

  public var append = 0.1
  public var membershipChange = 0.02
  /// The probability that a random server takes a snapshot; it is up to 50 times higher for a long log.
  public var snapshot = 0.02
  public var read = 0.03
  public var transfer = 0.01
  public var stepDown = 0.003

  /// The maximum skew of a server's clock, in milliseconds; clocks are for display only.
  public var clockSkewMaximum = 0

  public init() {}
}
