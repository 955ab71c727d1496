import ArgumentParser
import RaftModel

/// Which cluster to model, shared by the commands that run the model.
struct ModelArguments: ParsableArguments {
  @Option(
    help:
      "Number of servers, from 1 to \(ServerSet.capacity). It includes non-members. (default: 3, or what the mutation needs)"
  )
  var servers: Int?

  @Option(
    help:
      "Number of servers that are voters initially. The others can join later. (default: all, or what the mutation needs)"
  )
  var members: Int?

  @Option(
    help: ArgumentHelp(
      "More features to model, such as pre-vote. Elections and replication are always modeled. Separate the names by commas: \(ModelFeature.allCases.map(\.rawValue).joined(separator: ", ")). (default: what the mutation needs; otherwise snapshots for simulate, and none for other commands)",
      valueName: "names"), completion: .names(ModelFeature.allCases.map(\.rawValue), inLists: true))
  var features: String?

  @Option(
    help: ArgumentHelp(
      "Use a faulty variant of Raft, such as vote-twice. '--mutation list' lists them.",
      valueName: "name"), completion: .names(MutationCatalogue.all.map { $0.name } + ["list"]))
  var mutation: String?

  func validate() throws {
    if mutation == "list" { throw CleanExit.message(Self.mutationList) }
    _ = try mutationType
    try require("--servers", servers, in: 1...ServerSet.capacity)
    if let members, !(1...(try serverCount)).contains(members) {
      throw ValidationError("--members must be between 1 and the number of servers.")
    }
    _ = try rules
  }

  /// Raft with the features, or with a mutation.
  var rules: any RaftRules {
    get throws {
      let options = try features.map { ModelOptions(try Self.features($0)) }
      guard let type = try mutationType else { return Raft(options: options ?? ModelOptions()) }
      var mutant: any Mutation = type.init()
      if let options { mutant.options = options }
      return mutant
    }
  }

  var serverCount: Int {
    get throws { try servers ?? description?.serverCount ?? 3 }
  }

  /// The bounds that expose the mutation; `Bounds.small` if there is no mutation.
  var bounds: Bounds {
    get throws { try description?.bounds ?? .small }
  }

  func model(bounds: Bounds = Bounds()) throws -> RaftModel {
    let mutationsMembers = servers == nil ? try description?.memberCount : nil
    return RaftModel(
      rules: try rules, bounds: bounds, serverCount: try serverCount, memberCount: members ?? mutationsMembers
    )
  }

  /// Whether any of these options was given.
  var isSet: Bool { servers != nil || members != nil || features != nil || mutation != nil }

  /// Describes the model, as in "Raft with pre-vote, 3 servers".
  func words(_ model: RaftModel) throws -> String {
    let features = model.rules.options.featureNames
    let with = features.isEmpty ? "" : " with \(features.joined(separator: ", "))"
    let count = model.initialState.serverCount
    let voters = model.initialState.allServers.filter { !model.initialState[$0].membership.voters.isEmpty }
      .count
    let members = voters == count ? "" : ", \(voters) of them initially voters"
    var mutation = ""
    if let type = try mutationType {
      mutation = ", mutation \(type.name) (breaks the rule: \(type.description.rule))"
    }
    return "Raft\(with), \(count == 1 ? "1 server" : "\(count) servers")\(members)\(mutation)"
  }

  private var description: MutationDescription? {
    get throws { try mutationType?.description }
  }

  private var mutationType: (any Mutation.Type)? {
    get throws {
      guard let mutation else { return nil }
      if let type = MutationCatalogue.named(mutation) { return type }
      throw ValidationError("Unknown mutation '\(mutation)'. '--mutation list' lists the valid names.")
    }
  }

  /// Every mutation with the rule that it breaks.
  private static var mutationList: String {
    let width = MutationCatalogue.all.map { $0.name.count }.max() ?? 0
    return MutationCatalogue.all.map {
      $0.name + String(repeating: " ", count: width + 2 - $0.name.count) + $0.description.rule
    }.joined(separator: "\n")
  }

  private static func features(_ names: String) throws -> [ModelFeature] {
    try names.split(separator: ",").map { name in
      if let feature = ModelFeature(rawValue: String(name)) { return feature }
      let known = ModelFeature.allCases.map(\.rawValue).joined(separator: ", ")
      throw ValidationError("Unknown feature '\(name)'. Valid features: \(known).")
    }
  }
}
