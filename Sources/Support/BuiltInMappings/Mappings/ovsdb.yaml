mapping: ovsdb
title: Clustered OVSDB, Open vSwitch 2.9 to 3.x, file log (votes, appends and commits with -vraft:file:dbg)
tested: live
programs: [ovn]

lines:
  # Each thread has its own sequence numbers.
  - text: "{time:date}|{sequence}|raft|{_:word}|{message}"
  - text: "{time:date}|{sequence}|vlog|{_:word}|{message}"
  - text: "{time:date}|{_:int}|{_:word}|{_:word}|{message}"
  # In syslog.
  - text: "ovs|{sequence}|raft|{_:word}|{message}"
  - text: "ovs|{sequence}|vlog|{_:word}|{message}"
  - text: "ovs|{_:int}|{_:word}|{_:word}|{message}"
  # Errors about a database file, from ovsdb-tool or from a server that fails to start.
  - text: "ovsdb-tool: {message}"
  - text: "ovsdb-server: I/O error: {message:line}"
  - text: "ovsdb-server: syntax error: {message:line}"
  - text: "ovsdb-server: {message}"

messages:
  - text: "{sequence}|raft|{_:word}|{message}"
  - text: "{sequence}|vlog|{_:word}|{message}"
  - text: "{message}"

# Only the first lines of a process name its server, so a rotated log may not.
servers:
  file: one

# A shutdown by `ovs-appctl exit`, which ovn-ctl uses, has no line. A failed connection is logged three times, and then no more.
habits:
  logsReconnections: true
  logsLostFollowers: true
  retrySeconds: 86400

dialect:
  durability: onEvidence
  configurationUse: onAppend
  isComplete: false
  # A server has a different ID in each cluster.
  mixesClusters: true

tables:
  transports: {tcp: true, ssl: true}

# No rule declares alwaysLogs, because OVSDB limits the rate of its lines and drops the excess.
rules:
  # A conflicting entry is truncated with all entries after it. Lines that show later progress of the log clear $mismatch.
  - line: "rejecting append_request because previous entry {_:int},{$mismatch} not in local log (term mismatch)"
  # Servers are named by the first four digits of their UUID; 0000 means not yet known. A process logs its name after its
  # recovered state, and a sole server may become leader before that.
  - line: "local server ID is {server}"
    event: start
  # This line comes first; the following lines belong to the next server that is named.
  - line: "opened log file {_}"
    ownerFollows: true
    beginsProcess: true
    forget: mismatch

  - line: "terminating with signal {_}"
    event: stop
  # A server that leaves no longer takes part, but may rejoin under another name.
  - line: "{server}: finished leaving cluster {cluster}"
    events:
      - event: troubleReported
        set: {trouble: memberRemoved}
      - event: stop
  - line: "{server}: starting to leave cluster {cluster}"

  - line: "<--0000 {_}"

  # A sole server elects itself before it logs its name, so a log without "opened log file" begins with that election. It is in term 1,
  # or else shows the machine's uptime, which no election timer can be as long as.
  - line: &firstElection
      - "term {currentTerm}: {$waited} ms timeout expired, starting election"
      - "term {currentTerm}: {$waited} ms timeout expired, starting election (vote)"
    where: {currentTerm: 1}
    events: &campaign
      - event: campaignStarted
      - event: roleChanged
        set: {role: candidate}
    mayPrecedeStart: true
    ownerFollows: true
  - line: *firstElection
    where: {$waited: "> 601000"}
    events: *campaign
    mayPrecedeStart: true
    ownerFollows: true
  # Elections. The term is the new one, except in a pre-vote.
  - line:
      - "term {currentTerm}: {_:int} ms timeout expired, starting election"
      - "term {currentTerm}: starting election"
      - "term {currentTerm}: {_:int} ms timeout expired, starting election (vote)"
      - "term {currentTerm}: starting election (vote)"
    events: *campaign
    mayPrecedeStart: true
  - line:
      - "term {currentTerm}: {_:int} ms timeout expired, starting election (pre-vote)"
      - "term {currentTerm}: starting election (pre-vote)"
      - "term {currentTerm}: {_:int} ms timeout expired, starting election (prevote)"
      - "term {currentTerm}: starting election (prevote)"
    event: roleChanged
    set: {role: preCandidate}
  # A cluster's creator leads it alone, always in term 2. If a database was re-created, two servers have done so.
  - line: "term {$term}: elected leader by 1+ of 1 servers"
    where: {$term: 2}
    events:
      - event: observed
        set: {currentTerm: $term}
      - event: roleChanged
        set: {role: leader}
    mayPrecedeStart: true
  - line: "adding {peer} ({_:word} at {_:transports}:{peer.alias:word}) to cluster {cluster} succeeded (completed)"
    event: troubleReported
    set: {trouble: memberAdded}
  - line:
      - "learned cluster ID {cluster}"
      - "adding {peer} ({_:word} at {_:transports}:{peer.alias:word}) to cluster {_:word} failed (not leader)"
      - "adding {_:word} ({_}) to cluster {cluster} succeeded (completed)"
      - "adding {_:word} ({_}) to cluster {cluster} failed (in progress)"
      - "cluster {cluster}: installed snapshot on server {_}"
  - line: "term {currentTerm}: elected leader by {_}"
    event: roleChanged
    set: {role: leader}
    forget: mismatch
    mayPrecedeStart: true
  - line: "server {leader} is leader for term {currentTerm}"
    event: leaderObserved
    forget: mismatch
  # Both servers have sent entries in this term.
  - line: "leader for term {$term} changed from {$before:word} to {$now:word}"
    events:
      - event: leaderObserved
        set: {leader: $before, currentTerm: $term}
      - event: leaderObserved
        set: {leader: $now, currentTerm: $term}
  # Only a leader logs this; the term is not shown.
  - line:
      - "starting to add server {_:word} ({_}) to cluster {cluster}"
      - "ignoring vote request received as leader"
    event: observed
    set: {after.role: leader}
  - line:
      - "Transferring leadership to write a snapshot."
    event: messageSent
    set: {message.type: TimeoutNow}
  # Only a leader transfers leadership, in its own term; a message from an earlier term is rejected before this line.
  - line: "received leadership transfer from {$from:word} in term {$term}"
    events:
      - event: leaderObserved
        set: {leader: $from, currentTerm: $term}
      - event: messageReceived
        set: {message.type: TimeoutNow, message.from: $from, message.term: $term}
  - line:
      - "adding {_:word} ({_}) to cluster {cluster} failed (lost leadership)"
      - "{_}: role transition: {_:word} --> follower"
    event: roleChanged
    set: {role: follower}
  # A leader that has just stepped down may log this too.
  - line: "sending snapshot to server {peer}, {currentTerm}:{index}."
    events:
      - event: observed
      - event: troubleReported
        set: {trouble: snapshotNeeded}
  - line:
      - "ignoring vote request received after only {_:int} ms (minimum election time is {duration:milliseconds} ms)"
      - "Election timer changed from {_:int} to {duration:milliseconds}"
    event: troubleReported
    set: {trouble: electionTimeout}
  - line: "rejecting term {_:int} < current term {currentTerm} received in {_}"
    event: observed

  # Votes. A sent message has the sender's term. A reply names the server that the voter voted for, which may not be the
  # requester.
  - line:
      - "raft.c:{_:int} -->0000 vote_request: term={$term} last_log_index={message.lastLogIndex} last_log_term={message.lastLogTerm}"
      - "raft.c:{_:int} -->{message.to} vote_request: term={$term} last_log_index={message.lastLogIndex} last_log_term={message.lastLogTerm}"
      - "-->0000 vote_request: term={$term} last_log_index={message.lastLogIndex} last_log_term={message.lastLogTerm}"
      - "-->{message.to} vote_request: term={$term} last_log_index={message.lastLogIndex} last_log_term={message.lastLogTerm}"
    event: messageSent
    set: {message.type: RequestVoteRequest, message.term: $term, currentTerm: $term}
  - line: "<--{message.from} vote_request: term={message.term} last_log_index={message.lastLogIndex} last_log_term={message.lastLogTerm}"
    event: messageReceived
    set: {message.type: RequestVoteRequest}
  - line:
      - "raft.c:{_:int} -->{message.to} vote_reply: term={currentTerm} vote={after.votedFor}"
      - "-->{message.to} vote_reply: term={currentTerm} vote={after.votedFor}"
    where: {after.votedFor: message.to}
    event: messageSent
    set: {message.type: RequestVoteResponse, message.voteGranted: true}
  - line:
      - "raft.c:{_:int} -->0000 vote_reply: term={currentTerm} vote={after.votedFor}"
      - "raft.c:{_:int} -->{message.to} vote_reply: term={currentTerm} vote={after.votedFor}"
      - "-->0000 vote_reply: term={currentTerm} vote={after.votedFor}"
      - "-->{message.to} vote_reply: term={currentTerm} vote={after.votedFor}"
    event: messageSent
    set: {message.type: RequestVoteResponse}
  - line: "<--{message.from} vote_reply: term={message.term} vote={$vote:word}"
    where: {$vote: $server}
    event: messageReceived
    set: {message.type: RequestVoteResponse, message.voteGranted: true}
  - line: "<--{message.from} vote_reply: term={message.term} vote={_:word}"
    event: messageReceived
    set: {message.type: RequestVoteResponse}

  # Append requests, with their purpose in quotation marks. OVSDB does not log heartbeats.
  - line:
      - "raft.c:{_:int} -->0000 append_request: term={$term} prev_log_index={message.prevLogIndex} prev_log_term={message.prevLogTerm} leader_commit={message.leaderCommit} n_entries={message.count}"
      - "raft.c:{_:int} -->{message.to} append_request: term={$term} prev_log_index={message.prevLogIndex} prev_log_term={message.prevLogTerm} leader_commit={message.leaderCommit} n_entries={message.count}"
      - "raft.c:{_:int} -->0000 append_request {_:quoted}: term={$term} prev_log_index={message.prevLogIndex} prev_log_term={message.prevLogTerm} leader_commit={message.leaderCommit} n_entries={message.count}"
      - "raft.c:{_:int} -->{message.to} append_request {_:quoted}: term={$term} prev_log_index={message.prevLogIndex} prev_log_term={message.prevLogTerm} leader_commit={message.leaderCommit} n_entries={message.count}"
      - "-->0000 append_request: term={$term} prev_log_index={message.prevLogIndex} prev_log_term={message.prevLogTerm} leader_commit={message.leaderCommit} n_entries={message.count}"
      - "-->{message.to} append_request: term={$term} prev_log_index={message.prevLogIndex} prev_log_term={message.prevLogTerm} leader_commit={message.leaderCommit} n_entries={message.count}"
      - "-->0000 append_request {_:quoted}: term={$term} prev_log_index={message.prevLogIndex} prev_log_term={message.prevLogTerm} leader_commit={message.leaderCommit} n_entries={message.count}"
      - "-->{message.to} append_request {_:quoted}: term={$term} prev_log_index={message.prevLogIndex} prev_log_term={message.prevLogTerm} leader_commit={message.leaderCommit} n_entries={message.count}"
    event: messageSent
    set: {message.type: AppendEntriesRequest, message.term: $term, currentTerm: $term}
  - line:
      - "<--{message.from} append_request: term={message.term} prev_log_index={message.prevLogIndex} prev_log_term={message.prevLogTerm} leader_commit={message.leaderCommit} n_entries={message.count}"
      - "<--{message.from} append_request {_:quoted}: term={message.term} prev_log_index={message.prevLogIndex} prev_log_term={message.prevLogTerm} leader_commit={message.leaderCommit} n_entries={message.count}"
    event: messageReceived
    set: {message.type: AppendEntriesRequest}

  # log_end is the responder's last index plus one.
  - line:
      - "raft.c:{_:int} -->0000 append_reply {_:quoted}: term={$term} log_end={$logEnd} result=\"OK\""
      - "raft.c:{_:int} -->{message.to} append_reply {_:quoted}: term={$term} log_end={$logEnd} result=\"OK\""
      - "-->0000 append_reply {_:quoted}: term={$term} log_end={$logEnd} result=\"OK\""
      - "-->{message.to} append_reply {_:quoted}: term={$term} log_end={$logEnd} result=\"OK\""
    event: messageSent
    set: {message.type: AppendEntriesResponse, message.success: true, message.term: $term, currentTerm: $term, after.lastLogIndex: $logEnd-1}
    forget: mismatch
  - line:
      - "raft.c:{_:int} -->0000 append_reply {_:quoted}: term={$term} log_end={$logEnd} result=\"inconsistency\""
      - "raft.c:{_:int} -->{message.to} append_reply {_:quoted}: term={$term} log_end={$logEnd} result=\"inconsistency\""
      - "-->0000 append_reply {_:quoted}: term={$term} log_end={$logEnd} result=\"inconsistency\""
      - "-->{message.to} append_reply {_:quoted}: term={$term} log_end={$logEnd} result=\"inconsistency\""
    event: messageSent
    set: {message.type: AppendEntriesResponse, message.success: false, message.term: $term, currentTerm: $term, after.lastLogIndex: $logEnd-1}
  # After "log updated", the follower has nothing beyond the leader's entries; in other replies its log may end in stale entries.
  - line: "<--{message.from} append_reply \"log updated\": term={message.term} log_end={$matchEnd} result=\"OK\""
    event: messageReceived
    set: {message.type: AppendEntriesResponse, message.success: true, message.matchIndex: $matchEnd-1}
  - line: "<--{message.from} append_reply {_:quoted}: term={message.term} log_end={_:int} result=\"OK\""
    event: messageReceived
    set: {message.type: AppendEntriesResponse, message.success: true}
  - line: "<--{message.from} append_reply {_:quoted}: term={message.term} log_end={_:int} result=\"inconsistency\""
    event: messageReceived
    set: {message.type: AppendEntriesResponse, message.success: false}

  # The leader's commits. Followers learn of them with the next request.
  - line: "index {index} committed to {_:int} servers, applying"
    event: committed
    set: {after.role: leader}
    forget: mismatch
  # The commit index is beyond the log. Its value is not logged, but it is at least the last index plus one.
  - line: "{_:word} assertion raft->commit_index < raft->log_end failed in {_}"
    events:
      - event: observed
        set: {after.commitIndex: $logEnd, after.lastLogIndex: $logEnd-1}
      - event: troubleReported
        set: {trouble: panic, index: $logEnd, count: 1}
      - event: crash
  - line: "{_:word} assertion {_} failed in {_}"
    event: troubleReported
    set: {trouble: panic}
  # A record in the file truncates entries that an earlier record committed. Each database is a group, and a machine has several.
  - line:
      - "{group:word}: record {_:int} attempts to truncate log from {$end} to {index} entries, but commit index is already {$commit}"
      - "ovsdb error: {group:word}: record {_:int} attempts to truncate log from {$end} to {index} entries, but commit index is already {$commit}"
    events:
      - event: observed
        set: {after.commitIndex: $commit, after.lastLogIndex: $end-1}
      - event: logTruncated

  # A process that cannot read its database ends before it logs its name.
  - line: ["ovsdb-server: I/O error: {detail}", "ovsdb-server: syntax error: {detail}"]
    events:
      - event: start
      - event: troubleReported
        set: {trouble: panic}
  # A server that has just replaced its file may sync the closed descriptor. That says nothing about the disk.
  - line: "fsync failed (Invalid argument)"
  - line:
      - "{_:word}: write failed ({detail:text})"
      - "I/O error: {_:word}: write failed ({detail:text})"
      - "fsync failed ({detail:text})"
      - "{_:text}: entering failure mode due to I/O error ({detail}"
    event: troubleReported
    set: {trouble: diskFailed}
  # A member that was re-created at the same address receives messages meant for its predecessor.
  - line: "{_:text}RPC failed: misrouted {detail:text} but we're {server})"
    event: troubleReported
    set: {trouble: misdirected}
  - line: "{_:text}RPC failed: wrong {detail:text} (expected {cluster})"
    event: troubleReported
    set: {trouble: misdirected}
  - line: "{_:text}RPC failed: wrong {detail}"
    event: troubleReported
    set: {trouble: misdirected}
  # Connections, by the address of the other end. OVN's servers listen for each other on 6643 and 6644. Any other port belongs to a
  # client, or to a peer that dialed this server.
  - line: &anyConnection
      - "{_:transports}:[{_:text}]:{$port}: {_:word} {_}"
      - "{_:transports}:{_:word}:{$port}: {_:word} {_}"
    where: {$port: "> 6644"}
  - line: *anyConnection
    where: {$port: "< 6643"}
  - line: "{_:transports}:{peer.alias:word}: learned server ID {peer}"
  # The details are "connection closed", "timed out", and "no response to inactivity probe after 2 seconds".
  - line:
      - "{_:word}: no connection to {peer}, cannot send RPC{_}"
      - "{_:transports}:{peer}: connection attempt failed ({detail})"
      - "{_:transports}:{peer}: connection attempt {detail}"
      - "{_:transports}:{peer}: connection dropped ({detail})"
      - "{_:transports}:{peer}: {detail} by peer"
      - "{_:transports}:{peer}: {detail}, disconnecting"
    event: troubleReported
    set: {trouble: peerUnreachable}
  # Other diagnostics. Lines are rate-limited by module and level, and one line reports how many were dropped.
  - line: "Unreasonably long {duration} poll interval ({_}"
    event: troubleReported
    set: {trouble: stalled}
  - line: "Dropped {count} log messages in last {_:int} seconds ({_}"
    event: troubleReported
    set: {trouble: linesDropped}

  # Members are added and removed one at a time, and entries are only counted.
  - line: "server {peer:word} added to configuration"
    event: troubleReported
    set: {trouble: memberAdded}
  - line: "request by {peer} to remove itself from cluster {_:word} succeeded (completed)"
    event: troubleReported
    set: {trouble: memberRemoved}
  - line:
      - "server {peer:word} removed from configuration"
      - "request {_:text} to remove {peer:word} from cluster {_:word} succeeded (completed)"
    event: troubleReported
    set: {trouble: memberRemoved}
  - line: "{server:word} truncating {_:int} entries from end of log"
    where: {$mismatch: $mismatch}
    event: logTruncated
    set: {index: $mismatch}
    keep: {logEnd: $mismatch}
    forget: mismatch
  - line: "{server:word} truncating {count} entries from end of log"
    event: troubleReported
    set: {trouble: entriesLost}
    mayPrecedeStart: true

  # Snapshots.
  - line:
      - "raft.c:{_:int} -->0000 install_snapshot_request: term={$term} last_index={message.lastIncludedIndex} last_term={message.lastIncludedTerm} last_eid={_}"
      - "raft.c:{_:int} -->{message.to} install_snapshot_request: term={$term} last_index={message.lastIncludedIndex} last_term={message.lastIncludedTerm} last_eid={_}"
      - "-->0000 install_snapshot_request: term={$term} last_index={message.lastIncludedIndex} last_term={message.lastIncludedTerm} last_eid={_}"
      - "-->{message.to} install_snapshot_request: term={$term} last_index={message.lastIncludedIndex} last_term={message.lastIncludedTerm} last_eid={_}"
    event: messageSent
    set: {message.type: InstallSnapshotRequest, message.term: $term, currentTerm: $term}
  - line: "<--{message.from} install_snapshot_request: term={message.term} last_index={message.lastIncludedIndex} last_term={message.lastIncludedTerm} last_eid={_}"
    event: messageReceived
    set: {message.type: InstallSnapshotRequest}
    forget: mismatch

  # Known lines without events.
  - line:
      - "rejecting append_request because previous entry {_}"
      - "raft_command_complete eid {_}"
      - "rejected append_reply (not leader)"
      - "internal error: deferred {_:word} message completed but not ready to send{_}"
      - "ignoring vote request received after only {_}"
      - "{_:word}: learned server ID {_:word}"
      - "{_:word}: learned remote address {_:word}"
      - "ovsdb-server (Open vSwitch) {_}"
