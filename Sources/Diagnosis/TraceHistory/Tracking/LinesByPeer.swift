package import TraceEvents

/// The lines about each peer, in the order of the peers; a dictionary would take twice the space for each replica of a fleet.
package struct LinesByPeer: RandomAccessCollection {
  private var entries: [(key: ServerID, value: Repetition)] = []

  package var startIndex: Int { 0 }
  package var endIndex: Int { entries.count }
  package var keys: [ServerID] { entries.map(\.key) }

  package subscript(place: Int) -> (key: ServerID, value: Repetition) { entries[place] }

  package subscript(peer: ServerID) -> Repetition? {
    let place = place(of: peer)
    return place < entries.count && entries[place].key == peer ? entries[place].value : nil
  }

  mutating func add(_ stamp: Stamp, for peer: ServerID) {
    let place = include(peer, from: stamp)
    entries[place].value.add(stamp)
  }

  /// Adds lines that follow the known ones.
  mutating func add(_ later: Repetition, for peer: ServerID) {
    let place = include(peer, from: later.first)
    entries[place].value.count += later.count
    entries[place].value.last = later.last
  }

  private func place(of peer: ServerID) -> Int { entries.partitioningIndex { $0.key >= peer } }

  private mutating func include(_ peer: ServerID, from first: Stamp) -> Int {
    let place = place(of: peer)
    guard place == entries.count || entries[place].key != peer else { return place }
    entries.insert((peer, Repetition(first)), at: place)
    return place
  }
}
