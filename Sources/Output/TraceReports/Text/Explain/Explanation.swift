/// What `raft-trace explain` prints for a name that is neither a property nor a rule of the replay.
package struct Explanation: Hashable, Sendable {
  package var name: String
  /// One sentence without a full stop, to follow the name and a dash.
  package var sentence: String
  /// The section of the paper or the dissertation, if there is one.
  package var reference: String?
  /// What kind of name it is, where it is printed, and further details.
  package var paragraphs: [String]
  /// A list that follows the paragraphs.
  package var items: [String] = []
  /// The file that defines or documents it, from the package's root.
  package var source: String
}

extension [Explanation] {
  /// Adds names of one kind, which share their paragraph and their source.
  mutating func add(_ names: [(name: String, sentence: String)], _ paragraph: String, source: String) {
    self += names.map {
      Explanation(name: $0.name, sentence: $0.sentence, paragraphs: [paragraph], source: source)
    }
  }
}
