/// Values by small dense numbers, each made on first use.
struct SlotArray<Value> {
  private var values: [Value] = []
  private let initial: Value

  init(_ initial: Value) { self.initial = initial }

  subscript(slot: Int) -> Value {
    // Many values are large, and a getter would copy one to read a single field.
    _read {
      if slot < values.count { yield values[slot] } else { yield initial }
    }
    _modify {
      while values.count <= slot { values.append(initial) }
      yield &values[slot]
    }
  }
}
