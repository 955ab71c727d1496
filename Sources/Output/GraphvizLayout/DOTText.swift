#if Graphviz

  /// Validates DOT text before Graphviz sees it.
  enum DOTText {
    /// Rejects control characters, at which Graphviz would truncate the text or which would make invalid XML.
    static func check(_ dot: String) throws(GraphvizError) {
      var line = 1
      for scalar in dot.unicodeScalars {
        if scalar == "\n" { line += 1 }
        guard isAllowed(scalar) else {
          let digits = String(scalar.value, radix: 16, uppercase: true)
          let code = String(repeating: "0", count: 4 - digits.count) + digits
          throw .unusableText("line \(line) of the DOT text contains the control character U+\(code)")
        }
      }
    }

    /// Whether XML 1.0 (§2.2) allows the character; surrogates cannot occur in a Swift string.
    private static func isAllowed(_ scalar: Unicode.Scalar) -> Bool {
      switch scalar.value {
      case 0x09, 0x0A, 0x0D: true
      case 0x00...0x1F, 0xFFFE, 0xFFFF: false
      default: true
      }
    }
  }

#endif
