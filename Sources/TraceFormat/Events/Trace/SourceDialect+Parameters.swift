extension SourceDialect {
  /// The parameters with their values, for help and errors.
  package static let parameterHelp =
    [
      "durability=onEvidence|atOnce", "configurationUse=onAppend|onApply", "isComplete=true|false",
      "reusesIdentities=true|false", "mixesClusters=true|false", "isOrdered=true|false",
      "showsMessages=true|false", "coverage=unknown|whole|partial",
    ] + Divergence.allCases.map { "\($0.rawValue)=true|false" }

  /// Sets a parameter by its name.
  ///
  /// - Returns: false when there is no such parameter or value; nothing is changed then.
  public mutating func set(_ parameter: String, to value: String) -> Bool {
    switch parameter {
    case "durability": return Self.assign(Durability(rawValue: value), to: &durability)
    case "configurationUse": return Self.assign(ConfigurationUse(rawValue: value), to: &configurationUse)
    case "isComplete": return Self.assign(Bool(value), to: &isComplete)
    case "coverage": return Self.assign(Coverage(rawValue: value), to: &coverage)
    case "reusesIdentities": return Self.assign(Bool(value), to: &reusesIdentities)
    case "mixesClusters": return Self.assign(Bool(value), to: &mixesClusters)
    case "isOrdered": return Self.assign(Bool(value), to: &isOrdered)
    case "showsMessages": return Self.assign(Bool(value), to: &showsMessages)
    default:
      guard let divergence = Divergence(rawValue: parameter) else { return false }
      return Self.assign(Bool(value), to: &divergences[divergence])
    }
  }

  private static func assign<Value>(_ value: Value?, to target: inout Value) -> Bool {
    guard let value else { return false }
    target = value
    return true
  }

  /// The assumptions that hold for all of several sources: the conservative one wherever they differ.
  public init(common dialects: [SourceDialect]) {
    self.init()
    guard let first = dialects.first else { return }
    durability = dialects.allSatisfy { $0.durability == .atOnce } ? .atOnce : .onEvidence
    configurationUse = first.configurationUse
    isComplete = dialects.allSatisfy(\.isComplete)
    leavesCompletenessOpen = !isComplete && dialects.allSatisfy { $0.isComplete || $0.leavesCompletenessOpen }
    coverage = dialects.allSatisfy { $0.coverage == .whole } ? .whole : .unknown
    if dialects.contains(where: { $0.coverage == .partial }) { coverage = .partial }
    reusesIdentities = dialects.contains(where: \.reusesIdentities)
    mixesClusters = dialects.contains(where: \.mixesClusters)
    isOrdered = dialects.count == 1 && first.isOrdered
    showsMessages = dialects.allSatisfy(\.showsMessages)
    namesProcesses = dialects.allSatisfy(\.namesProcesses)
    isExcerpt = dialects.contains(where: \.isExcerpt)
    if dialects.allSatisfy({ $0.defaults == first.defaults }) { defaults = first.defaults }
    isGuess = dialects.contains(where: \.isGuess)
    isFromUnknownSystem = dialects.contains(where: \.isFromUnknownSystem)
    divergences = dialects.reduce([]) { $0.union($1.divergences) }
  }
}
