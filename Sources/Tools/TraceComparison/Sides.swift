/// A value of each of the two traces that are compared.
package struct Sides<Value> {
  package var a: Value
  package var b: Value

  package init(a: Value, b: Value) {
    self.a = a
    self.b = b
  }

  package subscript(side: ComparedSide) -> Value {
    get {
      switch side {
      case .a: a
      case .b: b
      }
    }
    // A setter would copy an array for each element that is appended.
    _modify {
      switch side {
      case .a: yield &a
      case .b: yield &b
      }
    }
  }

  package func map<Result>(_ transform: (Value) throws -> Result) rethrows -> Sides<Result> {
    Sides<Result>(a: try transform(a), b: try transform(b))
  }

  /// A copy with the sides exchanged.
  package var mirrored: Sides { Sides(a: b, b: a) }
}

extension Sides: Equatable where Value: Equatable {}
extension Sides: Hashable where Value: Hashable {}
extension Sides: Sendable where Value: Sendable {}

/// One of the two traces, in the order of the command line.
package enum ComparedSide: String, CaseIterable, Sendable {
  case a = "A"
  case b = "B"

  package var other: ComparedSide { self == .a ? .b : .a }
}
