/// A finding that can stand for later ones of its sort.
package protocol SampledFinding {
  var sort: FindingSort { get }
  /// How many later findings of its sort were only counted.
  var unlistedCount: Int { get set }
}

extension SampledFinding {
  /// The finding as it was found.
  package var alone: Self {
    var finding = self
    finding.unlistedCount = 0
    return finding
  }
}

/// What decides whether a finding is allowed, or void because of its servers' names.
package struct FindingSort: Hashable {
  private let rules: [String]
  private let group: GroupID
  private let servers: [ServerID]

  package init(rules: [String], group: GroupID, servers: [ServerID]) {
    self.rules = rules
    self.group = group
    self.servers = servers
  }
}

/// The first findings of each sort, so that many void or allowed findings cannot displace another one.
package struct FindingSample<Finding: SampledFinding> {
  package private(set) var findings: [Finding] = []
  /// For each sort, the number of listed findings and the index of the last.
  private var sorts: [FindingSort: (count: Int, last: Int)] = [:]
  private let maximum: Int

  /// - Parameter maximum: the most findings of one sort.
  package init(maximum: Int = 20) { self.maximum = maximum }

  package func isFull(for sort: FindingSort) -> Bool { sorts[sort]?.count ?? 0 >= maximum }

  package func hasUnlisted(_ sort: FindingSort) -> Bool {
    sorts[sort].map { findings[$0.last].unlistedCount > 0 } ?? false
  }

  /// - Returns: whether the finding is listed, and not only counted.
  @discardableResult
  package mutating func add(_ finding: Finding) -> Bool {
    let sort = finding.sort
    let known = sorts[sort]
    if let known, known.count >= maximum {
      findings[known.last].unlistedCount += 1 + finding.unlistedCount
      return false
    }
    sorts[sort] = ((known?.count ?? 0) + 1, findings.count)
    findings.append(finding)
    return true
  }

  /// Counts a finding like the last one, without a look at it.
  package mutating func countAnother() { findings[findings.count - 1].unlistedCount += 1 }

  /// Makes room by removing findings that are void, unless they stand for others.
  package mutating func remove(where isVoid: (Finding) -> Bool) {
    guard findings.contains(where: isVoid) else { return }
    let kept = findings.filter { $0.unlistedCount > 0 || !isVoid($0) }
    self = FindingSample(maximum: maximum)
    for finding in kept { add(finding) }
  }
}

extension Sequence where Element: SampledFinding {
  /// The number of the findings, with those that they stand for.
  package var totalCount: Int { reduce(0) { $0 + 1 + $1.unlistedCount } }
}
