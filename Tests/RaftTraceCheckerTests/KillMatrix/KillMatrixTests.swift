import Foundation
import RaftModel
import RaftTraceChecker
import RaftTraceTestSupport
import Testing

/// What sees which mutation: the kept counterexamples are taken again, those that are cheap to find are found again.
@Suite("Kill matrix")
struct KillMatrixTests {
  private static let isExploring = ProcessInfo.processInfo.environment["EXPLORE"] != nil

  @Test("The kept counterexamples give the documented matrix", .long)
  func matrix() throws {
    var rows: [KillMatrix.Row] = []
    for mutation in MutationCatalogue.all {
      rows.append(try KillMatrix.Row(mutation, mutation.counterexamples(), withMessages: true))
    }
    #expect(2 * rows.count(where: { $0.inMessages != "–" }) >= rows.count)
    let recorded = rows.compactMap(\.withState)
    #expect(10 * recorded.count { $0.distance == 0 } >= 9 * recorded.count)
    #expect(recorded.map(\.minimizedCount).sorted()[recorded.count / 2] <= 30)
    #expect(recorded.allSatisfy { $0.keepsFinding && ($0.distance ?? 0) >= 0 })
    #expect(rows.count(where: { $0.blame.distance != nil }) >= 72)
    #expect(rows.count(where: { $0.blame.distance == 0 }) >= 68)
    for row in rows where row.kill(.figure3)?.depth != nil {
      #expect(row.blame.distance != nil && !row.blame.isDeviation, "\(row.mutation.name) causes harm")
    }
    for row in rows where row.withState == nil && row.deviationWithState == nil {
      let options = row.mutation.model.rules.options
      guard options.membershipChange != .none || options.hasLeadershipTransfer else { continue }
      #expect(
        KillMatrixNotes.notes[row.mutation.name]?.contains("no recording") == true, "\(row.mutation.name)")
    }
    let text = KillMatrix(rows).report(notes: KillMatrixNotes.notes)
    try expectGolden(text, "Tests/Goldens/KillMatrix.txt")
    let documented = try PackageFile.text("Tests/RaftTraceCheckerTests/KillMatrix/README.md")
    let begin = "<!-- matrix -->\n"
    let parts = documented.components(separatedBy: begin)
    try #require(parts.count == 2)
    if ProcessInfo.processInfo.environment["RECORD"] == "1" {
      try (parts[0] + begin + text).write(
        toFile: "\(PackageFile.root)/Tests/RaftTraceCheckerTests/KillMatrix/README.md", atomically: true,
        encoding: .utf8)
    } else {
      #expect(parts[1] == text, "README.md differs from Tests/Goldens/KillMatrix.txt")
    }
    try expectRecordingTable(of: rows)
  }

  /// The manual's table is made from the runs of the matrix, which are too slow to find twice.
  private func expectRecordingTable(of rows: [KillMatrix.Row]) throws {
    let path = "Documentation/Guides/CheckAnImplementation.md"
    let marker = "<!-- recordings -->\n"
    let parts = try PackageFile.text(path).components(separatedBy: marker)
    try #require(parts.count == 3)
    let table = try RecordingTable(rows).markdown()
    try expectGolden([parts[0], "\n\(table)\n\n", parts[2]].joined(separator: marker), path)
  }

  @Test(
    "Conformance sees every mutation, and no layer sees it earlier",
    arguments: TestScale.sample(MutationCatalogue.all.map { $0.name }))
  func conformanceIsFirst(name: String) throws {
    let mutation = try #require(MutationCatalogue.named(name))
    let row = try killMatrixRow(mutation)
    let conformance = try #require(row.kill(.conformance)?.depth)
    for kill in row.kills where kill.depth != nil && kill.isShortest {
      #expect(kill.depth ?? 0 >= conformance, "\(kill.view.name)")
    }
  }

  @Test(
    "Without the mutation nothing fires on the same schedule",
    arguments: TestScale.sample(MutationCatalogue.all.map { $0.name }, quick: 25))
  func sameSchedule(name: String) throws {
    let mutation = try #require(MutationCatalogue.named(name))
    let model = LayeredModel(mutation.unmutatedModel)
    for counterexample in try mutation.counterexamples().counterexamples {
      for step in Scenario(possible: counterexample.lines, in: mutation.unmutatedModel).steps {
        for view in model.views.indices {
          #expect(model.firing(view, in: step) == [], "\(step.action.line)")
        }
      }
    }
  }

  @Test(
    "A search finds no shorter counterexample",
    arguments: TestScale.sample(MutationCatalogue.all.map { $0.name }, quick: 2))
  func shortest(name: String) throws {
    let mutation = try #require(MutationCatalogue.named(name))
    let kept = try mutation.counterexamples().counterexamples
    let found = Counterexample.search(mutation, distinctMaximum: 200).found
    for (kept, found) in zip(kept, found) where !found.lines.isEmpty {
      #expect(kept.lines.count == found.lines.count, "\(kept.view.name)")
    }
  }

  @Test("Without a mutation all properties hold within the same bounds", .long)
  func unmutated() {
    var settings: Set<String> = []
    for mutation in MutationCatalogue.all where settings.insert(mutation.setting).inserted {
      var explorer = Explorer(mutation.unmutatedModel)
      explorer.distinctMaximum = Self.isExploring ? 20_000 : 300
      let exploration = explorer.run()
      #expect(exploration.broken.map(\.summary.name) == [], "\(mutation.setting)")
    }
  }
}

private func killMatrixRow(_ mutation: any Mutation.Type) throws -> KillMatrix.Row {
  try KillMatrix.Row(mutation, mutation.counterexamples())
}

/// Compares text with a file of the package; `RECORD=1` writes it anew, a missing one is written and fails once.
private func expectGolden(_ text: String, _ path: String, at location: SourceLocation = #_sourceLocation)
  throws
{
  let isRecording = ProcessInfo.processInfo.environment["RECORD"] == "1"
  guard !isRecording, let golden = try? PackageFile.text(path) else {
    try text.write(toFile: "\(PackageFile.root)/\(path)", atomically: true, encoding: .utf8)
    if !isRecording { Issue.record("\(path) was missing and is written", sourceLocation: location) }
    return
  }
  #expect(text == golden, "differs from \(path)", sourceLocation: location)
}
