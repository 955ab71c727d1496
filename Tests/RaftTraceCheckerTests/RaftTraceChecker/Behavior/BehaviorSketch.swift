import RaftTraceChecker
import TraceFormat

/// A behavior of three servers without messages, written as one line for each step.
///
/// A line has the action, and then servers with their changes: `L2` leads term 2 (also `C` and `F`), `>a` votes for a, `+ab`
/// counts the votes of a and b, `=12` is a log with entries of terms 1 and 2, `!1` is the commit index, and `@ab` is the
/// configuration. `$xy` gives the entries the commands x and y. A variable exists only if a line sets it.
struct BehaviorSketch {
  enum Form: CaseIterable { case tlc, itf, fizzBee }

  private typealias Server = [Character: String]
  private static let names = ["a", "b", "c"]
  private static let roles: [Character: String] = ["F": "Follower", "C": "Candidate", "L": "Leader"]

  private var states: [(action: String, servers: [Server])]
  private let signs: Set<Character>

  init(_ text: String) {
    signs = Set(text)
    var servers = [Server](repeating: ["r": "Follower", "t": "0", "!": "0", "@": "abc"], count: 3)
    states = [("Init", servers)]
    for words in text.split(separator: "\n").map({ $0.split(separator: " ").map(String.init) }) {
      var i = 0
      for word in words.dropFirst() {
        let sign = word[word.startIndex]
        let value = String(word.dropFirst())
        if let place = Self.names.firstIndex(of: word) {
          i = place
        } else if let role = Self.roles[sign] {
          servers[i].merge(["r": role, "t": value]) { $1 }
        } else {
          servers[i][sign] = value
        }
      }
      states.append((words[0], servers))
    }
  }

  func check(_ form: Form = .tlc, invariant: String = "Inv") throws -> CheckResult {
    let steps = states.indices.map { text(ofState: $0, form) }
    let names = variables([:], form).map(\.name)
    let file =
      switch form {
      case .tlc: "Error: Invariant \(invariant) is violated.\n" + steps.joined()
      case .itf:
        ##"{"#meta":{"format":"ITF"},"vars":\##(names),"states":[\##(steps.joined(separator: ","))]}"##
      case .fizzBee: "Model checking raft.json\nFAILED: Model checker failed\n------\n" + steps.joined()
      }
    return try TraceChecker.check(sources: [ByteSource(bytes: Array((file + "\n").utf8), name: "behavior")])
  }

  private func text(ofState i: Int, _ form: Form) -> String {
    let action = states[i].action
    let servers = states[i].servers.map { variables($0, form) }
    let columns = servers[0].indices.map { k in
      (servers[0][k].name, zip(Self.names, servers.map { $0[k].value }))
    }
    switch form {
    case .tlc:
      let label = i == 0 ? "Initial predicate" : "\(action) line 1, col 1 to line 2, col 2 of module M"
      let lines = columns.map {
        "/\\ \($0) = (\($1.map { "\"\($0)\" :> \($1)" }.joined(separator: " @@ ")))\n"
      }
      return "State \(i + 1): <\(label)>\n\(lines.joined())\n"
    case .itf:
      let members = columns.map { "\"\($0)\":{\($1.map { "\"\($0)\":\($1)" }.joined(separator: ","))}" }
      return
        "{\"#meta\":{\"index\":\(i)},\"mbt::actionTaken\":\"\(action)\",\(members.joined(separator: ","))}"
    case .fizzBee:
      let lines = servers.enumerated().map {
        "Server#\($0): fields(\($1.map { "\($0.name) = \($0.value)" }.joined(separator: ", ")))\n"
      }
      return "\(action)\n--\nstate: {\"nodes\":[\"role Server#0\"]}\n\(lines.joined())------\n"
    }
  }

  private func variables(_ server: Server, _ form: Form) -> [(name: String, value: String)] {
    func servers(_ sign: Character) -> String {
      server[sign, default: ""].compactMap { Self.names.firstIndex(of: String($0)) }
        .map { form == .fizzBee ? "\"Server\($0)\"" : "\"\(Self.names[$0])\"" }.joined(separator: ", ")
    }
    let commands = Array(server["$", default: ""])
    let entries = server["=", default: ""].enumerated().map { place, term in
      let fields = [("term", "\(term)")] + commands.dropFirst(place).prefix(1).map { ("value", "\"\($0)\"") }
      let text = fields.map { form == .tlc ? "\($0) |-> \($1)" : "\"\($0)\": \($1)" }.joined(separator: ", ")
      return form == .tlc ? "[\(text)]" : "{\(text)}"
    }
    let log = entries.joined(separator: ", ")
    let optional: [(Character, String, String)] = [
      (">", "votedFor", servers(">").isEmpty ? "\"Nil\"" : servers(">")),
      ("=", "log", form == .tlc ? "<<\(log)>>" : "[\(log)]"), ("!", "commitIndex", server["!", default: ""]),
      ("+", "votesGranted", "{\(servers("+"))}"), ("@", "config", "{\(servers("@"))}"),
    ]
    return [("currentTerm", server["t", default: ""]), ("state", "\"\(server["r", default: ""])\"")]
      + optional.filter { signs.contains($0.0) }.map { ($0.1, $0.2) }
  }
}
