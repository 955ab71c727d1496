mapping: scylladb
title: ScyllaDB 5.2 to 2026, server log (terms, votes and commits with --logger-log-level raft=trace); each tablet with Raft is a group
tested: publicLogs

# The message begins with the name of the logger. In the journal, a line has no level and no time of its own.
lines:
  - text: "{_:word}  {time:date} [shard {_}] {message}"
  - text: "{_:word} {time:date} [shard {_}] {message}"
  - text: "[shard {_}] {message}"
  - text: " [shard {_}] {message}"

# A shard is a processor core here, not a group.
messages:
  - text: "[shard {_}] {message}"
  - text: "{message}"

servers:
  file: one

dialect:
  durability: onEvidence
  configurationUse: onAppend
  isComplete: false

# Group 0 holds the schema and the topology, and is the default group. The Raft library tags its trace lines with the server's ID in
# group 0, and with "sc-GROUP" in the group of a strongly consistent tablet.
#
# In 2026.1 and 2026.2, tablets use the server's ID too, so their lines look like those of group 0. Trace lines without a group are
# therefore read only while $year is set: from the line with the version until such a tablet starts.
rules:
  - line: "init - Scylla version {$year}.{$minor}.{_} starting ...{_:rest}"
    event: start
    ownerFollows: true
  # The recovery procedure creates a new group 0, whose terms begin again.
  - line: "raft_group0 - Server {server} is starting group 0 with id {cluster}"
  - line: "init - Startup failed: {detail}"
    events:
      - event: troubleReported
        set: {trouble: panic}
      - event: crash
  - line: "init - Signal received; shutting down"
    event: troubleReported
    set: {trouble: stopRequested}
  - line: "init - Scylla version {_:word} shutdown complete."
    event: stop
  - line: "sc_groups_manager - update(): starting raft server for tablet {_:rest}"
    where: {$year: 2026, $minor: "< 3"}
    forget: [year]
  - line: "sc_groups_manager - update(): starting raft server for tablet {_}, group id {group}"
    event: start
  - line: "sc_groups_manager - schedule_raft_group_deletion(): raft server for group id {group} is destroyed"
    event: stop

  # Trace lines of tablets. The line of a won election has no term.
  - line: "raft - fsm[sc-{group}]: starting, current term {currentTerm}, log length {lastLogIndex}, {_:rest}"
    event: observed
  # A request for a pre-vote shows the next term. A candidate has entered its term before it logs its requests.
  - line: "raft - sc-{group} [term: {$next}, index: {message.lastLogIndex}, last log term: {message.lastLogTerm}, prevote] sent vote request to {message.to}"
    event: messageSent
    set: {message.type: PreVoteRequest, message.term: $next, currentTerm: $next-1}
  - line:
      - "raft - sc-{group} [term: {$term}, index: {message.lastLogIndex}, last log term: {message.lastLogTerm}] sent vote request to {message.to}"
      - "raft - sc-{group} [term: {$term}, index: {message.lastLogIndex}, last log term: {message.lastLogTerm}, force] sent vote request to {message.to}"
    events:
      - event: roleChanged
        set: {role: candidate, currentTerm: $term}
      - event: messageSent
        set: {message.type: RequestVoteRequest, message.term: $term, currentTerm: $term}
  - line:
      - "raft - request_vote_reply[sc-{group}] won vote"
      - "raft - become_candidate[sc-{group}] won vote"
    event: roleChanged
    set: {role: leader}
  # A granted vote and a granted pre-vote have the same line, so only the voter's state before it is used.
  - line: "raft - sc-{group} [term: {currentTerm}, index: {lastLogIndex}, last log term: {lastLogTerm}, voted_for: {votedFor:word?}] voted for {_:rest}"
    event: observed
  - line: "raft - sc-{group} [term: {after.currentTerm}, index: {after.lastLogIndex}, log_term: {after.lastLogTerm}, voted_for: {after.votedFor:word?}] rejected vote for {candidate} [current_term: {term}, log_term: {lastLogTerm}, log_index: {lastLogIndex}, is_prevote: false]"
    event: voteRefused
  - line: "raft - sc-{group} [term: {after.currentTerm}, index: {after.lastLogIndex}, log_term: {after.lastLogTerm}, voted_for: {after.votedFor:word?}] rejected vote for {candidate} [current_term: {_:int}, log_term: {lastLogTerm}, log_index: {lastLogIndex}, is_prevote: true]"
    event: preVoteRefused
  # The server has adopted the term of the request before this line.
  - line: "raft - append_entries[sc-{group}] received ct={currentTerm}, {_:rest}"
    event: observed
    set: {role: follower}
  - line:
      - "raft - maybe_commit[sc-{group}]: commit {index}"
      - "raft - advance_commit_idx[sc-{group}]: signal apply_entries: committed: {index}"
    event: committed

  # The same lines in group 0, whose tag begins with a hexadecimal digit.
  - line: "raft - fsm[{_:hex}-{_:word}]: starting, current term {currentTerm}, log length {lastLogIndex}, {_:rest}"
    where: {$year: $year}
    event: observed
  - line: "raft - {_:hex}-{_:word} [term: {$next}, index: {message.lastLogIndex}, last log term: {message.lastLogTerm}, prevote] sent vote request to {message.to}"
    where: {$year: $year}
    event: messageSent
    set: {message.type: PreVoteRequest, message.term: $next, currentTerm: $next-1}
  - line:
      - "raft - {_:hex}-{_:word} [term: {$term}, index: {message.lastLogIndex}, last log term: {message.lastLogTerm}] sent vote request to {message.to}"
      - "raft - {_:hex}-{_:word} [term: {$term}, index: {message.lastLogIndex}, last log term: {message.lastLogTerm}, force] sent vote request to {message.to}"
    where: {$year: $year}
    events:
      - event: roleChanged
        set: {role: candidate, currentTerm: $term}
      - event: messageSent
        set: {message.type: RequestVoteRequest, message.term: $term, currentTerm: $term}
  - line:
      - "raft - request_vote_reply[{_:hex}-{_:word}] won vote"
      - "raft - become_candidate[{_:hex}-{_:word}] won vote"
    where: {$year: $year}
    event: roleChanged
    set: {role: leader}
  - line: "raft - {_:hex}-{_:word} [term: {currentTerm}, index: {lastLogIndex}, last log term: {lastLogTerm}, voted_for: {votedFor:word?}] voted for {_:rest}"
    where: {$year: $year}
    event: observed
  - line: "raft - {_:hex}-{_:word} [term: {after.currentTerm}, index: {after.lastLogIndex}, log_term: {after.lastLogTerm}, voted_for: {after.votedFor:word?}] rejected vote for {candidate} [current_term: {term}, log_term: {lastLogTerm}, log_index: {lastLogIndex}, is_prevote: false]"
    where: {$year: $year}
    event: voteRefused
  - line: "raft - {_:hex}-{_:word} [term: {after.currentTerm}, index: {after.lastLogIndex}, log_term: {after.lastLogTerm}, voted_for: {after.votedFor:word?}] rejected vote for {candidate} [current_term: {_:int}, log_term: {lastLogTerm}, log_index: {lastLogIndex}, is_prevote: true]"
    where: {$year: $year}
    event: preVoteRefused
  - line: "raft - append_entries[{_:hex}-{_:word}] received ct={currentTerm}, {_:rest}"
    where: {$year: $year}
    event: observed
    set: {role: follower}
  - line:
      - "raft - maybe_commit[{_:hex}-{_:word}]: commit {index}"
      - "raft - advance_commit_idx[{_:hex}-{_:word}]: signal apply_entries: committed: {index}"
    where: {$year: $year}
    event: committed

  # Another fiber logs these lines after the change. A leader that lost its role may be a candidate again by then.
  - line: "raft_group0 - gaining leadership"
    event: roleChanged
    set: {role: leader}
    forget: [term]
  - line: "raft_group0 - losing leadership"
    where: {$term: $term}
  - line: "raft_group0 - losing leadership"
    event: roleChanged
    set: {role: follower}

  # Connections and quorums.
  - line:
      - "raft_group_registry - marking Raft server {peer} as dead for raft groups"
      - "raft_rpc - Failed to send {_} to {peer}: {detail}"
    event: troubleReported
    set: {trouble: peerUnreachable}
  - line: "raft_group_registry - group [{_}] raft operation [{_}] timed out, there is no raft quorum, {detail}; {_:rest}"
    event: troubleReported
    set: {trouble: quorumMissing}
  - line: "raft - [{_}] Transferring snapshot to {peer} failed with: {detail}"
    event: troubleReported
    set: {trouble: catchUpFailed}

  # Reports show a server under its address.
  - line: "gossip - InetAddress {peer}/{peer.title} is now {_:rest}"

  # Lines that identify the log, and produce no event.
  - line:
      - "raft_group0 - {_:rest}"
      - "raft_group_registry - {_:rest}"
      - "raft_topology - {_:rest}"
      - "raft - {_:rest}"
