mapping: dqlite
title: dqlite (LXD, MicroK8s, k3s) with C-raft 0.15 and later, trace written with LIBRAFT_TRACE=1 or LIBDQLITE_TRACE=1
tested: live

# From C-raft 0.18.1 on, a line has a process ID, date, thread, level and function. Later, the library is part of dqlite.
lines:
  - text: "LIBRAFT   {time:nanoseconds} {_:word} {message}"
  - text: "LIBRAFT  [{_}] {time:date} {_}:{_:int}  {message}"
  - text: "LIBRAFT  [{_}] {time:date} {_}:{_:int} {message}"
  - text: "LIBDQLITE[{_}] {time:date} {_}:{_:int}  {message}"
  - text: "LIBDQLITE[{_}] {time:date} {_}:{_:int} {message}"
  # The Go application's lines, with its address and its own timestamp.
  - text: "{time:date} {_:word}: {_:levels}: {message}"
  # The C library's assertion failures and the Go runtime's panic messages.
  - text: "{_}: Assertion `{message:line}"
  - text: "panic: {message:line}"
  - text: "fatal error: {message:line}"
  # LXD, MicroK8s and k3s.
  - logfmt: msg
    keys: {time: "{time:date}", t: "{time:date}"}
  # Startup errors.
  - text: "{_:text}raft_start(): {message}"
  # The library's example program, and programs based on it, put the source location after the message.
  - text: "{message} ({_:word}.c:{_:int})"

# The wording is too common to be recognized without the source file.
messages:
  - text: "{_:word}.c:{_:int}  {message}"
  - text: "{_:word}.c:{_:int} {message}"

# Most lines name no server, including the first line of a process.
servers:
  file: one

# Role 1 is voter, 0 is standby and 2 is spare.
members:
  - "{voters} address:{_:word} role:1"
  - "{voters} address: {_:word} role: 1"
  - "{learners} address:{_:word} role:0"
  - "{learners} address: {_:word} role: 0"
  - "{learners} address:{_:word} role:2"
  - "{learners} address: {_:word} role: 2"

dialect:
  durability: onEvidence
  configurationUse: onAppend
  isComplete: false
  # A server has a different ID in each cluster.
  mixesClusters: true

tables:
  levels: {DEBUG: true, INFO: true, WARN: true, ERROR: true}
  # State 2 is both candidate and pre-candidate; state 0 is a server that is stopping or has failed.
  roles: {"1": follower, "3": leader, FOLLOWER: follower, LEADER: leader}
  truth: {"0": false, "1": true}

rules:
  - line: ["{_}: Assertion `{detail:text}' failed.", "{_}: Assertion `{_}", "panic: {detail}", "fatal error: {detail}"]
    event: troubleReported
    set: {trouble: panic}
  - line: ["{_:text}raft_start(): {detail}", "io: {detail}"]
    event: troubleReported
    set: {trouble: panic}
  - keys: {err: "{_:text}raft_start(): {detail}"}
    event: troubleReported
    set: {trouble: panic}
  - keys: {error: "{_:text}raft_start(): {detail}"}
    event: troubleReported
    set: {trouble: panic}
  - line:
      - "failed to send append entries to server {peer}: {detail}"
      - "failed to send vote request to server {peer}: {detail}"
    event: troubleReported
    set: {trouble: peerUnreachable}
  - line: "unable to contact majority of cluster -> step {_}"
    event: troubleReported
    set: {trouble: quorumLost}
  # The Go client asks each server for the leader. The server named in these lines is not the one that logs them.
  - line:
      - "attempt {_:int}: server {_:word}: no known leader"
      - "Dqlite: attempt {_:int}: server {_:word}: no known leader"
      - "no known leader address={_:word} attempt={_:int}"
    event: troubleReported
    set: {trouble: leaderUnknown}
  - line:
      - "attempt {_:int}: server {peer:word}: dial: {detail}"
      - "Dqlite: attempt {_:int}: server {peer:word}: dial: {detail}"
      - "server unavailable err={detail:text} address={peer:word} attempt={_:int}"
    event: troubleReported
    set: {trouble: peerUnreachable}

  # The state read from disk. C-raft persists a term before adopting it, so this is also the previous incarnation's last term. A
  # disk in term 0 is new or was wiped.
  - line:
      - "current_term:0 voted_for:{votedFor:word?} start_index:{$first} n_entries:{$count}"
      - "current_term: 0 voted_for: {votedFor:word?} start_index: {$first} n_entries: {$count}"
    event: start
    set: {currentTerm: 0, after.lastLogIndex: $first+$count-1}
    ownerFollows: true
  - line:
      - "current_term:{currentTerm} voted_for:{votedFor:word?} start_index:{$first} n_entries:{$count}"
      - "current_term: {currentTerm} voted_for: {votedFor:word?} start_index: {$first} n_entries: {$count}"
    events:
      - event: observed
      - event: start
        set: {after.lastLogIndex: $first+$count-1}
    ownerFollows: true
  - line: "restore snapshot with last index {snapshotIndex} and last term {_:int}"
    event: observed

  # The only voter of a configuration elects itself. Each LXD node is a cluster of its own until it joins another.
  - line: "=== CONFIG START ==="
    membership: begins
  - line: "id:{members}"
    membership: continues
  - line: ["=== CONFIG END ===", "self elect and convert to leader"]
    membership: ends
    event: configurationInUse

  # Roles and terms. The line is logged before the term is incremented, and no line shows a candidate's new term.
  - line: "old_state:{_:int} new_state:{role:roles}"
    event: roleChanged
    # The trace has every change of state, but the line of a candidate yields no event.
    alwaysLogs: [becomeLeader, becomeFollower]
  - line: "old_state: {_:word} new_state: {role:roles}"
    event: roleChanged
  # The library was closed or has failed, and no longer takes part.
  - line: ["old_state:{_:int} new_state:0", "old_state: {_:word} new_state: UNAVAILABLE"]
    event: stop
  # From 0.18 on. A sole voter becomes leader in its current term.
  - line: "beginning of term {currentTerm}"
    event: observed
    set: {after.role: candidate}
  - line: "become leader for term {currentTerm}"
    event: roleChanged
    set: {role: leader}
  - line: ["convert to candidate and start new election", "start new election"]
    event: campaignStarted
  - line:
      - "remote term {_:int} is higher than {before.currentTerm} -> bump local term"
      - "remote term {_:int} is higher than {before.currentTerm} -> bump local term and step down"
    event: observed
  - line:
      - "old term - current_term:{currentTerm} other_term:{_:int}"
      - "old term - current_term: {currentTerm} other_term: {_:int}"
      - "no pre_vote: current_term:{currentTerm} term:{_:int}"
      - "no pre_vote: current_term: {currentTerm} term: {_:int}"
    event: observed

  # Received messages, with the sender's address. Up to 0.16, "pre_vote" in a response is 1 for yes, 2 for no and 0 for unknown;
  # later, with "version:2", 0 means no. Early versions lack one space.
  - line:
      - "self:{server} from:{message.from}@{message.from.alias} candidate_id:{_:int} disrupt_leader:{message.isLeadershipTransfer:truth} last_log_index:{message.lastLogIndex} last_log_term:{message.lastLogTerm} pre_vote:0 term:{message.term}"
      - "self:{server} from:{message.from}@{message.from.alias} candidate_id:{_:int} disrupt_leader:{message.isLeadershipTransfer:truth} last_log_index:{message.lastLogIndex}last_log_term:{message.lastLogTerm} pre_vote:0 term:{message.term}"
      - "self: {server} from: {message.from}@{message.from.alias} candidate_id: {_:int} disrupt_leader: {message.isLeadershipTransfer:truth} last_log_index: {message.lastLogIndex} last_log_term: {message.lastLogTerm} pre_vote: 0 term: {message.term}"
    event: messageReceived
    set: {message.type: RequestVoteRequest}
  - line:
      - "self:{server} from:{message.from}@{message.from.alias} candidate_id:{_:int} disrupt_leader:{_:int} last_log_index:{message.lastLogIndex} last_log_term:{message.lastLogTerm} pre_vote:1 term:{message.term}"
      - "self:{server} from:{message.from}@{message.from.alias} candidate_id:{_:int} disrupt_leader:{_:int} last_log_index:{message.lastLogIndex}last_log_term:{message.lastLogTerm} pre_vote:1 term:{message.term}"
      - "self: {server} from: {message.from}@{message.from.alias} candidate_id: {_:int} disrupt_leader: {_:int} last_log_index: {message.lastLogIndex} last_log_term: {message.lastLogTerm} pre_vote: 1 term: {message.term}"
    event: messageReceived
    set: {message.type: PreVoteRequest}
  - line:
      - "self:{server} from:{message.from}@{message.from.alias} term:{message.term} vote_granted:{message.voteGranted:truth} pre_vote:2"
      - "self: {server} from: {message.from}@{message.from.alias} term: {message.term} vote_granted: {message.voteGranted:truth} pre_vote: 2"
      - "self:{server} from:{message.from}@{message.from.alias} term:{message.term} vote_granted:{message.voteGranted:truth} pre_vote:0 version:2"
      - "self: {server} from: {message.from}@{message.from.alias} term: {message.term} vote_granted: {message.voteGranted:truth} pre_vote: 0 version: 2"
    event: messageReceived
    set: {message.type: RequestVoteResponse}
  - line:
      - "self:{server} from:{message.from}@{message.from.alias} term:{_:int} vote_granted:{message.voteGranted:truth} pre_vote:1"
      - "self: {server} from: {message.from}@{message.from.alias} term: {_:int} vote_granted: {message.voteGranted:truth} pre_vote: 1"
      - "self:{server} from:{message.from}@{message.from.alias} term:{_:int} vote_granted:{message.voteGranted:truth} pre_vote:1 version:2"
      - "self: {server} from: {message.from}@{message.from.alias} term: {_:int} vote_granted: {message.voteGranted:truth} pre_vote: 1 version: 2"
    event: messageReceived
    set: {message.type: PreVoteResponse}
  - line:
      - "self:{server} from:{message.from}@{message.from.alias} leader_commit:{message.leaderCommit} n_entries:{message.count} prev_log_index:{message.prevLogIndex} prev_log_term:{message.prevLogTerm}, term:{message.term}"
      - "self: {server} from: {message.from}@{message.from.alias} leader_commit: {message.leaderCommit} n_entries: {message.count} prev_log_index: {message.prevLogIndex} prev_log_term: {message.prevLogTerm}, term: {message.term}"
    event: messageReceived
    set: {message.type: AppendEntriesRequest}
  # Responses to snapshots use this line too, and "rejected:0" does not prove success.
  - line:
      - "self:{server} from:{message.from}@{message.from.alias} last_log_index:{message.matchIndex} rejected:0 term:{message.term}"
      - "self: {server} from: {message.from}@{message.from.alias} last_log_index: {message.matchIndex} rejected: 0 term: {message.term}"
    event: messageReceived
    set: {message.type: AppendEntriesResponse}
  - line:
      - "self:{server} from:{message.from}@{message.from.alias} last_log_index:{_:int} rejected:{_:int} term:{message.term}"
      - "self: {server} from: {message.from}@{message.from.alias} last_log_index: {_:int} rejected: {_:int} term: {message.term}"
    event: messageReceived
    set: {message.type: AppendEntriesResponse}
  - line:
      - "self:{server} from:{message.from}@{message.from.alias} conf_index:{_:int} last_index:{message.lastIncludedIndex} last_term:{message.lastIncludedTerm} term:{message.term}"
      - "self: {server} from: {message.from}@{message.from.alias} conf_index: {_:int} last_index: {message.lastIncludedIndex} last_term: {message.lastIncludedTerm} term: {message.term}"
    event: messageReceived
    set: {message.type: InstallSnapshotRequest}
  - line:
      - "self:{server} from:{message.from}@{message.from.alias} last_log_index:{_:int} last_log_term:{_:int} term:{message.term}"
      - "self: {server} from: {message.from}@{message.from.alias} last_log_index: {_:int} last_log_term: {_:int} term: {message.term}"
    event: messageReceived
    set: {message.type: TimeoutNow}

  # Sent messages. "starting at" gives the index before the first entry.
  - line: "send {message.count} entries starting at {message.prevLogIndex} to server {message.to} (last index {after.lastLogIndex})"
    event: messageSent
    set: {message.type: AppendEntriesRequest}
  - line: "transfer to {message.to:word?}"
    event: messageSent
    set: {message.type: TimeoutNow}
  - line: "sending snapshot with last index {message.lastIncludedIndex} to {message.to}"
    event: messageSent
    set: {message.type: InstallSnapshotRequest}

  # The log. Lines about granted votes are not used, because they do not distinguish votes from pre-votes.
  - line: "new commit index {index}"
    event: committed
    set: {after.role: leader}
  - line: "leader: written {$count} entries starting at {$first}: status 0"
    event: persisted
    set: {lastLogIndex: $first+$count-1}
  - line: "log mismatch -> truncate ({index})"
    event: logTruncated
  - line: "local last entry {before.lastLogIndex} has term {before.lastLogTerm} higher than {_:int} -> not granting"
    event: observed
  - line: "remote last entry {_:int} has term {_:int} higher than {before.lastLogTerm} -> granting vote"
    event: observed
  - line: "conflicting terms {_:int} and {_:int} for entry {_:int} (commit index {commitIndex}) -> shutdown"
    event: observed
  - line: "restored snapshot with last index {index}"
    event: snapshotInstalled

  # Known lines without events, which identify the library.
  - line:
      - "starting"
      - "restore {_:int} entries starting at {_:int}"
      - "starting version:{_:int} {_}"
      - "old_state:{_:int} new_state:{_:int}"
      - "old_state: {_:word} new_state: {_:word}"
      - "connection available -> write message"
      - "vote granted to {_:int}"
      - "raft_apply n {_:int}"
      - "segment open-{_:int}"
      - "attempt {_:int}: server {_:word}: {_:rest}"
