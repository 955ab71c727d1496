/// What a recorder has noted about the test that produced a trace.
package struct TestNotes: Sendable {
  /// The direction in which one server sends requests to another.
  package struct Link: Hashable, Sendable {
    package var source: ServerID
    package var destination: ServerID

    package init(from source: ServerID, to destination: ServerID) {
      self.source = source
      self.destination = destination
    }
  }

  /// One thing that a tester does or says.
  package enum Deed: Hashable, Sendable {
    /// It cuts or restores a link; the event is the latest before that, with its time, or nil if the input does not tell.
    case link(Link, isCut: Bool, after: SourcePosition?)
    /// It begins or ceases to drop and delay messages.
    case network(isUnreliable: Bool)
    case failed(name: String, reason: String?, line: SourcePosition)
    case passed
  }

  /// The events after `begin`, up to and including `end`, during which a server could not reach a majority.
  package struct Partition: Hashable, Sendable {
    package let begin: SourcePosition
    /// Nil if it lasts until the trace ends.
    package var end: SourcePosition?

    package func contains(_ line: SourcePosition) -> Bool {
      line.file == begin.file && line > begin && line <= end ?? line
    }
  }

  private struct LinkChange: Sendable {
    let link: Link
    let isCut: Bool
    /// The latest event before the change, with its time.
    var event: SourcePosition
  }

  /// The reason of `Note.unrecorded` for a trace whose recorder could not write.
  package static let failedWrite = "the recorder could not record all steps"
  /// The reason for a trace that has one server of a cluster.
  package static let dividedCluster = "each server of this test has a trace of its own"

  /// Later changes are not kept, so that no partition is known from then on.
  private static let changeMaximum = 50_000

  /// The links that the tester has cut and not restored.
  package var cutLinks: Set<Link> = []
  private var changes: [LinkChange] = []
  /// Whether the tester was dropping and delaying messages when the trace ends.
  package var isUnreliable = false
  /// The test's name and the tester's message, if it failed.
  package var failure: (name: String, reason: String?)?
  /// Whether the tester's output shows that the test passed.
  package var hasPassed = false

  package init() {}

  /// Whether a server and the voters that it can send requests to are a majority.
  package func reachesMajority(_ server: ServerID, of voters: [ServerID]) -> Bool {
    !voters.isEmpty && !TestNetwork(cutting: cutLinks).cutsOff(server, among: voters)
  }

  /// Takes in a note, if it is about the test.
  package mutating func add(_ note: Note) {
    guard case .test(let deed) = note else { return }
    switch deed {
    case .link(let link, let isCut, let event): change(link, isCut: isCut, after: event)
    case .network(let isUnreliable): self.isUnreliable = isUnreliable
    case .failed(let name, let reason, _): failure = (name, reason)
    case .passed: hasPassed = true
    }
  }

  private mutating func change(_ link: Link, isCut: Bool, after event: SourcePosition?) {
    if isCut { cutLinks.insert(link) } else { cutLinks.remove(link) }
    guard let event, changes.count < Self.changeMaximum else { return }
    // Before its first event, a converted trace does not show which file its events cite.
    if let last = changes.last, last.event.line == 0, event.line > 0 {
      for i in changes.indices { changes[i].event.file = event.file }
    }
    if let last = changes.last, last.event.file != event.file { return }
    changes.append(LinkChange(link: link, isCut: isCut, event: event))
  }

  /// How many changes of links precede a line, given that at least `count` do.
  package func changeCount(before line: SourcePosition, from count: Int) -> Int {
    var count = count
    while count < changes.count, changes[count].event.file == line.file, changes[count].event < line {
      count += 1
    }
    return count
  }

  /// Applies some of the changes, counted from 0, to a set of cut links.
  package func apply(changes numbers: Range<Int>, to links: inout Set<Link>) {
    for change in changes[numbers] {
      if change.isCut { links.insert(change.link) } else { links.remove(change.link) }
    }
  }

  /// The changes that follow one event, for each such event in order.
  package var linkChanges: [(event: SourcePosition, numbers: Range<Int>, cuts: Bool)] {
    changes.indices.reduce(into: []) { all, number in
      let earlier = all.last?.event == changes[number].event ? all.popLast() : nil
      let first = earlier?.numbers.lowerBound ?? number
      all.append((changes[number].event, first..<number + 1, changes[number].isCut || earlier?.cuts == true))
    }
  }

  /// The periods in which the tester had cut a server off from a majority, in order.
  package func partitions(of server: ServerID, among voters: [ServerID]) -> [Partition] {
    var links = TestNotes()
    var partitions = [Partition]()
    for change in changes where change.link.source == server {
      let wasConnected = links.reachesMajority(server, of: voters)
      links.change(change.link, isCut: change.isCut, after: nil)
      guard links.reachesMajority(server, of: voters) != wasConnected else { continue }
      if !wasConnected {
        partitions[partitions.count - 1].end = change.event
      } else if partitions.last?.end == change.event {
        partitions[partitions.count - 1].end = nil
      } else {
        partitions.append(Partition(begin: change.event))
      }
    }
    if changes.count == Self.changeMaximum, partitions.last?.end == nil { _ = partitions.popLast() }
    return partitions.filter { $0.begin != $0.end }
  }
}
