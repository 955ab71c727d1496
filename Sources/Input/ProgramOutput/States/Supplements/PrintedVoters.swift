import TraceEvents
import TraceIO
import TraceReading

/// Which field of a program's states lists the voters, as the sample shows it.
///
/// Raft §6. A list such as `peers` or `members` may also have learners or former members, so reading it is a guess.
struct PrintedVoters {
  /// Parts of a list's text that say that some of its servers do not vote.
  private static let exceptions = ["learner", "nonvot", "non_vot", "observer", "witness", "staging", "false"]

  /// Nil if no field is read.
  private(set) var key: String?
  /// Whether the list may be something else, so that it proves nothing.
  private(set) var isGuess = false
  /// The keys that might have listed the voters, if none does.
  private(set) var unreadKeys: [String] = []
  /// Whether each server leaves itself out.
  private var omitsOwnServer = false

  init() {}

  init(_ records: [StateRecord], _ states: PrintedStates, isOfOneCluster: Bool) {
    let keys = records.flatMap { $0.supplements.filter { $0.meaning == .voters }.map(\.key) }
    let candidates = Dictionary(grouping: keys, by: \.path).values.map { $0[0] }
    for candidate in candidates.sorted(by: { Self.order(of: $0) < Self.order(of: $1) }) {
      guard let lists = Self.lists(under: candidate.path, in: records, states), !Self.areVotes(lists) else {
        unreadKeys.append(candidate.path)
        continue
      }
      unreadKeys = []
      omitsOwnServer = !lists.contains { $0.names.contains($0.record.server ?? "") }
      let mayBeOther =
        candidate.sense?.isVague == true || omitsOwnServer || records.contains(where: Self.mayBeJoint)
      isGuess = mayBeOther && candidate.sense?.isStated != true
      let listsShownServers = lists.allSatisfy { Set(voters($0.names, of: $0.record)) == states.servers }
      // Without a list, the servers that are shown are taken for the voters, so such a guess adds nothing.
      let listsLearners = records.contains {
        $0.supplements.contains { $0.meaning == .learners && !Self.isEmpty($0.value) }
      }
      let addsNothing = listsShownServers && !listsLearners || !isOfOneCluster
      let hasLearnerRoles = records.contains { $0.role == .learner }
      if !isGuess || !addsNothing && !hasLearnerRoles { key = candidate.path }
      return
    }
  }

  /// Nil if the record lists no voters, or if one of its lists cannot be read.
  func configuration(in record: StateRecord, _ states: PrintedStates, _ aliases: ServerAliases)
    -> Configuration?
  {
    guard let field = record.supplements.first(where: { $0.key.path == key }),
      let listed = Self.names(in: field.value, states), !listed.isEmpty, isGuess || !Self.mayBeJoint(record),
      let outgoing = Self.names(of: .outgoingVoters, in: record, states),
      let learners = Self.names(of: .learners, in: record, states)
    else { return nil }
    // A list of members may include the learners.
    let voters = voters(listed, of: record).filter { !learners.contains($0) }
    return Configuration(
      voters: voters.map { aliases.server($0) }, outgoingVoters: outgoing.map { aliases.server($0) },
      learners: learners.map { aliases.server($0) })
  }

  private func voters(_ listed: [String], of record: StateRecord) -> [String] {
    omitsOwnServer ? listed + record.server.asList : listed
  }

  /// Stated names come first, and vague ones last.
  private static func order(of key: FieldKey) -> (Int, Int, String) {
    let clarity = key.sense?.isStated == true ? 0 : key.sense?.isVague == true ? 2 : 1
    return (clarity, key.sense?.rank ?? 0, key.path)
  }

  /// Nil unless each value under the key is a list of servers, and one is not empty.
  private static func lists(under key: String, in records: [StateRecord], _ states: PrintedStates) -> [(
    record: StateRecord, names: [String]
  )]? {
    var known: [ArraySlice<UInt8>: [String]] = [:]
    var lists: [(record: StateRecord, names: [String])] = []
    for record in records {
      guard let value = record.supplements.first(where: { $0.key.path == key })?.value else { continue }
      guard let names = known[value.bytes] ?? names(in: value, states) else { return nil }
      known[value.bytes] = names
      lists.append((record, names))
    }
    return lists.contains { !$0.names.isEmpty } ? lists : nil
  }

  /// Whether a list changes in a campaign while the log does not, as the votes that a candidate has received do.
  private static func areVotes(_ lists: [(record: StateRecord, names: [String])]) -> Bool {
    var previous: [String?: (record: StateRecord, names: [String])] = [:]
    return lists.contains { list in
      guard let before = previous.updateValue(list, forKey: list.record.server) else { return false }
      let campaigns =
        list.record.role == .candidate || before.record.role == .candidate && list.record.role == .leader
      let keepsLog = [FieldMeaning.log, .lastIndex, .logLength, .commitIndex].allSatisfy {
        before.record.value($0) == list.record.value($0)
      }
      return campaigns && keepsLog && Set(before.names) != Set(list.names)
    }
  }

  /// Whether it has a second list such as `newConfig`, which may be half of a joint configuration.
  private static func mayBeJoint(_ record: StateRecord) -> Bool {
    record.supplements.contains {
      $0.meaning == .outgoingVoters && $0.key.sense?.isVague == true && !isEmpty($0.value)
    }
  }

  private static func isEmpty(_ value: PrintedValue) -> Bool {
    value.isNothing || value.unquoted.unwrapped.enclosure?.content.bytes.isEmpty == true
  }

  /// The servers in all fields that clearly have a meaning.
  private static func names(of meaning: FieldMeaning, in record: StateRecord, _ states: PrintedStates)
    -> [String]?
  {
    var all: [String] = []
    for field in record.supplements where field.meaning == meaning && field.key.sense?.isVague != true {
      guard let names = names(in: field.value, states, mayAllBeSilent: true) else { return nil }
      all += names
    }
    return all
  }

  /// The servers in a list, in a set, or in the keys of a map; nil for any other value.
  ///
  /// - Parameter mayAllBeSilent: whether none of them needs to have records.
  private static func names(in value: PrintedValue, _ states: PrintedStates, mayAllBeSilent: Bool = false)
    -> [String]?
  {
    guard !isEmpty(value) else { return [] }
    let text = value.text.lowercased()
    guard !exceptions.contains(where: { text.contains($0) }), let items = value.listedItems else {
      return nil
    }
    let printed = items.compactMap { $0.name ?? $0.value.serverName }
    let shown = printed.map { server(called: $0, states) }
    let models =
      zip(printed, shown).filter { $1 != nil }.map(\.0) + (mayAllBeSilent ? Array(states.servers) : [])
    let names = zip(printed, shown).compactMap { name, server in
      server ?? (models.contains { areAlike(name, $0) } ? name : nil)
    }
    return Set(names).count == items.count ? names : nil
  }

  /// The server of a name, or of an address whose host or port names it.
  private static func server(called name: String, _ states: PrintedStates) -> String? {
    states.server(called: name)
      ?? name.split(separator: ":").map(String.init).filter(states.servers.contains).sole
  }

  /// Whether a name without records is formed like that of a server.
  private static func areAlike(_ name: String, _ model: String) -> Bool {
    let areWords = name.allSatisfy(\.isLetter) && model.allSatisfy(\.isLetter)
    return areWords || name.filter { !$0.isNumber } == model.filter { !$0.isNumber }
  }
}
