import Testing

@testable import SystemTraces

@Suite struct SHA1Tests {
  /// The digests are those of `sha1sum`; from 32 bytes on, the length in bits needs a second byte.
  @Test(arguments: [
    (0, "da39a3ee5e"), (31, "65cf771ad2"), (32, "68f84a59a3"), (55, "c1c8bbdc22"), (56, "c2db330f60"),
    (64, "0098ba824b"), (1000, "291e9a6c66"),
  ])
  func `The digest of a repeated letter agrees with other programs`(count: Int, digest: String) {
    let bytes = [UInt8](repeating: UInt8(ascii: "a"), count: count)
    let prefix = SHA1.prefix(of: bytes.span)
    #expect(String(decoding: prefix, as: UTF8.self) == digest)
  }
}
