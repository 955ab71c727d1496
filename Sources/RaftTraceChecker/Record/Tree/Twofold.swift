/// Facts from all values, and beside them those that the lines state without any carried value.
///
/// A carried value holds only if no line is missing, so it must not displace a stated one.
struct Twofold<Facts> {
  private(set) var all: Facts
  /// Nil as long as no fact is carried.
  private var withoutCarried: Indirect<Facts>?

  init(_ facts: Facts) { all = facts }

  var stated: Twofold { Twofold(withoutCarried?.wrappedValue ?? all) }

  /// Adds a fact, and what its lines state of it.
  ///
  /// - Parameter stated: what remains of a carried fact; nil if nothing does.
  @inline(__always)
  mutating func add<Fact>(
    _ fact: Fact, isCarried: Bool, stated: @autoclosure () -> Fact? = nil, by add: (inout Facts, Fact) -> Void
  ) {
    if isCarried, withoutCarried == nil { withoutCarried = Indirect(wrappedValue: all) }
    add(&all, fact)
    guard withoutCarried != nil, let part = isCarried ? stated() : fact else { return }
    withoutCarried?.modify { add(&$0, part) }
  }
}

extension Indirect {
  @inline(__always) fileprivate mutating func modify(_ change: (inout Value) -> Void) {
    change(&wrappedValue)
  }
}
