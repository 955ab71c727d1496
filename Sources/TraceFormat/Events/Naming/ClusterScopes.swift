/// The scopes of an input: the collector's labels, such as namespaces, that separate clusters.
///
/// Two installations of one chart have servers with the same names, and their terms are unrelated. Each scope therefore has
/// aliases of its own. Names are left as they are if the input has only one scope.
struct ClusterScopes {
  /// Further scopes are not separated, so that memory is bounded.
  private static let scopeMaximum = 10_000

  /// The scopes with lines about Raft, in the order of their appearance.
  private var expected: [[UInt8]] = []
  private var known: Set<[UInt8]> = []
  /// The scope whose names are not qualified, because it was the only one when its first line was read.
  private var plain: [UInt8]?
  private var aliases: [[UInt8]: ServerAliases] = [:]

  /// The representative of each spelling of a scope, and the union of the labels of its spellings.
  private var representatives: [[UInt8]: [UInt8]] = [:]
  private var labels: [(scope: [UInt8], labels: Set<ArraySlice<UInt8>>)] = []

  /// The canonical spelling of a scope; spellings that differ only in labels which some lines lack share one.
  mutating func representative(of scope: [UInt8]) -> [UInt8] {
    if let known = representatives[scope] { return known }
    guard !scope.isEmpty, representatives.count < Self.scopeMaximum else { return scope }
    let parts = scope.split(separator: UInt8(ascii: "/"), omittingEmptySubsequences: false)
    // A label that is itself a path, such as a log group, cannot be taken apart.
    let own: Set<ArraySlice<UInt8>> = parts.contains(where: \.isEmpty) ? [scope[...]] : Set(parts)
    let related = labels.indices.filter {
      own.isSubset(of: labels[$0].labels) || own.isSuperset(of: labels[$0].labels)
    }
    if related.count == 1 { labels[related[0]].labels.formUnion(own) } else { labels.append((scope, own)) }
    representatives[scope] = related.count == 1 ? labels[related[0]].scope : scope
    return representatives[scope] ?? scope
  }

  /// The labels of the clusters, if there are several.
  var separate: [String] { expected.count > 1 ? expected.map { String(decoding: $0, as: UTF8.self) } : [] }

  mutating func expect(_ scope: [UInt8]) {
    if !scope.isEmpty, known.count < Self.scopeMaximum, known.insert(scope).inserted {
      expected.append(scope)
    }
  }

  /// The aliases of a scope; nil if its names are not qualified.
  mutating func aliases(of scope: [UInt8], isAboutRaft: Bool, make: (String) -> ServerAliases)
    -> ServerAliases?
  {
    guard !scope.isEmpty, scope != plain else { return nil }
    if isAboutRaft { expect(scope) }
    if let own = aliases[scope] { return own }
    guard !expected.isEmpty, aliases.count < Self.scopeMaximum else { return nil }
    if expected == [scope] {
      plain = scope
      return nil
    }
    aliases[scope] = make(String(decoding: scope, as: UTF8.self))
    return aliases[scope]
  }
}
