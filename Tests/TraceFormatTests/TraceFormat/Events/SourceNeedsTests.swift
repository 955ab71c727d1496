import Testing
import TraceFormat

@Suite("A dialect answers each need")
struct SourceNeedsTests {
  @Test func `Completeness is granted, suggested, open or denied`() {
    var complete = SourceDialect()
    complete.isComplete = true
    var printed = SourceDialect()
    printed.defaults = .ofPrints
    var filtered = printed
    filtered.coverage = .partial
    let answers = [complete, .undeclared, printed, filtered, SourceDialect()].map { $0.needs[.everyChange] }
    #expect(answers == [.granted, .suggested, .open, .denied, .denied])
  }

  @Test func `Two sources have the weaker answer`() {
    var needs = SourceNeeds.unlimited
    needs.limit(to: SourceDialect.undeclared.needs)
    #expect(needs == SourceDialect.undeclared.needs)
    needs.limit(to: SourceNeeds(.ofPrints))
    #expect(needs[.wording] == .granted && needs[.ownOrder] == .open && needs[.delivery] == .open)
    needs.limit(to: SourceDialect().needs)
    #expect(needs[[.wording, .everyStep]] == .denied)
  }

  @Test func `A program's own trace keeps its habits if it reuses identities`() {
    var own = SourceDialect.undeclared
    own.reusesIdentities = true
    var log = SourceDialect()
    log.reusesIdentities = true
    #expect(own.needs.denies(.oneCluster) && log.needs.denies(.oneCluster))
    #expect(own.needs[.plainValues] == .open && log.needs[.plainValues] == .granted)
  }
}
