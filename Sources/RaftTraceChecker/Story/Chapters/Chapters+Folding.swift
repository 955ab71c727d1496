/// Fits a run into few chapters, and a chapter into few lines, by counting the rest.
extension Chapters {
  /// The same run in about this many lines, of which a folded chapter has one; chapters are shortened before they are folded.
  package func fitted(toLines limit: Int) -> Chapters {
    let sizes = [
      (5, 9), (5, 8), (5, 7), (5, 6), (4, 7), (4, 6), (4, 5), (3, 6), (3, 5), (3, 4), (2, 5), (2, 4), (2, 3),
    ]
    let choices = sizes.lazy.map { folded(into: $0, lines: $1) }
    return choices.first { $0.all.reduce(0) { $0 + $1.lineCount } <= limit } ?? folded(into: 1, lines: 3)
  }

  /// The same run in at most this many chapters, each of at most this many lines.
  func folded(into count: Int, lines: Int) -> Chapters {
    let open = openChapters(within: count)
    var folded = self
    folded.all = []
    for (place, chapter) in all.enumerated() {
      let hasClosedNeighbor = [place - 1, place + 1].contains {
        all.indices.contains($0) && !open.contains($0)
      }
      if open.contains(place) || !hasClosedNeighbor {
        folded.all.append(chapter.shortened(to: lines))
      } else if place > 0, !open.contains(place - 1) {
        folded.all[folded.all.count - 1].absorb(chapter)
      } else {
        folded.all.append(Chapter(facts: []))
        folded.all[folded.all.count - 1].absorb(chapter)
      }
    }
    return folded
  }

  /// The last chapter, the largest loss and its repair, the leaders' faults, and then the latest.
  private func openChapters(within count: Int) -> Set<Int> {
    guard all.count > count else { return Set(all.indices) }
    let latest = all.indices.reversed().filter { !all[$0].isFolded }
    func chapters(with isWanted: (ChapterFact) -> Bool) -> [Int] {
      Array(latest.filter { all[$0].facts.contains(where: isWanted) }.prefix(count))
    }
    let lost = largestLoss?.loss
    let repair = chapters { $0.order == largestLoss?.order && $0.loss != nil }
    let origin = chapters { fact in
      guard case .appendsInVain(let entries) = fact.kind else { return false }
      return entries.term == lost?.term
    }
    let wishes = [
      [all.count - 1], repair, origin, chapters(with: \.hitsLeader), chapters { $0.fault != nil },
      Array(latest.prefix(count)),
    ]
    var open: Set<Int> = []
    for place in wishes.joined() where boxCount(opening: open.union([place])) <= count {
      open.insert(place)
    }
    return open
  }

  /// The open chapters, and the stretches between them.
  private func boxCount(opening open: Set<Int>) -> Int {
    open.count + open.count { $0 > 0 && !open.contains($0 - 1) }
  }
}

extension Chapter {
  /// The lines of its facts, and one for the rest.
  package var lineCount: Int { facts.count + (rest.isEmpty ? 0 : 1) }

  fileprivate mutating func absorb(_ next: Chapter) { rest.add(next.counts) }

  /// Keeps the election, the commits and the weightiest episodes, each with all its facts.
  fileprivate func shortened(to limit: Int) -> Chapter {
    guard lineCount > limit else { return self }
    let optional = facts.indices.filter { facts[$0].weight != nil }
    let episodes = Dictionary(grouping: optional) { facts[$0].episode ?? -1 - $0 }.values
    let ranked = episodes.map { (weight: weight(of: $0), places: $0) }.sorted {
      ($0.weight, $0.places[0]) > ($1.weight, $1.places[0])
    }
    func fill(joinsAllCommits: Bool) -> (chapter: Chapter, weight: Int) {
      var omitted = Set(optional)
      var told = 0
      for episode in ranked.prefix(2 * limit) {
        let fewer = omitted.subtracting(episode.places)
        guard omitting(fewer, joinsAllCommits: joinsAllCommits).lineCount <= limit else { continue }
        omitted = fewer
        told += episode.weight - 1
      }
      return (omitting(omitted, joinsAllCommits: joinsAllCommits), told)
    }
    let apart = fill(joinsAllCommits: false)
    let joined = fill(joinsAllCommits: true)
    return joined.weight > apart.weight ? joined.chapter : apart.chapter
  }

  /// An episode that begins in an earlier chapter, or ends in a later one, explains a difference between their states.
  private func weight(of episode: [Int]) -> Int {
    let own = episode.map { facts[$0] }
    let crossesChapters = own.contains { $0.fault != nil && !$0.isUndone } != own.contains(where: \.isReturn)
    return (own.compactMap(\.weight).max() ?? 0) + (crossesChapters ? 2 : 0)
  }

  /// - Parameter joinsAllCommits: whether commits are joined across other facts, at the place of the last.
  private func omitting(_ omitted: Set<Int>, joinsAllCommits: Bool) -> Chapter {
    var shorter = self
    shorter.facts = []
    for (place, fact) in facts.enumerated() {
      guard !omitted.contains(place) else {
        shorter.rest.add(fact)
        continue
      }
      let previous = joinsAllCommits ? shorter.facts.lastIndex(where: \.isCommit) : shorter.facts.indices.last
      if let previous, var joined = shorter.facts[previous].joined(with: fact) {
        // The earlier requests do not belong below the facts in between.
        if previous < shorter.facts.count - 1 {
          joined.requests = fact.requests
          joined.isCumulative = true
        }
        shorter.facts.remove(at: previous)
        shorter.facts.append(joined)
      } else {
        shorter.facts.append(fact)
      }
    }
    return shorter
  }
}

extension ChapterFact {
  /// How much it matters to the story; nil if it is always told.
  fileprivate var weight: Int? {
    switch kind {
    case .isElected, .commits: nil
    case .appendsInVain: 6
    case .isRepaired(let repair):
      repair.dropped != nil ? 7 : repair.installation != nil ? 4 : episode == nil ? 1 : 3
    case .suffers: hitsLeader ? 5 : 2
    case .changesMembers: 4
    case .restarts(_, let lacking): lacking == nil ? 2 : 5
    case .isReconnected, .starts, .failsElections: 2
    case .stepsDown, .startsElection: 1
    }
  }
}
