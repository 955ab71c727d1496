extension TraceInput.Batch: EventSource {}
