// Clients of `RaftModel` can use `Quorum` without importing `TraceCore`.
@_exported public import enum TraceCore.Quorum
