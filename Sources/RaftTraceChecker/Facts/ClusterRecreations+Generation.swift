import TraceFormat

extension ClusterRecreations {
  /// Which generation of a re-created cluster a line belongs to.
  struct Generation: Hashable {
    /// How many came behind it.
    var later: Int
    /// How many there were, but of the last: where servers differ in that, it cannot be told which earlier ones go together.
    var count: Int?
    /// The file, where the server began in several, which have no order.
    var file: FileID?

    init(later: Int, of count: Int, file: FileID? = nil) {
      self.later = later
      self.file = file
      self.count = later == 0 ? nil : count
    }
  }
}
