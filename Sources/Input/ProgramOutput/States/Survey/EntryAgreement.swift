import TraceEvents
import TraceIO
import TraceReading

/// Finds out whether the servers agree on the fields of an entry whose names say nothing.
///
/// A field on which they always agree belongs to the command. One that changes, or that mostly differs, is each server's own.
struct EntryAgreement {
  private struct Identity: Hashable {
    let key: String
    let run: Int
    let place: Int
    let term: Int?
    let command: PayloadHash?
  }

  private struct Tally {
    var agreements = 0
    var differences = 0
    var isChanged = false
    var firstDifference: Int?

    var isOwn: Bool { isChanged || differences > max(agreements, 2) }
  }

  private var firstCopies: [Identity: (server: String?, text: String?)] = [:]
  private var tallies: [String: Tally] = [:]

  /// - Parameter record: the number of the entry's record in the sample.
  mutating func add(
    _ fields: [PrintedValue.Item], of entry: EntryLayout.Entry, at place: Int, run: Int, server: String?,
    record: Int
  ) {
    for field in fields {
      let identity = Identity(
        key: field.name ?? "", run: run, place: entry.index ?? place, term: entry.term, command: entry.command
      )
      let text = field.value.commandText
      var tally = tallies[identity.key] ?? Tally()
      defer { tallies[identity.key] = tally }
      if text == nil { tally.isChanged = true }
      guard let first = firstCopies[identity] else {
        firstCopies[identity] = (server, text)
        continue
      }
      if first.server == server {
        tally.isChanged = tally.isChanged || first.text != text
      } else if first.text == text {
        if !field.value.isNothing { tally.agreements += 1 }
      } else {
        tally.differences += 1
        tally.firstDifference = tally.firstDifference ?? record
      }
    }
  }

  var commandKeys: Set<String> {
    Set(tallies.filter { $1.agreements > 0 && $1.differences == 0 && !$1.isOwn }.keys)
  }

  var ownKey: String? { tallies.filter(\.value.isOwn).keys.min() }

  /// A field that differs in a few entries, as a command would after a fault.
  var dispute: (key: String, record: Int)? {
    tallies.filter { !$1.isOwn }.compactMap { key, tally in tally.firstDifference.map { (key, $0) } }.min {
      ($0.1, $0.0) < ($1.1, $1.0)
    }
  }
}
