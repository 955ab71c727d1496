// Every reader needs the event types together with the bytes that it reads.
@_exported public import TraceCore
