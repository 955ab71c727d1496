public import RaftTraceChecker
import TraceFormat

/// A sample in some forms, checked from a temporary folder as the command line would check it.
public struct WrappedSample {
  /// What must not depend on the form.
  public struct Outcome: Equatable, Sendable {
    public let verdict: Verdict
    /// Each violation with its witnesses, as lines of the clean sample.
    public var violations: [[String]]
    public let warnings: [String]
    public let readErrors: [String]

    /// The outcome with only the names of the violations.
    public var withoutWitnesses: Outcome {
      var outcome = self
      outcome.violations = violations.map { Array($0.prefix(1)) }
      return outcome
    }
  }

  public let files: [StoredFile]

  /// Applies the forms, which must be in the order of their stages.
  public init(_ sample: InputSample, in forms: [InputForm]) {
    var logs = sample.logs
    for case .text(let change) in forms.map(\.change) { logs = change(logs) }
    var files = logs.map { StoredFile($0) }
    for case .stored(let change) in forms.map(\.change) { files = change(files) }
    self.files = files
  }

  public func check() throws -> Outcome {
    let folder = try ScratchFolder(files)
    defer { withExtendedLifetime(folder) {} }
    let hasFolders = files.contains { $0.path.contains("/") }
    let result = try TraceChecker.check(
      paths: hasFolders ? [folder.path] : files.map { "\(folder.path)/\($0.path)" })
    let violations = result.violations.map { violation in
      [violation.name] + violation.locations.map { origin(of: $0.dropFirst(folder.path.count + 1)) }.sorted()
    }
    let alarms = result.diagnosis.warnings.filter { $0.name.category == .suspectedViolation }
    return Outcome(
      verdict: result.verdict, violations: violations.sorted { $0.lexicographicallyPrecedes($1) },
      warnings: alarms.map(\.name.rawValue).sorted(), readErrors: result.readErrors.map(\.description))
  }

  /// The line of the clean sample that a citation leads to; the citation itself if it leads to none.
  private func origin(of location: Substring) -> String {
    guard let colon = location.lastIndex(of: ":"), let line = Int(location[colon...].dropFirst()) else {
      return String(location)
    }
    let path = location[..<colon]
    let origins = files.lazy.filter { path.hasPrefix($0.path) }
      .compactMap { $0.origins[String(path.dropFirst($0.path.count))] }.first
    return origins?.dropFirst(line - 1).first?.flatMap { $0 } ?? "\(location) (not a line of the sample)"
  }
}
