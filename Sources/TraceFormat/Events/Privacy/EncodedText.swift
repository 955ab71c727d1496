/// A run of Base64 (RFC 4648 §4), in which Kubernetes, Incus and others print keys and tokens.
struct EncodedText {
  private let digits: ArraySlice<UInt8>
  private let decoded: [UInt8]

  init(_ digits: ArraySlice<UInt8>) {
    var decoded: [UInt8] = []
    var bits: UInt32 = 0
    var count: UInt32 = 0
    for digit in digits where digit != UInt8(ascii: "=") {
      bits = bits << 6 | UInt32(Self.value(of: digit))
      count = count + 6
      guard count >= 8 else { continue }
      count -= 8
      decoded.append(UInt8(truncatingIfNeeded: bits >> count))
    }
    self.digits = digits
    self.decoded = decoded
  }

  private static func value(of digit: UInt8) -> UInt8 {
    if digit.isCapital { return digit - UInt8(ascii: "A") }
    if digit.isSmallLetter { return digit - UInt8(ascii: "a") + 26 }
    if digit.isDigit { return digit - UInt8(ascii: "0") + 52 }
    return digit == UInt8(ascii: "+") ? 62 : 63
  }

  /// The decoded bytes before the first that is not ASCII text.
  var leadingText: [UInt8] { Array(decoded.prefix { (0x20..<0x7f).contains($0) || $0.isOne(of: "\n\r\t") }) }

  /// Whether the content is a private key in OpenSSH's form or in DER.
  ///
  /// In PKCS #1, #8 and #12 and in SEC 1, the outer sequence begins with a version; in a certificate it does not.
  var isPrivateKey: Bool {
    guard decoded.count >= 32 else { return false }
    guard decoded[0] == 0x30 else { return decoded.starts(with: "openssh-key-v1".utf8) }
    let content = decoded.dropFirst(decoded[1] > 0x80 ? 2 + Int(decoded[1] & 3) : 2)
    return content.starts(with: [2, 1]) && content[content.startIndex + 2] <= 3
  }

  /// Whether the content is random and as long as a key; a digest looks the same.
  var mayBeKey: Bool {
    // A share of Vault's root key has 33 bytes, which it also prints in hexadecimal.
    if digits.count == 66, digits.allSatisfy({ $0.isHexadecimal && !$0.isCapital }) { return true }
    // 32 bytes have 43 digits without their padding.
    let isWhole =
      digits.count == 43 || digits.count % 4 == 0 && (digits.count >= 32 || digits.last == UInt8(ascii: "="))
    return isWhole && leadingText.count < 12 && RandomText(digits).mixesCases
  }
}
