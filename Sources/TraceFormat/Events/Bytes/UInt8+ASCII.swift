/// Classifies a byte as an ASCII character.
extension UInt8 {
  @inlinable package var isDigit: Bool { self &- UInt8(ascii: "0") <= 9 }
  @inlinable package var isLetter: Bool { (self | 0x20) &- UInt8(ascii: "a") < 26 }
  @inlinable package var isCapital: Bool { self &- UInt8(ascii: "A") < 26 }
  @inlinable package var isSmallLetter: Bool { self &- UInt8(ascii: "a") < 26 }
  @inlinable package var isAlphanumeric: Bool { isDigit || isLetter }
  @inlinable package var isHexadecimal: Bool { isDigit || (self | 0x20) &- UInt8(ascii: "a") < 6 }
  @inlinable package var isWordByte: Bool { isDigit || isLetter || self == UInt8(ascii: "_") }
  @inlinable package var lowercased: UInt8 { isCapital ? self | 0x20 : self }

  /// The lower-case hexadecimal digit for a number below 16.
  @inlinable package var hexadecimalDigit: UInt8 {
    self < 10 ? UInt8(ascii: "0") + self : UInt8(ascii: "a") + self - 10
  }

  @inlinable package func isOne(of characters: StaticString) -> Bool {
    characters.withUTF8Buffer { $0.contains(self) }
  }
}
