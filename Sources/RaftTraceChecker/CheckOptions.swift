public import TraceFormat

/// How to read a trace, and what to check.
///
/// The defaults are those of `raft-trace check`: detect each file's format, and check all properties and the replay.
public struct CheckOptions: Sendable {
  public var reading: ReadingOptions
  public var layers: Set<CheckLayer>
  /// The properties to report; nil reports all.
  public var properties: [PropertyKind]?
  /// The names of the rules and properties whose departures are accepted, as with `--allow`; damage never is.
  public var allowed: Set<String> = []
  /// The properties to check.
  package var catalogue = PropertyKind.all
  /// How to analyze leaders, elections and progress in the same pass; nil checks only safety, which is faster.
  package var statistics: StatisticsOptions? = StatisticsOptions()
  /// Whether the trace of a test or a model gets statistics too; its stalls need none.
  package var describesOwnRuns = true
  /// Whether an input with too many groups or terms still gets statistics, of the part that was read.
  package var keepsStatisticsAtLimit = false
  /// Whether a long input is checked on other threads while it is read; the result is the same.
  public var usesThreads: Bool

  public init(
    reading: ReadingOptions = ReadingOptions(), layers: Set<CheckLayer> = Set(CheckLayer.allCases),
    properties: [PropertyKind]? = nil
  ) {
    self.reading = reading
    self.layers = layers
    self.properties = properties
    usesThreads = Platform.processorCount > 1
  }
}
