// `import TraceFormat` offers the event types and every reader.
@_exported public import LoggedErrors
@_exported public import MappingSyntax
@_exported public import ProgramOutput
@_exported public import ServerLogs
@_exported public import SpecTraces
@_exported public import SystemTraces
@_exported public import TraceEvents
@_exported public import TraceIO
@_exported public import TraceReading
