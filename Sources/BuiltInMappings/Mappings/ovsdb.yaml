mapping: ovsdb
title: Clustered OVSDB, Open vSwitch 2.9 to 3.x, file log (votes, appends and commits with -vraft:file:dbg)

lines:
  # Each thread numbers its lines.
  - text: "{time:date}|{sequence}|raft|{_:word}|{message}"
  - text: "{time:date}|{sequence}|vlog|{_:word}|{message}"
  - text: "{time:date}|{_:int}|{_:word}|{_:word}|{message}"
  # To a syslog.
  - text: "ovs|{sequence}|raft|{_:word}|{message}"
  - text: "ovs|{sequence}|vlog|{_:word}|{message}"
  - text: "ovs|{_:int}|{_:word}|{_:word}|{message}"
  # What ovsdb-tool, or a server that does not start, says of a database file.
  - text: "ovsdb-tool: {message}"
  - text: "ovsdb-server: {message}"

messages:
  - text: "{sequence}|raft|{_:word}|{message}"
  - text: "{sequence}|vlog|{_:word}|{message}"
  - text: "{message}"

# Only the first lines of a process name it: a log that was rotated does not.
servers:
  file: one

dialect:
  durability: onEvidence
  configurationUse: onAppend
  isComplete: false
  # A server has another identity in each cluster that it is of.
  mixesClusters: true

tables:
  transports: {tcp: true, ssl: true}
  # Those at which servers of OVN listen for each other; clients have others.
  ports: {"6643": true, "6644": true}

# No rule declares alwaysLogs, because OVSDB limits the rate of its lines and drops the excess.
rules:
  # An entry that differs from the leader's is cut off with all behind it. What shows that the log has gone on since forgets it.
  - line: "rejecting append_request because previous entry {_:int},{$mismatch} not in local log (term mismatch)"
  # Servers are named by the first four digits of their UUID; 0000 is one that is not known yet.
  # A process shows its own name behind what it recovered, and a server alone may lead before.
  - line: "local server ID is {server}"
    event: start
  # This line comes first, and the lines behind it are of the server that is named then.
  - line: "opened log file {_}"
    ownerFollows: true
    forget: mismatch

  - line: "terminating with signal {_}"
    event: stop
  # A server that leaves takes part no more; it may join again, under another name.
  - line: "{server}: finished leaving cluster {cluster}"
    events:
      - event: troubleReported
        set: {trouble: memberRemoved}
      - event: stop
  - line: "{server}: starting to leave cluster {cluster}"

  - line: "<--0000 {_}"

  # Elections. The term is the new one, but for a pre-vote.
  - line:
      - "term {currentTerm}: {_:int} ms timeout expired, starting election"
      - "term {currentTerm}: starting election"
      - "term {currentTerm}: {_:int} ms timeout expired, starting election (vote)"
      - "term {currentTerm}: starting election (vote)"
    events:
      - event: campaignStarted
      - event: roleChanged
        set: {role: candidate}
    mayPrecedeStart: true
  - line:
      - "term {currentTerm}: {_:int} ms timeout expired, starting election (pre-vote)"
      - "term {currentTerm}: starting election (pre-vote)"
      - "term {currentTerm}: {_:int} ms timeout expired, starting election (prevote)"
      - "term {currentTerm}: starting election (prevote)"
    event: roleChanged
    set: {role: preCandidate}
  # Who creates a cluster leads it alone, and always in term 2. Where a database was made anew, two servers have done so.
  - line: "term {$term}: elected leader by 1+ of 1 servers"
    where: {$term: 2}
    events:
      - event: observed
        set: {currentTerm: $term}
      - event: roleChanged
        set: {role: leader}
    mayPrecedeStart: true
  - line:
      - "learned cluster ID {cluster}"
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
  # Both have sent entries of this term.
  - line: "leader for term {$term} changed from {$before:word} to {$now:word}"
    events:
      - event: leaderObserved
        set: {leader: $before, currentTerm: $term}
      - event: leaderObserved
        set: {leader: $now, currentTerm: $term}
  # Only a leader says so, of a term that is not told.
  - line:
      - "starting to add server {_:word} ({_}) to cluster {cluster}"
      - "ignoring vote request received as leader"
    event: observed
    set: {after.role: leader}
  - line:
      - "Transferring leadership to write a snapshot."
    event: messageSent
    set: {message.type: TimeoutNow}
  # Only a leader hands over, with its term; a message of an earlier term is rejected before.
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
  # One that has just stepped down may say so too.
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

  # Votes. What a server sends has its own term. The answer names whom the voter has voted for, which need not be who asked.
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

  # Append requests, with what they are sent for between quotation marks; heartbeats are left out by the program.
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

  # log_end is one behind the last entry of who answers.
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
  # Who has just appended holds nothing behind the leader's entries; in other answers the log may end with those of an earlier leader.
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
  # An index is committed that the log does not have. Which one is not said: at least the one behind the last.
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
  # A record of the file takes back what one before it says to be committed. Each database is a group: a machine has several.
  - line:
      - "{group:word}: record {_:int} attempts to truncate log from {$end} to {index} entries, but commit index is already {$commit}"
      - "ovsdb error: {group:word}: record {_:int} attempts to truncate log from {$end} to {index} entries, but commit index is already {$commit}"
    events:
      - event: observed
        set: {after.commitIndex: $commit, after.lastLogIndex: $end-1}
      - event: logTruncated

  - line:
      - "{_:word}: write failed ({detail:text})"
      - "I/O error: {_:word}: write failed ({detail:text})"
      - "fsync failed ({detail:text})"
      - "{_:text}: entering failure mode due to I/O error ({detail}"
    event: troubleReported
    set: {trouble: diskFailed}
  # Whose member is made anew, at the address of the old one, gets messages for that.
  - line: "{_:text}RPC failed: misrouted {detail:text} but we're {server})"
    event: troubleReported
    set: {trouble: misdirected}
  - line: "{_:text}RPC failed: wrong {detail}"
    event: troubleReported
    set: {trouble: misdirected}
  - line:
      - "{_:word}: no connection to {peer}, cannot send RPC{_}"
      - "{_:transports}:{peer}:{_:ports}: no response to inactivity probe {_}"
      - "{_:transports}:{peer}:{_:ports}: connection attempt timed out"
      - "{_:transports}:{peer}:{_:ports}: connection attempt failed ({detail})"
    event: troubleReported
    set: {trouble: peerUnreachable}
  # Other troubles. The rate of lines is limited by module and level, with a line on how many were left out.
  - line: "Unreasonably long {duration} poll interval ({_}"
    event: troubleReported
    set: {trouble: stalled}
  - line: "Dropped {count} log messages in last {_:int} seconds ({_}"
    event: troubleReported
    set: {trouble: linesDropped}

  # Members come and go one at a time, and entries are counted only.
  - line: "server {peer:word} added to configuration"
    event: troubleReported
    set: {trouble: memberAdded}
  - line: "server {peer:word} removed from configuration"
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

  # Known, and no events.
  - line:
      - "rejecting append_request because previous entry {_}"
      - "raft_command_complete eid {_}"
      - "rejected append_reply (not leader)"
      - "internal error: deferred {_:word} message completed but not ready to send{_}"
      - "ignoring vote request received after only {_}"
      - "{_:word}: learned server ID {_:word}"
      - "{_:word}: learned remote address {_:word}"
      - "ovsdb-server (Open vSwitch) {_}"
