/// The rule that a mutant breaks, where the bug has occurred, and the invariants that should detect it.
public struct MutationDescription: Sendable {
  /// An invariant that is expected to detect the mutant.
  public struct Expectation: Sendable, Equatable {
    /// The name of the invariant.
    public var invariant: String
    /// The length of the shortest counterexample as published for another model; nil if none is published.
    public var depth: Int?

    public init(_ invariant: String, at depth: Int? = nil) {
      self.invariant = invariant
      self.depth = depth
    }
  }

  /// The correct rule that the mutant breaks, in one sentence without a full stop.
  public let rule: String
  /// Figure and line, or section: "Raft Figure 2 (RequestVote RPC, 2)".
  public let reference: String
  /// The implementations in which the bug was found, as "name#issue"; empty if none is known.
  public let seenIn: [String]
  /// The cluster size at which to search for a counterexample; `memberCount` servers are voters initially.
  public let serverCount: Int
  public let memberCount: Int
  public let bounds: Bounds
  /// The invariants that the mutant is expected to violate.
  public let expected: [Expectation]

  public init(
    rule: String, reference: String, seenIn: [String] = [], serverCount: Int = 3, memberCount: Int? = nil,
    bounds: (inout Bounds) -> Void = { _ in }, expected: [Expectation]
  ) {
    var changed = Bounds()
    bounds(&changed)
    self.init(
      rule: rule, reference: reference, seenIn: seenIn, serverCount: serverCount, memberCount: memberCount,
      bounds: changed, expected: expected)
  }

  init(
    rule: String, reference: String, seenIn: [String] = [], serverCount: Int = 3, memberCount: Int? = nil,
    bounds: Bounds, expected: [Expectation]
  ) {
    self.rule = rule
    self.reference = reference
    self.seenIn = seenIn
    self.serverCount = serverCount
    self.memberCount = memberCount ?? serverCount
    self.bounds = bounds
    self.expected = expected
  }
}
