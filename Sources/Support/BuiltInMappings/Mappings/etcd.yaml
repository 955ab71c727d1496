mapping: etcd
title: etcd 2 to 3.6, server log; Docker Swarm, Hyperledger Fabric and PD, which use its Raft library
tested: live
programs: [etcd, kubeadm, k3s, rke2]

lines:
  - json: msg
    keys:
      ts: "{time:date}"
      local-member-id: "{server:hex}"
      error: "{detail}"
      # An orderer of Hyperledger Fabric; each channel is a group.
      channel: "{group}"
      node: "{server:decimalAsHex}"
  # Some collectors rename the message key.
  - json: message
    keys:
      ts: "{time:date}"
      local-member-id: "{server:hex}"
      error: "{detail}"
  # capnslog, the default up to 3.4: the Raft library's lines, and other lines with or without a source location.
  - text: "raft{time:date} {_:word}: {message}"
  - text: "raft {time:date} {_:word}: {message}"
  # The Raft library's panic messages have no level.
  - text: "raft{time:date} {message}"
  - text: "{time:date} [{_}] {_:word} | {_:word}: {message}"
  - text: "{time:date} {$level:word} | raft: {message}"
  # Level C is fatal, whatever the message. The rule needs the whole line to see the level.
  - text: "{time:date} C | {message:line}"
  - text: "{time:date} {_:word} | {_:word}: {message}"
  # Before 2.1, and the library's default logger without a prefix.
  - text: "{time:date} {_:places}: {message}"
  - text: "{time:date} raft.node: {message}"
  # With the time of day only.
  - text: "{_:int}:{_:int}:{_:int} {_:places}: {message}"
  - text: "{_:int}:{_:int}:{_:word} {_:word}.go:{_:int}: raft: {message}"
  # The Go runtime's panic messages. The first indicates a lost log in any program that uses the library; "log.Fatal" is how
  # CockroachDB reports it to Sentry.
  - text: "panic: tocommit({message}"
  - text: "panic: {server:hex} state.commit {message}"
  - text: "{_:word}: log.Fatal: tocommit({message}"
  - text: "panic: {message:line}"
  - text: "fatal error: {message:line}"
  # Docker Swarm; Docker 1.12 and 1.13 do not name the module. On a terminal, seconds since startup replace the time.
  - text: 'time="{time:date}" level={_:word} msg="{message}" module=raft{_:rest}'
  - text: 'time="{time:date}" level={_:word} msg="{message}"'
  - text: "INFO[{_:int}] {message} module=raft{_:rest}"
  - text: "INFO[{_:int}] {message}"
  # Orderers of Hyperledger Fabric 1.4 and 2; each channel is a group. Its documentation leaves the time out.
  - text: "{time:date} {_:word} [orderer.consensus.etcdraft] {$by:word} -> {_:word} {_:word} {message} channel={group} node={server:decimalAsHex}"
  - text: "{time:date} {_:word} {_:word} {_:word} [orderer.consensus.etcdraft] {$by:word} -> {message} channel={group} node={server:decimalAsHex}"
  - text: "INFO {$by:word} {message} channel={group} node={server:decimalAsHex}"
  # PD.
  - text: "{time:date} {_:word} [info] raft: [{message}]"
  - text: "{time:date} {_:word} [{_:word}] rafthttp: [{message}]"
  - text: '[{time:date} {_}] [{_:word}] [{_}] ["{message}"]'
  # TiDB logs "got signal" too, but from another source file.
  - text: '[{time:date} {_}] [INFO] [main.go:{_:int}] ["got {message}'
  - text: '[{time:date} {_}] [{_:word}] [{_:word}.go:{_:int}] ["{message}'
  - text: "{time:date} {_:word} [info] {message}"
  # CockroachDB before 1.0; each range is a group.
  - text: "{_:levels}{time:date} {_}[group {group}] {message}"
  # In the journal, 3.3 and earlier log only the message.
  - text: "{message}"

messages:
  - text: "{message}"
    keys: {local-member-id: "{server:hex}", error: "{detail}"}

# Warnings about disks and peers name no server, and a log at level warning may contain nothing else.
servers:
  type: hex
  file: one

habits:
  logsShutdowns: true
  logsReconnections: true
  logsLostFollowers: true

dialect:
  durability: onEvidence
  configurationUse: onApply
  isComplete: false
  # A server has a different ID in each cluster.
  mixesClusters: true

tables:
  levels: {I: true, W: true, E: true, F: true}
  places: {raft: true, rafthttp: true, etcdserver: true, sender: true, INFO: true, WARN: true, DEBUG: true, ERROR: true, FATAL: true, PANIC: true}
  # MsgSnap is omitted because the lines that use this table do not identify the snapshot.
  messages:
    MsgVote: RequestVoteRequest
    MsgVoteResp: RequestVoteResponse
    MsgPreVote: PreVoteRequest
    MsgPreVoteResp: PreVoteResponse
    MsgApp: AppendEntriesRequest
    MsgAppResp: AppendEntriesResponse
    MsgHeartbeat: AppendEntriesRequest
    MsgHeartbeatResp: AppendEntriesResponse
    MsgTimeoutNow: TimeoutNow

rules:
  # A process logs the configuration and its role before the state that it recovered.
  - line: "newRaft {server} [peers: [{_}], term: {$ownTerm}, commit: {commitIndex}, applied: {lastApplied}, lastindex: {after.lastLogIndex}, lastterm: {after.lastLogTerm}]"
    event: start
    set: {currentTerm: $ownTerm}
  # This replaces that line if the recovered commit index is beyond the end of the log or before its start.
  - line: "{server} state.commit {$commit} is out of range [0, 0]"
    events:
      - event: start
      - event: observed
        set: {after.commitIndex: $commit, after.lastLogIndex: 0, after.snapshotIndex: 0}
      - event: troubleReported
        set: {trouble: panic, index: $commit, count: $commit}
      - event: crash
  - line: "{server} state.commit {$commit} is out of range [{_:int}, {$last}]"
    events:
      - event: start
      - event: observed
        set: {after.commitIndex: $commit, after.lastLogIndex: $last}
      - event: troubleReported
        set: {trouble: panic, index: $commit, count: $commit-$last}
      - event: crash
  # The runtime's panic message usually repeats a line that was already logged.
  - line: "{=commit} is out of range [{_:int}, {_:int}]{_}"
  - line: "{$commit} is out of range [{_:int}, {$last}]{_}"
    events:
      - event: observed
        set: {after.commitIndex: $commit, after.lastLogIndex: $last}
      - event: troubleReported
        set: {trouble: panic, index: $commit, count: $commit-$last}
      - event: crash
  # From 3.4 on, which the JSON logger and the configuration lines reveal, these steps are logged at level info.
  - line: "{server} became follower at term {$ownTerm}"
    keys: {level: info}
    event: roleChanged
    set: {currentTerm: $ownTerm, role: follower}
    mayPrecedeStart: true
    alwaysLogs: &steps [becomeCandidate, becomeLeader, becomeFollower, termChange, vote, voteResponse, configuration]
  - line: "{server} became follower at term {$ownTerm}"
    event: roleChanged
    set: {currentTerm: $ownTerm, role: follower}
    mayPrecedeStart: true
  # A server that has applied nothing yet logs "voters=()", which is not a configuration and does not match this rule.
  - line:
      - "{server} switched to configuration voters=({voters:[decimalAsHex]})"
      - "{server} switched to configuration voters=({voters:[decimalAsHex]}) learners=({learners:[decimalAsHex]})"
      - "{server} switched to configuration voters=({voters:[decimalAsHex]})&&({outgoingVoters:[decimalAsHex]})"
      - "{server} switched to configuration voters=({voters:[decimalAsHex]})&&({outgoingVoters:[decimalAsHex]}) autoleave"
      - "{server} switched to configuration voters=({voters:[decimalAsHex]})&&({outgoingVoters:[decimalAsHex]}) learners=({learners:[decimalAsHex]}){_}"
      - "{server} switched to configuration voters=({voters:[decimalAsHex]})&&({outgoingVoters:[decimalAsHex]}) learners_next=({_}"
    event: configurationInUse
    mayPrecedeStart: true
    alwaysLogs: *steps

  # Up to 3.3, members are logged one at a time by hexadecimal ID, also when a restart replays the log.
  - line:
      - "added member {peer:hex} [{_}] to cluster {_:word}"
      - "added member {peer:hex} {_:word} to cluster {_:word}"
    event: troubleReported
    set: {trouble: memberAdded}
  - line: "removed member {peer:hex} from cluster {_:word}"
    event: troubleReported
    set: {trouble: memberRemoved}
  # Later versions log configurations, but an excerpt may lack the one that had the member.
  - line: "removed member"
    keys: {removed-remote-peer-id: "{peer:hex}"}
    event: troubleReported
    set: {trouble: memberRemoved}

  # Roles and elections. A pre-candidate has not incremented its term yet.
  - line: "{server} became pre-candidate at term {currentTerm}"
    event: roleChanged
    set: {role: preCandidate}
  - line: "{server} became candidate at term {$ownTerm}"
    event: roleChanged
    set: {currentTerm: $ownTerm, role: candidate}
  - line: "{server} became leader at term {currentTerm}"
    event: roleChanged
    set: {role: leader}
  - line: "{server} is starting a new election at term {before.currentTerm}"
    event: campaignStarted
  - line: "{server} stepped down to follower since quorum is not active"
    events:
      - event: roleChanged
        set: {role: follower}
      - event: troubleReported
        set: {trouble: quorumLost}

  # Votes. In pre-vote lines, "at term" is the logging server's term, not the proposed one.
  - line: "{server} [logterm: {message.lastLogTerm}, index: {message.lastLogIndex}] sent MsgVote request to {message.to} at term {message.term}"
    event: messageSent
    set: {message.type: RequestVoteRequest}
  - line: "{server} [logterm: {message.lastLogTerm}, index: {message.lastLogIndex}] sent MsgPreVote request to {message.to} at term {currentTerm}"
    event: messageSent
    set: {message.type: PreVoteRequest}
  - line: "{server} [logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {before.votedFor:hex?}] cast MsgVote for {candidate} [logterm: {lastLogTerm}, index: {lastLogIndex}] at term {term}"
    event: voteGranted
  - line: "{server} [logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {before.votedFor:hex?}] rejected MsgVote from {candidate} [logterm: {lastLogTerm}, index: {lastLogIndex}] at term {term}"
    event: voteRefused
  - line: "{server} [logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {before.votedFor:hex?}] cast MsgPreVote for {candidate} [logterm: {lastLogTerm}, index: {lastLogIndex}] at term {before.currentTerm}"
    event: preVoteGranted
  - line: "{server} [logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {before.votedFor:hex?}] rejected MsgPreVote from {candidate} [logterm: {lastLogTerm}, index: {lastLogIndex}] at term {before.currentTerm}"
    event: preVoteRefused
  # Before etcd 3.2, and in programs built with the library of that time, such as swarmkit.
  - line: "{server} [logterm: {message.lastLogTerm}, index: {message.lastLogIndex}] sent vote request to {message.to} at term {message.term}"
    event: messageSent
    set: {message.type: RequestVoteRequest}
  - line: "{server} [logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {before.votedFor:hex?}] voted for {candidate} [logterm: {lastLogTerm}, index: {lastLogIndex}] at term {term}"
    event: voteGranted
  # Up to 2.2, a candidate logs its term in hexadecimal here, and other roles log it in decimal.
  - line: "{server} [logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {before.votedFor:hex?}] rejected vote from {candidate} [logterm: {lastLogTerm}, index: {lastLogIndex}] at term {=ownTerm}"
    event: voteRefused
    set: {term: $ownTerm}
  - line: "{server} [logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {before.votedFor:hex?}] rejected vote from {candidate} [logterm: {lastLogTerm}, index: {lastLogIndex}] at term {_:word}"
    where: {$ownTerm: $ownTerm}
    event: voteRefused
  - line: "{server} [logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {before.votedFor:hex?}] rejected vote from {candidate} [logterm: {lastLogTerm}, index: {lastLogIndex}] at term {term}"
    event: voteRefused
  - line: "{server} received vote from {message.from} at term {message.term}"
    event: messageReceived
    set: {message.type: RequestVoteResponse, message.voteGranted: true}
  - line: "{server} received vote rejection from {message.from} at term {message.term}"
    event: messageReceived
    set: {message.type: RequestVoteResponse, message.voteGranted: false}
  # An ignored request gets no response, so it is not a vote decision.
  - line: "{server} [logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {before.votedFor:hex?}] ignored MsgVote from {$candidate:hex} [logterm: {message.lastLogTerm}, index: {message.lastLogIndex}] at term {before.currentTerm}: lease is not expired{_}"
    events:
      - event: messageReceived
        set: {message.type: RequestVoteRequest, message.from: $candidate}
      - event: troubleReported
        set: {trouble: requestIgnored, peer: $candidate}
  - line: "{server} [logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {before.votedFor:hex?}] ignored MsgPreVote from {$candidate:hex} [logterm: {message.lastLogTerm}, index: {message.lastLogIndex}] at term {before.currentTerm}: lease is not expired{_}"
    events:
      - event: messageReceived
        set: {message.type: PreVoteRequest, message.from: $candidate}
      - event: troubleReported
        set: {trouble: requestIgnored, peer: $candidate}
  # A candidate also logs its own vote as a response from itself.
  - line: "{server} received MsgVoteResp from {message.from} at term {message.term}"
    event: messageReceived
    set: {message.type: RequestVoteResponse, message.voteGranted: true}
  - line: "{server} received MsgVoteResp rejection from {message.from} at term {$refusedIn}"
    event: messageReceived
    set: {message.type: RequestVoteResponse, message.voteGranted: false, message.term: $refusedIn, currentTerm: $refusedIn}
  - line: "{server} received MsgPreVoteResp from {message.from} at term {currentTerm}"
    event: messageReceived
    set: {message.type: PreVoteResponse, message.voteGranted: true}
  - line: "{server} received MsgPreVoteResp rejection from {message.from} at term {currentTerm}"
    event: messageReceived
    set: {message.type: PreVoteResponse, message.voteGranted: false}

  # Terms in messages.
  - line: "{server} [term: {before.currentTerm}] received a {message.type:messages} message with higher term from {message.from} [term: {message.term}]"
    event: messageReceived
  - line: "{server} [term: {before.currentTerm}] received a {_:word} message with higher term from {_:hex} [term: {_:int}]"
    event: observed
  - line: "{server} [term: {currentTerm}] ignored a {message.type:messages} message with lower term from {message.from} [term: {message.term}]"
    event: messageReceived
  - line: "{server} [term: {currentTerm}] ignored a {_:word} message with lower term from {_:hex} [term: {_:int}]"
    event: observed

  # Observed leaders. Up to 3.2, the named server may only be the last one that responded, and the line that would show this may
  # be missing. A text line therefore proves a leader only if the process has logged a later version.
  - line: ["starting server... [version: 3.3.{_}", "starting server... [version: 3.4.{_}"]
    keep: {isSure: 1}
  - line:
      - "raft.node: {server} elected leader {leader} at term {currentTerm}"
      - "{server} elected leader {leader} at term {currentTerm}"
      - "raft.node: {server} changed leader from {_:hex} to {leader} at term {currentTerm}"
      - "{server} changed leader from {_:hex} to {leader} at term {currentTerm}"
    keys: {level: "{_:word}"}
    event: leaderObserved
  - line:
      - "raft.node: {server} elected leader {leader} at term {currentTerm}"
      - "{server} elected leader {leader} at term {currentTerm}"
      - "raft.node: {server} changed leader from {_:hex} to {leader} at term {currentTerm}"
      - "{server} changed leader from {_:hex} to {leader} at term {currentTerm}"
    where: {$isSure: 1}
    event: leaderObserved
  # Fabric also uses a later version.
  - line: "raft.node: {server} elected leader {leader} at term {currentTerm}"
    where: {$by: $by}
    event: leaderObserved
  - line: "raft.node: {server} changed leader from {_:hex} to {leader} at term {currentTerm}"
    where: {$by: $by}
    event: leaderObserved
  - line:
      - "raft.node: {server} elected leader {peer} at term {currentTerm}"
      - "{server} elected leader {peer} at term {currentTerm}"
      - "raft.node: {server} changed leader from {_:hex} to {peer} at term {currentTerm}"
      - "{server} changed leader from {_:hex} to {peer} at term {currentTerm}"
    event: troubleReported
    set: {trouble: leaderAssumed}
  # Only a leader is asked to transfer its leadership.
  - line: "{server} [term {currentTerm}] starts to transfer leadership to {_:hex}"
    event: observed
    set: {after.role: leader}
  - line: ["leadership transfer failed", "{server} failed to transfer leadership ({detail})"]
    event: troubleReported
    set: {trouble: transferFailed}
  # The lost leader's term is an earlier one and is not shown. Before 2.0, the line names no logging server. The timer fires
  # within two election timeouts.
  - line:
      - "raft.node: {server} lost leader {peer} at term {currentTerm}"
      - "{server} lost leader {peer} at term {currentTerm}"
      - "lost leader {peer} at term {_:int}"
    events:
      - event: observed
        set: {after.leader: none}
      - event: troubleReported
        set: {trouble: leaderLost, count: 2}
  - line:
      - "{server} sends MsgTimeoutNow to {message.to} immediately as {_}"
      - "{server} sent MsgTimeoutNow to {message.to} after received MsgAppResp"
    event: messageSent
    set: {message.type: TimeoutNow}
  - line: "{server} [term {before.currentTerm}] received MsgTimeoutNow from {message.from} and starts an election to get leadership."
    event: messageReceived
    set: {message.type: TimeoutNow}

  # The log. A rejected MsgApp shows the entry before the new ones, but not the message's term.
  - line: "{server} [logterm: {_:int}, index: {_:int}] rejected MsgApp [logterm: {message.prevLogTerm}, index: {message.prevLogIndex}] from {message.from}"
    event: messageReceived
    set: {message.type: AppendEntriesRequest}
  - line:
      - "{server} received MsgAppResp(rejected, hint: {_}) from {message.from} for index {_:int}"
      - "{server} received MsgAppResp(MsgApp was rejected, {_}) from {message.from} for index {_:int}"
    event: messageReceived
    set: {message.type: AppendEntriesResponse, message.success: false}
  - line: "found conflict at index {index} [existing term: {_:int}, conflicting term: {_:int}]"
    event: logTruncated
  # Up to 2.0, a server may find a conflict among its committed entries, and panics rather than lose them; later versions log this
  # only in tests. Existing term 0 is no conflict: a delayed request refers to an entry that a snapshot has replaced.
  - line: "{time:date} raftlog: found conflict at index {$conflict} [existing term: 0, conflicting term: {_:int}]"
    forget: [conflict]
  - line: "{time:date} raftlog: found conflict at index {$conflict} [existing term: {_:int}, conflicting term: {_:int}]"
    event: logTruncated
    set: {index: $conflict}
  - line: "{time:date} entry {=conflict} conflict with committed entry [committed({$commit})]"
    events:
      - event: logTruncated
        set: {index: $conflict, before.commitIndex: $commit}
      - event: troubleReported
        set: {trouble: panic}
  - line: "Applying entry"
    keys: {index: "{index}", term: "{term}"}
    event: applied
  # The leader has an acknowledgement up to the first index, but this server's log, including its snapshot, ends at the second.
  # The library's tests log this too, as text and without a server.
  - line: "tocommit({$commit}) is out of range [lastIndex(0)]{_}"
    keys: {level: panic}
    events:
      - event: observed
        set: {after.commitIndex: $commit, after.lastLogIndex: 0, after.snapshotIndex: 0}
      - event: troubleReported
        set: {trouble: panic, index: $commit, count: $commit}
      - event: crash
  - line: "tocommit({$commit}) is out of range [lastIndex({$last})]{_}"
    keys: {level: panic}
    events:
      - event: observed
        set: {after.commitIndex: $commit, after.lastLogIndex: $last}
      - event: troubleReported
        set: {trouble: panic, index: $commit, count: $commit-$last}
      - event: crash
  - line: "tocommit({$commit}) is out of range [lastIndex(0)]{_}"
    where: {$level: C}
    events:
      - event: observed
        set: {after.commitIndex: $commit, after.lastLogIndex: 0, after.snapshotIndex: 0}
      - event: troubleReported
        set: {trouble: panic, index: $commit, count: $commit}
      - event: crash
  - line: "tocommit({$commit}) is out of range [lastIndex({$last})]{_}"
    where: {$level: C}
    events:
      - event: observed
        set: {after.commitIndex: $commit, after.lastLogIndex: $last}
      - event: troubleReported
        set: {trouble: panic, index: $commit, count: $commit-$last}
      - event: crash
  - line: ["tocommit({$commit}) is out of range [lastIndex(0)]{_}", "{time:date} tocommit({$commit}) is out of range [lastIndex(0)]"]
    where: {$ownTerm: $ownTerm}
    events:
      - event: observed
        set: {after.commitIndex: $commit, after.lastLogIndex: 0, after.snapshotIndex: 0}
      - event: troubleReported
        set: {trouble: panic, index: $commit, count: $commit}
      - event: crash
  - line:
      - "tocommit({$commit}) is out of range [lastIndex({$last})]{_}"
      - "{time:date} tocommit({$commit}) is out of range [lastIndex({$last})]"
    where: {$ownTerm: $ownTerm}
    events:
      - event: observed
        set: {after.commitIndex: $commit, after.lastLogIndex: $last}
      - event: troubleReported
        set: {trouble: panic, index: $commit, count: $commit-$last}
      - event: crash
  # The runtime's panic message usually repeats a logged line. A test that expects the panic recovers, so the runtime prints none.
  - line: "{=commit}) is out of range [lastIndex({_:int})]{_}"
  - line: "{$commit}) is out of range [lastIndex(0)]{_}"
    events:
      - event: observed
        set: {after.commitIndex: $commit, after.lastLogIndex: 0, after.snapshotIndex: 0}
      - event: troubleReported
        set: {trouble: panic, index: $commit, count: $commit}
      - event: crash
  - line: "{$commit}) is out of range [lastIndex({$last})]{_}"
    events:
      - event: observed
        set: {after.commitIndex: $commit, after.lastLogIndex: $last}
      - event: troubleReported
        set: {trouble: panic, index: $commit, count: $commit-$last}
      - event: crash
  # Such a test may log this line, so it is reported but proves nothing.
  - line:
      - "tocommit({$lacked}) is out of range [lastIndex({$kept})]{_}"
      - "{time:date} tocommit({$lacked}) is out of range [lastIndex({$kept})]"
    event: troubleReported
    set: {trouble: panic, index: $lacked, count: $lacked-$kept}

  # Snapshots.
  - line: "saved snapshot"
    keys: {snapshot-index: "{index}"}
    event: snapshotTaken
  - line: "saved snapshot at index {index}"
    event: snapshotTaken
  - line: "{server} [firstindex: {_:int}, commit: {commitIndex}] sent snapshot[index: {message.lastIncludedIndex}, term: {message.lastIncludedTerm}] to {message.to} [{_}"
    event: messageSent
    set: {message.type: InstallSnapshotRequest}
  - line: "sending database snapshot"
    keys: {snapshot-index: "{index}", remote-peer-id: "{peer}"}
    event: troubleReported
    set: {trouble: snapshotNeeded}
  - line:
      - "start to send database snapshot [index: {index}, to {peer}]..."
      - "start to send database snapshot [index: {index}, to {peer}, size {_}"
    event: troubleReported
    set: {trouble: snapshotNeeded}
  - line: "applied incoming Raft snapshot"
    keys: {snapshot-index: "{snapshotIndex}"}
    event: observed
  - line: "raft applied incoming snapshot at index {snapshotIndex}"
    event: observed
  - line: "{server} [commit: {commitIndex}, lastindex: {after.lastLogIndex}, lastterm: {after.lastLogTerm}] restored snapshot [index: {index}, term: {term}]"
    event: snapshotInstalled
  - line:
      - "{server} [commit: {commitIndex}] restored snapshot [index: {_:int}, term: {_:int}]"
      - "{server} [commit: {commitIndex}] ignored snapshot [index: {_:int}, term: {_:int}]"
    event: observed
  - line:
      - "{server} [commit: {commitIndex}, lastindex: {after.lastLogIndex}, lastterm: {after.lastLogTerm}] fast-forwarded commit to snapshot [index: {_:int}, term: {_:int}]"
      - "{server} [commit: {commitIndex}, lastindex: {after.lastLogIndex}, lastterm: {after.lastLogTerm}] starts to restore snapshot [index: {_:int}, term: {_:int}]"
    event: observed

  # Diagnostics. These lines are fatal; the line format captures the error, if there is one.
  - line:
      - "failed to save Raft hard state and entries"
      - "failed to save Raft snapshot"
      - "failed to sync Raft snapshot"
      - "failed to save snapshot"
    events:
      - event: troubleReported
        set: {trouble: diskFailed}
      - event: troubleReported
        set: {trouble: panic}
  - keys: {level: fatal, error: "{_}"}
    event: troubleReported
    set: {trouble: panic}
  - keys: {level: panic, error: "{_}"}
    event: troubleReported
    set: {trouble: panic}
  - line: "{detail}"
    keys: {level: panic}
    event: troubleReported
    set: {trouble: panic}
  - line: "{detail}"
    keys: {level: fatal}
    event: troubleReported
    set: {trouble: panic}
  - line:
      - "{_:date} C | etcdserver: failed to save state and entries error: {detail}"
      - "{_:date} C | etcdserver: raft save state and entries error: {detail}"
      - "{_:date} C | etcdserver: failed to save Raft snapshot {detail}"
      - "{_:date} C | etcdserver: failed to sync Raft snapshot {detail}"
      - "{_:date} C | etcdserver: raft save snapshot error: {detail}"
      - "{_:date} C | etcdserver: save snapshot error: {detail}"
      - "save state and entries error: {detail}"
      - "save snapshot error: {detail}"
    events:
      - event: troubleReported
        set: {trouble: diskFailed}
      - event: troubleReported
        set: {trouble: panic}
  - line: ["{_:date} C | {_:word}: {detail}", "panic: {detail}", "fatal error: {detail}"]
    event: troubleReported
    set: {trouble: panic}
  - line: "slow fdatasync"
    keys: {took: "{duration}"}
    event: troubleReported
    set: {trouble: slowDisk}
  - line: "sync duration of {duration}, expected less than {_}"
    event: troubleReported
    set: {trouble: slowDisk}
  - line: "leader failed to send out heartbeat on time{_}"
    keys: {to: "{peer}", exceeded-duration: "{duration}"}
    event: troubleReported
    set: {trouble: lateHeartbeat}
  - line: "failed to send out heartbeat on time (exceeded the {_} timeout for {duration}, to {peer})"
    event: troubleReported
    set: {trouble: lateHeartbeat}
  - line: "failed to send out heartbeat on time (exceeded the {_} timeout for {duration})"
    event: troubleReported
    set: {trouble: lateHeartbeat}
  - line: ["initialized peer connections; fast-forwarding election ticks", "started as single-node; fast-forwarding election ticks"]
    keys: {election-timeout: "{duration}"}
    event: troubleReported
    set: {trouble: electionTimeout}
  - line: "starting an etcd server"
    keys: {election-timeout: "{duration}"}
    event: troubleReported
    set: {trouble: electionTimeout}
    beginsProcess: true
  - line: "election = {duration}"
    event: troubleReported
    set: {trouble: electionTimeout}
  # A read first waits for the leader's response, so its duration is not that of the state machine.
  - line: "apply request took too long"
    keys: {prefix: "read-only {_}", took: "{duration}"}
    event: troubleReported
    set: {trouble: slowRead}
  - line: "apply request took too long"
    keys: {took: "{duration}"}
    event: troubleReported
    set: {trouble: slowApply}
  - line: "apply entries took too long [{duration} for {_:int} entries]"
    event: troubleReported
    set: {trouble: slowApply}
  - line: "read-only range request {_} took too long ({duration}) to execute"
    event: troubleReported
    set: {trouble: slowRead}
  - line: "request {_} took too long ({duration}) to execute"
    event: troubleReported
    set: {trouble: slowApply}
  - line: "waiting for ReadIndex response took too long, retrying"
    keys: {retry-timeout: "{duration}"}
    event: troubleReported
    set: {trouble: slowRead}
  - line: "waiting for ReadIndex response took too long, retrying (sent-request-id: {_:int}, retry-timeout: {duration})"
    event: troubleReported
    set: {trouble: slowRead}
  - line: "timed out waiting for read index response{_}"
    event: troubleReported
    set: {trouble: slowRead}
  - line: "{server} no leader at term {_:int}; dropping index reading msg"
    event: troubleReported
    set: {trouble: readDropped}
  - line: "{server} no leader at term {_:int}; dropping proposal"
    event: troubleReported
    set: {trouble: proposalDropped}
  # Logged only for drift above one second. Some versions swap the two keys.
  - line: "prober found high clock drift"
    keys: {remote-peer-id: "{peer}", clock-drift: "{_}ms", rtt: "{duration}"}
    event: troubleReported
    set: {trouble: clockDifference}
  - line: "prober found high clock drift"
    keys: {remote-peer-id: "{peer}", clock-drift: "{duration}"}
    event: troubleReported
    set: {trouble: clockDifference}
  - line:
      - "the clock difference against peer {peer} is too high [{duration} > {_}] (prober {_}"
      - "the clock difference against peer {peer} is too high [{duration} > {_}]"
    event: troubleReported
    set: {trouble: clockDifference}
  # A server closes its own connections when it stops or removes a member.
  - line: "lost TCP streaming connection with remote peer"
    keys: {error: "context canceled"}
  - line: "lost TCP streaming connection with remote peer"
    keys: {remote-peer-id: "{peer}"}
    event: troubleReported
    set: {trouble: peerUnreachable}
  - line: "peer became inactive (message send to peer failed)"
    keys: {error: "{_} (context canceled)"}
  - line: "peer became inactive (message send to peer failed)"
    keys: {peer-id: "{peer}"}
    event: troubleReported
    set: {trouble: peerUnreachable}
  - line: ["prober detected unhealthy status", "dropped internal Raft message since sending buffer is full (overloaded network)"]
    keys: {remote-peer-id: "{peer}"}
    event: troubleReported
    set: {trouble: peerUnreachable}
  - line: "failed to reach the peer URL"
    keys: {remote-member-id: "{peer}"}
    event: troubleReported
    set: {trouble: peerUnreachable}
  - line:
      - "failed to read {peer} on {_:text} ({detail})"
      - "failed to reach the peerURL({_:text}) of member {peer} ({detail})"
      - "peer {peer} became inactive (message send to peer failed)"
      - "peer {peer} became inactive"
      - "the connection with {peer} became inactive"
      - "the connection to peer {peer} is unhealthy"
      - "dropped {_:word} to {peer} since {_}sending buffer is full"
      - "database snapshot [index: {_:int}, to: {peer}] failed to be sent out ({detail})"
      - "failed to write {peer} on {_:text} ({detail})"
      - "failed to heartbeat {peer} on {_:text} ({detail})"
      - "lost the TCP streaming connection with peer {peer} ({_} reader)"
      - "health check for peer {peer} could not connect: {detail} (prober {_}"
      - "health check for peer {peer} could not connect: {detail}"
      - "dropped internal raft message to {peer} since {_} sending buffer is full{_}"
    event: troubleReported
    set: {trouble: peerUnreachable}

  # Names and shutdowns. A leader still transfers leadership after "received signal".
  - line: "published local member to cluster through raft"
    keys: {local-member-attributes: "{{Name:{name} ClientURLs:{_}"}
    event: serverNamed
  - line: "published {{Name:{name} ClientURLs:{_}"
    event: serverNamed
  - line: ["received signal; shutting down", "received {_:word} signal, shutting down..."]
    event: troubleReported
    set: {trouble: stopRequested}
  - line: "closed etcd server"
    event: stop

  # Servers of another cluster, servers re-created in place of a member, and removed members.
  - line: "request cluster ID mismatch"
    keys: {remote-peer-server-name: "{peer}"}
    event: troubleReported
    set: {trouble: misdirected}
  - line:
      - "request sent was ignored by remote peer due to cluster ID mismatch"
      - "request sent was ignored due to cluster ID mismatch"
    keys: {remote-peer-id: "{peer}"}
    event: troubleReported
    set: {trouble: misdirected}
  - line: "ignored streaming request; ID mismatch"
    keys: {remote-peer-id-from: "{peer}"}
    event: troubleReported
    set: {trouble: misdirected}
  - line:
      - "request sent was ignored (cluster ID mismatch: peer[{peer}]={_}, local={_})"
      - "request sent was ignored (cluster ID mismatch: remote[{peer}]={_}, local={_})"
    event: troubleReported
    set: {trouble: misdirected}
  # These lines do not name the sender.
  - line:
      - "request cluster ID mismatch ({detail})"
      - "request received was ignored (cluster ID mismatch {detail})"
      - "request ignored due to cluster ID mismatch {detail}"
      - "streaming request ignored (cluster ID mismatch {detail})"
      - "streaming request ignored (ID mismatch {detail})"
      - "streaming request ignored due to cluster ID mismatch {detail}"
      - "streaming request ignored due to ID mismatch {detail}"
    event: troubleReported
    set: {trouble: misdirected}
  - line: "request sent was ignored by remote peer due to {detail:rest}"
    keys: {remote-peer-id: "{peer}"}
    event: troubleReported
    set: {trouble: peerUnreachable}
  - line: "failed to dial {peer} on stream {_:text} ({detail:text})"
    event: troubleReported
    set: {trouble: peerUnreachable}
  - line: "{server} [quorum:{$quorum}] has received {_:text} votes and {$rejections} vote rejections"
    where: {$rejections: $quorum}
    event: troubleReported
    set: {trouble: quorumRefused}
  - line: "rejected Raft message from removed member"
    keys: {removed-member-id: "{peer}"}
    event: troubleReported
    set: {trouble: notVoter}
  - line: ["reject message from removed member {peer}", "rejected the stream from peer {peer} since it was removed"]
    event: troubleReported
    set: {trouble: notVoter}
  # The process then stops.
  - line: "the member has been permanently removed from the cluster"
    events: &removed
      - event: troubleReported
        set: {trouble: stopRequested}
      - event: troubleReported
        set: {trouble: memberRemoved}
  - line: "server error"
    keys: {error: "the member has been permanently removed from the cluster"}
    events: *removed

  # Operator actions that suspend Raft's guarantees.
  - line: ["force new cluster", "forcing restart of member {server} in cluster {cluster} at commit index {_:int}"]
    event: troubleReported
    set: {trouble: newClusterForced}
  - line: "forcing restart member"
    keys: {cluster-id: "{cluster}"}
    event: troubleReported
    set: {trouble: newClusterForced}
  - line: "restored snapshot"
    keys: {wal-dir: "{_}"}
    event: troubleReported
    set: {trouble: backupRestored}

  # PD logs the fields of etcd's lines in brackets after the message. The line format removes a final '"]'.
  - line: 'Welcome to Placement Driver (PD){_:rest}'
    beginsProcess: true
  - line: ['Got signal to exit"] [signal={_:rest}', 'signal to exit"] [signal={_:rest}']
    event: troubleReported
    set: {trouble: stopRequested}
  - line: 'closed etcd server"] [name={_:rest}'
    event: stop
  - line:
      - 'run server failed"] [error="{detail}"]{_:rest}'
      - 'run server failed"] [error="{detail}'
      - 'create server failed"] [error="{detail}"]{_:rest}'
      - 'create server failed"] [error="{detail}'
      - 'join meet error"] [error="{detail}"]{_:rest}'
      - 'join meet error"] [error="{detail}'
    event: troubleReported
    set: {trouble: panic}
  - line: 'published local member to cluster through raft"] [local-member-id={server}] [local-member-attributes="{{Name:{name} ClientURLs:{_:rest}'
    event: serverNamed
  - line:
      - 'lost TCP streaming connection with remote peer"] {_}[error="context canceled{_:rest}'
      - 'peer became inactive (message send to peer failed)"] {_} (context canceled){_:rest}'
  - line:
      - 'lost TCP streaming connection with remote peer"] {_}[remote-peer-id={peer}] [error="{detail}'
      - 'lost TCP streaming connection with remote peer"] {_}[remote-peer-id={peer}] [error={detail}]{_:rest}'
      - 'peer became inactive (message send to peer failed)"] [peer-id={peer}] [error="{detail}'
      - 'prober detected unhealthy status"] {_}[remote-peer-id={peer}] {_}[error="{detail}'
      - 'failed to reach the peer URL"] {_}[remote-member-id={peer}] [error="{detail}'
    event: troubleReported
    set: {trouble: peerUnreachable}
  - line: 'slow fdatasync"] [took={duration}]{_:rest}'
    event: troubleReported
    set: {trouble: slowDisk}
  - line: 'leader failed to send out heartbeat on time{_}"] [to={peer}] {_}[exceeded-duration={duration}]{_:rest}'
    event: troubleReported
    set: {trouble: lateHeartbeat}
  - line: 'initialized peer connections; fast-forwarding election ticks"] {_}[election-timeout={duration}]{_:rest}'
    event: troubleReported
    set: {trouble: electionTimeout}

  # Known lines without events, which identify the log as etcd's.
  - line:
      - "starting member {server} in cluster {cluster}"
      - "restarting member {server} in cluster {cluster} at commit index {_:int}"
  - line: ["starting local member", "restarting local member"]
    keys: {cluster-id: "{cluster}"}
  # A wiped member may return under another ID in the same log.
  - line: ["starting an etcd server", "etcd Version: {_}"]
    beginsProcess: true
  - line: "{server} switched to configuration voters=()"
