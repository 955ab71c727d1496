/// Stores successive versions of lists as linked lists that share nodes, so that a version costs only what it adds.
///
/// A version is its last node and its length. It may drop elements from the front and replace elements at the end.
struct SharedLists<Element: Hashable> {
  struct Node: Hashable {
    /// -1 at the beginning of a list.
    var previous: Int
    var element: Element
  }

  /// The latest version of one list.
  struct Version {
    fileprivate var elements: [Element] = []
    fileprivate var nodes: [Int] = []

    var head: Int { nodes.last ?? -1 }
    var count: Int { nodes.count }
  }

  private var table = NumberedValues<Node>()

  var nodes: [Node] { table.values }

  mutating func update(_ version: inout Version, to elements: [Element]) {
    guard elements != version.elements else { return }
    let start = elements.first.flatMap { version.elements.firstIndex(of: $0) } ?? version.count
    let common = zip(version.elements[start...], elements).prefix { $0 == $1 }.count
    var nodes = Array(version.nodes[start..<start + common])
    for element in elements[common...] {
      nodes.append(table.number(Node(previous: nodes.last ?? -1, element: element)))
    }
    version = Version(elements: elements, nodes: nodes)
  }
}
