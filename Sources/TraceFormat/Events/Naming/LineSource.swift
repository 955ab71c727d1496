/// The prefix before a program's own line that identifies its origin: a container, a pod or a host.
package struct LineSource: Hashable {
  package enum Kind {
    /// A collector names a container, a pod, a host or a file.
    case collector
    /// One or two words that look like a host's name.
    case word
    /// Arbitrary words, which may differ between the lines of one server.
    case text
  }

  /// Empty if the prefix names only the program.
  package var name: [UInt8]
  package var kind: Kind
  /// The program at that source; two programs or processes may or may not be the same server.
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
  /// Whether the name identifies a server: equal names are one server, and different names are different servers.
  package var identifiesServer: Bool { kind != .text }

  /// The program with its process, as `etcd[4711]`.
  var programName: String {
    let program = String(decoding: program, as: UTF8.self)
    return process.isEmpty ? program : "\(program)[\(String(decoding: process, as: UTF8.self))]"
  }

  var displayName: String {
    [String(decoding: name, as: UTF8.self), programName].filter { !$0.isEmpty }.joined(separator: " ")
  }

  /// The source without its program and process.
  package var place: LineSource { LineSource(name: name, kind: kind, scope: scope) }

  /// Whether both are one process under different names, as when the journal keeps the name of the script that ran it.
  ///
  /// Process IDs of up to three digits do not count, because the first processes of all containers share them.
  package func belongsToProcess(of other: LineSource?) -> Bool {
    process.count > 3 && process == other?.process && name == other?.name && scope == other?.scope
      && !name.isEmpty
  }

  /// Whether this source may be a later process of the same program as `earlier`.
  package func mayFollow(_ earlier: LineSource) -> Bool { program == earlier.program && !process.isEmpty }
}
