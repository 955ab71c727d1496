// Errors in mappings are quoted as errors in traces are.
@_exported public import TraceIO
