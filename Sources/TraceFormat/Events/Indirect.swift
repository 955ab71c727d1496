/// Keeps a large value on the heap, with the semantics of a value.
///
/// The compiler writes code that copies and destroys each field of a struct, again for every struct that contains it. A report
/// that holds its findings this way needs that code for one reference.
@propertyWrapper
package struct Indirect<Value> {
  private final class Storage {
    var value: Value

    init(_ value: Value) { self.value = value }
  }

  private var storage: Storage

  package init(wrappedValue: Value) { storage = Storage(wrappedValue) }

  package var wrappedValue: Value {
    _read { yield storage.value }
    _modify {
      if !isKnownUniquelyReferenced(&storage) { storage = Storage(storage.value) }
      yield &storage.value
    }
  }
}

// The storage is changed only while one value refers to it.
extension Indirect: @unchecked Sendable where Value: Sendable {}
