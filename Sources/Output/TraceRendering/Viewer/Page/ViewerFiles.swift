import ViewerAssets

/// The files of Sources/Support/ViewerAssets/Page, which are compiled into the program.
package enum ViewerFiles {
  /// The embedded files by name.
  static let embedded: [String: [UInt8]] = Dictionary(
    uniqueKeysWithValues: (0..<rt_viewer_file_count()).map { index in
      let file = rt_viewer_file_at(index)
      return (String(cString: file.name), Array(UnsafeBufferPointer(start: file.bytes, count: file.count)))
    })

  /// An embedded file, or `palette.css`, which is generated; nil for any other name.
  package static func file(named name: String) -> [UInt8]? {
    name == "palette.css" ? Array(palette.utf8) : embedded[name]
  }

  static func text(_ name: String) -> String {
    guard let bytes = file(named: name) else { preconditionFailure("ViewerAssets.c does not embed \(name)") }
    return String(decoding: bytes, as: UTF8.self)
  }

  /// The colours of the static diagrams as CSS variables.
  private static var palette: String {
    let declarations = Palette.variables.map { "  --\($0.name): \($0.colour);\n" }
    return ":root {\n" + declarations.joined() + "}\n"
  }
}
