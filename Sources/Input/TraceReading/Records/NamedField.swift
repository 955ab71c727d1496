/// A key or a column of a log, and what it was taken for.
package struct NamedField: Hashable, Sendable {
  /// The name as the log writes it.
  package let key: String
  /// A noun without an article, such as `server` or `commit index`.
  package let meaning: String

  package init(key: String, meaning: String) {
    self.key = key
    self.meaning = meaning
  }
}
