import TraceEvidence

extension TraceInput.Batch: EventSource {
  /// A batch for events that come from no file; a gap, if there is one, follows them.
  package init(source: Int, dialect: SourceDialect, endsInGap: Bool = false) {
    self.init(file: source, source: source)
    (self.dialect, self.endsInGap) = (dialect, endsInGap)
    if endsInGap { notes = [(source, .gap(location: nil))] }
  }
}
