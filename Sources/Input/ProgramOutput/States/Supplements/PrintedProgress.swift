import ServerLogs
import TraceEvents
import TraceIO
import TraceReading

/// Reads a leader's `nextIndex` and `matchIndex` from maps by server, and from arrays by the servers' numbers.
///
/// Raft Figure 2 (Volatile state on leaders).
struct PrintedProgress {
  private static let noMatch = Array("-1".utf8)

  /// Empty unless each server's name has a number of its own.
  private var serversByNumber: [Int: String] = [:]
  /// Whether a `matchIndex` of -1 stands for no entry, so that 0 does not.
  private var printsNegativeMatch = false

  init() {}

  init(_ records: [StateRecord], servers: Set<String>) {
    let numbered = servers.compactMap { name in
      (Int(name) ?? ServerName(name).flatMap { Int($0.number) }).map { ($0, name) }
    }
    serversByNumber = Dictionary(numbered) { first, _ in first }
    if serversByNumber.count < servers.count { serversByNumber = [:] }
    printsNegativeMatch = records.contains { record in
      record.supplements.contains {
        $0.meaning == .matchIndex && $0.value.bytes.span.offset(ofPhrase: Self.noMatch) != nil
      }
    }
  }

  /// The indices of each follower, in the paper's numbering.
  func followers(in record: StateRecord, _ states: PrintedStates, _ names: ServerAliases)
    -> [FollowerProgress]
  {
    var followers: [FollowerProgress] = []
    for field in record.supplements where field.meaning == .nextIndex || field.meaning == .matchIndex {
      for (name, number) in values(of: field, states) where name != record.server {
        let server = names.server(name)
        if !followers.contains(where: { $0.follower == server }) {
          followers.append(FollowerProgress(follower: server))
        }
        guard let place = followers.firstIndex(where: { $0.follower == server }) else { continue }
        let index = LogIndex(UInt64(clamping: number + states.notes.indexShift))
        if field.meaning == .nextIndex {
          // An array has zeros until its leader fills it.
          if index > .zero { followers[place].nextIndex = .known(index) }
        } else {
          followers[place].matchIndex = .known(number == 0 && !printsNegativeMatch ? .zero : index)
        }
      }
    }
    return followers
  }

  private func values(of field: PrintedRecord.Field, _ states: PrintedStates) -> [(
    server: String, number: Int
  )] {
    guard let items = field.value.listedItems, field.value.number == nil else {
      // In `progress.2.matchIndex`, the enclosing key is the follower.
      let parent = field.key.path.split(separator: ".").dropLast().last
      guard let server = parent.flatMap({ states.server(called: String($0)) }),
        let number = field.value.number
      else {
        return []
      }
      return [(server, number)]
    }
    let first = firstNumber(ofSlots: items.count)
    return items.enumerated().compactMap { place, item -> (server: String, number: Int)? in
      let server: String? =
        if let name = item.name { states.server(called: name) } else {
          first.flatMap { serversByNumber[$0 + place] }
        }
      guard let server, let number = item.value.number else { return nil }
      return (server, number)
    }
  }

  /// The number of the server in an array's first slot; nil if that is open, or if the array may leave out its leader.
  private func firstNumber(ofSlots count: Int) -> Int? {
    guard let highest = serversByNumber.keys.max() else { return nil }
    // The tests of one file may have clusters of several sizes, which are odd.
    let hasEachServer = count >= serversByNumber.count || !count.isMultiple(of: 2)
    guard hasEachServer else { return nil }
    if serversByNumber[0] != nil { return 0 }
    if count <= highest { return 1 }
    // One slot more is unused, unless it is that of a last server without records.
    return count == highest + 1 && count.isMultiple(of: 2) ? 0 : nil
  }
}
