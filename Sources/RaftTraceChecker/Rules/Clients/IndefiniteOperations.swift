/// The operations of unknown outcome that a search may still use, grouped by their effect.
///
/// Operations with the same effect are interchangeable once they are called, so the earliest unused one stands for its group.
struct IndefiniteOperations {
  struct Group {
    let effect: RegisterModel.Effect
    fileprivate var calls: [Int] = []
    fileprivate var usedCount = 0

    /// The moment from which the group's next operation can take effect.
    var nextCall: Int { usedCount < calls.count ? calls[usedCount] : .max }
  }

  private(set) var groups: [Group] = []
  /// The groups of the operations that were used, in rising order and with repetitions.
  private(set) var used: [Int] = []

  private let repeats: Bool
  private var groupsByResult: [RegisterModel.State: [Int]] = [:]
  private let expected: Set<RegisterModel.State>

  /// - Parameter repeats: whether an operation may be used any number of times.
  init(_ operations: [RegisterModel.Operation], repeats: Bool) {
    self.repeats = repeats
    expected = Set(operations.compactMap(\.effect.found))
    var numbers: [RegisterModel.Effect: Int] = [:]
    for operation in operations {
      let number = numbers[operation.effect] ?? groups.count
      if number == groups.count {
        numbers[operation.effect] = number
        groups.append(Group(effect: operation.effect))
        if let result = operation.effect.written { groupsByResult[result, default: []].append(number) }
      }
      groups[number].calls.append(operation.called)
    }
  }

  /// Whether an indefinite compare-and-swap expects this value.
  func expects(_ state: RegisterModel.State) -> Bool { !expected.isEmpty && expected.contains(state) }

  /// Whether an unused operation that was called before a moment writes this value.
  func canWrite(_ state: RegisterModel.State, before moment: Int) -> Bool {
    groupsByResult[state]?.contains { groups[$0].nextCall < moment } ?? false
  }

  mutating func use(_ group: Int) {
    guard !repeats else { return }
    groups[group].usedCount += 1
    used.insert(group, at: used.partitioningIndex { $0 >= group })
  }

  mutating func restore(_ group: Int) {
    guard !repeats else { return }
    groups[group].usedCount -= 1
    used.remove(at: used.partitioningIndex { $0 >= group })
  }

  /// Whether all of these operations, given as in `used`, are used now too.
  func hasUsed(allOf others: [Int]) -> Bool {
    var i = 0
    for group in used where i < others.count && others[i] == group { i += 1 }
    return i == others.count
  }
}
