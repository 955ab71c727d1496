// `import RaftTraceChecker` provides every analysis of traces and of the model.
@_exported public import LoggedErrors
@_exported public import RaftExploration
@_exported public import TraceComparison
@_exported public import TraceDiagnosis
@_exported public import TraceEvents
@_exported public import TraceHistory
@_exported public import TraceStatistics
