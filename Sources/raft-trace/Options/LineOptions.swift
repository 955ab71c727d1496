import ArgumentParser
import TraceFormat

/// What the lines and the fields of a program's prints mean.
struct LineOptions: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "State what a line means, as in 'leader=S{server} won term {term}' or 'append=LOG_ADD'. The kinds are leader, candidate, follower, vote, append, truncate, commit, apply, start, crash, term, state, vote-request, vote-reply, append-request, append-reply and any. Slots such as {server}, {term}, {peer}, {index}, {command} and {_} take values; the line's fields give the others. May be repeated.",
      valueName: "kind=pattern"))
  var line: [String] = []

  @Option(
    help: ArgumentHelp(
      "State what a field is, as in 'server=rank'. This also names a model's variable. 'ignore=NAME' leaves one out. May be repeated.",
      valueName: "meaning=name"))
  var field: [String] = []

  @Option(
    help: ArgumentHelp(
      "The index that the program gives to its first entry. (default: inferred from its records)",
      valueName: "0|1"))
  var firstIndex: Int?

  var arguments: [String] {
    line.flatMap { ["--line", $0] } + field.flatMap { ["--field", $0] }
      + (firstIndex.map { ["--first-index", "\($0)"] } ?? [])
  }

  var describesStates: Bool { line.contains { $0.hasPrefix("state=") } }

  func patterns() throws -> [LinePattern] {
    let patterns = try line.map { text in
      do throws(MappingFault) {
        return try LinePattern(text)
      } catch {
        throw ValidationError(
          "--line \(ReadingError.quote(text)): found \(error.found), expected \(error.expected).")
      }
    }
    guard let misfit = patterns.misfitBesideStates else { return patterns }
    throw ValidationError(
      "--line \(ReadingError.quote(misfit.text)): beside a state, only the kinds start, crash and any can be stated."
    )
  }

  func records() throws -> RecordOptions {
    guard [nil, 0, 1].contains(firstIndex) else { throw ValidationError("--first-index takes 0 or 1.") }
    let statements = try field.map { text in
      if let statement = Lexicon.Statement(text) { return statement }
      let meanings = FieldMeaning.statable.map(\.optionName).joined(separator: ", ")
      throw ValidationError(
        "--field \(ReadingError.quote(text)): expected MEANING=NAME, with one of the meanings \(meanings).")
    }
    return RecordOptions(fields: statements, firstIndex: firstIndex)
  }

  /// A pattern that matches nothing would leave its kind of line unchecked.
  static func reject(unmatched patterns: [LinePattern]) throws {
    guard let pattern = patterns.first(where: { !$0.mayBeAbsent || $0.missingSlot != nil }) else {
      for pattern in patterns {
        Console.say(
          "raft-trace: --line \(ReadingError.quote(pattern.text)) matches no line, so no such step was checked"
        )
      }
      return
    }
    let option = "--line \(ReadingError.quote(pattern.text))"
    guard let slot = pattern.missingSlot else {
      throw ValidationError(
        "\(option) matches no line. Copy a part of the line, and replace its values with slots.")
    }
    throw ValidationError(
      "\(option) has no {\(slot)}, and its lines have no such field. Add the slot, or name the field with --field."
    )
  }
}
