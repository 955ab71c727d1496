/// The content of a folder of the file system.
package enum Folder {
  /// The names in natural order, including hidden ones; none if the folder cannot be read.
  package static func names(in folder: String) -> [String] {
    Platform.names(in: folder).sorted(by: NaturalOrder.isBefore)
  }
}
