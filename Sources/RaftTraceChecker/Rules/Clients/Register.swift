/// The operations on one key, ready to be checked for linearizability.
package struct Register {
  enum Verdict: Equatable {
    case linearizable
    /// No order explains the answers. The operations that returned before this moment can be ordered.
    case violated(after: Int)
    /// The search reached its limit of steps; it had ordered the operations that returned before this moment.
    case gaveUp(after: Int)
    /// A client found a value that no operation wrote, so the history lacks a writer.
    case hasUnseenWriter
  }

  /// The operations that took effect or may have, in the order of their calls.
  let calls: [ClientCall]
  /// The content of the values, for a register with appends.
  let texts: [PayloadHash: [UInt8]]
  let origins: ValueOrigins

  init(_ calls: [ClientCall], texts: [PayloadHash: [UInt8]] = [:]) {
    self.calls = calls
    self.texts = texts
    origins = ValueOrigins(calls, texts: texts)
  }

  /// The register with only the operations at these indices of `calls`, which must be in ascending order.
  func part(_ places: [Int]) -> Register { Register(places.map { calls[$0] }, texts: texts) }

  /// The number of answers that could have contradicted linearizability.
  var factCount: Int { calls.count { $0.found != nil && !$0.isIndefinite } }

  /// The number of steps after which the search for an order of all operations is given up.
  var stepMaximum: Int { 1 << 20 + 16 * calls.count }

  /// Decides whether the operations are linearizable, and subtracts the steps that this took from a budget.
  func verdict(budget: inout Int) -> Verdict {
    guard !hasUnseenWriter else { return .hasUnseenWriter }
    let model = RegisterModel(self)
    // Letting indefinite operations take effect any number of times only adds orders, and makes the search much smaller.
    if calls.contains(where: \.isIndefinite) {
      var search = LinearizabilitySearch(model, repeatsIndefinite: true)
      let verdict = search.run(budget: &budget)
      guard verdict == .linearizable else { return verdict }
    }
    var search = LinearizabilitySearch(model, repeatsIndefinite: false)
    return search.run(budget: &budget)
  }

  /// The operations that may have found the initial value, or that value with appends.
  var earliestFinders: some Collection<ClientCall> {
    let firstReturn = calls.lazy.filter { $0.appended == nil }.map(\.returned).min() ?? .max
    return calls.prefix { $0.called < firstReturn }.filter { $0.found != nil }
  }

  /// The answers with a value that no operation wrote, apart from one that may be the initial value.
  var foreignFinders: [Int] {
    let known = Set(calls.compactMap(\.written)).union(Self.emptyValues)
    let initial = earliestFinders.first?.found.map { origins.bases(of: $0)[0] }
    return calls.indices.filter { place in
      let bases = calls[place].found.map(origins.bases(of:)) ?? []
      return !calls[place].isIndefinite && !bases.isEmpty
        && !bases.contains { known.contains($0) || $0 == initial }
    }
  }

  /// Whether a client found a value that no operation wrote and that cannot be the initial value.
  ///
  /// Someone outside the history then writes to the key, and may have written anything at any time.
  private var hasUnseenWriter: Bool {
    let known = Set(calls.compactMap(\.written)).union(Self.emptyValues)
    // The found value without its appended pieces, if it arises from no written or empty value.
    func foreignRoot(of call: ClientCall) -> PayloadHash? {
      guard let bases = call.found.map(origins.bases(of:)), !bases.contains(where: known.contains) else {
        return nil
      }
      return bases[0]
    }
    let roots = Set(calls.lazy.filter { !$0.isIndefinite }.compactMap(foreignRoot))
    // After an append has returned, the initial value can be found only with pieces after it.
    let firstReturn = calls.lazy.map(\.returned).min() ?? .max
    let initial = earliestFinders.filter { $0.called < firstReturn || $0.found != foreignRoot(of: $0) }
    return roots.count > 1 || !roots.isSubset(of: initial.compactMap(foreignRoot))
  }

  /// What clients find in a key that was never written: nothing, or the empty string with or without its quotation marks.
  static let emptyValues: Set<PayloadHash> = {
    let quoted = Array(#""""#.utf8)
    return [.absent, .ofEmptyText, PayloadHash(of: quoted.span)]
  }()
}
