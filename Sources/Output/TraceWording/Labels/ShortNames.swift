import TraceFormat

/// Shortens long names by removing the parts that they share, such as a domain.
///
/// `etcd-ip-10-0-1-17.eu-west-1.compute.internal` becomes `ip-10-0-1-17`. Different names stay different.
package enum ShortNames {
  /// Names of up to this many characters are kept.
  private static let lengthMaximum = 16
  /// No more is removed once the names are this short.
  private static let goal = 12
  private static let separators: Set<Character> = ["-", "_", ".", ":", "/", "@"]

  /// The short form of each name that has one.
  package static func of(_ names: [String]) -> [String: String] {
    let names = names.uniqued
    // Names are shortened together if their first words are equal apart from digits.
    let families = Dictionary(grouping: names.filter { $0.count > lengthMaximum }) { name in
      name.prefix { !separators.contains($0) }.filter { !$0.isNumber }
    }
    var taken = Set(names)
    var result: [String: String] = [:]
    for family in families.values.sorted(by: { $0[0] < $1[0] }) where family.count > 1 {
      let short = shortened(family)
      guard Set(short).count == family.count, taken.isDisjoint(with: short) else { continue }
      taken.formUnion(short)
      for (name, form) in zip(family, short) { result[name] = form }
    }
    return result
  }

  /// Removes a shared domain or port, then shared first words, and then shared last words.
  private static func shortened(_ names: [String]) -> [String] {
    var rests = names.map { $0[...] }
    func remove(fromEnd: Bool, downTo length: Int, _ part: (Substring) -> Substring?) {
      while rests.contains(where: { $0.count > length }), let shared = part(rests[0]),
        rests.allSatisfy({ part($0) == shared && $0.count > shared.count })
      {
        rests = rests.map { fromEnd ? $0.dropLast(shared.count) : $0.dropFirst(shared.count) }
      }
    }
    remove(fromEnd: true, downTo: 0) { name in
      let part = name.lastIndex { ".:/".contains($0) }.map { name[$0...] }
      // The last number of an IP address is not a domain.
      return part?.first == "." && part?.dropFirst().allSatisfy(\.isNumber) == true ? nil : part
    }
    remove(fromEnd: false, downTo: goal) {
      $0.firstIndex(where: separators.contains).map($0.prefix(through:))
    }
    remove(fromEnd: true, downTo: goal) { $0.lastIndex(where: separators.contains).map($0.suffix(from:)) }
    return rests.map(String.init)
  }
}
