package import RaftTraceChecker
import TraceFormat

extension TLCError {
  /// The cause, and then the remedy.
  package var sentences: String {
    func quoted(_ whole: String) -> String {
      // The signature of an overridden operator precedes its message.
      let output = String(whole.split(separator: "produced the following error:").last ?? "")
      let text = VisibleText.escaped(
        Redaction.quotation(output).split(whereSeparator: \.isWhitespace).joined(separator: " "))
      return "“\(text.prefix(600))\(text.count > 600 ? "…" : "")”"
    }
    let remedy = "Use the specification and the configuration that produced the counterexample."
    let limits =
      "--spec does not support RandomElement, or a TLCGet that asks about the whole search, such as \"diameter\"."
    switch self {
    case .invalidModel(let output) where output.contains("TLCGet(config)"),
      .departs(_, _, let output?) where output.contains("TLCGet(config)"):
      return
        "the specification reads TLCGet(\"config\"), the options of a running search, but --spec only asks TLC for single steps. Replace it with the values of your run, such as [mode |-> \"simulate\", depth |-> 100]."
    case .noJava(let reason):
      return
        "--spec needs Java, which could not be started (\(reason)). Install Java 11 or later, such as Debian's default-jre-headless, or set JAVA_HOME."
    case .noCompiler(let output):
      return
        "this Java cannot run a source file: \(quoted(output)). Install a JDK 11 or later, or set JAVA_HOME to one."
    case .noJar:
      return
        "--spec needs TLC, but no tla2tools.jar was found. Download it from https://github.com/tlaplus/tlaplus/releases, and name it with --tla2tools or TLA2TOOLS, or put it beside the specification."
    case .missingFile(let path, let role):
      let option =
        ["specification": "--spec", "configuration": "--config"][role] ?? "--tla2tools or TLA2TOOLS"
      return "cannot read the \(role) \(VisibleText.name(path)). Name it with \(option)."
    case .incompatibleJar(let path, let output):
      return
        "\(VisibleText.name(path)) does not have the API of TLC that raft-trace uses: \(quoted(output)). Name a tla2tools.jar of 2021 to 2025 with --tla2tools."
    case .missingModule(let name):
      return
        "TLC cannot find the module \(VisibleText.escaped(name)). Put \(VisibleText.escaped(name)).tla beside the specification, its folder into TLA_LIBRARY, or the jar that has it, such as CommunityModules-deps.jar, into CLASSPATH."
    case .invalidModel(let output):
      return
        "TLC cannot evaluate the model: \(quoted(output)). \(output.contains("TLCGet") ? limits : "Correct it until TLC itself runs it.")"
    case .ended(let output):
      return
        "Java ended unexpectedly\(output.isEmpty ? "" : ": " + quoted(output)). If it ran out of memory, raise -Xmx in JAVA_TOOL_OPTIONS."
    case .noFolder(let reason):
      return "cannot write TLC's temporary files (\(reason)). Set TMPDIR to a writable folder."
    case .unsupported(let failure):
      return
        "--spec does not support the counterexample of \(failure). It shortens those of invariants, action properties, assertions, evaluation errors and deadlocks."
    case .noSharedVariable: return "the counterexample has none of the specification's variables. \(remedy)"
    case .departs(let state, let variables, let error):
      let place =
        state == 1
        ? "state 1 is no initial state" : "no action leads from state \(state - 1) to state \(state)"
      let closest =
        variables.isEmpty
        ? ""
        : ", and the closest one differs in \(VisibleText.escaped(Numerals.list(Array(variables.prefix(6)), "and")))"
      let cause = error.map { " TLC could not evaluate an action there: \(quoted($0))." } ?? ""
      return
        "the counterexample is no behavior of this specification: \(place)\(closest).\(cause) \(remedy) If you did, run TLC without an ALIAS that changes values; \(limits)"
    case .gap(let state):
      return "states before state \(state) are missing from the counterexample. Pass TLC's whole output."
    case .excluded(let state):
      return "a constraint of the configuration excludes state \(state) of the counterexample. \(remedy)"
    case .notConfigured(let name?):
      return
        "the configuration does not check \(VisibleText.escaped(name)). Add it as an INVARIANT or a PROPERTY, or name another with --config."
    case .notConfigured(nil):
      return
        "no invariant or action property of the configuration fails in the last state. If the file was cut off, pass TLC's whole output. Otherwise: \(remedy)"
    case .holds(let name, let state):
      return
        "in this specification, \(VisibleText.escaped(name)) holds in state \(state). If the file was cut off, pass TLC's whole output. Otherwise: \(remedy)"
    case .noException(let state):
      return
        "in this specification, TLC's error arises neither in state \(state) nor in an action from it. \(remedy)"
    case .stopped:
      return
        "the search stopped before TLC had followed the counterexample, so nothing was written. Let it run longer (--max-seconds)."
    }
  }
}

extension CheckedBehavior {
  /// The file name of the module with which TLC can shorten the behavior; nil if it cannot.
  package var specificationFile: String? {
    guard checker == "TLC", origin == .printed, ending == .finite, failure?.kind != .temporalProperty,
      !states.contains(where: \.followsGap)
    else { return nil }
    let root = rootModule?.split { $0 == "/" || $0 == "\\" }.last.map(String.init)
    return root ?? (states.lazy.compactMap(\.action?.module).first ?? "MC") + ".tla"
  }

  /// The advice to let TLC shorten the behavior.
  package var specificationHint: String? {
    specificationFile.map {
      "With --spec and your module, such as \(VisibleText.escaped($0)), TLC shortens any counterexample to a real behavior."
    }
  }
}
