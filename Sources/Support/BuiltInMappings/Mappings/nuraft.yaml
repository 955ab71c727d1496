mapping: nuraft
title: NuRaft in ClickHouse Keeper and RaftKeeper, text or JSON log, and NuRaft's own log format
tested: publicLogs
companions: true
multiline: true

lines:
  - text: "{time:date} [ {_:int} ] {{{_:text}} <{_:word}> RaftInstance: {message}"
  - text: "{time:date} [ {_:int} ] {{{_:text}} <{_:word}> NuRaft: {message}"
  - text: "{time:date} [ {_:int} ] <{_:word}> NuRaft: {message}"
  - text: "{time:date} [ {_:int} ] {{{_:text}} <{_:word}> KeeperServer: {message}"
  - text: "{time:date} [ {_:int} ] {{{_:text}} <{_:word}> BaseDaemon: {message}"
  - text: "{time:date} [ {_:int} ] {{{_:text}} <{_:word}> Application: Starting ClickHouse {message}"
  # A ClickHouse server without Keeper writes such lines too, so they do not identify the format.
  - text: "{time:date} [ {_:int} ] {{{_:text}} <{_:word}> Application: {message:line}"
  - json: message
    keys: {date_time: "{time:date}"}
  # The library's own logger, with the source location after the message.
  - text: "{time:date} [{_}] [FATL] Segmentation {message:line}"
  - text: "{time:date} [{_}] [{_:levels}] {message:text}\t[{_}"
  - text: "{time:date} [{_}] [{_:levels}] {message}"
  # Some messages have several lines, and only the first has a prefix.
  - text: "{message}"

messages:
  - text: "{message}"

members:
  - "{voters}: DC ID {_:int}, {_:word}, voting"
  - "{voters}, DC ID {_:int}, {_:word}, voting"

tables:
  levels: {SYS: true, FATL: true, ERRO: true, WARN: true, INFO: true, DEBG: true, TRAC: true}

# Few lines name their server. Votes and other terms are not read, because nothing would reveal a merged log of several servers.
servers:
  file: one

dialect:
  durability: onEvidence
  configurationUse: onApply
  isComplete: false

rules:
  # Keeper loads its data between this line and the start of Raft, and exits if that throws an exception.
  - line: ["Keeper {$launched:word} (revision: {_}", "Keeper {$launched:word} with revision {_}"]
    beginsProcess: true
  - line: "{_}<Error> Application: Code: {_:int}. DB::{_:word}: {detail}"
    where: {$launched: $launched}
    events:
      - event: start
      - event: troubleReported
        set: {trouble: panic}
      - event: crash
  - line: "{_}> Application: Received termination signal ({_:word})"
    event: troubleReported
    set: {trouble: stopRequested}
  - line: "This instance is in recovery mode. {_}"
    event: troubleReported
    set: {trouble: membershipForced}

  # A new process with an empty disk logs this first.
  - line: "{$empty:word} config in log store and snapshot, probably it's initial run. {_}"
    event: start
    set: {currentTerm: 0, after.lastLogIndex: 0}
  - line: "{_}=== INIT RAFT SERVER ==={_}"
    beginsProcess: true
    where: {$empty: $empty}
    forget: empty
  # Otherwise, the recovered state is on the continuation lines, or on one line if newlines are escaped.
  - line:
      - "{_}=== INIT RAFT SERVER ===\ncommit index {_:int}\nterm {currentTerm}\n{_}log store start {_:int}, end {after.lastLogIndex}\n{_}"
      - "{_}=== INIT RAFT SERVER ===#012commit index {_:int}#012term {currentTerm}#012{_}log store start {_:int}, end {after.lastLogIndex}#012{_}"
    event: start
  - line: "{_}=== {$begins:word} RAFT SERVER ==={_}"
    beginsProcess: true
  - line: "term {currentTerm}"
    where: {$begins: $begins}
    event: start
  - line: "log store start {_:int}, end {after.lastLogIndex}"
    event: observed
  # If the continuation lines were dropped, the next line of a new process marks its start.
  - line:
      - "global manager {_}"
      - "skip initialization of election timer by {_}"
      - "wait for HB, for {_}"
      - "Election timeout, initiate leader election"
      - "[BECOME FOLLOWER] {_}"
    where: {$begins: $begins}
    event: start
  - line: "Server is elected as leader for term {$leads}"
    where: {$begins: $begins}
    events:
      - event: start
      - event: roleChanged
        set: {role: leader, currentTerm: $leads}

  # A server that joins first replays the configurations from before it was a member.
  - line: "got join cluster req from leader {$joins}"
    event: troubleReported
    set: {trouble: memberAdded}
  - line: "now this node is the part of cluster, {_}"
    forget: joins
  - line: ["server {_:int} is removed from cluster", "peer {_} member, {_}"]
    where: {$joins: $joins}

  # The voters are listed one per line, at a start and when a configuration is committed. The server's own ID ends the list.
  - line: "new configuration: log idx {_:int}, prev log idx {_}"
    membership: begins
  - line: "peer {members} member, {_}"
    membership: continues
    keep: {listed: 1}
  - line:
      - "my id: {server}, leader: {$leader:word}, term: {$term}"
      - "my id: {server}, leader: {$leader:word}, term: {$term}\t[{_}"
    where: {$listed: $listed, $leader: $server}
    membership: ends
    events:
      - event: observed
        set: {after.leader: $server}
      - event: configurationInUse
    forget: listed
  - line: ["my id: {server}, leader: -1, term: {currentTerm}", "my id: {server}, leader: -1, term: {currentTerm}\t[{_}"]
    where: {$listed: $listed}
    membership: ends
    event: configurationInUse
    forget: listed
  - line:
      - "my id: {server}, leader: {$leader:word}, term: {$term}"
      - "my id: {server}, leader: {$leader:word}, term: {$term}\t[{_}"
    where: {$listed: $listed}
    membership: ends
    events:
      - event: troubleReported
        set: {trouble: leaderAssumed, peer: $leader, currentTerm: $term}
      - event: configurationInUse
    forget: listed
  - line: "my id: {server}, {$named:word}"
    where: {$listed: $listed}
    membership: ends
    event: configurationInUse
    mayPrecedeStart: true
    forget: listed
  # A server that names itself as leader may be standalone, before it joins a cluster.
  - line: ["my id: {server}, leader: {leader}, term: {_:int}", "my id: {server}, leader: {leader}, term: {_:int}\t[{_}"]
    where: {leader: $server}
    event: observed
  - line: ["my id: {server}, leader: -1, term: {currentTerm}", "my id: {server}, leader: -1, term: {currentTerm}\t[{_}"]
    event: observed
  # NuRaft keeps the previous leader's ID in a new term until it accepts an append, so the two fields may not belong together.
  - line: ["my id: {server}, leader: {peer}, term: {currentTerm}", "my id: {server}, leader: {peer}, term: {currentTerm}\t[{_}"]
    event: troubleReported
    set: {trouble: leaderAssumed}
  - line: "my id: {server}, {$named:word}"
    event: observed
    mayPrecedeStart: true

  # Roles. The timeout is logged before the check whether this server may campaign. If only warnings are logged, the first
  # rejection shows that it did.
  - line: "Election timeout, initiate {$asks:word} election"
  - line: "[PRE-VOTE] rejected by quorum, count {_:int}"
    where: {$asks: $asks}
    events:
      - event: campaignStarted
      - event: roleChanged
        set: {role: preCandidate}
      - event: troubleReported
        set: {trouble: quorumRefused}
    forget: asks
  - line: "[PRE-VOTE INIT] my id {server}, my {$named:word} {_:text}, term {currentTerm}, log idx {after.lastLogIndex}, log term {after.lastLogTerm}, {_:rest}"
    event: roleChanged
    set: {role: preCandidate}
    forget: asks
  - line: "[VOTE INIT] my id {server}, my {$named:word} {_:text}, term {currentTerm}, log idx {after.lastLogIndex}, log term {after.lastLogTerm}, {_:rest}"
    event: roleChanged
    set: {role: candidate}
  - line:
      - "Server is elected as leader for term {$leads}"
      - "{_}=== LEADER (term {$leads}) ==={_}"
    event: roleChanged
    set: {role: leader, currentTerm: $leads}
  - line: "[BECOME FOLLOWER] term {_:int}"
    event: roleChanged
    set: {role: follower}
    forget: leads

  # Votes as candidates count them.
  - line: "[PRE-VOTE RESP] peer {message.from} (O), {_}"
    event: messageReceived
    set: {message.type: PreVoteResponse, message.voteGranted: true}
  - line: "[PRE-VOTE RESP] peer {message.from} (X), {_}"
    event: messageReceived
    set: {message.type: PreVoteResponse, message.voteGranted: false}
  - line: "[VOTE RESP] peer {message.from} (O), resp term {message.term}, {_}"
    event: messageReceived
    set: {message.type: RequestVoteResponse, message.voteGranted: true}
  - line: "[VOTE RESP] peer {message.from} (X), resp term {message.term}, {_}"
    event: messageReceived
    set: {message.type: RequestVoteResponse, message.voteGranted: false}

  # NuRaft itself detects two leaders in one term. If all members share one address, a leader receives its own requests, so the
  # line proves nothing unless the logging server's ID is known.
  - line: "Receive AppendEntriesRequest from another leader ({peer}) with {detail}, {_}"
    where: {peer: $server}
    event: troubleReported
    set: {trouble: misdirected}
  - line: "Receive AppendEntriesRequest from another leader ({message.from}) with same term, {_}"
    where: {$named: $named}
    event: messageReceived
    set: {message.type: AppendEntriesRequest, message.term: $leads, currentTerm: $leads}
  - line: "Receive AppendEntriesRequest from another leader ({message.from}) with same term, {_}"
    event: messageReceived
    set: {message.type: AppendEntriesRequest}
  - line: "Receive InstallSnapshotRequest from another leader({peer}) with same term, {_}"
    event: troubleReported
    set: {trouble: panic}

  # Only a leader sends entries. Its last log position is not used, because it reports term 0 for compacted entries.
  - line:
      - "Receive a append_entries_request message from {message.from} with {_} Term={message.term}"
      - "Receive a append_entries_request message from {message.from} with {_} Term={message.term}, {_}"
    event: messageReceived
    set: {message.type: AppendEntriesRequest}

  # A leader's conflicting entries replace the follower's, and must not include applied ones. NuRaft logs "rollback sm commit
  # index" only if they do.
  - line: "rollback logs: {$first} - {$last}, commit idx req {_:int}, quick {_:int}, sm {$applied}, {_}"
    where: {$applied: "> $first"}
    events:
      - event: observed
        set: {after.commitIndex: $applied, after.lastApplied: $applied, after.lastLogIndex: $last}
      - event: logTruncated
        set: {index: $first}
    keep: {cutBehind: $first-1}
  - line: ["rollback sm commit index from {_:int} to {$kept}", "rollback sm commit index from {_:int} to {$kept}, {_}"]
    where: {$kept: $cutBehind}
    event: observed
    set: {after.commitIndex: $kept}
    forget: cutBehind
  - line:
      - "rollback sm commit index from {$applied} to {$kept}"
      - "rollback sm commit index from {$applied} to {$kept}, it shouldn't happen and may indicate data loss"
    events:
      - event: observed
        set: {after.commitIndex: $applied}
      - event: logTruncated
        set: {index: $kept+1}
      - event: observed
        set: {after.commitIndex: $kept}

  # Entries that a new leader replaces, one by one.
  - line: "rollback log {_:int}, term {_:int}"
    event: troubleReported
    set: {trouble: entriesLost, count: 1}

  # Leadership transfers and membership changes.
  - line: "got graceful re-elect request (designated successor {message.to}), {_}"
    event: messageSent
    set: {message.type: TimeoutNow}
  - line: "ready to resign, server id {_:int}, latest log index {_:int}, {_}"
    event: messageSent
    set: {message.type: TimeoutNow}
  # Only a leader resigns. An immediate resignation names no successor, so the others wait for their election timeouts.
  - line: "got immediate re-elect request, resign now"
    events:
      - event: observed
        set: {after.role: leader}
      - event: roleChanged
        set: {role: follower}
  - line: "server {peer} is added to cluster"
    event: troubleReported
    set: {trouble: memberAdded}
  - line: "server {peer} is removed from cluster"
    event: troubleReported
    set: {trouble: memberRemoved}

  # A leader that hears from too few peers. Some versions log a garbage value for the required number.
  - line: "{detail}, at least {_:int} nodes (including leader) {_}"
    event: troubleReported
    set: {trouble: quorumMissing}
  - line: "will yield the leadership of this node"
    event: troubleReported
    set: {trouble: quorumLost}
  - line: ["{detail}, at least {count} nodes should respond{_}", "{detail}. failure count {_:int}", "{detail} nodes should respond{_}"]
    event: troubleReported
    set: {trouble: quorumMissing}
  - line: "too many busy connections: {_}"
    event: troubleReported
    set: {trouble: quorumMissing}

  # Peers.
  - line:
      - "skipped sending msg to {peer} too long time, {_}last msg sent {duration:milliseconds} ms ago"
      - "connection to peer {peer} is not active long time: {duration:milliseconds} ms, {_}"
    event: troubleReported
    set: {trouble: peerUnreachable}
  - line:
      - "peer ({peer}) response error: {detail}"
      - "failed to send prevote request: peer {peer} ({_}) {detail}"
      - "failed to send vote request: peer {peer} ({_}) {detail}"
    event: troubleReported
    set: {trouble: peerUnreachable}

  - line: "{detail}. we should re-establish the network connection"
    event: troubleReported
    set: {trouble: peerUnreachable}

  # A follower whose log is slow; the leader is that of the request's term.
  - line: "{_:word} entries from peer {message.from} took long time ({duration:milliseconds} ms){_}req term: {message.term}, {_}"
    events:
      - event: messageReceived
        set: {message.type: AppendEntriesRequest}
      - event: troubleReported
        set: {trouble: slowDisk}
  - line: "appending entries from peer {_:int} took long time ({duration:milliseconds} ms){_}"
    event: troubleReported
    set: {trouble: slowDisk}

  # Fatal errors and shutdowns.
  - line:
      - "background committing thread encounter err {detail}, exiting to protect the system"
      - "failed to get log entry with idx {index}"
      - "empty log at idx {index}, must be log corruption"
      - "too many pre-vote failures due to busy connection!"
      - "(version {_} (from thread {_:int}) {detail}"
    event: troubleReported
    set: {trouble: panic}
  - line:
      - "[PRE-VOTE DONE] this node has been removed, stepping down"
      - "this server ({server}) has been removed from the cluster, {_}"
    event: troubleReported
    set: {trouble: notVoter}
  - line:
      - "cancelled non-blocking client request {_:int}"
      - "cancelled {count} blocking client requests from {_}"
    event: troubleReported
    set: {trouble: proposalDropped}
  # The library's own logger handles the signal, and then ends the process.
  - line: "{_}] [FATL] Segmentation fault\t[{_}"
    events:
      - event: troubleReported
        set: {trouble: panic}
      - event: crash
  - line: "shutting down raft core"
    event: stop

  # Known lines without events. Their indexes may belong to an earlier incarnation, because not every log shows restarts.
  - line:
      - "commit upto {_:int}, current idx {_:int}"
      - "DONE: commit upto {_:int}, current idx {_:int}"
      - "rollback logs: {_:int} - {_:int}, commit idx req {_:int}, quick {_:int}, sm {_:int}, {_}"
      - "rollback quick commit index from {_:int} to {_:int}"
      - "[ELECTION TIMEOUT] {_}"
      - "[PRE-VOTE {_}"
      - "[PRE-VOTE] {_}"
      - "[VOTE {_}"
      - "[BECOME LEADER] {_}"
      - "[PRIORITY] {_}"
      - "[LOG {_:word}] req log idx: {_}"
      - "pre-vote decision: {_}"
      - "decision: {_}"
      - "snapshot idx {_:int} log_term {_:int} created, {_}"
