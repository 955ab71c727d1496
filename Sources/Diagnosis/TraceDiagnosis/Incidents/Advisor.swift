import LoggedErrors
import TraceEvents

/// The advice for the program that wrote some logs.
struct Advisor: Sendable {
  private var program: Program?
  /// That of the mapping, then that of the program.
  private var systems: [SystemAdvice] = []

  init() {}

  /// - Parameter lines: those whose files decide, if the logs are of several programs.
  init(_ files: [FileErrors], citing lines: [SourcePosition] = []) {
    let cited = Set(lines.map(\.file))
    let own = files.filter { $0.first.map { cited.contains($0.position.file) } == true }
    let counts = Dictionary(files.compactMap(\.program).map { ($0, 1) }, uniquingKeysWith: +)
    let shown = own.compactMap(\.program)
    // The logs of a cluster's other servers may show more, such as that its etcd runs in k3s.
    let related = counts.filter { other, _ in
      shown.isEmpty || shown.contains { $0 == other || other.parts.contains($0.name) }
    }
    program = Program.likeliest(of: related)
    systems = (own + files).lazy.compactMap(\.advice).first.asList + (program?.advice ?? [])
  }

  /// The backup with the system's own tool.
  var backup: Backup { Backup(command: systems.lazy.compactMap(\.backup).first, data: data) }

  /// The backup without a tool, for a repair that only names a procedure.
  var generalBackup: Backup { Backup(data: data) }

  private var data: String? { systems.lazy.compactMap(\.data).first }

  /// The advice for a cause, and a plan without steps that says whose it is.
  func advice(for cause: Cause) -> (advice: Advice, plan: Plan) {
    let own = cause.hasOwnAdvice ? nil : systems.lazy.compactMap { $0.entries[cause.name] }.first
    var advice = own ?? cause.advice
    advice.precaution = advice.precaution ?? cause.advice.precaution
    return (advice, Plan(program: own == nil ? nil : program?.name, source: advice.source))
  }

  /// The plan for an incident that endangers the data of the whole cluster.
  ///
  /// It has a destructive step only if that is written to follow the backup with which the plan begins.
  func planToSaveData(in incident: Incident) -> Plan {
    guard let cause = incident.cause else { return Plan() }
    let (advice, emptyPlan) = advice(for: cause)
    var plan = emptyPlan
    plan.begin(with: advice, isOngoing: incident.isOngoing, about: incident.culprits)
    guard incident.isOngoing else { return plan }
    plan.isConditional = incident.isGuess || incident.isEffectGuess
    let steps = advice.repair.prefix {
      !$0.isDestructive || plan.hasPrecaution && $0.conditions == [.dataIsSaved]
    }
    for step in steps { plan.add(step, about: incident.culprits, after: backup) }
    return plan
  }
}
