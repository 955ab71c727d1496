/// For each operation that finds a value, the operations that could have produced that value.
///
/// A set of operations is *closed* if it contains the possible causes of each member. In any valid order of the whole history,
/// a member of a closed set finds its value through members only. So if a closed set is not linearizable, neither is the history.
struct PossibleCauses {
  private let register: Register
  /// The operations that write each value, and that append each piece, by place (index in `register.calls`).
  private var writers: [PayloadHash: [Int]] = [:]
  private var appenders: [PayloadHash: [Int]] = [:]
  /// The returns of the definite writes in rising order, each with the latest call of a write that had returned by then.
  private var overwrites: [(returned: Int, latestCall: Int)] = []
  private var causes: [Int: [Int]] = [:]

  init(_ register: Register) {
    self.register = register
    for (place, call) in register.calls.enumerated() {
      if let value = call.written { writers[value, default: []].append(place) }
      if let piece = call.appended { appenders[piece, default: []].append(place) }
    }
    let writes = register.calls.filter { $0.written != nil && !$0.isIndefinite }
    for write in writes.sorted(by: { $0.returned < $1.returned }) {
      overwrites.append((write.returned, max(write.called, overwrites.last?.latestCall ?? .min)))
    }
  }

  /// The operations that write a value from which an operation's value can arise, whenever they happened.
  func writers(ofValueFoundBy place: Int) -> [Int] {
    guard let value = register.calls[place].found else { return [] }
    return register.origins.bases(of: value).flatMap { writers[$0] ?? [] }
      + register.origins.pieces(of: value).flatMap { appenders[$0] ?? [] }.sorted()
  }

  /// The set with all possible causes of its members added.
  mutating func closure(of places: some Sequence<Int>) -> Set<Int> {
    var members = Set(places)
    var pending = Array(members)
    var horizon = horizon(of: members)
    while let place = pending.popLast() {
      for cause in causes(of: place, before: horizon) where members.insert(cause).inserted {
        pending.append(cause)
      }
      if pending.isEmpty, case let later = self.horizon(of: members), later > horizon {
        pending = members.filter { register.calls[$0].isIndefinite }
        horizon = later
      }
    }
    return members
  }

  /// The set without the members that lack a possible cause, and without those that then lack one.
  mutating func closedPart(of places: Set<Int>) -> Set<Int> {
    var members = places
    let horizon = horizon(of: members)
    while true {
      let count = members.count
      for place in members.sorted() where !causes(of: place, before: horizon).allSatisfy(members.contains) {
        members.remove(place)
      }
      if members.count == count { return members }
    }
  }

  /// The last return of a member that finds a value.
  ///
  /// Nothing that is called later affects an answer to a member.
  func horizon(of members: Set<Int>) -> Int {
    members.lazy.map { register.calls[$0] }.filter { $0.found != nil && !$0.isIndefinite }.map(\.returned)
      .max() ?? .min
  }

  /// The writers of an operation's value that were called before it returned and not certainly overwritten before its call.
  private mutating func causes(of place: Int, before horizon: Int) -> [Int] {
    let finder = register.calls[place]
    guard finder.found != nil else { return [] }
    let all = causes[place] ?? findCauses(of: place)
    causes[place] = all
    return finder.isIndefinite ? all.filter { register.calls[$0].called < horizon } : all
  }

  private func findCauses(of place: Int) -> [Int] {
    let finder = register.calls[place]
    let earlier = overwrites.partitioningIndex { $0.returned > finder.called }
    let overwritten = earlier > 0 ? overwrites[earlier - 1].latestCall : .min
    return writers(ofValueFoundBy: place).filter {
      $0 != place && register.calls[$0].called < finder.returned && register.calls[$0].returned > overwritten
    }
  }
}
