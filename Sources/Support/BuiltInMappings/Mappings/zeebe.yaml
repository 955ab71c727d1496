mapping: zeebe
title: Atomix Raft in Zeebe (Camunda 8) and others, broker log; each partition is a group
tested: source

lines:
  # The thread name identifies the server. The text before it is matched word by word, so that it excludes a collector's prefix.
  - text: "{time:date} [] [raft-server-{server}-{_:groups}-partition-{group}] {$named:word} {_} - RaftServer{{{_}} - {message}"
  - text: "{time:date} [{_:word}] [raft-server-{server}-{_:groups}-partition-{group}] {$named:word} {_} - RaftServer{{{_}} - {message}"
  - text: "{time:date} [] [raft-server-{server}-system-partition-{_}] {$named:word} {_} - RaftServer{{{group}}{{{_}} - {message}"
  - text: "{time:date} [] [raft-server-{server}-system-partition-{_}] {$named:word} {_} - RaftServer{{{group}} - {message}"
  - text: "{time:date} [Broker-{server}-ZeebePartition-{group}] {_} - {message}"
  - text: "{time:date} [Broker-{server}] [ZeebePartition-{group}] {_} - {message}"
  # Since 8.0, the message is on its own line and names the group; the previous line names the server.
  - text: "{time:date} [] [raft-server-{server}-{_:groups}-partition-{group}] {message}"
  - text: "{time:date} [{_:word}] [raft-server-{server}-{_:groups}-partition-{group}] {message}"
  - text: "[{time:date}] [raft-server-{server}-{_:groups}-partition-{group}] {message}"
  - text: "io.atomix.raft.{_:word} - RaftServer{{{_:groups}-partition-{group}}{{role={_}} - {message}"
  - text: "io.atomix.raft.{_:word} - RaftServer{{{_:groups}-partition-{group}} - {message}"
  - text: "io.atomix.raft.{_:word} - RaftPartitionServer{{{_:groups}-partition-{group}} - {message}"
  # Other layouts omit the thread or the server in it; one has the pod and the partition instead.
  - text: "{time:date} {source:word} {$named:word} RaftServer{{{_:groups}-partition-{group}}{{role={_}} - {message}"
  - text: "{time:date} {source:word} {$named:word} RaftServer{{{_:groups}-partition-{group}} - {message}"
  - text: "{time:date} [] [{_:word}] {_:word} {_:text}.{_:word} - {_:servers}{{{_:groups}-partition-{group}}{{role={_}} - {message}"
  - text: "{time:date} [] [{_:word}] {_:word} {_:text}.{_:word} - {_:servers}{{{_:groups}-partition-{group}} - {message}"
  - text: "{time:date} {_:levels} {_:servers}{{{_:groups}-partition-{group}}{{role={_}} - {message}"
  - text: "{time:date} {_:levels} {_:servers}{{{_:groups}-partition-{group}} - {message}"
  - text: "{time:date} {_:servers}{{{_:groups}-partition-{group}}{{role={_}} - {message}"
  - text: "{time:date} {_:servers}{{{_:groups}-partition-{group}} - {message}"
  - text: "{_:levels} {time:date} {_:servers}{{{_:groups}-partition-{group}}{{role={_}} - {message}"
  - text: "{_:levels} {time:date} {_:servers}{{{_:groups}-partition-{group}} - {message}"
  # With the time of day only.
  - text: "{_:int}:{_:int}:{_:word} [] [raft-server-{server}-{_:groups}-partition-{group}] {$named:word} {_} - RaftServer{{{_}} - {message}"
  - text: "{_:int}:{_:int}:{_:word} [] [raft-server-{server}-system-partition-{_}] {$named:word} {_} - RaftServer{{{group}}{{{_}} - {message}"
  - text: "{_:int}:{_:int}:{_:word} [] [raft-server-{server}-system-partition-{_}] {$named:word} {_} - RaftServer{{{group}} - {message}"
  # Tests of the library name the server before its partition.
  - text: "{$named:word} {_}RaftServer{{{server:decimalAsHex}-partition-{group}}{{role={_}} - {message}"
  - text: "{$named:word} {_}RaftServer{{{server:decimalAsHex}-partition-{group}} - {message}"

messages:
  - text: "{_:servers}{{{_:groups}-partition-{group}}{{role={_}} - {message}"
  - text: "{_:servers}{{{_:groups}-partition-{group}} - {message}"

tables:
  groups: {raft-partition: true, raft-atomix: true}
  servers: {RaftServer: true, RaftPartitionServer: true}
  levels: {INFO: true, WARN: true, ERROR: true, DEBUG: true, TRACE: true, I: true, W: true, E: true, D: true}

# Nothing would reveal a merged log if its lines name no server. Facts that could conflict within a term are therefore read only
# if this line or the previous one names a server.
servers:
  file: one

# A partition that moves off a broker and back may start there with an empty disk.
dialect:
  durability: onEvidence
  configurationUse: onAppend
  isComplete: false
  reusesIdentities: true

rules:
  - line: "Starting server for partition {_}"
    event: start

  # Roles. The lines have no terms.
  - line: "Transitioning to FOLLOWER"
    event: roleChanged
    set: {role: follower}
  - line: "Transitioning to CANDIDATE"
    event: roleChanged
    set: {role: candidate}
  - line: "Transitioning to LEADER"
    event: roleChanged
    set: {role: leader}
  - line: "Transitioning to INACTIVE"
    event: stop
  - line: "Found leader {leader}"
    event: leaderObserved
  - line: "Requesting votes for term {currentTerm}"
    where: {$named: $named}
    event: campaignStarted
  - line: "Requesting votes for term {_:int}"
    event: campaignStarted
  - line: "Set term {currentTerm}"
    where: {$named: $named}
    event: observed
  # Leaders' terms are not read. Deleting all disks creates a new cluster in the same log, and no startup line shows an empty
  # state, so two leaders in one term would prove nothing.
  - line:
      - "Transition to {_:word} on term {_}"
      - "Partition role transitioning from {_}"
      - "Sending AppendRequest{{{_}"
  - line: "Received AppendRequest{{term={_:int}, leader={message.from}, {_}"
    event: messageReceived
    set: {message.type: AppendEntriesRequest}

  # Lost leaders. Polls are pre-votes.
  - line: "No heartbeat from null in the last {_}"
    event: roleChanged
    set: {role: preCandidate}
  - line: "No heartbeat from DefaultRaftMember{{id={peer}, {_}"
    events:
      - event: troubleReported
        set: {trouble: leaderLost}
      - event: roleChanged
        set: {role: preCandidate}
  - line: "No heartbeat from a known leader since {_}"
  - line: "No heartbeat from {peer} since {duration:milliseconds}ms"
    event: troubleReported
    set: {trouble: leaderLost}
  - line: "Sending poll requests to all active members: {_}"
    event: roleChanged
    set: {role: preCandidate}

  # Votes.
  - line: "Accepted VoteRequest{{term={term}, candidate={candidate}, lastLogIndex={lastLogIndex}, lastLogTerm={lastLogTerm}}: {_}"
    where: {$named: $named}
    event: voteGranted
  - line: "Rejected VoteRequest{{term={term}, candidate={candidate}, lastLogIndex={lastLogIndex}, lastLogTerm={lastLogTerm}}: candidate's last log entry ({_:int}) is at a lower index than the local log ({before.lastLogIndex})"
    where: {$named: $named}
    event: voteRefused
  - line: "Rejected VoteRequest{{term={term}, candidate={candidate}, lastLogIndex={lastLogIndex}, lastLogTerm={lastLogTerm}}: candidate's last log entry ({_:int}) is at a lower term than the local log ({before.lastLogTerm})"
    where: {$named: $named}
    event: voteRefused
  - line: "Rejected VoteRequest{{term={term}, candidate={candidate}, lastLogIndex={lastLogIndex}, lastLogTerm={lastLogTerm}}: {_}"
    where: {$named: $named}
    event: voteRefused
  - line:
      - "Accepted VoteRequest{{term={message.term}, candidate={message.from}, lastLogIndex={message.lastLogIndex}, lastLogTerm={message.lastLogTerm}}: {_}"
      - "Rejected VoteRequest{{term={message.term}, candidate={message.from}, lastLogIndex={message.lastLogIndex}, lastLogTerm={message.lastLogTerm}}: {_}"
    event: messageReceived
    set: {message.type: RequestVoteRequest}
  - line: "Accepted PollRequest{{term={_:int}, candidate={candidate}, lastLogIndex={lastLogIndex}, lastLogTerm={lastLogTerm}}: {_}"
    event: preVoteGranted
  - line: "Rejected PollRequest{{term={_:int}, candidate={candidate}, lastLogIndex={lastLogIndex}, lastLogTerm={lastLogTerm}}: candidate's last log entry ({_:int}) is at a lower index than the local log ({before.lastLogIndex})"
    where: {$named: $named}
    event: preVoteRefused
  - line: "Rejected PollRequest{{term={_:int}, candidate={candidate}, lastLogIndex={lastLogIndex}, lastLogTerm={lastLogTerm}}: candidate's last log entry ({_:int}) is at a lower term than the local log ({before.lastLogTerm})"
    where: {$named: $named}
    event: preVoteRefused
  - line: "Rejected PollRequest{{term={_:int}, candidate={candidate}, lastLogIndex={lastLogIndex}, lastLogTerm={lastLogTerm}}: {_}"
    event: preVoteRefused
  - line: "Received TimeoutNow from leader {message.from} in term {message.term}, {_}"
    event: messageReceived
    set: {message.type: TimeoutNow}

  # Diagnostics.
  - line:
      - "Suspected network partition after {detail}, stepping down"
      - "Suspected network partition. Stepping down"
    event: troubleReported
    set: {trouble: quorumLost}
  - line: "Received greater term from {peer}"
    event: troubleReported
    set: {trouble: laterTerm}
  - line:
      - "Poll request to {peer} failed: {detail}"
      - "Poll request to {peer} failed with {detail}"
    event: troubleReported
    set: {trouble: peerUnreachable}

  # Known lines without events.
  - line:
      - "{$named:word}"
      - "[{_}] {$named:word}"
      - "Starting election"
      - "Voted for {_}"
      - "Transitioning to {_:word}"
      - "Setting firstCommitIndex to {_}"
      - "Set term {_:int}"
      - "Commit index is {_}"
      - "Single member cluster. {_}"
      - "Sending {_:word}{{{_}"
      - "Received {_:word}{{{_}"
