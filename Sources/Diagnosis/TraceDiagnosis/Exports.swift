// Re-exports the modules whose types appear in this module's API.
@_exported public import LoggedErrors
@_exported public import TraceEvidence
@_exported public import TraceHistory
