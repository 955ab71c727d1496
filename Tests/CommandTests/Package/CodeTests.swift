import RaftTraceChecker
import RaftTraceTestSupport
import Testing

@testable import ServerLogs

#if canImport(FoundationEssentials)
  import FoundationEssentials
#else
  import Foundation
#endif

@Suite("The code keeps its own rules")
struct CodeTests {
  /// The Swift files below a folder of the package, with their text.
  private static func files(in folder: String) throws -> [(path: String, text: String)] {
    let root = "\(PackageFile.root)/\(folder)"
    return try FileManager.default.subpathsOfDirectory(atPath: root).filter { $0.hasSuffix(".swift") }
      .sorted().map {
        ("\(folder)/\($0)", try PackageFile.text("\(folder)/\($0)"))
      }
  }

  @Test(
    "A property is a struct of its name, or repeats a rule, and has a description",
    arguments: PropertyKind.all)
  func propertyFile(_ kind: PropertyKind) throws {
    let description = PropertyDescription(kind)
    #expect(PropertyKind.all.count { $0 == kind } == 1)
    let text = try PackageFile.text(description.sourceFile)
    let repeated = try PackageFile.text(
      "Sources/RaftTraceChecker/Rules/Damage/Properties/RepeatedRules.swift")
    let rule = Rule.allCases.first {
      repeated.contains("\"\(kind.name)\", repeating: [.\($0.name)]")
        || repeated.contains("\"\(kind.name)\", repeating: [.\($0.name),")
    }
    #expect(text.contains(rule.map { ".\($0.name)" } ?? "struct \(kind.name)Property: FactProperty"))
    #expect(text.contains("\n/// Raft "), "names the section of the paper")
    #expect(try PackageFile.text("Documentation/Verdicts.md").contains("\n| `\(kind.name)`"))
  }

  @Test(
    "explain lists each warning, and describes it", .long,
    arguments: TestScale.sample(WarningKind.all, quick: 2))
  func warningPage(_ kind: WarningKind) throws {
    #expect(try Sandbox().run("raft-trace explain warnings").output.contains("• \(kind.name): "))
    let outcome = try Sandbox().run("raft-trace explain \(kind.name)")
    let page = outcome.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(page.contains("\(kind.name) – \(kind.summary)"), "\(outcome)")
  }

  @Test(
    "Each property is violated in a test and held or not observable in another",
    arguments: PropertyKind.all)
  func propertyTests(_ kind: PropertyKind) throws {
    let tests = try Self.files(in: "Tests/RaftTraceCheckerTests/RaftTraceChecker/Rules/Damage/Properties")
      .map(\.text).joined()
    let member = ".\(kind.name.prefix(1).lowercased())\(kind.name.dropFirst())"
    #expect(tests.contains("[\(member)") || tests.contains(", \(member)"), "violated")
    #expect(
      tests.contains("expectHeld(\(member)") || tests.contains("status(\(member)) == (violated")
        || tests.contains("expectNotObservable(\(member)"), "not violated")
  }

  @Test(
    "A step of the replay is a rule of the model, in the file that it names", arguments: RaftStep.allCases)
  func stepFile(_ step: RaftStep) throws {
    let rule = step.rawValue.prefix(1).lowercased() + step.rawValue.dropFirst()
    #expect(try PackageFile.text(step.sourceFile).contains(" func \(rule)("))
    #expect(Rule.allCases.contains { $0.step == step })
  }

  @Test("Each requirement of the replay says why breaking it matters or not", arguments: Rule.allCases)
  func requirementConsequence(_ requirement: Rule) {
    #expect(requirement.harm != nil || requirement.harmlessness != nil)
  }

  /// The modules that a file imports.
  private static func imports(of text: String) -> Set<String> {
    let lines = text.split(separator: "\n").map { $0.split(separator: " ") }
    return Set(
      lines.filter { $0.prefix(3).contains("import") && $0.first?.hasPrefix("/") == false }
        .compactMap { $0.last?.split(separator: ".").first.map(String.init) })
  }

  @Test("The model depends only on the core types, and these on nothing")
  func model() throws {
    let model = try Self.files(in: "Sources/Model/RaftModel").flatMap { Self.imports(of: $0.text) }
    #expect(Set(model) == ["TraceEvents"])
    #expect(try Self.files(in: "Sources/TraceFormat/Events").flatMap { Self.imports(of: $0.text) } == [])
  }

  @Test("At most 100 types are public, and nothing is deprecated")
  func publicTypes() throws {
    let text = try Self.files(in: "Sources").map(\.text).joined()
    let lines = text.split(separator: "\n").filter { $0.contains("public ") }
    let declaration = /public (?:final |indirect )?(?:struct|class|enum|protocol|typealias|actor)\b/
    #expect((1...100).contains(lines.count { $0.contains(declaration) }))
    #expect(!text.contains("@available(*, deprecated"))
  }

  @Test("One file imports the C library")
  func platform() throws {
    let files = try Self.files(in: "Sources").filter { Self.imports(of: $0.text).contains("Glibc") }
    #expect(files.map(\.path) == ["Sources/Input/TraceIO/Bytes/Platform.swift"])
  }

  @Test("Every mapping file is compiled into the program, as it is")
  func mappings() throws {
    let folder = "Sources/Support/BuiltInMappings/Mappings"
    let names = try FileManager.default.contentsOfDirectory(atPath: "\(PackageFile.root)/\(folder)")
    #expect(LogMappings.files.map(\.name).sorted() == names.sorted())
    #expect(LogMappings.builtIn.allSatisfy { LogMappings.isBuiltIn($0.name) })
    for (name, yaml) in LogMappings.files {
      #expect(try Array(PackageFile.text("\(folder)/\(name)").utf8) == yaml, "\(name)")
    }
  }

  @Test("The README of the tests lists each folder of fixtures")
  func fixtureFolders() throws {
    let readme = try PackageFile.text("Tests/README.md")
    for stage in PackageFile.names(in: "Tests/Fixtures", where: { $0 != "Released" }) {
      for folder in PackageFile.names(in: "Tests/Fixtures/\(stage)") {
        #expect(readme.contains("| `\(stage)/\(folder)` |"), "\(stage)/\(folder)")
      }
    }
  }

  @Test("Only the command line prints and exits")
  func output() throws {
    func printsOrExits(_ text: String) -> Bool {
      let code = text.split(separator: "\n").filter { !$0.contains("///") }
      return code.contains { $0.contains(" print(") || $0.contains(" exit(") }
    }
    for file in try Self.files(in: "Sources") where !file.path.hasPrefix("Sources/raft-trace/") {
      #expect(!printsOrExits(file.text), "\(file.path)")
    }
    #expect(printsOrExits(try PackageFile.text("Sources/raft-trace/RaftTrace.swift")))
  }
}
