/// The place of one part of the state while an event is judged.
///
/// A rule declares each part that it needs as `@ReadOnly` or `@Writable`, and can reach no other.
final class Cell<Value> {
  fileprivate var value: Value

  init(_ value: Value) { self.value = value }

  /// Moves a part in or out without copying it.
  @inline(__always) func exchange(_ other: inout Value) { swap(&value, &other) }
}

/// A part of the state that a rule reads; it shows at once what another rule changes.
@propertyWrapper
struct ReadOnly<Value> {
  private let cell: Cell<Value>

  init(_ cell: Cell<Value>) { self.cell = cell }

  var wrappedValue: Value {
    @inline(__always) _read { yield cell.value }
  }
}

/// A part of the state that a rule changes in place.
@propertyWrapper
struct Writable<Value> {
  private let cell: Cell<Value>

  init(_ cell: Cell<Value>) { self.cell = cell }

  var wrappedValue: Value {
    @inline(__always) _read { yield cell.value }
    @inline(__always) nonmutating _modify { yield &cell.value }
  }
}
