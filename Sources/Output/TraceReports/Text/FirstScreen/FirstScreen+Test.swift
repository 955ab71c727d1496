import RaftTraceChecker
import TraceFormat

/// What the first screen says about the recording of a test.
extension FirstScreen {
  var isFromTest: Bool { groups.contains(where: \.isFromTest) }

  /// The faults that the tester had not undone when the trace ends.
  func writeTesterFaults(to page: inout TextPage) {
    let notes = context.symbols.testNotes
    guard !diagnosis.warnings.isEmpty, let servers = groups.first(where: \.isFromTest)?.servers else {
      return
    }
    var cutOff = servers.filter { !notes.reachesMajority($0, of: servers) }
    // A tester may cut all links as it cleans up.
    if cutOff.count == servers.count { cutOff = [] }
    let faults =
      (cutOff.isEmpty ? [] : ["has cut off \(words.names(cutOff)) from a majority"])
      + (notes.isUnreliable ? ["drops and delays messages"] : [])
    guard !faults.isEmpty else { return }
    page.paragraph("When the trace ends, the tester \(faults.joined(separator: ", and ")).", maximum: 2)
  }

  /// Says that a recorder has marked its trace as partial, unless the verdict gives its reason.
  var partialRecordings: [String] {
    guard context.symbols.testNotes.unrecorded.isEmpty,
      let line = groups.lazy.compactMap(\.firstPartialLine).first
    else { return [] }
    return [
      "The trace is partial from line \(context.symbols.located(line).line) on: messages are missing, or the membership "
        + "changes. Quorums and progress were not checked."
    ]
  }
}
