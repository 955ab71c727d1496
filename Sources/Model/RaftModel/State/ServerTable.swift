package import TraceEvents

/// One log index for each server of a cluster: `nextIndex[]` or `matchIndex[]` of Figure 2.
package struct ServerTable: Sendable, BitwiseCopyable {
  private(set) var storage: InlineArray<7, UInt32>

  package init(repeating index: LogIndex = .zero) {
    storage = InlineArray(repeating: UInt32(truncatingIfNeeded: index.rawValue))
  }

  package subscript(server: ServerID) -> LogIndex {
    get { LogIndex(UInt64(storage[Int(server.rawValue)])) }
    set { storage[Int(server.rawValue)] = UInt32(truncatingIfNeeded: newValue.rawValue) }
  }
}

extension ServerTable: Equatable {
  @inline(__always)
  package static func == (a: ServerTable, b: ServerTable) -> Bool {
    var difference: UInt32 = 0
    for i in 0..<ServerSet.capacity { difference |= a.storage[i] ^ b.storage[i] }
    return difference == 0
  }
}
