import TraceCore
import TraceEvidence

extension ReportedProblem: FlatFact {
  var flat: Finding {
    Finding(
      kind: .troubled, others: peers, index: index, count: reports, total: total, trouble: trouble,
      longest: longest, detail: detail)
  }
}

extension ServerPanic: FlatFact {
  var flat: Finding {
    Finding(
      kind: .panicked, index: missing?.upperBound, earlierIndex: missing?.lowerBound.previous,
      count: missingCount, reason: wereMissingAtStart ? .lostBeforeStart : nil, detail: detail)
  }
}

extension ServerRestart: FlatFact {
  var flat: Finding {
    Finding(
      kind: .restarted, term: term, earlierTerm: earlierTerm, index: lastIndex,
      reason: earlierEnd.map { $0 == .shutdown ? .stopped : $0 == .fatalError ? .panicked : .died },
      duration: timeToRejoin)
  }
}

extension TermLoss: FlatFact {
  var flat: Finding {
    Finding(kind: .termWentBack, term: after, earlierTerm: before)
  }
}

extension LogLoss: FlatFact {
  var flat: Finding {
    Finding(kind: .logWentBack, index: after, earlierIndex: before)
  }
}

extension ConfigurationUse: FlatFact {
  var flat: Finding {
    Finding(kind: .configuration, term: term, index: index, configuration: configuration)
  }
}

extension Outsider: FlatFact {
  var flat: Finding {
    Finding(kind: .outsideConfiguration)
  }
}

extension LoopbackAddress: FlatFact {
  var flat: Finding {
    Finding(kind: .loopbackName, total: voters, detail: address)
  }
}

extension ClockOffset: FlatFact {
  var flat: Finding {
    Finding(
      kind: .clockOffset, others: [reference],
      duration: DurationBounds(
        lower: .known(bounds.lowerBound), upper: .known(bounds.upperBound), clock: reference))
  }
}
