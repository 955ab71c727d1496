// Re-exports the modules whose types appear in this module's API.
@_exported public import RaftExploration
@_exported public import TraceProperties
@_exported public import TraceStory
