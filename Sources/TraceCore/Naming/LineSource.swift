/// What stands before a program's own line and says where it is from: a container, a pod, a host.
struct LineSource: Hashable {
  enum Kind {
    /// A collector names a container, a pod, a host or a file.
    case collector
    /// One or two words that look like a host's name.
    case word
    /// Any words that somebody may have put there: they may differ between lines of one server.
    case text
  }

  /// Empty where only the program is told.
  var name: [UInt8]
  var kind: Kind
  /// The program at that place.
  ///
  /// Two of them, or two processes, may be of one server or not.
  var program: [UInt8] = []
  var process: [UInt8] = []
}

extension LineSource {
  /// Whether lines of one name are taken for one server's, and lines of two for those of two.
  var tellsServer: Bool { kind != .text }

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
  var place: LineSource { LineSource(name: name, kind: kind) }

  /// Whether it is the same process under another name: a journal has what it prints under that of the script that became it.
  ///
  /// The first processes of containers all have the same numbers, of fewer digits.
  func isOfProcess(of other: LineSource?) -> Bool {
    process.count > 3 && process == other?.process && name == other?.name && !name.isEmpty
  }

  /// Whether it may be the next process of the same program.
  func mayFollow(_ earlier: LineSource) -> Bool { program == earlier.program && !process.isEmpty }
}
