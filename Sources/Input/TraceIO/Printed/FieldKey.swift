import TraceEvents

/// A key of a program's records, which is looked up once however many records have it.
package final class FieldKey {
  /// The keys from the outermost to this one, as the program writes them and joined by dots.
  package let path: String
  package let name: String
  package let sense: Lexicon.Sense?
  /// The number of keys in the path.
  package let depth: Int
  var children: [PayloadHash: FieldKey] = [:]

  init(_ name: String, in parent: FieldKey?, _ lexicon: Lexicon) {
    self.name = name
    depth = parent.map { $0.depth + 1 } ?? 0
    path = depth > 1 ? "\(parent?.path ?? "").\(name)" : name
    sense = lexicon.sense(of: path)
  }

  package var meaning: FieldMeaning? { sense?.meaning }
}
