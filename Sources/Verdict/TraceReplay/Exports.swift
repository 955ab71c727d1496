// The module whose types appear in this module's API.
@_exported public import TraceEvidence
