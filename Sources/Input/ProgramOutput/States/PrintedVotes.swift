import ServerLogs
import TraceEvents
import TraceIO
import TraceReading

/// What the values of the vote stand for, as the sample shows it.
struct PrintedVotes {
  /// What the names of one program's servers have in common.
  private enum Style {
    case number
    case address
    case word
    case wordWithDigits

    init(_ name: String) {
      // `node-1` and `1` are two spellings of one name.
      if name.utf8.allSatisfy(\.isDigit) || ServerName(name)?.isUsual == true {
        self = .number
      } else if name.utf8.contains(where: { $0.isOne(of: ".:/@") }) {
        self = .address
      } else {
        self = name.utf8.contains(where: \.isDigit) ? .wordWithDigits : .word
      }
    }
  }

  /// The server that has voted for itself under each other name, such as its address.
  private(set) var aliases: [String: String] = [:]
  /// The program's own value for no vote.
  private(set) var blank: PrintedValue?
  /// The styles that a server without records may have.
  private var styles: Set<Style> = []
  /// Whether the votes know the servers only by other names, so that an unknown one may be that of any server.
  private var usesOnlyAliases = false
  /// Whether the program prints no vote as its language does, so that another word does not mean that.
  private var printsNull = false

  init() {}

  /// - Parameter isServer: whether a name is that of a server of the sample.
  init(_ records: [StateRecord], isServer: (String) -> Bool) {
    let voters = records.filter { $0.server != nil && $0.printed(.vote) != nil }
    // A program that counts its servers from 0 may begin with a vote of 0 too.
    blank = Self.initialValue(in: voters).flatMap { value in
      value.serverName.map { isServer($0) || $0 == "0" } == true ? nil : value
    }
    let names = voters.compactMap { $0.value(.vote) }.map(\.serverName)
    printsNull = names.contains { $0 == nil || $0 == "-1" }
    let counts = Dictionary(names.compactMap(\.self).map { ($0, 1) }, uniquingKeysWith: +)
    let direct = counts.keys.filter(isServer)
    let servers = Set(voters.compactMap(\.server))
    styles = Set(servers.union(direct).map(Style.init))
    if servers.contains(where: { ServerName($0) != nil }) { styles.insert(.number) }
    let ownNames = ownNames(in: voters)
    for (server, names) in ownNames {
      guard let name = names.sole, !isServer(name), ownNames.values.count(where: { $0.contains(name) }) == 1
      else { continue }
      // One damaged record shows no other name, and neither does a vote for a server without records.
      let isRepeated = counts[name] ?? 0 > 1
      let isNamedAlike = name.filter { !$0.isNumber } == server.filter { !$0.isNumber }
      let isAlias = direct.isEmpty ? isRepeated || VoteText.mayBeName(name) : isRepeated && !isNamedAlike
      if isAlias { aliases[name] = server }
    }
    usesOnlyAliases = direct.isEmpty && !aliases.isEmpty
  }

  /// The one value that the servers print before any election, unless they print it as candidates and leaders too.
  private static func initialValue(in voters: [StateRecord]) -> PrintedValue? {
    let campaigners = voters.filter { $0.role == .leader || $0.role == .candidate && $0[.term] != 0 }
    // Some programs begin in term 1.
    let beginsInTermOne =
      !campaigners.isEmpty && !campaigners.contains { $0[.term] == 1 } && !voters.contains { $0[.term] == 0 }
    let initial = voters.filter { $0[.term] == (beginsInTermOne ? 1 : 0) }
    guard let value = initial.first?.printed(.vote)?.value,
      initial.allSatisfy({ $0.printed(.vote)?.value == value }),
      !beginsInTermOne || Set(initial.map(\.server)) == Set(voters.map(\.server)),
      campaigners.isEmpty || campaigners.contains(where: { $0.printed(.vote)?.value != value })
    else { return nil }
    return value
  }

  /// The names under which each server has voted for itself.
  private func ownNames(in voters: [StateRecord]) -> [String: Set<String>] {
    var ownNames: [String: Set<String>] = [:]
    var beforeCampaign: [String: StateRecord] = [:]
    for record in voters {
      guard let server = record.server else { continue }
      // A candidate that keeps its term or its vote may be asking for pre-votes, or may not have voted yet.
      let hasVotedAnew =
        beforeCampaign[server].map { $0[.term] != record[.term] && $0.value(.vote) != record.value(.vote) }
        ?? true
      if record.role != .candidate { beforeCampaign[server] = record }
      guard record.role == .leader || record.role == .candidate && hasVotedAnew,
        let vote = record.value(.vote), vote != blank, vote.number.mayBeAtLeast(0),
        let name = vote.serverName, !VoteText.meansNobody(name), name.lowercased() != "true"
      else { continue }
      ownNames[server, default: []].insert(name)
    }
    return ownNames
  }

  /// Whether a value that names no known server stands for no vote, or for a server without records.
  func isPlausible(_ name: String) -> Bool {
    if name == "-1" { return true }
    if VoteText.meansNobody(name) { return !printsNull || name == "0" }
    guard !usesOnlyAliases, VoteText.mayBeName(name), !name.hasPrefix("-") else { return false }
    return styles.isEmpty || styles.contains(Style(name))
  }
}
