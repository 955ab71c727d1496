import RaftTraceChecker
import TraceFormat

/// Words for the prints of a command that could not be compared in full.
extension Sentences {
  /// Shows both prints, and says how far they were compared.
  func sentence(ofHabit mismatch: PrintedCommands.Mismatch, location: (SourcePosition) -> String) -> String {
    let prints = [mismatch.first, mismatch.second].map {
      "“\(phrase($0.command))” (\(location($0.position)))"
    }
    let extent =
      mismatch.sharesParts ? "Only what they share was compared." : "The two forms were not compared."
    return
      "Commands are probably printed in different forms, such as \(prints[0]) and \(prints[1]). \(extent)"
  }

  /// Continues a sentence about the line of the second print.
  func predicate(ofDoubt mismatch: PrintedCommands.Mismatch) -> String {
    let first = symbols.located(mismatch.first.position)
    let isSameFile = first.file == symbols.located(mismatch.second.position).file
    let place = isSameFile ? "line \(first.line)" : VisibleText.name(symbols.describe(first))
    return "has “\(phrase(mismatch.second.command))” where \(place) has “\(phrase(mismatch.first.command))”. "
      + "They may be two forms of one command, so they were not compared. Print commands in one form on all servers."
  }
}
