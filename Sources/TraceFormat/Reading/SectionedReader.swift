/// A reader of converted traces, which record their original sources.
package protocol SectionedReader {
  /// The number, within the file, of the source of the latest batch.
  var section: Int { get }
}
