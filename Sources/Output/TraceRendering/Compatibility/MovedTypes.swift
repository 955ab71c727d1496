// Earlier releases declared these types in this module. The re-exports keep clients compiling, but
// `swift package diagnose-api-breaking-changes` accepts a moved type only if an alias remains.

public import TraceDiagrams
package import TraceIO
public import TraceReports
public import TraceScenes
public import TraceWording

@_documentation(visibility: internal) public typealias EventCategory = TraceScenes.EventCategory
@_documentation(visibility: internal) public typealias EventFilter = TraceScenes.EventFilter
@_documentation(visibility: internal) public typealias EventSelection = TraceScenes.EventSelection
@_documentation(visibility: internal) public typealias EventSelector = TraceScenes.EventSelector
@_documentation(visibility: internal) public typealias Omission = TraceScenes.Omission
@_documentation(visibility: internal) public typealias PictureKind = TraceScenes.PictureKind
@_documentation(visibility: internal) public typealias StateColumn = TraceScenes.StateColumn
@_documentation(visibility: internal) public typealias StateRow = TraceScenes.StateRow
@_documentation(visibility: internal) public typealias ViolationSummary = TraceScenes.ViolationSummary

@_documentation(visibility: internal) public typealias SequenceDiagram = TraceDiagrams.SequenceDiagram
@_documentation(visibility: internal) public typealias StateGraph = TraceDiagrams.StateGraph
@_documentation(visibility: internal) public typealias StateSpaceDOT = TraceDiagrams.StateSpaceDOT
@_documentation(visibility: internal) public typealias TimelineSVG = TraceDiagrams.TimelineSVG

@_documentation(visibility: internal) public typealias ComparisonContext = TraceReports.ComparisonContext
@_documentation(visibility: internal) public typealias ComparisonJSON = TraceReports.ComparisonJSON
@_documentation(visibility: internal) public typealias ComparisonText = TraceReports.ComparisonText
@_documentation(visibility: internal) public typealias DraftCheck = TraceReports.DraftCheck
@_documentation(visibility: internal) public typealias ExplainText = TraceReports.ExplainText
@_documentation(visibility: internal) public typealias ExplorationText = TraceReports.ExplorationText
@_documentation(visibility: internal) public typealias HuntText = TraceReports.HuntText
@_documentation(visibility: internal) public typealias LogExcerpt = TraceReports.LogExcerpt
@_documentation(visibility: internal) public typealias LogExcerptText = TraceReports.LogExcerptText
@_documentation(visibility: internal) public typealias MinimizationJSON = TraceReports.MinimizationJSON
@_documentation(visibility: internal) public typealias MinimizationSummary = TraceReports.MinimizationSummary
@_documentation(visibility: internal) public typealias MinimizationText = TraceReports.MinimizationText
@_documentation(visibility: internal) public typealias ReportJSON = TraceReports.ReportJSON
@_documentation(visibility: internal) public typealias ReportJUnit = TraceReports.ReportJUnit
@_documentation(visibility: internal) public typealias ReportSARIF = TraceReports.ReportSARIF
@_documentation(visibility: internal) public typealias ReportText = TraceReports.ReportText
@_documentation(visibility: internal) public typealias SimulationText = TraceReports.SimulationText
@_documentation(visibility: internal) public typealias StatisticsJSON = TraceReports.StatisticsJSON
@_documentation(visibility: internal) public typealias StatisticsMarkdown = TraceReports.StatisticsMarkdown
@_documentation(visibility: internal) public typealias StatisticsText = TraceReports.StatisticsText

@_documentation(visibility: internal) public typealias ActionWords = TraceWording.ActionWords
@_documentation(visibility: internal) public typealias ReportContext = TraceWording.ReportContext
@_documentation(visibility: internal) public typealias Sentences = TraceWording.Sentences
@_documentation(visibility: internal) public typealias StateWords = TraceWording.StateWords
@_documentation(visibility: internal) public typealias TextColour = TraceWording.TextColour
@_documentation(visibility: internal) public typealias TextOptions = TraceWording.TextOptions

package typealias LayoutBudget = TraceScenes.LayoutBudget
package typealias StateFold = TraceScenes.StateFold
package typealias StateSketch = TraceScenes.StateSketch
package typealias StateSpaceGraph = TraceScenes.StateSpaceGraph
package typealias StorySelector = TraceScenes.StorySelector
package typealias TraceSetGraph = TraceScenes.TraceSetGraph

package typealias GraphDrawing = TraceDiagrams.GraphDrawing
package typealias SpaceTimeDiagram = TraceDiagrams.SpaceTimeDiagram
package typealias TimelinePage = TraceDiagrams.TimelinePage

package typealias ClusterRow = TraceReports.ClusterRow
package typealias ClusterTable = TraceReports.ClusterTable
package typealias CounterexampleNote = TraceReports.CounterexampleNote
package typealias DialectHelp = TraceReports.DialectHelp
package typealias ExplainTopic = TraceReports.ExplainTopic
package typealias Explanation = TraceReports.Explanation
package typealias LiveJSON = TraceReports.LiveJSON
package typealias LiveText = TraceReports.LiveText
package typealias ProgressBar = TraceReports.ProgressBar

package typealias Numerals = TraceWording.Numerals

/// This module's extension of the type has moved too.
package typealias JSONWriter = TraceIO.JSONWriter
