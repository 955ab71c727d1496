/// An array indexed by small dense numbers, which grows on first write.
package struct SlotArray<Value> {
  /// The last element is never changed, and stands for all later slots.
  private var values: [Value]

  package init(_ initial: Value) { values = [initial] }

  // A getter or `_read` would copy the whole value to read one field. The address is valid while `self` is borrowed.
  package subscript(slot: Int) -> Value {
    @inline(__always) unsafeAddress {
      precondition(slot >= 0, "slots are counted from 0")
      return values.withUnsafeBufferPointer { $0.baseAddress.unsafelyUnwrapped + min(slot, $0.count &- 1) }
    }
    @inline(__always) _modify {
      if slot >= values.count &- 1 { extend(through: slot) }
      yield &values[slot]
    }
  }

  @inline(never)
  private mutating func extend(through slot: Int) {
    values += repeatElement(values[values.count - 1], count: slot + 2 - values.count)
  }
}

extension SlotArray: Sendable where Value: Sendable {}
