import TraceEvidence

extension TraceInput.Batch: EventSource {}
