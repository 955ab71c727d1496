import TraceEvents
import TraceIO

/// The servers that write an unknown log, as its sample shows them.
struct LogAuthors {
  enum Kind {
    /// Each line belongs to the server that it names.
    case several
    /// All lines belong to one server, whatever others they name.
    case one
    /// Each line belongs to the pod or host that a collector names.
    case sources
  }

  let kind: Kind
  /// The servers that act in the lines.
  let names: Set<String>
  /// The name of the only server that shows its roles, which also gets the lines without a name.
  let ownName: String?
  /// The server after which the file is named.
  let nameOfFile: String?
  /// Whether the log has tests, and no leader before the first.
  let beginsBeforeTest: Bool
  /// Whether its times fall more often than they rise.
  let isNewestFirst: Bool
  /// Whether a leader has term 0, so that a campaign in that term is its own.
  private(set) var leadsTermZero = false
  /// Whether most servers start several times, but not equally often, as in tests with clusters of different sizes.
  let hasUnevenRuns: Bool

  init(_ sample: LogSample, nameOfFile: String?, isAlone: Bool, _ style: LogStyle, _ rules: inout RuleBook) {
    var withRoles: Set<String> = []
    var starts: [String: [String: Int]] = [:]
    var all: Set<String> = []
    var hasNamelessRoles = false
    var messengers: Set<String> = []
    for line in sample.lines {
      guard let match = rules.match(line) else { continue }
      let name = (match[.event(.server)] ?? match.impliedServer).map(style.name)
      if let name { all.insert(name) }
      if let name, match.rule.events.first?.name == .start {
        starts[name, default: [:]][line.pieces.shape, default: 0] += 1
      }
      if let name, match.details.hasDirection { messengers.insert(name) }
      if match.rule.role == .leader, match[.ownTerm] == "0" { leadsTermZero = true }
      guard match.rule.showsRole else { continue }
      if let name { withRoles.insert(name) } else { hasNamelessRoles = true }
    }
    self.nameOfFile = nameOfFile
    let counts = starts.compactMapValues { $0.values.max() }
    let starting = Set(counts.keys)
    hasUnevenRuns = counts.values.count { $0 > 2 } * 2 > counts.count && Set(counts.values).count > 1
    let times = sample.lines.compactMap(\.time?.nanoseconds)
    let steps = zip(times, times.dropFirst())
    isNewestFirst = steps.count { $1 < $0 } > steps.count { $1 > $0 }
    beginsBeforeTest =
      sample.clusters.count > 1 && !sample.clusters[0].contains { rules.match($0)?.rule.role == .leader }
    let acting = [withRoles, starting].first { !$0.isEmpty } ?? messengers
    let only = acting.count == 1 ? acting.first : nil
    if sample.isLabOutput || sample.hasSeveralSources {
      kind = sample.isLabOutput ? .several : .sources
      ownName = nil
    } else if isAlone {
      let namesOnlyPeers = hasNamelessRoles && acting.count < 2 && withRoles.isEmpty
      kind = all.isEmpty || namesOnlyPeers ? .one : .several
      ownName = kind == .one || all.count == 1 ? only : nil
    } else {
      let namesake = nameOfFile.flatMap { acting.contains($0) || acting.isEmpty ? $0 : nil }
      ownName = namesake ?? Self.prevailingName(in: sample, style) ?? only
      kind = ownName == nil && acting.count > 1 ? .several : .one
    }
    names = kind == .one ? Set([ownName ?? nameOfFile].compactMap { $0 }) : all
  }

  /// The server with which nearly all of the first lines begin.
  private static func prevailingName(in sample: LogSample, _ style: LogStyle) -> String? {
    let lines = sample.lines.prefix(100)
    let names = lines.compactMap { line in
      style.server(in: line, Phrase(line.wording)).flatMap { line.pieces[$0].value }
    }
    let counts = Dictionary(names.map { (style.name($0), 1) }, uniquingKeysWith: +)
    return counts.first { $0.value * 10 >= lines.count * 9 }?.key
  }
}

extension RuleMatch {
  /// The server that a line without `{server}` is about: the sender of a sent message, or a new leader.
  var impliedServer: String? {
    switch rule.events.first?.name {
    case .messageSent: self[.message(.from)]
    case .messageReceived: self[.message(.to)]
    case .leaderObserved: self[.event(.leader)]
    default: nil
    }
  }
}

/// The servers of all unknown logs of an input, and the addresses at which they listen.
struct ServerDirectory {
  private(set) var names: Set<String> = []
  private var serversAtAddresses: [Substring: Set<String>] = [:]

  mutating func add(_ authors: LogAuthors, _ sample: LogSample, _ style: LogStyle) {
    names.formUnion(authors.names)
    for line in sample.lines {
      let addresses = line.wording.indices.filter { Self.isAddress(line.wording, $0) }
      guard addresses.count == 1, let address = line.wording[addresses[0]].value else { continue }
      let phrase = Phrase(line.wording)
      let isOwn =
        phrase.has([
          "listening", "listen", "starting", "started", "starts", "address", "addr", "serving", "running",
        ])
        && !phrase.has(["peer", "peers", "to", "from", "leader", "election"])
      let named = style.server(in: line, phrase).flatMap { line.pieces[$0].value }.map(style.name)
      guard isOwn, let server = authors.kind == .one ? authors.names.first : named else { continue }
      for key in [address[...], Self.port(of: address)] {
        serversAtAddresses[key, default: []].insert(server)
      }
    }
  }

  /// The name of the server that a line calls by its name, its number or its address.
  func name(_ value: String, _ style: LogStyle) -> String {
    let name = style.name(value)
    guard !names.contains(name) else { return name }
    let host = style.name(String(value.prefix { $0 != ":" }))
    if names.contains(host) { return host }
    let servers = serversAtAddresses[value[...]] ?? serversAtAddresses[Self.port(of: value)] ?? []
    return servers.count == 1 ? servers.first ?? name : name
  }

  /// Whether a name is unlike those that the servers use for themselves, and so may be a second name of one.
  func mayBeAlias(_ name: String) -> Bool {
    func pattern(_ name: String) -> String {
      name.count(where: \.isNumber) < 3 ? name.filter { !$0.isNumber } : name
    }
    return !names.contains(name) && !names.contains { pattern($0) == pattern(name) }
  }

  private static func port(of address: String) -> Substring { address.split(separator: ":").last ?? "" }

  private static func isAddress(_ pieces: [MessagePiece], _ place: Int) -> Bool {
    guard let value = pieces[place].value, 4...5 ~= port(of: value).count, Int(port(of: value)) != nil
    else { return false }
    return value.contains(":")
      || [":", "port ", "port="].contains(where: pieces.text(before: place).hasSuffix)
  }
}
