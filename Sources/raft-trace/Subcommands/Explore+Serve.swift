import ArgumentParser
import ExplorerServer
import RaftTraceChecker
import TraceFormat

/// The whiteboard, on which a person takes the model's steps in a browser.
extension Explore {
  /// Rejects the options that only an exhaustive search uses.
  func validateServe() throws {
    guard whiteboard.serve else { return }
    let tutorialLimits = [tutorial.elections, tutorial.submits, tutorial.heartbeatRounds]
    if bounds.boundsStates || !bounds.limits.isEmpty || tutorial.noCrashes
      || tutorialLimits.contains(where: { $0 != nil })
    {
      throw ValidationError(
        "--serve takes no bounds except --concurrent, because you choose each step yourself.")
    }
    let reports = !only.isEmpty || keepGoing || details || counterexample != nil || graph != nil
    if reports || noSymmetry || jobs != nil || progress || tutorial.countAsFizzbee {
      throw ValidationError(
        "--serve cannot be combined with the options of a search or its output, such as --only, -o or --graph."
      )
    }
    let choosesModel = arguments.servers != nil || arguments.members != nil || arguments.features != nil
    if whiteboard.trace != nil, choosesModel || model != .raft {
      throw ValidationError("--trace takes the model from the trace. Only --mutation can be given with it.")
    }
  }

  /// Serves the page until Ctrl-C.
  func serve() throws {
    let opening = try whiteboard.trace.map(importTrace) ?? Opening(BoardAddress(modelFields))
    let server: WhiteboardServer
    do {
      server = try WhiteboardServer(port: UInt16(whiteboard.port ?? 0), opening: opening)
    } catch {
      throw Console.fail("\(error). Choose another port with --port, or omit it.", .cannotWrite)
    }
    Interruption.begin()
    defer { server.stop() }
    try Console.write("The whiteboard is at \(server.url)\n")
    if let notice = opening.notice { Console.say(notice) }
    if !whiteboard.noOpen, let problem = Browser.open(url: server.url) {
      Console.say("Open the URL in a browser; \(problem).")
    }
    Console.say("Press Ctrl-C to stop.")
    while !Interruption.isWanted {
      if server.wait(milliseconds: 100) {
        throw Console.fail("the server cannot accept connections any more", .internalError)
      }
    }
  }

  private var modelFields: FormFields {
    FormFields([
      "model": model.rawValue, "mutation": arguments.mutation, "features": arguments.features,
      "servers": arguments.servers.map { String($0) }, "members": arguments.members.map { String($0) },
      "concurrent": tutorial.concurrent.map { String($0) },
    ])
  }

  private func importTrace(_ path: String) throws -> Opening {
    let symbols = TraceSymbols()
    var source = try CommandInput([path], options: ReadingOptions(), mappings: []).open(symbols: symbols)
    let trace = RecordedTrace.read(&source).whole
    Console.say(errorsOf: source, continued: true)
    guard source.wasReadToEnd else { throw ExitStatus.malformedInput.code }
    let name = ReadingError.escape(path)
    var opening: Opening
    do {
      opening = try Opening(from: trace, symbols: symbols, name: name, mutation: arguments.mutation)
    } catch {
      throw Console.fail(
        """
        \(name): the model cannot rerun this trace: \(error).
        --trace takes runs of the model, such as the output of explore, hunt and simulate, and what minimize makes of them. \
        'raft-trace view' steps through any trace.
        """, .malformedInput)
    }
    do {
      if let step = whiteboard.step { try opening.address.move(to: step) }
    } catch {
      throw Console.fail("--step: \(error)", .usage)
    }
    return opening
  }
}
