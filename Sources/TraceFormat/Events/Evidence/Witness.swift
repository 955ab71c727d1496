/// A line that proves part of a violation: its position, its server and its statement.
package struct Witness: Hashable, Sendable {
  /// Keeps the large value out of line, because every property looks at its stored witnesses for each event.
  private final class Contents: Sendable {
    let position: SourcePosition
    let server: ServerID
    let statement: Statement

    init(_ position: SourcePosition, _ server: ServerID, _ statement: Statement) {
      self.position = position
      self.server = server
      self.statement = statement
    }
  }

  private var contents: Contents

  package var position: SourcePosition {
    get { contents.position }
    set { contents = Contents(newValue, server, statement) }
  }

  /// The server whose line it is.
  package var server: ServerID {
    get { contents.server }
    set { contents = Contents(position, newValue, statement) }
  }

  package var statement: Statement {
    get { contents.statement }
    set { contents = Contents(position, server, newValue) }
  }

  package init(position: SourcePosition, server: ServerID, statement: Statement) {
    contents = Contents(position, server, statement)
  }

  package static func == (a: Witness, b: Witness) -> Bool {
    a.position == b.position && a.server == b.server && a.statement == b.statement
  }

  package func hash(into hasher: inout Hasher) {
    hasher.combine(position)
    hasher.combine(server)
    hasher.combine(statement)
  }
}
