import TraceEvents
import TraceIO

/// The time, group and server that a logger's frame gives for a message.
///
/// A frame is the text that an application's logger puts around a Raft library's message, such as a time, a
/// level and further fields.
struct LineFrame {
  var time: Timestamp?
  var group: [UInt8]?
  var server: [UInt8]?
  /// Whether the frame may hide a group or server (see `HiddenOwners`); false if only its time was taken.
  private(set) var mayHideOwner = true

  /// Takes the time from any field, and the group and server from fields whose keys are not the library's own.
  mutating func add(_ fields: [FrameField], except ownKeys: [String]) {
    for field in fields where !field.value.isEmpty {
      let key = field.plainKey
      if Self.timeKeys.contains(key), let time = Timestamp.read(field.value.span) { add(time) }
      guard !ownKeys.contains(field.key) else { continue }
      if Self.groupWords.contains(key.hasSuffix("id") ? String(key.dropLast(2)) : key) {
        add(group: field.value)
      }
      if Self.serverKeys.contains(key), server == nil { server = field.value }
    }
  }

  /// Takes the time, group and server from the words before a message.
  mutating func add(_ words: ArraySlice<FrameWord>, of line: [UInt8]) {
    for time in words.compactMap(\.time) { add(time) }
    let cores = words.filter { $0.time == nil }.map { $0.core(in: line) }
    for (i, core) in cores.enumerated() where core.utf8.contains(where: \.isDigit) || core.contains("@") {
      // The parts of a logger's name, as in `app.shard-3.raft`.
      let parts = core.split { ".,/".contains($0) }
      if i > 0, Self.groupWords.contains(cores[i - 1].lowercased()) {
        add(group: Array(core.utf8))
      } else if let part = parts.first(where: { Self.isNumbered($0, Self.groupWords) }) {
        add(group: Array(part.utf8))
      }
      if let part = parts.first(where: { Self.isNumbered($0, Self.serverWords) }) {
        server = server ?? Array(part.utf8)
      } else if core.hasPrefix("rabbit@") || Self.isAddress(parts) {
        server = server ?? Array(core.utf8)
      }
    }
  }

  /// Keeps the first time that is most complete; one without seconds is too coarse to measure an election.
  private mutating func add(_ new: Timestamp) {
    func rank(_ time: Timestamp) -> Int { time.hasYear ? 2 : time.hasDate ? 1 : 0 }
    if new.hasSeconds, rank(new) > time.map(rank) ?? -1 { time = new }
  }

  private mutating func add(group name: [UInt8]) {
    group = group.map { $0 + [UInt8(ascii: "/")] + name } ?? name
  }

  /// Whether a word is one of `names` followed by a number, such as `node-2`.
  private static func isNumbered(_ word: Substring, _ names: Set<String>) -> Bool {
    let name = word.prefix(while: \.isLetter)
    let number = word.dropFirst(name.count).drop { "-_:#".contains($0) }
    return !number.isEmpty && number.allSatisfy(\.isNumber) && names.contains(name.lowercased())
  }

  private static func isAddress(_ parts: [Substring]) -> Bool {
    parts.count == 4 && parts.allSatisfy { UInt8($0.prefix { $0 != ":" }) != nil }
  }

  private static let timeKeys: Set<String> = [
    "ts", "t", "time", "timestamp", "date", "datetime", "asctime", "timemillis", "eventtime",
  ]
  private static let groupWords: Set<String> = [
    "group", "raftgroup", "g", "shard", "range", "region", "partition", "tablet", "channel",
  ]
  private static let serverKeys: Set<String> = [
    "node", "nodeid", "nodename", "serverid", "servername", "localid", "instance", "host", "hostname", "pod",
  ]
  private static let serverWords: Set<String> = [
    "n", "s", "node", "server", "srv", "host", "member", "replica", "broker", "etcd", "consul", "vault",
    "nomad",
  ]
}

extension LineFrame {
  /// What the fields of a JSON or logfmt line say, apart from those that the mapping reads.
  init(fieldsOf line: Span<UInt8>, _ mapping: LogMapping) {
    self.init()
    guard line.count <= FramedMessage.lineLengthMaximum else { return }
    add(FrameField.all(in: line.copied), except: mapping.keys)
  }

  /// The time in the text before one of the mapping's own formats.
  init(timeIn prefix: Span<UInt8>) {
    self.init()
    mayHideOwner = false
    for time in FrameWord.all(in: prefix.copied).compactMap(\.time) {
      add(time)
    }
  }
}
