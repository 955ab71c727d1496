import RaftModel

/// A transition system that starts in a later state.
struct ResumedSystem<Base: TransitionSystem>: TransitionSystem {
  let base: Base
  let initialState: Base.State

  func forEachSuccessor(of state: Base.State, _ body: (Base.Action, Base.State) -> Void) {
    base.forEachSuccessor(of: state, body)
  }

  func encode(_ state: Base.State, into bytes: inout StateBytes, _ scratch: inout EncodingScratch) {
    base.encode(state, into: &bytes, &scratch)
  }

  func decode(_ bytes: inout StateReader) -> Base.State { base.decode(&bytes) }

  var properties: [PropertySummary] { base.properties }

  func judge(
    _ chosen: [Int], before: Base.State, _ action: Base.Action, after: Base.State,
    _ body: (Int, Judgement) -> Void
  ) {
    base.judge(chosen, before: before, action, after: after, body)
  }

  var sometimes: [String] { [] }

  func meets(_ condition: Int, _ state: Base.State) -> Bool { false }
}
