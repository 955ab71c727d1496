import RaftModel

/// The model that is on the whiteboard.
enum ModelSetup: Equatable, Sendable {
  case raft(RaftSetup)
  case tutorial(TutorialSetup)

  init(_ fields: inout FormFields) throws(WhiteboardError) {
    let name = fields.take("model") ?? "raft"
    if name == "raft" {
      self = .raft(try RaftSetup(&fields))
    } else if let specification = TutorialSpecification.allCases.first(where: { $0.modelName == name }) {
      let concurrency = try fields.takeNumber("concurrent", in: TutorialBounds.concurrentRange)
      self = .tutorial(TutorialSetup(specification, concurrency: concurrency))
    } else {
      let names = (["raft"] + TutorialSpecification.allCases.map(\.modelName)).joined(separator: ", ")
      throw WhiteboardError("Unknown model \(WhiteboardError.quote(name)). Valid models: \(names).")
    }
  }

  /// The fields from which `init(_:)` makes the same setup.
  var fields: [String] {
    switch self {
    case .raft(let setup): ["model=raft"] + setup.fields
    case .tutorial(let setup): ["model=\(setup.specification.modelName)", "concurrent=\(setup.concurrency)"]
    }
  }

  var model: any SteppableModel {
    switch self {
    case .raft(let setup): SteppableRaft(setup)
    case .tutorial(let setup): SteppableTutorial(setup)
    }
  }
}

/// The paper's model or one of its mutants, with its features and size.
struct RaftSetup: Equatable, Sendable {
  /// The name of the mutation; nil for correct Raft.
  var mutation: String?
  var options = ModelOptions()
  var serverCount = 3
  /// The number of servers that are voters initially.
  var memberCount = 3

  /// The features and size that a mutation needs; correct Raft has three servers.
  init(mutation type: (any Mutation.Type)? = nil, serverCount: Int? = nil) {
    mutation = type?.name
    options = type?.init().options ?? ModelOptions()
    self.serverCount = serverCount ?? type?.description.serverCount ?? 3
    memberCount = serverCount ?? type?.description.memberCount ?? 3
  }

  init(_ fields: inout FormFields) throws(WhiteboardError) {
    let name = fields.take("mutation")
    let type = name.flatMap { MutationCatalogue.named($0) }
    if let name, type == nil { throw WhiteboardError("Unknown mutation \(WhiteboardError.quote(name)).") }
    self.init(mutation: type, serverCount: try fields.takeNumber("servers", in: 1...ServerSet.capacity))
    memberCount = try fields.takeNumber("members", in: 1...serverCount) ?? memberCount
    if let names = fields.takeList("features") {
      options = ModelOptions()
      for name in names { options.enable(try Self.feature(name)) }
    }
    if let entries = try fields.takeNumber("entries", in: 1...EntryList.capacity) {
      options.entriesPerMessageMaximum = UInt8(entries)
    }
  }

  var mutationType: (any Mutation.Type)? { mutation.flatMap { MutationCatalogue.named($0) } }

  var model: RaftModel {
    var rules: any RaftRules = Raft(options: options)
    if var mutant = mutationType?.init() {
      mutant.options = options
      rules = mutant
    }
    return RaftModel(rules: rules, serverCount: serverCount, memberCount: memberCount)
  }

  fileprivate var fields: [String] {
    let usual = RaftSetup(mutation: mutationType)
    var fields = mutation.map { ["mutation=\($0)"] } ?? []
    if serverCount != usual.serverCount || memberCount != usual.memberCount {
      fields += ["servers=\(serverCount)"] + (memberCount == serverCount ? [] : ["members=\(memberCount)"])
    }
    if options.featureNames != usual.options.featureNames {
      fields.append("features=\(options.featureNames.joined(separator: ","))")
    }
    if options.entriesPerMessageMaximum != usual.options.entriesPerMessageMaximum {
      fields.append("entries=\(options.entriesPerMessageMaximum)")
    }
    return fields
  }

  private static func feature(_ name: String) throws(WhiteboardError) -> ModelFeature {
    if let feature = ModelFeature(rawValue: name) { return feature }
    let known = ModelFeature.allCases.map(\.rawValue).joined(separator: ", ")
    throw WhiteboardError("Unknown feature \(WhiteboardError.quote(name)). Valid features: \(known).")
  }
}

/// A specification of FizzBee's tutorial.
struct TutorialSetup: Equatable, Sendable {
  let specification: TutorialSpecification
  /// How many actions may run at once.
  let concurrency: Int

  /// - Parameter concurrency: nil for the tutorial's own value.
  init(_ specification: TutorialSpecification, concurrency: Int? = nil) {
    self.specification = specification
    self.concurrency = concurrency ?? TutorialBounds(of: specification).concurrentMaximum
  }

  /// The model with as many elections, commands and heartbeats as its states can hold.
  var model: TutorialModel {
    var bounds = TutorialBounds()
    bounds.concurrentMaximum = concurrency
    bounds.electionMaximum = TutorialBounds.electionRange.upperBound
    bounds.submitMaximum = TutorialBounds.submitRange.upperBound
    return TutorialModel(specification, bounds: bounds)
  }
}

extension TutorialSpecification {
  /// The name that `explore --model` takes.
  var modelName: String {
    switch self {
    case .firstElection: "tutorial-first-election"
    case .election: "tutorial-election"
    case .replication: "tutorial-replication"
    }
  }

  var title: String {
    switch self {
    case .firstElection: "FizzBee tutorial: election only"
    case .election: "FizzBee tutorial: election and heartbeats"
    case .replication: "FizzBee tutorial: log replication"
    }
  }
}
