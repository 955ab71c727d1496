/// The words that reports and the manual add to those of the Raft paper.
///
/// A word of the glossary has the glossary's sentence. `ReportExplanations` has “deviation” and “guess”.
enum TermExplanations {
  static var all: [Explanation] { glossary + others }

  private static let glossary = [
    Explanation(
      name: "cause", sentence: "the wrong step that led to damage, or the named reason for an incident",
      paragraphs: [
        "In a report on a violation, > marks the cause: the first wrong step on which the damage depends.",
        "In a report on a cluster, the cause is an error such as a full disk. raft-trace explain causes lists those.",
      ], source: ManualPage.verdicts),
    Explanation(
      name: "claim", sentence: "a statement about a cluster that is observed, inferred or guessed",
      paragraphs: [
        "A guess needs an assumption, and says “probably”. No verdict depends on a claim. check --why shows how each follows from the lines. JSON has them under claims, and each object lists its uncertain keys under guessed.",
        "Claims cover the last 1,000 leaders, and the last 1,000 processes of each server. With more than 64 groups, they cover only each cluster's main group.",
      ], source: ManualPage.diagnosis),
    Explanation(
      name: "damage",
      sentence: "a violation that harms the cluster, such as two leaders or a lost committed entry",
      paragraphs: [
        "Damage is two leaders in one term, different committed entries or states, a lost committed entry, or a wrong result for a client.",
        "Any other violation could lead to damage, and gives VIOLATES too, because most runs end before a bug does damage. --allow accepts such a violation, but never damage.",
      ], source: ManualPage.verdicts),
    Explanation(
      name: "dialect", sentence: "what raft-trace may assume about an input, such as that it is complete",
      paragraphs: [
        "An input gets its dialect from its header, its mapping or its format. --dialect overrides it, and raft-trace dialect lists the parameters."
      ], source: ManualPage.assumptions),
    Explanation(
      name: "excerpt", sentence: "a trace from which minimize has removed steps",
      paragraphs: [
        "It keeps the wrong step, the first damage and their evidence. A line marked ~ gives a server's state after removed steps. check recognizes an excerpt, and tolerates its omissions."
      ], source: "Documentation/Minimizing.md"),
    Explanation(
      name: "gap", sentence: "a place where lines are missing or unreadable",
      paragraphs: [
        "A gap may hide a restart, so each server's state is unknown until a line shows it again. Quorums are checked only for elections that begin after the gap, and for entries created after it.",
        "The gap may hide a membership change, so too few votes or acknowledgements give only INCONCLUSIVE until a line shows the configuration again. Clients' reads after the gap are not checked.",
      ], source: "Documentation/TraceFormat.md"),
    Explanation(
      name: "group", sentence: "one Raft cluster; a process can take part in many",
      paragraphs: [
        "Each group is checked separately. So is each run of a test in one file, and each lifetime of a cluster."
      ], source: ManualPage.inputs),
    Explanation(
      name: "habit", sentence: "something that a program always does, which changes what its lines prove",
      paragraphs: [
        "Some safe programs print states that look wrong. check tests the whole run for each habit below, and cites the line that rules it out. A step that only such a habit would explain then gives INCONCLUSIVE, and VIOLATES with --every-step. While the habit is possible, the step gets only a remark.",
        "A safe program may keep its leader in the vote's field. This is ruled out if a server hears from the leader of its term and never shows it as its vote, and none shows it only after storing its entry.",
        "A safe program may show a vote after its term has ended. This is ruled out if a follower enters a term without a vote, and no repeated vote names a server that does not campaign.",
        "A safe program may call a server that asks for pre-votes a candidate. A state whose candidate has not raised its term is read that way.",
        "A safe program may restart without a mark. This is ruled out if any start is marked.",
        "A safe program may restart without a sign. This is ruled out if a restart resets the commit index to 0, so a step that keeps it is no restart.",
        "A safe program may compact its log without printing an index. This is ruled out if no leader's log is shorter than its commit index, and each such follower regains its entries, or keeps its log or its sentinel to the end.",
        "A safe program may lose an unsent term, vote or entry in a restart. This is ruled out if every restart loses it, at least twice; or the server had committed the entry, or votes again in that term.",
        "A safe program may print late. This is ruled out if no vote precedes its candidacy and no copy its entry. Elections or commits that precede their support at several places are then suspected.",
        "A term that falls while the commit index stays is no restart. If no leader's record shows a commit by itself, a follower that shows it first is not blamed.",
        "These get only a remark: a step that one late print explains, a vote that is cleared and not given again, and a small quorum beside a server that takes no part in the first elections.",
        "A mapping declares other habits under its key habits, such as that a program logs each shutdown.",
      ], source: ManualPage.assumptions),
    Explanation(
      name: "incident", sentence: "an effect on a cluster, such as a lost quorum, with its cause",
      paragraphs: [
        "check prints the worst incident, ongoing ones first, and --details prints all of them. No verdict depends on an incident.",
        "While data is at risk, a backup replaces the repairs of other faults. That also holds if a server restarted without its state, and either has not rejoined, or rejoined while another server was absent that is still absent.",
      ], source: ManualPage.diagnosis),
    Explanation(
      name: "lifetime", sentence: "the period in which a cluster's terms and indices continue",
      paragraphs: [
        "A restore, a forced recovery or a wipe of all servers begins a new lifetime. Each is checked as its own group. In server logs, a lost disk is a violation only once a line shows a member that kept its state. In native events and printed states, a member counts as such a survivor unless it restarts empty.",
        "If the order of a wiped or recovered cluster's lines is in doubt, as in pieces that were joined out of order or after a clock was set back, the verdict can be INCONCLUSIVE. Pass each server's log whole and in order.",
        "Overlapping logs in which no server loses its state are assumed to be of one lifetime. A wipe after which the same server wins the same terms may stay INCONCLUSIVE.",
        "raft-trace reads at most 16,384 events ahead to decide whether a new lifetime began. If the report says that the logs may hold two lifetimes, check both parts separately.",
        "To find a recovery that was forced on a working cluster (ForcedBesideQuorum), check needs the forced member's log and one of three signs. A member exits as removed while it has another leader, or a majority exits that had a leader since its start. Or the forced member hears from the earlier leader. Or, by their timestamps, such members were stopped only after the new cluster had a leader; the report then says “probably”. Members that were dead, or that start later and find no leader, raise no alarm.",
      ], source: ManualPage.diagnosis),
    Explanation(
      name: "mapping",
      sentence: "a YAML file that turns log lines or a specification's variables into events",
      paragraphs: [
        "raft-trace formats lists the built-in mappings. formats --draft writes a first one for your log, and --mapping reads it."
      ], source: "Documentation/Mappings.md"),
    Explanation(
      name: "mutant", sentence: "the model of Raft with one deliberate bug",
      paragraphs: [
        "--mutation selects one in simulate, explore and hunt, and --mutation list lists them."
      ], source: ManualPage.model),
    Explanation(
      name: "property", sentence: "a safety guarantee about the whole run, such as one leader per term",
      paragraphs: [
        "A property is violated, held or not observable. raft-trace explain without a name lists all properties."
      ], source: ManualPage.verdicts),
    Explanation(
      name: "replay", sentence: "the check of each event against Raft's rules",
      paragraphs: [
        "It often finds a bug before any property fails. raft-trace explain Conformance describes it, and lists its rules.",
        "--layer conformance runs only the replay, and --layer facts only the properties.",
      ], source: ManualPage.verdicts),
    Explanation(
      name: "rule", sentence: "a condition that Raft puts on one step",
      paragraphs: [
        "A step that breaks a rule is a violation, or a deviation if it is not proven unsafe. raft-trace explain Conformance lists the rules."
      ], source: ManualPage.verdicts),
    Explanation(
      name: "stall", sentence: "a step that is due when a run ends, and does not happen",
      paragraphs: [
        "check names the first of five steps that is due: elect, copy, commit, learn and apply. The first line then says “CONFORMS – safe, but …”, and --fail-on step fails.",
        "A server is stuck if it takes 10 more steps without the one that is due, over 0.5 s if the lines have timestamps. A line with its state is a step, even if nothing has changed. Without timestamps, 30 other events count as much. With timestamps, a state machine is stuck after 1 s.",
        "If no term rises while a quorum runs without a leader, a follower is stuck after 6 s, or after three times the steps that an earlier election took to begin, and at least 30; without such an election, after 900. A quorum is also stuck once each has restarted 10 times. A server that asks for pre-votes may be cut off.",
        "A program may also print at each tick of its timer. A server must then take three times the steps that preceded the first election.",
        "If the trace shows replies, they must keep reaching the leader. Without messages, a follower whose replies are lost looks stuck.",
        "A leader whose nextIndex is still falling makes progress. A printed nextIndex or matchIndex also narrows the hint.",
        "If the test failed, the first step that is due is named as the probable cause after one further step, or at once if the tester speaks of waiting or gives no reason.",
        "A trace that shows every message is treated as a test, whose partitions and crashes are deliberate. Apart from failed tests and suspected violations, the report then names only the steps that did not happen, beginning with those still missing at the end. Most of these findings need timestamps.",
      ], source: ManualPage.verdicts),
    Explanation(
      name: "trace", sentence: "the events of one run, from one or several files",
      paragraphs: [
        "All files, folders and archives on a command line form one trace, unless you pass --each."
      ], source: ManualPage.inputs),
    Explanation(
      name: "turning point",
      sentence: "a step that a diagram draws, such as a fault, an election or a repair",
      paragraphs: [
        "For a violation, the turning points are the steps that the report lists. A correct run has up to six."
      ], source: ManualPage.diagrams),
    Explanation(
      name: "violation", sentence: "a proof that every run consistent with the trace breaks Raft",
      paragraphs: [
        "The report cites the lines that prove it, and states each assumption that you did not declare. check then exits with status 1."
      ], source: ManualPage.verdicts),
    Explanation(
      name: "warning", sentence: "a named problem that is not a proven violation",
      paragraphs: [
        "raft-trace explain warnings lists them. The first screen omits a warning that an incident explains. The absence of a warning proves nothing: a log without AppendEntries cannot show a stuck follower."
      ], source: ManualPage.diagnosis),
    Explanation(
      name: "wrong step", sentence: "a step that breaks a rule of Raft",
      paragraphs: [
        "A report marks it with >. It is a violation, or a deviation if it is not proven unsafe. If a missing line could excuse it, the report says “probably” or “possibly”."
      ], source: ManualPage.verdicts),
  ]

  private static let others = [
    Explanation(
      name: "condition", sentence: "what keeps a server from taking part in a cluster",
      paragraphs: ["Diagrams and the viewer show a server's role, unless the diagnosis finds one of these."],
      items: [
        "down: no process runs, or the server is sealed",
        "paused: it reported afterwards that it had stalled",
        "unreachable: its peers cannot reach it",
        "cut off: it cannot reach a majority",
        "failing: it runs, but logs errors that keep it from taking part",
        "silent: it led, and its followers stopped hearing it",
        "removed: it is no longer a member",
      ], source: ManualPage.diagrams),
    Explanation(
      name: "failed start",
      sentence: "a run of a server's process that ends in an error before it takes part",
      paragraphs: [
        "A process is ready once it logs a line such as “Server is ready”, a leader or a campaign. It failed to start if it logs a fatal error within 6 seconds of the start, or within 20 if it was never ready. A fatal error or a rejected setting after the previous process ended counts too, even without a start line or a time. A start without an end before it follows a crash or a kill.",
        "Failed starts in a row with one cause are one downtime, which includes the stop or the same failure just before them. In JSON, their end has failedToStart. While a further start is not ready yet, the server is probably still down. The errors of an earlier attempt do not affect the present state.",
        "A message without a level or a time counts after a stop if it has a word such as error or denied, and is repeated or ends the log. A process that logs nothing, or only other words, leaves no sign of its start. Give its journal, in which systemd logs the exit. Failed starts are counted only in a log that names its server or has a fatal line that its mapping reads, and that was not reduced to its errors.",
      ], source: ManualPage.diagnosis),
    Explanation(
      name: "incarnation", sentence: "a server's process, from one start to the next",
      paragraphs: [
        "diff counts a server's incarnations from 1, and names the one in which two traces differ."
      ],
      source: ManualPage.diagrams),
    Explanation(
      name: "paste", sentence: "a few lines that were cut from a log",
      paragraphs: [
        "An input of at most 60 lines usually counts as a paste, unless it shows every voter from its start. The report explains each error, but does not call the cluster healthy, infer a crash or say how long ago something happened. An error without a known cause, or about a client, is quoted and sets no state. It ends with the command that saves the whole logs."
      ], source: ManualPage.diagnosis),
    Explanation(
      name: "phase",
      sentence: "a period in which the leader, the members and the servers' conditions stay the same",
      paragraphs: [
        "The first screen gives the state of the last phase, the timeline draws them all, and JSON lists them under phases."
      ], source: ManualPage.diagnosis),
    Explanation(
      name: "stamp",
      sentence: "the name raft-trace and a checksum in an output, which allow a command to replace it",
      paragraphs: [
        "A file is replaced without --force only if its stamp has the checksum of its content. So an output that you edited is protected, and so is a document that contains one. Other line endings are no edit.",
        "What convert and simulate write to standard output or a pipe has no checksum.",
        "An empty file needs --force only if it is named like a log or lies below an input folder.",
        "PNG: the text chunk Software, directly after the header.",
        "PDF: a comment before the last startxref.",
        "SVG, HTML, DOT: a comment at the end of the first line.",
        "Mermaid, Markdown: a comment on the diagram's last line.",
        "native, ShiViz, Perfetto, tlc-json: producer.",
        "ITF: description in #meta.",
        "logs and tlc of minimize: a remark on the last line.",
      ], source: ManualPage.commands),
  ]
}
