/// The keys inside of JSON objects that a mapping asks for, by their paths: `raft.state.term`.
///
/// A key may itself have dots in its name, alone or at the end of a path.
struct KeyPaths {
  private struct Object {
    let slots: ByteKeyTable<Int>
    let objects: ByteKeyTable<Int>
  }

  /// The number of the object that is the line.
  static let root = 0

  private var objects: [Object] = []

  /// Takes the names of all keys; the slot of a key is its place among them.
  init(_ keys: [String]) {
    add(keys.enumerated().map { ($1[...], $0) })
  }

  /// Whether all keys are the line's own.
  var isEmpty: Bool { objects.count == 1 }

  /// The slot of a key of an object.
  func slot(_ line: Span<UInt8>, _ key: JSONString, in object: Int) -> Int? {
    objects[object].slots.value(line, key)
  }

  /// The number of the object that a key of an object holds, if one of its keys is asked for.
  func object(_ line: Span<UInt8>, _ key: JSONString, in object: Int) -> Int? {
    objects[object].objects.value(line, key)
  }

  /// Adds an object with all that is asked for inside of it, and returns its number.
  @discardableResult
  private mutating func add(_ keys: [(path: Substring, slot: Int)]) -> Int {
    let number = objects.count
    let slots = ByteKeyTable(keys.map { (String($0.path), $0.slot) })
    objects.append(Object(slots: slots, objects: ByteKeyTable([])))
    var names: [String] = []
    var inner: [String: [(path: Substring, slot: Int)]] = [:]
    for (path, slot) in keys {
      guard let dot = path.firstIndex(of: "."), dot > path.startIndex else { continue }
      let name = String(path[..<dot])
      if inner[name] == nil { names.append(name) }
      inner[name, default: []].append((path[path.index(after: dot)...], slot))
    }
    let numbers = names.map { ($0, add(inner[$0] ?? [])) }
    objects[number] = Object(slots: slots, objects: ByteKeyTable(numbers))
    return number
  }
}
