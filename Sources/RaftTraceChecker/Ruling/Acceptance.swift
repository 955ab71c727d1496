import TraceFormat

/// What the user of a check accepts; it says nothing about the run, so no trace stores it.
package struct Acceptance: Hashable, Sendable {
  /// The rules and properties whose departures are accepted, as with `--allow`.
  package var allowedNames: Set<String> = []
  /// Whether guessed events may be the basis of a verdict, as with `--trust-guess`.
  package var trustsGuess = false

  package init() {}

  init(_ options: CheckOptions) {
    allowedNames = options.allowed
    trustsGuess = options.reading.trustsGuess
  }
}
