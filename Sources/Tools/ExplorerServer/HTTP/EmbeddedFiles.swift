import TraceRendering
import WhiteboardAssets

/// The files of the page, which are compiled into the program.
///
/// No path is ever looked up on disk.
///
/// They are served under the names of their source folders, so that a relative import resolves in the browser as it does in `tsc`.
enum EmbeddedFiles {
  /// The files of Sources/Support/WhiteboardAssets/Page by name.
  static let own: [String: [UInt8]] = Dictionary(
    uniqueKeysWithValues: (0..<rt_whiteboard_file_count()).map { index in
      let file = rt_whiteboard_file_at(index)
      return (String(cString: file.name), Array(UnsafeBufferPointer(start: file.bytes, count: file.count)))
    })

  private static let types = [".html": "text/html", ".css": "text/css", ".js": "text/javascript"]

  static func response(for path: String) -> HTTPResponse? {
    let path = path == "/" ? "/WhiteboardAssets/Page/index.html" : path
    func name(in folder: String) -> String? {
      path.hasPrefix(folder) ? String(path.dropFirst(folder.count)) : nil
    }
    let bytes =
      name(in: "/WhiteboardAssets/Page/").flatMap { own[$0] }
      ?? name(in: "/ViewerAssets/Page/").flatMap(ViewerFiles.file(named:))
    guard let bytes, let type = types.first(where: { path.hasSuffix($0.key) })?.value else { return nil }
    return HTTPResponse(type: type, body: bytes)
  }
}
