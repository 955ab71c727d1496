/// What the values of the vote stand for, as the sample shows it.
struct PrintedVotes {
  /// The words for no server that `isNobody` lacks.
  private static let blanks: Set = ["false", "nan", "nothing", "nullopt"]

  /// The leader that has voted for itself under each other name, such as its address.
  private(set) var aliases: [String: String] = [:]
  /// Whether the known names have a digit.
  private var styles: Set<Bool> = []
  /// Whether the program prints no vote as its language does, so that another word does not mean that.
  private var printsNull = false

  init() {}

  /// - Parameter isServer: whether a name is that of a server of the sample.
  init(_ records: [StateRecord], isServer: (String) -> Bool) {
    var owners: [String: Set<String>] = [:]
    var ownNames: [String: Set<String>] = [:]
    for record in records {
      guard let vote = record.value(.vote), let server = record.server else { continue }
      styles.insert(Self.hasDigit(server))
      guard let name = vote.serverName, name != "-1" else {
        printsNull = true
        continue
      }
      let isNamedAlike = name.filter { !$0.isNumber } == server.filter { !$0.isNumber }
      guard record.role == .leader, !isNamedAlike else { continue }
      owners[name, default: []].insert(server)
      ownNames[server, default: []].insert(name)
    }
    // One damaged record shows no other name.
    let counts = Dictionary(
      records.compactMap { $0.value(.vote)?.serverName }.map { ($0, 1) }, uniquingKeysWith: +)
    for (name, servers) in owners where !isServer(name) && !Self.meansNobody(name) && counts[name] ?? 0 > 1 {
      guard let server = servers.sole, ownNames[server]?.count == 1 else { continue }
      aliases[name] = server
      styles.insert(Self.hasDigit(name))
    }
  }

  /// Whether a value that names no known server stands for no vote, or for a server without records.
  func isPlausible(_ name: String) -> Bool {
    if name == "-1" { return true }
    if Self.meansNobody(name) { return !printsNull || name == "0" }
    return Self.mayBeName(name) && (styles.isEmpty || styles.contains(Self.hasDigit(name)))
  }

  static func meansNobody(_ name: String) -> Bool {
    let isOnlySigns = name != "-" && !name.utf8.contains(where: \.isWordByte)
    return !isOnlySigns && (name == "0" || name.meansNobody || blanks.contains(name.lowercased()))
  }

  static func mayBeName(_ name: String) -> Bool {
    let bytes = Array(name.utf8)
    let hasOnlyNameBytes = bytes.allSatisfy { $0.isWordByte || $0 >= 0x80 || $0.isOne(of: ".-:/@") }
    let isHidden = bytes.span.isUnknown || PrintedValue(bytes[...]).isReference
    let isFraction = name.contains(".") && Double(name) != nil
    return hasOnlyNameBytes && !isHidden && !isFraction && name.contains { $0.isLetter || $0.isNumber }
  }

  private static func hasDigit(_ name: String) -> Bool { name.utf8.contains(where: \.isDigit) }
}
