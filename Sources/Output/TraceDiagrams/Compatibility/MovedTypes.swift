// Earlier releases declared these types in this module. The re-exports keep clients compiling, but
// `swift package diagnose-api-breaking-changes` accepts a moved type only if an alias remains.

public import TraceScenes

@_documentation(visibility: internal) public typealias EventCategory = TraceScenes.EventCategory
@_documentation(visibility: internal) public typealias EventFilter = TraceScenes.EventFilter
@_documentation(visibility: internal) public typealias EventSelection = TraceScenes.EventSelection
@_documentation(visibility: internal) public typealias EventSelector = TraceScenes.EventSelector
@_documentation(visibility: internal) public typealias Omission = TraceScenes.Omission
@_documentation(visibility: internal) public typealias PictureKind = TraceScenes.PictureKind
@_documentation(visibility: internal) public typealias StateColumn = TraceScenes.StateColumn
@_documentation(visibility: internal) public typealias StateRow = TraceScenes.StateRow
@_documentation(visibility: internal) public typealias ViolationSummary = TraceScenes.ViolationSummary
