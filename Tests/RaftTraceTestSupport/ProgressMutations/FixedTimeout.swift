import RaftModel

/// Every election timeout has the same length.
struct FixedTimeout: ProgressMutation {
  let options: ModelOptions

  var randomizesTimeout: Bool { false }
}
