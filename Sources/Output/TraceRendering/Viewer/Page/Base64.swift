extension [UInt8] {
  /// The bytes in Base64 (RFC 4648 §4).
  var base64: [UInt8] {
    let alphabet = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/".utf8)
    var digits: [UInt8] = []
    digits.reserveCapacity(count / 3 * 4 + 4)
    for start in stride(from: 0, to: count, by: 3) {
      let length = Swift.min(3, count - start)
      var bits = 0
      for i in 0..<3 { bits = bits << 8 | (i < length ? Int(self[start + i]) : 0) }
      for i in 0..<4 { digits.append(i <= length ? alphabet[bits >> (18 - 6 * i) & 63] : UInt8(ascii: "=")) }
    }
    return digits
  }
}
