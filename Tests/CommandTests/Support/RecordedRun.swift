import Foundation
import RaftTraceTestSupport
import Testing

/// The logs of one run of a real cluster in the repository.
struct RecordedRun: CustomTestStringConvertible, Sendable {
  /// From the package's root.
  let folder: String
  let logs: [String]

  /// Every folder of samples or of recordings that has logs of servers.
  static let all = ["samples", "Tests/Clusters/Recordings"].flatMap { parent in
    PackageFile.names(in: parent) { !$0.hasSuffix(".md") }.compactMap { name -> RecordedRun? in
      let logs = PackageFile.names(in: "\(parent)/\(name)").filter {
        $0.hasSuffix(".log") || $0.hasSuffix(".log.gz")
      }
      return logs.isEmpty ? nil : RecordedRun(folder: "\(parent)/\(name)", logs: logs)
    }
  }

  var testDescription: String { folder }

  /// The logs as arguments of a command line.
  var arguments: String { logs.map { Self.quoted("\(folder)/\($0)") }.joined(separator: " ") }

  static func quoted(_ word: String) -> String { "'" + word.replacing("'", with: #"'\''"#) + "'" }
}
