import TraceEvents

/// Pairs the servers of A with those of B.
///
/// Servers are matched by identity, then by display name. If the sides share no name, as with `n1` and `8e9e05c52164694d`, they
/// are paired in the natural order of their names, provided that both sides have equally many.
struct ServerPairing {
  struct Pair {
    var a: ServerID?
    var b: ServerID?
  }

  private(set) var pairs: [Pair] = []
  /// Whether servers without a common name were paired by order.
  private(set) var isByOrder = false

  init(_ sides: Sides<TraceSymbols>, shown: Sides<Set<ServerID>>, renames: [ComparisonOptions.Rename]) {
    var rest = Sides(a: Self.servers(sides.a), b: Self.servers(sides.b))
    for rename in renames {
      take(
        from: &rest, a: { [Self.isNamed($0, rename.a, sides.a) ? rename.b : nil] },
        b: { [Self.isNamed($0, rename.b, sides.b) ? rename.b : nil] })
    }
    take(from: &rest, a: { [sides.a[$0]] }, b: { [sides.b[$0]] })
    take(from: &rest, a: { [sides.a.displayName($0)] }, b: { [sides.b.displayName($0)] })
    take(
      from: &rest, a: { [sides.a.displayName($0), sides.a[$0]] },
      b: { [sides.b[$0], sides.b.displayName($0)] })
    if !pairs.contains(where: { pair in Self.isShown(pair, shown) }) {
      pairByOrder(&rest, shown, isShown: true)
      pairByOrder(&rest, shown, isShown: false)
    }
    pairs += rest.a.map { Pair(a: $0) } + rest.b.map { Pair(b: $0) }
    pairs.sort { NaturalOrder.isBefore(Self.name($0, sides), Self.name($1, sides)) }
  }

  /// The number of each server's pair, counted from 1 and indexed by the server's ID on one side.
  func numbers(_ side: ComparedSide, _ symbols: TraceSymbols) -> [UInt64] {
    var result = [UInt64](repeating: 0, count: symbols.servers.count)
    for (number, pair) in pairs.enumerated() {
      if let server = side == .a ? pair.a : pair.b { result[Int(server.rawValue)] = UInt64(number) + 1 }
    }
    for server in symbols.servers {
      result[Int(server.rawValue)] = result[Int(symbols.canonical(server).rawValue)]
    }
    return result
  }

  /// The canonical servers, in the natural order of their names.
  private static func servers(_ symbols: TraceSymbols) -> [ServerID] {
    symbols.servers.filter { symbols.canonical($0) == $0 }.sorted {
      let names = (symbols.displayName($0), symbols.displayName($1))
      return names.0 == names.1 ? symbols[$0] < symbols[$1] : NaturalOrder.isBefore(names.0, names.1)
    }
  }

  private static func isNamed(_ server: ServerID, _ name: String, _ symbols: TraceSymbols) -> Bool {
    symbols[server] == name || symbols.displayName(server) == name
  }

  private static func isShown(_ pair: Pair, _ shown: Sides<Set<ServerID>>) -> Bool {
    pair.a.map { shown.a.contains($0) } ?? false && pair.b.map { shown.b.contains($0) } ?? false
  }

  /// The smaller of a pair's two display names, so that the order does not depend on which side is A.
  private static func name(_ pair: Pair, _ sides: Sides<TraceSymbols>) -> String {
    let names = [pair.a.map { sides.a.displayName($0) }, pair.b.map { sides.b.displayName($0) }]
    return names.compactMap { $0 }.min() ?? ""
  }

  /// Pairs each server of A with the first unpaired server of B that shares a name with it.
  ///
  /// The closures list a server's names, and only names at the same index (`kind`) are compared.
  private mutating func take(
    from rest: inout Sides<[ServerID]>, a namesOfA: (ServerID) -> [String?],
    b namesOfB: (ServerID) -> [String?]
  ) {
    var places: [String: [(kind: Int, place: Int)]] = [:]
    for (place, server) in rest.b.enumerated() {
      for case (let kind, let name?) in namesOfB(server).enumerated() {
        places[name, default: []].append((kind, place))
      }
    }
    var taken: Set<Int> = []
    var unpaired: [ServerID] = []
    for server in rest.a {
      let candidates = namesOfA(server).enumerated().compactMap { kind, name in
        name.flatMap { places[$0] }?.first { $0.kind == kind && !taken.contains($0.place) }?.place
      }
      guard let place = candidates.min() else {
        unpaired.append(server)
        continue
      }
      taken.insert(place)
      pairs.append(Pair(a: server, b: rest.b[place]))
    }
    rest = Sides(a: unpaired, b: rest.b.enumerated().filter { !taken.contains($0.offset) }.map(\.element))
  }

  /// Pairs by order the servers that have events (`isShown`) or those that have none, if equally many.
  private mutating func pairByOrder(
    _ rest: inout Sides<[ServerID]>, _ shown: Sides<Set<ServerID>>, isShown: Bool
  ) {
    let a = rest.a.filter { shown.a.contains($0) == isShown }
    let b = rest.b.filter { shown.b.contains($0) == isShown }
    guard !a.isEmpty, a.count == b.count else { return }
    isByOrder = true
    pairs += zip(a, b).map { Pair(a: $0, b: $1) }
    rest.a.removeAll { shown.a.contains($0) == isShown }
    rest.b.removeAll { shown.b.contains($0) == isShown }
  }
}
