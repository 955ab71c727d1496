import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

/// A native trace of `Tests/Fixtures/Verdict` that a test edits line by line; lines are numbered from 1.
struct VerdictFixture {
  private var lines: [String]

  init(_ name: String, in folder: String = "BorderlineTraces") throws {
    lines = try PackageFile.text("Tests/Fixtures/Verdict/\(folder)/\(name).ndjson").split(separator: "\n").map
    {
      String($0)
    }
  }

  /// Blanks lines, so that the others keep their numbers.
  func without(_ numbers: Int...) -> VerdictFixture {
    var result = self
    for number in numbers { result.lines[number - 1] = "" }
    return result
  }

  /// Replaces a line with any number of lines.
  func replacing(_ number: Int, with new: String...) -> VerdictFixture {
    var result = self
    result.lines[number - 1] = new.joined(separator: "\n")
    return result
  }

  /// Replaces a text in one line, or in all of them.
  func replacing(_ old: String, with new: String, in number: Int? = nil) -> VerdictFixture {
    var result = self
    for i in lines.indices where number == nil || number == i + 1 {
      result.lines[i] = lines[i].replacing(old, with: new)
    }
    #expect(result.lines != lines, "the fixture does not contain \(old)")
    return result
  }

  func check() throws -> CheckReport {
    let text = lines.joined(separator: "\n") + "\n"
    return try TestTrace(sources: [ByteSource(bytes: Array(text.utf8), name: "t.ndjson")]).check()
  }
}

extension CheckReport {
  /// The lines that witness the first violation of a property.
  func witnessLines(of name: PropertyKind) -> [UInt32]? {
    violations.first { $0.property == name }?.witnesses.map(\.position.line)
  }

  /// The requirements that failed at the first line that the replay rejects.
  var failedRequirements: [Rule] {
    conformance?.departures.first?.rules ?? []
  }
}
