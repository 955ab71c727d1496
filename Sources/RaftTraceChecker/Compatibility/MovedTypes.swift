// Earlier releases declared these types in this module. The re-exports keep clients compiling, but
// `swift package diagnose-api-breaking-changes` accepts a moved type only if an alias remains.

public import TraceMinimization
public import TraceProperties
public import TraceStory

@_documentation(visibility: internal) public typealias ClashKind = TraceMinimization.ClashKind
@_documentation(visibility: internal) public typealias EvidenceReduction = TraceMinimization.EvidenceReduction
@_documentation(visibility: internal) public typealias Minimization = TraceMinimization.Minimization
@_documentation(visibility: internal) public typealias Minimizer = TraceMinimization.Minimizer
@_documentation(visibility: internal) public typealias RecordedTrace = TraceMinimization.RecordedTrace
@_documentation(visibility: internal) public typealias RerunRules = TraceMinimization.RerunRules
@_documentation(visibility: internal) public typealias Schedule = TraceMinimization.Schedule
@_documentation(visibility: internal) public typealias ScheduleReader = TraceMinimization.ScheduleReader
@_documentation(visibility: internal) public typealias ScheduledStep = TraceMinimization.ScheduledStep
@_documentation(visibility: internal) public typealias ShownServer = TraceMinimization.ShownServer
@_documentation(visibility: internal) public typealias StepDeviation = TraceMinimization.StepDeviation
@_documentation(visibility: internal) public typealias TraceSize = TraceMinimization.TraceSize
@_documentation(visibility: internal) public typealias UnreadableSchedule = TraceMinimization
  .UnreadableSchedule
@_documentation(visibility: internal) public typealias ViolationTarget = TraceMinimization.ViolationTarget

@_documentation(visibility: internal) public typealias CheckLayer = TraceProperties.CheckLayer
@_documentation(visibility: internal) public typealias CheckReport = TraceProperties.CheckReport
@_documentation(visibility: internal) public typealias Clash = TraceProperties.Clash
@_documentation(visibility: internal) public typealias PossibleRivals = TraceProperties.PossibleRivals
@_documentation(visibility: internal) public typealias PropertyDescription = TraceProperties
  .PropertyDescription
@available(*, deprecated, message: "Use PropertyKind, which also has the properties that are added later.")
@_documentation(visibility: internal) public typealias PropertyName = TraceProperties.EarlyPropertyName
@_documentation(visibility: internal) public typealias PropertyResult = TraceProperties.PropertyResult
@_documentation(visibility: internal) public typealias PropertyStatus = TraceProperties.PropertyStatus
@_documentation(visibility: internal) public typealias ReportedDiagnostics = TraceProperties
  .ReportedDiagnostics
@_documentation(visibility: internal) public typealias TermRegression = TraceProperties.TermRegression
@_documentation(visibility: internal) public typealias Verdict = TraceProperties.Verdict
@_documentation(visibility: internal) public typealias Violation = TraceProperties.Violation

package typealias LineOrder = TraceProperties.LineOrder
package typealias PossibleExcuse = TraceProperties.PossibleExcuse

@available(*, deprecated, renamed: "TermRegression")
public typealias Setback = TermRegression

@available(*, deprecated, renamed: "ReportedDiagnostics")
public typealias ToldTroubles = ReportedDiagnostics

/// The name in the released signatures of `LiveCheck`.
package typealias LiveFinding = Announcement
@_documentation(visibility: internal) public typealias ViolationStory = TraceStory.ViolationStory
