/// What stands before a program's own line and says where it is from: a container, a pod, a host.
package struct LineSource: Hashable {
  package enum Kind {
    /// A collector names a container, a pod, a host or a file.
    case collector
    /// One or two words that look like a host's name.
    case word
    /// Any words that somebody may have put there: they may differ between lines of one server.
    case text
  }

  /// Empty where only the program is told.
  package var name: [UInt8]
  package var kind: Kind
  /// The program at that place.
  ///
  /// Two of them, or two processes, may be of one server or not.
  package var program: [UInt8] = []
  package var process: [UInt8] = []
  /// The labels that separate clusters, such as a project and a namespace, joined by `/`; empty if the collector has none.
  package var scope: [UInt8] = []

  package init(name: [UInt8], kind: Kind, program: [UInt8] = [], process: [UInt8] = [], scope: [UInt8] = []) {
    self.name = name
    self.kind = kind
    self.program = program
    self.process = process
    self.scope = scope
  }
}

extension LineSource {
  /// Whether lines of one name are taken for one server's, and lines of two for those of two.
  package var tellsServer: Bool { kind != .text }

  /// The program with its process, as `etcd[4711]`.
  var programName: String {
    let program = String(decoding: program, as: UTF8.self)
    return process.isEmpty ? program : "\(program)[\(String(decoding: process, as: UTF8.self))]"
  }

  /// What people call the source.
  var displayName: String {
    [String(decoding: name, as: UTF8.self), programName].filter { !$0.isEmpty }.joined(separator: " ")
  }

  /// The source without what tells its programs apart.
  package var place: LineSource { LineSource(name: name, kind: kind, scope: scope) }

  /// Whether it is the same process under another name: a journal has what it prints under that of the script that became it.
  ///
  /// The first processes of containers all have the same numbers, of fewer digits.
  package func isOfProcess(of other: LineSource?) -> Bool {
    process.count > 3 && process == other?.process && name == other?.name && scope == other?.scope
      && !name.isEmpty
  }

  /// Whether it may be the next process of the same program.
  package func mayFollow(_ earlier: LineSource) -> Bool { program == earlier.program && !process.isEmpty }
}
