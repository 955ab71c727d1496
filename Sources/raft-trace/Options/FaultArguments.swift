import ArgumentParser
import RaftTraceChecker

/// The probabilities of the faults and requests in a simulation, and the skew of its clocks.
struct FaultArguments: ParsableArguments {
  @Option(help: "Probability that a message is lost.")
  var loss = SimulationOptions().loss

  @Option(help: "Probability that a message is duplicated.")
  var duplication = SimulationOptions().duplication

  @Option(help: "Probability that a message may overtake older ones.")
  var reordering = SimulationOptions().reordering

  @Option(help: "Probability per step that a network partition begins.")
  var partition = SimulationOptions().partition

  @Option(help: "Probability per step that a network partition heals.")
  var healing = SimulationOptions().healing

  @Option(help: "Probability per step of a crash and restart.")
  var restart = SimulationOptions().restart

  @Option(help: "Probability per step of an election timeout. It is ten times higher without a leader.")
  var timeout = SimulationOptions().timeout

  @Option(help: "Probability per step that a client sends a command.")
  var append = SimulationOptions().append

  @Option(help: "Probability per step that a membership change is requested.")
  var membershipChange = SimulationOptions().membershipChange

  @Option(help: "Probability per step that a server takes a snapshot. It rises as the log grows.")
  var snapshot = SimulationOptions().snapshot

  @Option(help: "Probability per step that a client requests a read.")
  var read = SimulationOptions().read

  @Option(help: "Probability per step that a leadership transfer is requested.")
  var transfer = SimulationOptions().transfer

  @Option(help: "Probability per step that a leader steps down, as if it had lost its quorum.")
  var stepDown = SimulationOptions().stepDown

  @Option(help: "Maximum error of a server's clock, in milliseconds. It affects only the timestamps.")
  var clockSkew = SimulationOptions().clockSkewMaximum

  func validate() throws {
    for (name, value) in named where !(0...1).contains(value) {
      throw ValidationError("--\(name) must be a probability between 0 and 1.")
    }
    try require("--clock-skew", clockSkew, in: 0...86_400_000, unit: "milliseconds")
  }

  private var named: [(String, Double)] {
    [
      ("loss", loss), ("duplication", duplication), ("reordering", reordering), ("partition", partition),
      ("healing", healing), ("restart", restart), ("timeout", timeout), ("append", append),
      ("membership-change", membershipChange), ("snapshot", snapshot), ("read", read), ("transfer", transfer),
      ("step-down", stepDown),
    ]
  }

  var options: SimulationOptions {
    var options = SimulationOptions()
    options.loss = loss
    options.duplication = duplication
    options.reordering = reordering
    options.partition = partition
    options.healing = healing
    options.restart = restart
    options.timeout = timeout
    options.append = append
    options.membershipChange = membershipChange
    options.snapshot = snapshot
    options.read = read
    options.transfer = transfer
    options.stepDown = stepDown
    options.clockSkewMaximum = clockSkew
    return options
  }
}
