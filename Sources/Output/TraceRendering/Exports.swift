// `import TraceRendering` provides every report and every diagram.
@_exported public import TraceDiagrams
@_exported public import TraceReports
@_exported public import TraceScenes
@_exported public import TraceWording
