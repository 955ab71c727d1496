import TraceEvents
import TraceIO

extension PrintedValue {
  /// The items of a list, a set or a map, also within a quotation or a wrapper.
  var listedItems: [Item]? {
    var value = unquoted.present
    // A wrapper such as `frozenset({1})` holds the collection, while `Set(1)` is one.
    if value.unwrapped.brackets != nil { value = value.unwrapped }
    guard let content = value.enclosure?.content else { return nil }
    if let members = content.bareMembers(mayBeNumbered: true), members.allSatisfy({ !$0.isAddress }) {
      return members
    }
    return content.split()?.map { Item(key: nil, value: $0) }
  }
}

extension PrintedValue.Item {
  /// Whether its key and its value are a host and a port.
  fileprivate var isAddress: Bool {
    let isJoined = key?.endIndex == value.bytes.startIndex - 1
    let isHost = key?.allSatisfy(\.isDigit) == false
    return isJoined && isHost && 4...5 ~= value.bytes.count && value.number != nil
  }
}
