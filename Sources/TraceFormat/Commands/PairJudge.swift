/// Decides what two prints of one entry prove, given the habits of the run.
///
/// It judges the texts as a whole, and asks `DifferenceJudge` about each value. The gravest finding counts. Only `.otherCommand` leads to
/// a violation, so a case that the run does not settle must be a `.doubt`.
struct PairJudge {
  typealias Finding = PrintingHabits.Finding

  let pair: PrintingHabits.Pair
  let habits: PrintingHabits

  private var comparison: CommandComparison { pair.comparison }

  var finding: Finding {
    if mayBeHashed { return habits.digests.entryCount > 1 ? .printing : .doubt }
    let onlyAddsValues = comparison.differences.allSatisfy(\.lacksValue)
    // An agreement on `noop` does not show how longer commands are printed:
    //
    //     leader:    'noop'  'x=1'
    //     follower:  'noop'  'c1:7:x=1'
    if let edit = comparison.edit, onlyAddsValues, !isVerbatimElsewhere(edit.field) {
      return finding(for: edit)
    }
    let ofText = comparison.edit.map(finding(for:)) ?? .sameCommand
    let ofElision: Finding = comparison.isElided ? .printing : .sameCommand
    return max(findingOfValues, ofText, ofElision)
  }

  /// Whether one print may be the hash of the other, and these writers never both print such a command legibly.
  ///
  ///     leader:    'set x 1'       'set x 2'
  ///     follower:  '9f86d081884c'  '60303ae22b99'
  private var mayBeHashed: Bool {
    guard let shape = comparison.digestedShape else { return false }
    return habits.legibleShapes.count(of: shape, in: pair) == 0
  }

  /// Whether these writers print a field of another entry with one text.
  private func isVerbatimElsewhere(_ field: TextEdit.Field) -> Bool {
    habits.verbatimFields.count(of: field, in: pair) > 0
  }

  private func finding(for edit: TextEdit) -> Finding {
    let recurs = (habits.edits[edit.field]?.entryCount).isKnownAbove(1)
    let mayBeHabit = recurs && !edit.swapsSigns
    guard isVerbatimElsewhere(edit.field) else { return mayBeHabit ? .printing : .doubt }
    // One kind of command may change its form while the others do not:
    //
    //     leader:    'get x'  'set x 1'     'set y 2'
    //     follower:  'get x'  'set x 1 c7'  'set y 2 c7'
    return mayBeHabit ? .doubt : .otherCommand
  }

  private var findingOfValues: Finding {
    let findings = comparison.differences.map { DifferenceJudge($0, in: pair, habits).finding }
    let notationsMostlyDiffer = habits.outlineLeads[comparison.outlines].isKnownAbove(1)
    let hasHabit = findings.contains(.printing) || notationsMostlyDiffer
    let weighed = zip(comparison.differences, findings).map { difference, finding in
      // Beside a known change of form, a value without a certain partner raises no doubt of its own.
      let isExcused = hasHabit && finding == .doubt && !difference.isAligned
      return isExcused ? Finding.printing : finding
    }
    return weighed.max() ?? .sameCommand
  }
}
