/// The steps that differ from one rule of the paper and are not proven unsafe.
///
/// A deviation is a warning and never changes the verdict. Most are harmless, but some can break safety in another run.
package struct ReplayDeviation: Hashable, Sendable {
  /// The most lines of one deviation that are kept.
  package static let lineMaximum = 5

  package let rule: Rule
  /// The argument of `--dialect` that accepts these steps, such as `asksItself=true`; nil if there is none.
  package let dialect: String?
  /// The first lines in the order of reading, each with one breach; there is at least one.
  package internal(set) var lines: [Finding]
  /// The number of all lines.
  package internal(set) var count: Int
}
