import TraceEvents
import TraceIO

/// Finds the entries within whatever holds them, so that no part of a container is taken for an entry.
///
///     deque([…], maxlen=9)    Mutex { data: […], poisoned: false }    Array(2) […]    []main.Entry(nil)
struct PrintedContainer {
  private static let depthMaximum = 6
  private static let listKeys: Set = [
    "entries", "log", "logs", "items", "elements", "values", "list", "array", "vec", "buf", "buffer", "queue",
    "deque", "slice",
  ]
  private static let sizeKeys: Set = ["len", "length", "size", "count"]
  /// The fields of a ring buffer, whose entries are out of order, and that of an entry.
  private static let excludingKeys: Set = ["head", "tail", "front", "term"]

  /// The text of the entries.
  var content = PrintedValue([])
  var opening: UInt8?
  var isNull = false
  /// The entries of a map from indices to entries.
  var indexed: [PrintedValue.Item]?
  /// Whether it was found within an object.
  private var isWrapped = false

  /// Nil unless the value shows one sequence of entries.
  init?(_ value: PrintedValue, depth: Int = 0) {
    guard depth < Self.depthMaximum else { return nil }
    let list = value.present
    guard let outer = list.enclosure else {
      guard !list.isReference, !list.bytes.span.matches("undefined") else { return nil }
      isNull = list.isNothing && !list.bytes.isEmpty
      if !list.isNothing { content = list }
      return
    }
    if outer.opening.is("("), !outer.type.isEmpty, outer.content.isNothing, !outer.content.bytes.isEmpty {
      isNull = true
      return
    }
    content = outer.content
    opening = outer.opening
    if outer.isList {
      let span = list.bytes.span
      if span.matches("[Array]") || span.matches("[Object]") || span.matches("[object ") { return nil }
      return
    }
    guard !String(decoding: outer.type, as: UTF8.self).lowercased().hasSuffix("entry") else { return nil }
    let isMap = outer.opening.is("{") || outer.type.elementsEqual("map".utf8)
    if let members = content.bareMembers(mayBeNumbered: isMap) {
      if members.allSatisfy({ $0.key.flatMap { PrintedValue($0).number } != nil }) {
        indexed = members
        return
      }
      let holders = members.filter(Self.holdsList).map(\.value)
      guard let inner = Self.wrapped(holders, among: members, depth: depth) else { return nil }
      self = inner
      return
    }
    guard let parts = content.split(isStruct: outer.opening.is("{")) else { return nil }
    if Self.areFields(parts, of: outer) {
      let members = parts.flatMap { $0.bareMembers() ?? [] }
      guard let inner = Self.wrapped(parts.filter(\.isList), among: members, depth: depth) else { return nil }
      self = inner
    } else if outer.opening.is("<") {
      return nil
    } else if outer.opening.is("("), !outer.type.isEmpty, let only = parts.sole,
      let inner = PrintedContainer(only, depth: depth + 1), inner.isWrapped || inner.indexed != nil
    {
      self = inner
    }
  }

  private static func name(of member: PrintedValue.Item) -> String {
    (member.name ?? "").lowercased().filter(\.isLetter)
  }

  private static func holdsList(_ member: PrintedValue.Item) -> Bool {
    let name = name(of: member)
    return (listKeys.contains(name) || PrintedValue.isHolding(key: name))
      && (member.value.isNothing || member.value.enclosure != nil)
  }

  /// Whether values without names are the fields of an object around a list, and not entries that are lists.
  private static func areFields(_ parts: [PrintedValue], of outer: PrintedValue.Brackets) -> Bool {
    let lists = parts.filter(\.isList)
    guard !lists.isEmpty else { return false }
    let isNewtype = parts.count == 1 && !outer.type.isEmpty && !outer.opening.is("[")
    let hasScalar = parts.contains { $0.enclosure == nil }
    let hasListOfEntries = lists.contains { list in
      list.enclosure?.content.split()?.allSatisfy { $0.enclosure != nil } == true
    }
    return isNewtype || hasScalar || hasListOfEntries
  }

  /// The only list of an object; nil if its other fields show that this may not be the whole log in order.
  private static func wrapped(_ lists: [PrintedValue], among members: [PrintedValue.Item], depth: Int)
    -> PrintedContainer?
  {
    guard let list = lists.sole, var inner = PrintedContainer(list, depth: depth + 1) else { return nil }
    for member in members {
      let name = name(of: member)
      if excludingKeys.contains(name) { return nil }
      guard name == "maxlen" || sizeKeys.contains(name), let number = member.value.number else { continue }
      let isCount = number == inner.indexed?.count ?? inner.content.split(at: ",")?.count
      let isCountBySpaces = !isCount && number == inner.content.split()?.count
      // A full deque drops its first entries.
      if name == "maxlen" ? isCount : !isCount && !isCountBySpaces { return nil }
    }
    inner.isWrapped = true
    return inner
  }
}

extension PrintedValue {
  fileprivate var isList: Bool { enclosure?.isList == true }
}
