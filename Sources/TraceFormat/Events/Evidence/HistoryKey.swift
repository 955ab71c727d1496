/// Names the lines of one server in one group and one file of an input; only these lines have a known order.
package struct HistoryKey: MixedKey {
  package var input: Int
  package var group: GroupID
  package var server: ServerID
  package var file: FileID

  @inline(__always)
  package init(_ event: borrowing TraceEvent, input: Int = 0) {
    self.input = input
    group = event.group
    server = event.server
    file = event.position.file
  }

  package var mixed: UInt64 {
    UInt64(high: group.rawValue, low: server.rawValue).mixed ^ UInt64(input) << 32 ^ UInt64(file.rawValue)
  }
}
