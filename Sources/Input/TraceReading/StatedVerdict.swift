import TraceEvents

/// A failure that the input reports itself, such as TLC's "Invariant X is violated".
package struct StatedVerdict: Hashable, Sendable {
  /// What kind of failure the producer found.
  package enum Kind: Hashable, Sendable {
    /// A safety property, by its name in the specification.
    case invariant(String)
    /// A deadlock or a violated liveness property.
    case liveness
    /// A failed test, or a failure without a name.
    case other
  }

  private static let lengthMaximum = 200

  package var line: Int
  package var text: String
  package var kind: Kind

  /// Recognizes the verdict lines of TLC, FizzBee and `go test`; nil for any other line.
  package init?(_ bytes: Span<UInt8>, line: Int) {
    guard Self.mayBeStated(in: bytes) else { return nil }
    let text = bytes.withUnsafeBufferPointer {
      String(decoding: SecretMask.masked(Array($0.prefix(Self.lengthMaximum))), as: UTF8.self)
    }
    let words = text.split(whereSeparator: \.isWhitespace)
    let claim = words.first == "Error:" ? Array(words.dropFirst()) : words
    if claim.starts(with: ["Invariant"]), claim.count > 3, claim[3].hasPrefix("violated") {
      kind = .invariant(String(claim[1]))
    } else if claim.starts(with: ["Action", "property"]), claim.count > 4, claim[4].hasPrefix("violated") {
      kind = .invariant(String(claim[2]))
    } else if Self.livenessFailures.contains(where: { claim.starts(with: $0) }) {
      kind = .liveness
    } else if words.first == "FAILED:", let label = words.dropLast().firstIndex(of: "Invariant:") {
      kind = .invariant(String(words[label + 1]))
    } else if words.starts(with: ["FAILED:", "Model"]) || words.starts(with: ["---", "FAIL:"]) {
      kind = .other
    } else {
      return nil
    }
    self.line = line
    self.text = words.joined(separator: " ")
  }

  /// Rejects almost every line without allocating.
  @inline(__always)
  static func mayBeStated(in bytes: Span<UInt8>) -> Bool {
    guard bytes.count > 8 else { return false }
    switch (Unicode.Scalar(bytes[0]), Unicode.Scalar(bytes[1])) {
    case ("-", "-"), ("A", "c"), ("D", "E"), ("D", "e"), ("E", "r"), ("F", "A"), ("I", "n"), ("T", "e"):
      return true
    default: return false
    }
  }

  private static let livenessFailures: [[Substring]] = [
    ["Deadlock", "reached."], ["DEADLOCK", "detected"], ["Temporal", "properties", "were", "violated."],
    ["FAILED:", "Liveness"],
  ]
}
