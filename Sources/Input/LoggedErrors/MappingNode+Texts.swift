import BuiltInMappings
import MappingSyntax
import TraceEvents

extension MappingNode {
  /// Reads a file that is compiled into the program.
  ///
  /// An invalid file is a programming error; a test loads each one.
  static func builtIn<Value>(_ file: rt_mapping_file, _ read: (MappingNode) throws(MappingError) -> Value)
    -> Value
  {
    let text = String(decoding: UnsafeBufferPointer(start: file.bytes, count: file.count), as: UTF8.self)
    do throws(MappingError) {
      return try read(MappingNode.root(of: text, file: String(cString: file.name)))
    } catch {
      preconditionFailure("\(error)")
    }
  }

  func texts() throws(MappingError) -> [String] {
    var texts: [String] = []
    for item in try list() { texts.append(try item.text()) }
    return texts
  }

  /// A text about a cause, which may have only the known placeholders.
  func sentence() throws(MappingError) -> String {
    let text = try textOfLine()
    guard text.utf8.contains(UInt8(ascii: "{")) else { return text }
    guard !Cause.fill(text, subject: "", reporter: "", address: nil).includes("{") else {
      throw error(
        found: "an unknown placeholder in \"\(text)\"", expected: Cause.placeholders.joined(separator: ", "))
    }
    return text
  }
}
