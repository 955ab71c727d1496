import TraceCore
import TraceEvidence

extension MissingLog: FlatFact {
  var flat: Finding {
    Finding(kind: .noLogOf, others: candidates)
  }
}

extension FileWithoutEvents: FlatFact {
  var flat: Finding {
    Finding(kind: .fileWithoutEvents, file: file)
  }
}

extension UnattributedLines: FlatFact {
  var flat: Finding {
    Finding(kind: .linesWithoutServer, count: count, file: file)
  }
}

extension SplitLog: FlatFact {
  var flat: Finding {
    Finding(kind: .severalFiles, count: files)
  }
}

extension BackwardTimestamps: FlatFact {
  var flat: Finding {
    Finding(
      kind: .timeWentBack, count: count, duration: DurationBounds(upper: .known(largestStep), clock: server))
  }
}

extension CoarseTimestamps: FlatFact {
  var flat: Finding {
    Finding(kind: hasSeconds ? .wholeSeconds : .withoutTimes)
  }
}

extension IgnoredEvents: FlatFact {
  var flat: Finding {
    Finding(kind: .leftOut, count: count)
  }
}
