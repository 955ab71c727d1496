package import LoggedErrors
public import TraceEvents
package import TraceIO
package import TraceReading

/// A compiled mapping file, which describes how to read events from one system's logs.
///
/// Documentation/Mappings.md describes the file. It is an immutable class because readers access it many times per line.
public final class LogMapping: Sendable {
  /// What a mapping was tested against.
  package enum Testing: String, CaseIterable, Sendable {
    /// Runs of real clusters with known faults.
    case live
    case publicLogs
    case source
  }

  /// The mapping's name, as `formats` lists it.
  public let name: String
  /// One line that says which logs it reads.
  public let title: String
  /// Nil if the mapping does not say.
  package let testing: Testing?
  /// Whether each server writes several kinds of log, some of them without a line about Raft.
  package let hasCompanionLogs: Bool
  /// The assumptions that the checker may make about this source.
  public let dialect: SourceDialect

  /// Whether each file is the log of one server, which also owns the lines that name no server.
  let hasOneServerPerFile: Bool
  /// Whether a process has another server ID in each of its groups.
  let hasServerPerGroup: Bool
  /// The words in the name of a container or a file that tell clusters apart whose servers may have the same IDs.
  let clusterNames: [String]
  /// Whether a line without a prefix is a further line of the message before it, and has its time.
  let continuesLines: Bool
  /// The fixed voters that the mapping declares for every server.
  let voters: [String]
  /// The formats of whole lines, then those of the library's messages.
  let shapes: [LineShape]
  /// The number of whole-line formats at the start of `shapes`.
  let lineShapeCount: Int
  /// Nil if the mapping has no `messages`, and so reads only its own line formats.
  let library: LibraryMessages?
  /// Nil if no line can be skipped by a keyword search.
  let filter: LineFilter?
  /// The maximum length of a server ID in bytes; lines with a longer one come from another program.
  let serverLengthMaximum: Int?
  /// The bytes that a line in any of the formats can begin with.
  let openings: ByteSet
  /// The keys that the mapping uses, in slot order.
  let keys: [String]
  let rules: [MappingRule]
  let patterns: [MappingPattern]
  /// Nil unless the mapping has `lines: auto`.
  let statedRules: StatedRules?
  /// Its rules for parts of lines, and the options that they were compiled from.
  let partRules: [PartRule]
  package let linePatterns: [LinePattern]
  /// What a mapping states about fields; nil if it has no `fields`, so that only its rules read a line.
  package let records: RecordOptions?
  /// Whether its logs are printed states.
  package let readsStates: Bool
  let dispatch: RuleDispatch
  /// The leading parts that consecutive patterns share, and the same for the shapes' prefixes.
  let sharedBeginnings: SharedParts
  let sharedPrefixes: SharedParts
  let variables: [String]
  let errors: ErrorKnowledge

  /// Whether the mapping is built in.
  package let isFromKnownSystem: Bool

  /// The cleaning that may be applied to its input; a user's templates can contain colour codes.
  package let cleaning: TextCleaning

  init(_ parts: MappingParts, isFromKnownSystem: Bool, cleaning: TextCleaning = .full) {
    self.cleaning = cleaning
    self.isFromKnownSystem = isFromKnownSystem
    name = parts.name
    title = parts.title
    testing = parts.testing
    hasCompanionLogs = parts.hasCompanionLogs
    dialect = parts.dialect
    hasOneServerPerFile = parts.hasOneServerPerFile
    hasServerPerGroup = parts.hasServerPerGroup
    clusterNames = parts.clusterNames
    continuesLines = parts.continuesLines
    voters = parts.voters
    shapes = parts.shapes + parts.libraryShapes
    lineShapeCount = parts.shapes.count
    library = parts.libraryShapes.isEmpty ? nil : LibraryMessages(parts)
    // A user's mapping has no filter, because the report counts the lines about Raft that no rule reads.
    filter = isFromKnownSystem ? LineFilter(parts) : nil
    serverLengthMaximum = parts.serverLengthMaximum
    openings = parts.shapes.reduce(into: ByteSet()) { $0.formUnion($1.openings) }
    keys = parts.keys
    rules = parts.rules
    patterns = parts.patterns
    statedRules = parts.statedRules
    partRules = parts.partRules
    linePatterns = parts.linePatterns
    records = parts.records
    readsStates = parts.readsStates
    dispatch = RuleDispatch(parts.patterns.map(\.template))
    sharedBeginnings = SharedParts(parts.patterns.map(\.template))
    sharedPrefixes = SharedParts(parts.shapes.map(\.prefix))
    variables = parts.variables
    errors = parts.errors
  }
}

/// The parts of a mapping while it is being loaded.
struct MappingParts {
  var name = ""
  var title = ""
  var testing: LogMapping.Testing?
  var dialect = SourceDialect()
  var hasOneServerPerFile = false
  var hasServerPerGroup = false
  var clusterNames: [String] = []
  var continuesLines = false
  var hasCompanionLogs = false
  var voters: [String] = []
  var shapes: [LineShape] = []
  var libraryShapes: [LineShape] = []
  var serverLengthMaximum: Int?
  var keys: [String] = []
  var rules: [MappingRule] = []
  var patterns: [MappingPattern] = []
  var statedRules: StatedRules?
  var partRules: [PartRule] = []
  var linePatterns: [LinePattern] = []
  var records: RecordOptions?
  var readsStates = false
  var variables: [String] = []
  var errors = ErrorKnowledge()

  /// The slot of a key, allocated on first use.
  mutating func slot(ofKey key: String) -> Int {
    if let slot = keys.firstIndex(of: key) { return slot }
    keys.append(key)
    return keys.count - 1
  }
}

extension LogMapping {
  /// Whether `GuessingLogReader` reads its logs: it is the guess, has stated lines, or has `lines: auto`.
  package var findsLayout: Bool {
    !readsStates && (statedRules != nil || !linePatterns.isEmpty || self === LogGuess.format)
  }

  /// Whether any line can show that a peer was lost; if not, the absence of errors proves nothing.
  package var mayShowLostPeer: Bool { rules.contains { $0.reports(.trouble(.peerUnreachable)) } }

  /// The causes by which the errors of its logs are classified.
  package var causes: CauseTable { errors.causes?.table ?? .builtIn }

  /// Whether any line can identify a leader; if not, the absence of a leader proves nothing.
  package var mayShowLeader: Bool {
    func showsRole(_ field: MappingField) -> Bool {
      switch field {
      case .event(.role), .event(.leader), .state(.role, _), .state(.leader, _), .message(.type): true
      default: false
      }
    }
    let placeholders =
      shapes.flatMap(\.placeholders) + patterns.flatMap(\.template.placeholders)
      + rules.flatMap(\.keys).flatMap(\.template.placeholders)
    let hasPlaceholder = placeholders.contains {
      if case .field(let field) = $0.target { showsRole(field) } else { false }
    }
    return rules.isEmpty || hasPlaceholder
      || rules.flatMap(\.events).flatMap(\.settings).contains { setting in
        guard showsRole(setting.field) else { return false }
        guard setting.field == .event(.role), case .constant(let role) = setting.source else { return true }
        return role == UInt64(Role.leader.rawValue)
      }
  }
}
