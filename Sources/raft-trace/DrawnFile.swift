import TraceFormat

/// The bytes of a diagram or a page, and what it shows.
struct DrawnFile {
  var bytes: [UInt8]
  var summary: String

  /// Writes the file, and prints its path with the summary.
  func write(to path: String, protecting protected: ProtectedFiles) throws {
    try OutputFile.write([(path, bytes)], protecting: protected)
    Console.say("\(ReadingError.escape(path)): \(summary)")
  }
}
