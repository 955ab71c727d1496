public import RaftModel

/// A model with only some of its properties.
public struct RestrictedSystem<Base: TransitionSystem>: TransitionSystem {
  public let base: Base
  /// The numbers of the properties in the whole model.
  private let kept: [Int]
  /// Whether all properties are kept, so that their numbers are unchanged.
  private let isWhole: Bool

  public init(_ base: Base, keeping isKept: (PropertySummary) -> Bool) {
    self.base = base
    let properties = base.properties
    kept = properties.indices.filter { isKept(properties[$0]) }
    isWhole = kept.count == properties.count
  }

  private init(base: Base, kept: [Int], isWhole: Bool) {
    self.base = base
    self.kept = kept
    self.isWhole = isWhole
  }

  public var initialState: Base.State { base.initialState }

  public var withoutSymmetry: RestrictedSystem? {
    base.withoutSymmetry.map { RestrictedSystem(base: $0, kept: kept, isWhole: isWhole) }
  }

  public func forEachSuccessor(of state: Base.State, _ body: (Base.Action, Base.State) -> Void) {
    base.forEachSuccessor(of: state, body)
  }

  public func forEachSuccessor(
    of state: Base.State, using room: inout Base.State, _ body: (Base.Action, Base.State) -> Void
  ) {
    base.forEachSuccessor(of: state, using: &room, body)
  }

  public func encode(_ state: Base.State, into bytes: inout StateBytes, _ scratch: inout EncodingScratch) {
    base.encode(state, into: &bytes, &scratch)
  }

  public func decode(_ bytes: inout StateReader) -> Base.State { base.decode(&bytes) }

  public func decode(_ bytes: inout StateReader, into state: inout Base.State) {
    base.decode(&bytes, into: &state)
  }

  public var properties: [PropertySummary] {
    let properties = base.properties
    return kept.map { properties[$0] }
  }

  public func judge(
    _ chosen: [Int], before: Base.State, _ action: Base.Action, after: Base.State,
    _ body: (Int, Judgement) -> Void
  ) {
    base.judge(isWhole ? chosen : chosen.map { kept[$0] }, before: before, action, after: after, body)
  }

  public func judge(
    before: Base.State, _ action: Base.Action, after: Base.State, into tally: inout PropertyTally
  ) {
    if isWhole {
      base.judge(before: before, action, after: after, into: &tally)
    } else {
      evaluateEach(before: before, action, after: after, into: &tally)
    }
  }

  public var sometimes: [String] { base.sometimes }

  public func meets(_ condition: Int, _ state: Base.State) -> Bool { base.meets(condition, state) }
}
