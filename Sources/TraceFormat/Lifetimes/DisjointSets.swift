/// A union-find forest over the numbers from 0; the root of a set is its lowest number.
struct DisjointSets {
  private var parents: [Int]

  init(count: Int) { parents = Array(0..<count) }

  func root(of element: Int) -> Int {
    var element = element
    while parents[element] != element { element = parents[element] }
    return element
  }

  mutating func unite(_ a: Int, _ b: Int) {
    let first = root(of: a)
    let second = root(of: b)
    for element in [a, b, first, second] { parents[element] = min(first, second) }
  }
}
