import BuiltInMappings
import MappingSyntax
import TraceIO

/// A program that writes logs, as programs.yaml describes it.
///
/// Several programs share a format of log, and each has its own errors and its own tools.
package final class Program: Sendable {
  package static let all: [Program] = MappingNode.builtIn(rt_program_file()) { root throws(MappingError) in
    var programs: [Program] = []
    for (name, node) in try root.pairs() { programs.append(try Program(name.text(), node)) }
    return programs
  }

  /// The files in Advice that have been read, by their names without the extension.
  private static let adviceFiles = Locked<[String: SystemAdvice]>([:])

  /// One of the files in Advice; it is read only when an incident needs it.
  package static func adviceFile(named name: String) -> SystemAdvice? {
    adviceFiles.withLock { read in
      let files = (0..<rt_advice_file_count()).map(rt_advice_file_at)
      if read[name] == nil, let file = files.first(where: { String(cString: $0.name) == name + ".yaml" }) {
        read[name] = MappingNode.builtIn(file) { root throws(MappingError) in
          try SystemAdvice(root.fields(["backup", "data", "advice"]), causes: .builtIn)
        }
      }
      return read[name]
    }
  }

  package let name: String
  /// Texts in its lines that no unrelated program logs.
  package let signs: [String]
  /// The built-in mappings that read its logs.
  package let formats: [String]
  /// The ports at which its servers reach each other by default.
  package let peerPorts: [String]
  /// The libraries and the other programs that run in its process, and so write to its log.
  package let parts: [String]
  /// Texts in its lines about a client or a workload, whose failures are not those of the server.
  package let workloads: [[UInt8]]
  /// How the names of a server's further log files begin.
  package let sideLogs: [String]
  /// Whether it starts Raft only when an operator has unsealed it.
  package let startsSealed: Bool
  /// The command that saves one server's log; nil if there is no usual place for it.
  package let collection: String?
  /// The versions whose format no mapping reads, and the texts in their lines.
  package let olderFormat: (versions: String, signs: [String])?
  /// The names of its files in Advice; the first that has an entry for a cause applies.
  private let adviceNames: [String]

  private init(_ name: String, _ node: MappingNode) throws(MappingError) {
    let fields = try node.fields([
      "signs", "formats", "peerPorts", "includes", "workloads", "startsSealed", "advice", "collect", "older",
      "sideLogs",
    ])
    self.name = name
    let older = try fields["older"]?.fields(["versions", "signs"])
    let olderSigns = try older?["signs"]?.texts() ?? []
    olderFormat = (try older?["versions"]?.text()).map { ($0, olderSigns) }
    signs = (try fields["signs"]?.texts() ?? []) + olderSigns
    collection = try fields["collect"]?.text()
    formats = try fields["formats"]?.texts() ?? []
    peerPorts = try fields["peerPorts"]?.texts() ?? []
    sideLogs = try fields["sideLogs"]?.texts() ?? []
    parts = try fields["includes"]?.texts() ?? []
    workloads = try fields["workloads"]?.texts().map { Array($0.utf8) } ?? []
    startsSealed = try fields["startsSealed"]?.boolean() ?? false
    adviceNames = try fields["advice"]?.texts() ?? []
  }

  package static func named(_ name: String) -> Program? { all.first { $0.name == name } }

  /// Whether a line is in the format of the versions that no mapping reads.
  package func isOlder(_ line: Span<UInt8>) -> Bool {
    olderFormat?.signs.contains { line.contains(phrase: Array($0.utf8)) } == true
  }

  package var advice: [SystemAdvice] { adviceNames.compactMap(Self.adviceFile(named:)) }

  /// The program that some signs show: the one with the most, or else one that includes it.
  ///
  /// Nil if unrelated programs have equally many.
  package static func likeliest(of counts: [Program: Int]) -> Program? {
    if counts.count == 1 { return counts.keys.first }
    let shown = all.filter { counts[$0] != nil }
    let outermost = shown.filter { inner in !shown.contains { $0.parts.contains(inner.name) } }
    let totals = outermost.map { outer in
      shown.filter { $0 == outer || outer.parts.contains($0.name) }.reduce(0) { $0 + counts[$1, default: 0] }
    }
    let best = totals.indices.filter { totals[$0] == totals.max() }
    return best.count == 1 ? outermost[best[0]] : nil
  }
}

extension Program: Hashable {
  package static func == (a: Program, b: Program) -> Bool { a === b }

  package func hash(into hasher: inout Hasher) { hasher.combine(ObjectIdentifier(self)) }
}
