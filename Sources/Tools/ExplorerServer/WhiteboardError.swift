/// A request or an input that the whiteboard rejects, with the reason for the user.
package struct WhiteboardError: Error, Equatable, CustomStringConvertible {
  package let description: String
  /// The status with which the server answers.
  let status: HTTPStatus

  init(_ description: String, status: HTTPStatus = .badRequest) {
    self.description = description
    self.status = status
  }

  /// Quotes a user's text for a message, shortened and with only printable ASCII characters.
  static func quote(_ text: some StringProtocol) -> String {
    let shown = text.utf8.prefix(80).map { (0x20..<0x7f).contains($0) ? $0 : UInt8(ascii: "?") }
    return "'\(String(decoding: shown, as: UTF8.self))\(text.utf8.count > 80 ? "…" : "")'"
  }
}
