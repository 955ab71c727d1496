mapping: pysyncobj
title: PySyncObj 0.3, application log of status, state changes and applied entries
tested: live

lines:
  - text: "{time:date} {_:word} {_:word} [{life}]: {message}"
  # The interpreter aborts. A traceback does not count, because most concern one request and the process continues.
  - text: "Fatal Python error: {message:line}"

# The wording is too common to be recognized without the process ID.
messages:
  - text: "[{life:int}]: {message}"

# Only a leader's status line names its server.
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
  # The library's own messages about its dumps.
  - line: ["Failed to store full dump", "failed to load full dump"]
    event: troubleReported
    set: {trouble: diskFailed}

  # There is no startup line. A restart shows as a new process ID or, if containers reuse the ID, as the status of a server that
  # has loaded nothing yet, unless the previous line was such a status too.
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
  # log_len counts the entries since the last compaction and is not an index. Values that a restart resets are used only if the
  # process ID is distinctive.
  - line: 'status {{"state": 2, "leader": "{server.alias}", "raft_term": {currentTerm}, "log_len": {_:int}, "last_applied": {lastApplied}, "commit_idx": {commitIndex}, {_:rest}'
    where: {currentTerm: $led}
    needsLife: true
    event: observed
    set: {after.role: leader}
    forget: fresh
  # A deposed leader adopts and persists the new term before it steps down, and a status may be read in between.
  - line: 'status {{"state": 2, "leader": {_:text}, "raft_term": {currentTerm}, "log_len": {_:int}, "last_applied": {lastApplied}, "commit_idx": {commitIndex}, {_:rest}'
    needsLife: true
    event: observed
    forget: fresh
  # Another thread reads the leader and the term separately, so they may not belong together.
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
  # A candidate's line shows its previous term.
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

  # A known line without an event, which identifies the log.
  - line: 'status {{"state": {_:rest}'
    forget: fresh
