import RaftModel
import TraceFormat
import TraceRendering

/// Writes the models and scenarios that the page offers; `Catalogue` in `api.js` describes it.
struct CatalogueJSON {
  let opening: Opening

  var bytes: [UInt8] {
    var json = JSONWriter()
    json.object { json in
      json.member("opening", opening.address.text)
      json.member("notice", orNull: opening.notice)
      json.member("serverMaximum", ServerSet.capacity)
      json.member("concurrentMaximum", TutorialBounds.concurrentRange.upperBound)
      json.objects("features", ModelFeature.allCases) { json, feature in
        json.member("name", feature.rawValue)
        json.member("text", Self.text(of: feature))
      }
      json.objects("mutants", MutationCatalogue.all) { json, type in
        json.member("rule", type.description.rule)
        json.member("reference", type.description.reference)
        Self.write(.raft(RaftSetup(mutation: type)), to: &json)
      }
      json.objects("tutorials", TutorialSpecification.allCases) { json, specification in
        json.member("title", specification.title)
        Self.write(.tutorial(TutorialSetup(specification)), to: &json)
      }
      json.objects("scenarios", GuidedScenario.all) { json, scenario in
        json.member("name", scenario.name)
        json.member("title", scenario.title)
      }
    }
    return json.bytes
  }

  /// Writes the members of `Setup` in `api.js`.
  static func write(_ setup: ModelSetup, to json: inout JSONWriter) {
    switch setup {
    case .raft(let setup):
      json.member("model", "raft")
      json.member("mutation", setup.mutation ?? "")
      json.member("servers", setup.serverCount)
      json.member("members", setup.memberCount)
      json.member("features", setup.options.featureNames)
    case .tutorial(let setup):
      json.member("model", setup.specification.modelName)
      json.member("concurrent", setup.concurrency)
    }
  }

  private static func text(of feature: ModelFeature) -> String {
    switch feature {
    case .preVote: "Pre-vote"
    case .checkQuorum: "Leaders may step down"
    case .transfer: "Leadership transfer"
    case .snapshots: "Snapshots"
    case .reads: "Read-only requests"
    case .learners: "Learners"
    case .oneServer: "Single-server changes"
    case .joint: "Joint consensus"
    case .noOperation: "No-op entry after an election"
    case .pipelining: "Pipelining"
    case .separateApply: "Apply as a separate step"
    }
  }
}
