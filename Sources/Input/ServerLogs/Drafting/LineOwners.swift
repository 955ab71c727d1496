/// Identifies the server of each log from the first values of its lines.
///
/// A value that comes first in most lines of one file, and only of that file, names the file's server. `MergedServers` handles
/// files with the lines of several servers.
struct LineOwners {
  /// Where a line may name its server.
  enum Place: Hashable {
    /// The first value of the message.
    case message
    case key(String)
  }

  private static let valueCountMaximum = 256
  private static let keyWords = Vocabulary.serverLabels.union(["peer", "name", "host"])

  private struct Tally {
    var lines = 0
    var values: [String: Int] = [:]

    mutating func add(_ value: String) {
      lines += 1
      if values.count < LineOwners.valueCountMaximum || values[value] != nil {
        values[value, default: 0] += 1
      }
    }

    /// The value of more than half of the lines, if any.
    var most: String? { ranked.first.flatMap { $0.value * 2 > lines ? $0.key : nil } }

    /// The values by decreasing frequency.
    var ranked: [(key: String, value: Int)] {
      values.sorted { a, b in a.value != b.value ? a.value > b.value : a.key < b.key }
    }
  }

  private var tallies: [Place: [Int: Tally]] = [:]
  private var fileCount = 0
  /// The source names that a collector attached to the lines.
  private var sources: Set<[UInt8]> = []
  private var lines = 0
  /// The leading number of the latest line, and how often leading numbers increased and decreased.
  private var latestNumber: (file: Int, value: Int)?
  private var changes = (rises: 0, falls: 0)

  /// Whether the leading numbers often decrease, as server IDs do; terms and other counters only increase.
  var numbersFall: Bool { changes.falls * 4 > changes.rises }

  mutating func add(_ pieces: [MessagePiece], _ keys: [KeyedPiece], file: Int) {
    fileCount = max(fileCount, file + 1)
    lines += 1
    if let first = Self.first(pieces), let value = pieces[first].value {
      tallies[.message, default: [:]][file, default: Tally()].add(value)
      if case .number = pieces[first], let number = Int(value) { note(number, file) }
    }
    for (key, value) in keys {
      guard let value = value.value, let last = Phrase(text: key).tokens.last,
        last.isOne(of: Self.keyWords)
      else { continue }
      tallies[.key(key), default: [:]][file, default: Tally()].add(value)
    }
  }

  /// Records the source that a collector names for a line.
  mutating func noteSource(_ name: [UInt8]) {
    if sources.count < Self.valueCountMaximum { sources.insert(name) }
  }

  private mutating func note(_ number: Int, _ file: Int) {
    if let latest = latestNumber, latest.file == file {
      if number > latest.value { changes.rises += 1 }
      if number < latest.value { changes.falls += 1 }
    }
    latestNumber = (file, number)
  }

  /// The position of a message's first value, if it may name the logging server.
  static func first(_ pieces: [MessagePiece]) -> Int? {
    guard let first = pieces.firstIndex(where: { $0.value != nil }), first <= 1 else { return nil }
    if first == 1, case .text(let text) = pieces[0], text.utf8.count > 24 { return nil }
    // Such a number is probably a process or thread ID; 4,194,304 is the largest limit on Linux.
    if case .number(let text) = pieces[first], let number = Int(text), 300...4_194_304 ~= number {
      return nil
    }
    let before = Phrase(Array(pieces[..<first]))
    // A topic such as `TERM` or `COMMIT` may precede a name.
    if case .word(let name) = pieces[first], ServerName(name)?.isUsual == true,
      !ServerMention.isObject(after: before.tokens[...])
    {
      return first
    }
    return [.unknown, .server, .candidate, .leader].contains(ValueMeaning(after: before)) ? first : nil
  }

  /// The server of each file, if the values at a place name it.
  func servers(at place: Place) -> [Int: String]? {
    guard let files = tallies[place] else { return nil }
    // If a collector names the servers, a leading number is a process ID.
    if place == .message, sources.count > 1 { return nil }
    let isOne = fileCount == 1
    let most = isOne ? files.compactMapValues(\.most) : Self.own(files)
    guard most.count == fileCount, Set(most.values).count == fileCount else { return nil }
    return !isOne || most.values.allSatisfy(\.hasDigit) ? most : nil
  }

  /// For each file, the most frequent value that has over 5% of its lines and is rare in the other files.
  private static func own(_ files: [Int: Tally]) -> [Int: String] {
    var own: [Int: String] = [:]
    for (file, tally) in files {
      own[file] =
        tally.ranked.first { value, count in
          count > 1 && count * 20 > tally.lines
            && files.allSatisfy { $0.key == file || ($0.value.values[value] ?? 0) * 4 < count }
        }?.key
    }
    return own
  }

  /// The keys that name the server of each line, the most frequent first.
  var serverKeys: [String] {
    let keys = tallies.compactMap { place, files -> (key: String, lines: Int)? in
      guard case .key(let key) = place, servers(at: place) != nil else { return nil }
      return (key, files.values.reduce(0) { $0 + $1.lines })
    }
    return keys.sorted { ($1.lines, $0.key) < ($0.lines, $1.key) }.map(\.key)
  }

  /// The key that names each line's server in a file of several servers; nil if there is none.
  var mergedKey: String? {
    let keys = tallies.compactMap { place, files -> String? in
      guard case .key(let key) = place,
        !Phrase(text: key).has(["peer"])
      else { return nil }
      let most = files.values.map(\.values.count).max() ?? 0
      let count = files.values.reduce(0) { $0 + $1.lines }
      return 2...LogStyle.serverCountMaximum ~= most && count * 10 > lines * 9 ? key : nil
    }
    return keys.min()
  }
}

extension String {
  /// Names of servers and groups mostly have a digit; names of a program's parts seldom have one.
  fileprivate var hasDigit: Bool { utf8.contains(where: \.isDigit) }
}
