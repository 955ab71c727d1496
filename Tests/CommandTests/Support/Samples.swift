import RaftTraceTestSupport

/// The folders in samples: the logs of one run, or native traces, each a run of its own.
enum Samples {
  static let names = PackageFile.names(in: "samples") { !$0.contains(".") }

  /// The traces of all samples, as arguments of a command.
  static let traces = names.flatMap(traces(of:))

  /// The traces of a sample, each as arguments of a command: its files, from the package's root.
  static func traces(of name: String) -> [String] {
    let files = PackageFile.names(in: "samples/\(name)") { !["PROVENANCE.md", "expected.txt"].contains($0) }
      .map { "samples/\(name)/\($0)" }
    return files.allSatisfy { $0.hasSuffix(".ndjson") } ? files : [files.joined(separator: " ")]
  }

  /// The traces whose recorded report is a violation.
  static func violatingTraces() throws -> [String] {
    try names.flatMap { name in
      let expected = try PackageFile.text("samples/\(name)/expected.txt")
      return traces(of: name).filter { expected.contains("$ raft-trace check \($0)\nVIOLATES ") }
    }
  }
}
