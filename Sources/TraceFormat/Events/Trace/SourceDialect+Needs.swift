/// Says what the parameters of a dialect mean to the checker.
extension SourceDialect {
  /// The defaults of the source's format, with what its parameters declare.
  package var needs: SourceNeeds {
    var needs = SourceNeeds(isGuess ? .ofPrints : defaults)
    if isGuess { needs[.wording] = .open }
    addCompleteness(to: &needs)
    if showsMessages { needs[.plainValues] = .granted }
    if namesProcesses { needs[.oneProcess] = .granted }
    guard mixesClusters || reusesIdentities else { return needs }

    // Operators set up, replace and restore servers, whose logs are not written to be checked.
    needs[[.oneCluster, .fixedVoters, .regularLines]] = .denied
    // The mapping of such a log knows its system. A trace that a program writes itself declares or leaves open that it is complete.
    if needs.denies(.everyChange) { needs[[.plainValues, .wholeSteps, .firstIndex]] = .granted }
    return needs
  }

  /// Whether summaries stand for the appends that were removed, so that their absence is no habit of the program.
  package var summarizesAppends: Bool { isExcerpt && !showsMessages && needs.suggests(.everyChange) }

  private func addCompleteness(to needs: inout SourceNeeds) {
    // A format that has a line for each kind of step also has a way to say that none is missing.
    let hasDeniedIt = needs.suggests(.regularLines) && !leavesCompletenessOpen
    if isComplete {
      needs[[.everyChange, .everyStep]] = .granted
    } else if hasDeniedIt || coverage == .partial {
      needs[[.everyChange, .everyStep]] = .denied
    } else if leavesCompletenessOpen, !isGuess {
      needs[.everyChange] = .suggested
    }
  }
}
