package import TraceFormat

/// What a lane shows besides its bars, in the positions of a `TimelineClock`.
extension Lane {
  /// Something that happened at one moment.
  package struct Pin {
    package var symbol: DiagramSymbol
    package var at: Int64
    /// The words beside the pin, the longest first.
    package var labels: [String]
    package var title: String
    package var line: SourcePosition?
  }

  /// How many errors and slow operations a server logged in a period; all periods of a group are equally long, unless clipped.
  package struct Rate {
    package var from: Int64
    package var to: Int64
    /// Lines at level warning or above, without the slow operations.
    package var errors: Int
    package var slowOperations: Int
  }
}
