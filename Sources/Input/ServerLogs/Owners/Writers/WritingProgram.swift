import LoggedErrors
import TraceEvents
import TraceIO

/// One of the programs that write to a file, with the evidence that it is a server.
struct WritingProgram {
  /// The number of lines that are examined for their format and their program.
  private static let sampleCount = 200

  /// See `name(of:)`; empty for the lines that nothing names.
  let name: [UInt8]
  /// Whether a unit or a container names it; a file or a section may hold several programs.
  let isTagged: Bool
  var errorLog: ErrorLog
  /// By the host.
  var processes: [[UInt8]: SupervisedProcess] = [:]
  /// Whether it has logged a step of Raft.
  var showsRaft = false

  private let tagName: String
  private var signs: ProgramSigns
  /// The known program that has its name.
  private let namesake: Program?
  private(set) var lineCount = 0
  private(set) var formattedCount = 0

  init(name: [UInt8], source: LineSource?, _ known: ErrorKnowledge) {
    let tag = source?.program ?? []
    isTagged = !tag.isEmpty || source?.kind == .collector
    var signs = ProgramSigns(among: Program.all)
    signs.read(tag: tag)
    self.name = name
    self.signs = signs
    errorLog = ErrorLog(known, isTagged: isTagged)
    tagName = String(decoding: tag, as: UTF8.self)
    namesake = signs.program ?? Program.named(String(decoding: name, as: UTF8.self))
  }

  /// The letters of a unit, a container or a section, so that `etcd-1` and `etcd [5b1e07]` have one name.
  static func name(of source: LineSource) -> [UInt8] {
    (source.program.isEmpty ? source.name : source.program).prefix { !$0.is("[") }.filter(\.isLetter)
  }

  var program: Program? { signs.program ?? namesake }
  /// Whether it has the name of a known program, or mostly the format of the server's lines.
  var mayBeServer: Bool { namesake != nil || 2 * formattedCount > lineCount }
  var isSampled: Bool { lineCount >= Self.sampleCount }

  /// - Parameter hasFormat: whether the line has the format of the server's lines.
  mutating func sample(_ line: Span<UInt8>, hasFormat: Bool) {
    signs.read(line)
    lineCount += 1
    if hasFormat { formattedCount += 1 }
  }

  /// Whether it is a server, given the programs of the known servers.
  func isServer(beside servers: [Program?]) -> Bool {
    if showsRaft { return true }
    guard mayBeServer else { return false }
    guard let program else { return servers.contains(nil) || name.isEmpty && !servers.isEmpty }
    return servers.contains { other in
      other.map { $0 == program || $0.parts.contains(program.name) || program.parts.contains($0.name) }
        ?? true
    }
  }

  /// Whether a unit has the name of the program, as `nats`, `nats-server` and `nats@1` do, and `nats-backup` does not.
  func isNamed(by unit: String) -> Bool {
    let base = unit.prefix { $0 != "@" }
    let names = [tagName, program?.name].compactMap { $0 }
    return names.contains {
      $0 == base || $0 == base + "d" || $0 + "-server" == base || $0 == unit + ".service"
    }
  }
}
