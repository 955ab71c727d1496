package import TraceCore

/// The sentence in which a property states a violation that no case of `Clash` describes, without a full stop.
///
/// It has holes for servers and numbers. It has none for strings, so that no text of the input escapes masking.
package struct ViolationWords: Hashable, Sendable, ExpressibleByStringInterpolation {
  package enum Part: Hashable, Sendable {
    case text(String)
    /// A report chooses the name, which later lines may change.
    case server(ServerID)
  }

  package struct StringInterpolation: StringInterpolationProtocol {
    fileprivate var parts: [Part] = []

    package init(literalCapacity: Int, interpolationCount: Int) {}

    package mutating func appendLiteral(_ text: String) { parts.append(.text(text)) }
    package mutating func appendInterpolation(_ server: ServerID) { parts.append(.server(server)) }
    package mutating func appendInterpolation(_ term: Term) { appendLiteral("\(term)") }
    package mutating func appendInterpolation(_ index: LogIndex) { appendLiteral("\(index)") }
    package mutating func appendInterpolation(_ count: Int) { appendLiteral("\(count)") }
  }

  private let parts: [Part]

  package init(stringLiteral text: String) { parts = [.text(text)] }
  package init(stringInterpolation: StringInterpolation) { parts = stringInterpolation.parts }

  package func sentence(naming name: (ServerID) -> String) -> String {
    parts.map { part -> String in
      switch part {
      case .text(let text): text
      case .server(let server): name(server)
      }
    }.joined()
  }
}
