mapping: pysyncobj
title: PySyncObj 0.3, application log of status, state changes and applied entries

lines:
  - text: "{time:date} {_:word} {_:word} [{life}]: {message}"
  # The end of the interpreter. A traceback is none: most are of one request, and the process goes on.
  - text: "Fatal Python error: {message:line}"

# The wording is too common to be recognized without the process ID.
messages:
  - text: "[{life:int}]: {message}"

# No line names its server but a leader's status.
servers:
  file: one

dialect:
  durability: onEvidence
  configurationUse: onAppend
  isComplete: false

tables:
  states: {"0": follower, "1": candidate}

rules:
  - line: "Fatal Python error: {_}"
    event: troubleReported
    set: {trouble: panic}
  # The library's own words on its dumps.
  - line: ["Failed to store full dump", "failed to load full dump"]
    event: troubleReported
    set: {trouble: diskFailed}

  # A new process prints no line of its own. Its number tells it, and where that is one that containers give to all, the status
  # of one that has read nothing yet, unless the line before was such a status too.
  - line: 'status {{"state": 0, "leader": null, "raft_term": {_:int}, "log_len": {_:int}, "last_applied": {=fresh}, "commit_idx": {_:int}, {_:rest}'
    where: {$fresh: 1}
  - line: 'status {{"state": 0, "leader": null, "raft_term": {currentTerm}, "log_len": 1, "last_applied": {$fresh}, "commit_idx": {_:int}, {_:rest}'
    where: {$fresh: 1, currentTerm: 0}
    event: start
  - line: 'status {{"state": 0, "leader": null, "raft_term": {_:int}, "log_len": {_:int}, "last_applied": {$fresh}, "commit_idx": {_:int}, {_:rest}'
    where: {$fresh: 1}
    event: start
  - line: "state changed from {_:word} to LEADER in term {$led}"
    event: roleChanged
    set: {currentTerm: $led, role: leader}
    forget: fresh
  # The number of entries is that since the last compaction, no index. Where the number of the process tells nothing, neither
  # does the status of what a restart takes back.
  - line: 'status {{"state": 2, "leader": "{server.alias}", "raft_term": {currentTerm}, "log_len": {_:int}, "last_applied": {lastApplied}, "commit_idx": {commitIndex}, {_:rest}'
    where: {currentTerm: $led}
    needsLife: true
    event: observed
    set: {after.role: leader}
    forget: fresh
  # A leader that is deposed takes the new term, stores it, and only then steps down: a status may be read in between.
  - line: 'status {{"state": 2, "leader": {_:text}, "raft_term": {currentTerm}, "log_len": {_:int}, "last_applied": {lastApplied}, "commit_idx": {commitIndex}, {_:rest}'
    needsLife: true
    event: observed
    forget: fresh
  # Another thread reads leader and term, one after the other: they need not belong together.
  - line: 'status {{"state": 0, "leader": "{peer:text}", "raft_term": {currentTerm}, "log_len": {_:int}, "last_applied": {lastApplied}, "commit_idx": {commitIndex}, {_:rest}'
    needsLife: true
    event: troubleReported
    set: {trouble: leaderAssumed, after.role: follower}
    forget: fresh
  - line:
      - 'status {{"state": {after.role:states}, "leader": "{_:text}", "raft_term": {currentTerm}, "log_len": {_:int}, "last_applied": {lastApplied}, "commit_idx": {commitIndex}, {_:rest}'
      - 'status {{"state": {after.role:states}, "leader": null, "raft_term": {currentTerm}, "log_len": {_:int}, "last_applied": {lastApplied}, "commit_idx": {commitIndex}, {_:rest}'
    needsLife: true
    event: observed
    forget: fresh
  - line: 'status {{"state": 2, "leader": "{server.alias}", {_:rest}'
    event: observed
    set: {after.role: leader}
    forget: fresh
  - line: "state changed from {_:word} to FOLLOWER in term {currentTerm}"
    event: roleChanged
    set: {role: follower}
    # The callback reports every change of state. Another thread may log a leader's status before it, so wins are not declared.
    alwaysLogs: [becomeCandidate]
    forget: fresh
  # A candidate's line has the term before its own.
  - line: "state changed from {_:word} to CANDIDATE in term {before.currentTerm}"
    event: campaignStarted
    alwaysLogs: [becomeCandidate]
    forget: fresh
  - line: "applied put #{_:int} {payload:text} at index {index}"
    event: applied
    forget: fresh
  - line: "truncating already-applied log entries from index {index} (last applied: {before.lastApplied}){_:rest}"
    event: logTruncated
    forget: fresh

  # Known, and no event: it tells that a log is of such a program.
  - line: 'status {{"state": {_:rest}'
    forget: fresh
