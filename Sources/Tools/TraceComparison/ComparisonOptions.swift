public import TraceCore

/// Selects what is compared.
public struct ComparisonOptions: Sendable {
  /// Whether an event of a kind that one side never shows at a server is a difference.
  public enum Kinds: Sendable {
    /// It is a difference, because both sides could show it, as in two runs of one program at the same log level.
    case all
    /// It is not, because one source may be unable to show it: a model shows messages, but a log may not.
    case shared
  }

  /// When the payloads of entries, and other values that each run generates, are compared.
  public enum Payloads: Sendable {
    /// Only if the two traces have enough payloads in common; see `PayloadSample`.
    case whereShared
    case always
    case never
  }

  public var kinds: Kinds = .all
  public var payloads: Payloads = .whereShared
  public var ignoredEvents: Set<EventName> = []
  public var ignoredFields: FieldSet = []
  /// Maps names of servers in A to names in B, by identity or display name.
  public var renames: [Rename] = []

  public struct Rename: Hashable, Sendable {
    public var a: String
    public var b: String

    public init(a: String, b: String) {
      self.a = a
      self.b = b
    }
  }

  public init() {}
}
