// The module that the API of this one is written in.
@_exported public import TraceEvidence
