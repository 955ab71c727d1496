package import RaftModel

/// The states of a model sorted into groups, with the number of states in each group and of steps between groups.
package struct StateCensus<System: TransitionSystem> {
  /// All steps from one group to another, or within one group.
  package struct Link {
    package let source: Int
    package let target: Int
    package var stepCount: Int
    /// The first of these steps.
    package let action: System.Action
  }

  /// The limits of the search.
  package struct Extent {
    package var stateMaximum: Int
    package var depthMaximum: Int?
    /// Whether the search spreads from all states of the path, instead of from the initial state alone.
    package var followsPath: Bool

    package init(stateMaximum: Int, depthMaximum: Int? = nil, followsPath: Bool = false) {
      self.stateMaximum = stateMaximum
      self.depthMaximum = depthMaximum
      self.followsPath = followsPath
    }
  }

  /// The number of states in each group.
  package private(set) var stateCounts: [Int] = []
  /// In the order in which they were found.
  package private(set) var links: [Link] = []
  /// The group of each state of the path.
  package private(set) var pathGroups: [Int] = []
  /// The groups from which a step leads to a state that was not counted.
  package private(set) var openGroups: Set<Int> = []

  /// Visits states breadth first.
  ///
  /// - Parameters:
  ///   - path: a run that begins in the initial state. Its states are grouped first, and are counted even beyond the extent.
  ///   - group: called once per distinct state; returns a group that it has returned before, or the next number from 0 on.
  package init(of system: System, path: [System.State], extent: Extent, group: (System.State) -> Int) {
    var scratch = EncodingScratch()
    func bytes(_ state: System.State) -> [UInt8] { system.encoding(of: state, &scratch) }
    var groups: [[UInt8]: Int] = [:]
    var counts: [Int] = []
    func register(_ state: System.State, as key: [UInt8]) -> Int {
      if let known = groups[key] { return known }
      let number = group(state)
      if number == counts.count { counts.append(0) }
      counts[number] += 1
      groups[key] = number
      return number
    }
    let pathGroups = path.map { register($0, as: bytes($0)) }
    var queued: Set<[UInt8]> = []
    var level: [(state: System.State, group: Int, depth: Int)] = []
    for i in path.indices.prefix(extent.followsPath ? max(1, path.count - 1) : 1)
    where queued.insert(bytes(path[i])).inserted {
      level.append((path[i], pathGroups[i], i))
    }
    var links: [Link] = []
    var linkOfGroups: [SIMD2<Int>: Int] = [:]
    var openGroups: Set<Int> = []
    // The last state of the path is not expanded, so its group counts as open.
    if extent.followsPath, queued.insert(bytes(path[path.count - 1])).inserted {
      openGroups.insert(pathGroups[path.count - 1])
    }
    while !level.isEmpty {
      var nextLevel: [(state: System.State, group: Int, depth: Int)] = []
      for (state, source, depth) in level {
        system.forEachSuccessor(of: state) { action, next in
          let key = bytes(next)
          let hasCapacity = groups.count < extent.stateMaximum && depth < extent.depthMaximum ?? .max
          guard hasCapacity || groups[key] != nil else {
            openGroups.insert(source)
            return
          }
          let target = register(next, as: key)
          if queued.insert(key).inserted { nextLevel.append((next, target, depth + 1)) }
          if let link = linkOfGroups[SIMD2(source, target)] {
            links[link].stepCount += 1
          } else {
            linkOfGroups[SIMD2(source, target)] = links.count
            links.append(Link(source: source, target: target, stepCount: 1, action: action))
          }
        }
      }
      level = nextLevel
    }
    stateCounts = counts
    self.links = links
    self.pathGroups = pathGroups
    self.openGroups = openGroups
  }
}

extension Path {
  /// A run without steps.
  package init(from state: System.State) { self.init(initialState: state, steps: []) }
}
