import TraceEvents
import TraceIO

/// Tells whether the text of a vote names a server.
package enum VoteText {
  /// The words for no server that `isNobody` lacks, without underscores.
  private static let blanks: Set = ["false", "nan", "nothing", "nullopt", "empty", "novote", "notvoted"]
  private static let dashes: Set = ["-", "–", "—"]

  package static func meansNobody(_ name: String) -> Bool {
    if dashes.contains(name) { return true }
    guard name.utf8.contains(where: \.isWordByte) else { return false }
    let constant = (name.split(separator: ".").last ?? "").lowercased().filter { $0 != "_" }
    return name == "0" || name.meansNobody || blanks.contains(constant)
  }

  package static func mayBeName(_ name: String) -> Bool {
    let bytes = Array(name.utf8)
    let hasOnlyNameBytes = bytes.allSatisfy { $0.isWordByte || $0 >= 0x80 || $0.isOne(of: ".-:/@") }
    let isHidden = bytes.span.isUnknown || PrintedValue(bytes[...]).isReference
    let isFraction = name.contains(".") && Double(name) != nil
    return hasOnlyNameBytes && !isHidden && !isFraction && name.contains { $0.isLetter || $0.isNumber }
  }
}
