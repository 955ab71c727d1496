mapping: hashicorp
title: hashicorp/raft 0.1 to 1.7 in Consul, Nomad, Vault and others, log in plain text
tested: live
programs: [consul, nomad, vault]

lines:
  - text: "{time:date} [{_:levels}]{source}raft: {message}: {pairs}"
    keys: {error: "{detail}"}
  - text: "{time:date} [{_:levels}]{source}raft: {message}"
  # Consul up to 1.3 indents its lines.
  - text: "    {time:date} [{_:levels}]{source}raft: {message}: {pairs}"
    keys: {error: "{detail}"}
  - text: "    {time:date} [{_:levels}]{source}raft: {message}"
  # An unnamed logger that shows the source location: raft@v1.3.9/raft.go:157.
  - text: "{time:date} [{_:levels}]{source}raft{_}.go:{_:int}: {message}: {pairs}"
    keys: {error: "{detail}"}
  - text: "{time:date} [{_:levels}]{source}raft{_}.go:{_:int}: {message}"
  # InfluxDB also logs its own messages about the library. Other bracketed names are not matched, because they may be pod names.
  - text: "[metastore] {time:date} [{_:levels}]{source}raft: {message}: {pairs}"
  - text: "[metastore] {time:date} [{_:levels}]{source}raft: {message}"
  - text: "[metastore] {time:date} {message}"
  # rqlite 8.
  - text: "[raft] {time:date} [{_:word}]  {message}: {pairs}"
    keys: {error: "{detail}"}
  - text: "[raft] {time:date} [{_:word}]  {message}"
  - text: "[raft] {time:date} [{_:word}] {message}: {pairs}"
    keys: {error: "{detail}"}
  - text: "[raft] {time:date} [{_:word}] {message}"
  # Vault's message on a failed start, whose words before "raft: " would otherwise be taken for a host's name.
  - text: "Error initializing {message:line}"
  # In the journal, Consul's lines have no timestamp of their own.
  - text: "raft: {message}: {pairs}"
    keys: {error: "{detail}"}
  - text: "raft: {message}"
  # Nomad's, Consul's and Vault's own lines, for server names and shutdowns.
  - text: "{time:date} [{_:levels}]{_:modules}: {message}: {pairs}"
  - text: "{time:date} [{_:levels}]{_:modules}: {message}"
  # Consul's startup banner.
  - text: "Node name: {message:line}"
  # SeaweedFS: I1222 20:46:26.807452 master.go:193. The year is missing.
  - text: "{_:severities}{time:date} {_:word}.go:{_:int} {message}"
  # The Go runtime's panic messages.
  - text: "panic: {message:line}"
  - text: "fatal error: {message:line}"

messages:
  - text: "{message}: {pairs}"
    keys: {error: "{detail}"}
  - text: "{message}"
    keys: {error: "{detail}"}

# "initial configuration" comes before the first line that names its server.
servers:
  file: one

members:
  - "{{Suffrage:Voter ID:{voters} Address:{voters.alias}}"
  - "{{Suffrage:{_:word} ID:{learners} Address:{learners.alias}}"

habits:
  logsShutdowns: true
  logsReconnections: true
  logsLostFollowers: true

dialect:
  durability: onEvidence
  configurationUse: onAppend
  isComplete: false
  # Consul and Nomad may run on the same hosts, and their logs may be checked together.
  mixesClusters: true

tables:
  levels: {TRACE: true, DEBUG: true, INFO: true, WARN: true, ERROR: true, ERR: true}
  # The names include the padding that aligns them.
  modules:
    " agent": true
    "  agent": true
    " agent.server": true
    "  agent.server": true
    " consul": true
    "  consul": true
    " core": true
    "  core": true
    " nomad": true
    "  nomad": true
    " nomad.operator": true
    "  nomad.operator": true
    " http": true
    " agent.http": true
    " worker": true
    " nomad.client": true
    " consul.coordinate": true
    "  consul.coordinate": true
    "  agent.server.coordinate": true
  severities: {I: true, W: true, E: true, F: true}
  roles: {Follower: follower, Candidate: candidate, Leader: leader}

rules:
  # Display names.
  - line: "Node name: '{server.title:word}'"
    ownerFollows: true
  - line: "adding server"
    keys: {name: "{peer.title}", addr: "{peer}"}
  - line: "adding server"
    keys: {server: "{peer.title} (Addr: {peer}) {_}"}
  - line: "Adding LAN server"
    keys: {server: "{peer.title} (Addr: tcp/{peer}) {_}"}
  - line: "Adding LAN server {peer.title} (Addr"
    keys: {"": "tcp/{peer}) {_}"}

  # Vault's own ID, which no other line shows if Vault listens on a wildcard address.
  - line: "creating Raft"
    keys: {config: '{_}HeartbeatTimeout:{duration:nanoseconds}, {_}LocalID:"{server.alias:word}"{_}'}
    event: troubleReported
    set: {trouble: electionTimeout}
    ownerFollows: true
  - line: "creating Raft"
    keys: {config: '{_}LocalID:"{server.alias:word}"{_}'}
    ownerFollows: true

  # During initialization, Vault restarts the library within the same process, as a follower.
  - line: "root token generated"
    keep: {initialized: 1}
  - line: "initial configuration"
    where: {$initialized: 1}
    forget: initialized
  # Logged once per process, before any other line about its state. The first entry of a log is a configuration.
  - line: "initial configuration"
    keys: {index: "{$first}"}
    where: {$first: 0}
    event: start
    set: {after.lastLogIndex: 0, after.snapshotIndex: 0}
    keep: {isBegun: 1}
    ownerFollows: true
  - line: "initial configuration"
    keys: {servers: "[{members}]"}
    events:
      - event: start
      - event: configurationInUse
    keep: {isBegun: 1}
    beginsProcess: true
    ownerFollows: true
  - line: "initial configuration"
    event: start
    keep: {isBegun: 1}
    ownerFollows: true

  # SeaweedFS, which by default logs only the library's warnings.
  - line: "Start Seaweed Master {_}  at {server.alias:word}"
    ownerFollows: true
  - line: "Start Seaweed Master {_} grpc server at {_:word}"
    where: {$isBegun: 1}
  - line: "Start Seaweed Master {_} grpc server at {_:word}"
    event: start
  - line: "Node at {server} [{_:word}]  - {_}is the leader."
  - line: "is leader true change event: {_} => {server}"
    event: roleChanged
    set: {role: leader}
  - line: "is leader false change event: {server} => {_}"
    event: roleChanged
    set: {role: follower}
  # Each master keeps a stream open to the leader, which logs its end and then tells all masters.
  - line: "- client .master@{$gone:word}"
  - line: "- {detail:text} .master {=gone:word}"
    event: troubleReported
    set: {trouble: peerUnreachable, peer: $gone}
    forget: [gone]
  # SeaweedFS's other Raft library, which logs no terms.
  - line: "[{server}] {leader} becomes leader."
    event: leaderObserved

  # Followers that the leader could not bring up to date.
  - line: ["failed to send snapshot to", "installSnapshot rejected to"]
    keys: {peer: "{{{_:word} {peer} {peer.alias:word}}"}
    events:
      - event: troubleReported
        set: {trouble: snapshotNeeded}
      - event: troubleReported
        set: {trouble: catchUpFailed}
  - line:
      - "InstallSnapshot to {{{_:word} {peer} {peer.alias:word}} rejected"
      - "InstallSnapshot to {peer} rejected"
      - "Failed to send snapshot to {{{_:word} {peer} {peer.alias:word}}"
      - "Failed to send snapshot to {peer}"
    events:
      - event: troubleReported
        set: {trouble: snapshotNeeded}
      - event: troubleReported
        set: {trouble: catchUpFailed}

  # A leader starts pipelining once the peer has accepted its entries.
  - line: "pipelining replication"
    keys: {peer: "{{{_:word} {message.from} {message.from.alias:word}}"}
    event: messageReceived
    set: {message.type: AppendEntriesResponse, message.success: true}

  # The name under which others know the server.
  - line: "voting for self"
    keys: {id: "{server.alias:word}", term: "{$own}"}
  - line: "pre-voting for self"
    keys: {id: "{server.alias:word}"}

  # Votes. In "asking for vote", "from" is the server that is asked. Before 1.3.10, only the vote lines show an election's term,
  # so it is taken from the vote whose tally equals the winning tally.
  - line: "election won"
    keys: {term: "{$term}"}
    event: observed
    # The line names no server, and in a paste it may be another server's, so by itself it proves no leader.
    set: {currentTerm: $term}
  - line: "asking for vote"
    keys: {term: "{message.term}", from: "{message.to}", address: "{message.to.alias}"}
    event: messageSent
    set: {message.type: RequestVoteRequest}
  - line: "asking for pre-vote"
    keys: {term: "{message.term}", from: "{message.to}", address: "{message.to.alias}"}
    event: messageSent
    set: {message.type: PreVoteRequest}
  # The vote that completes the quorum wins the term, even if "election won" is missing.
  - line: ["calculated votes needed", "votes"]
    keys: {needed: "{$needed}"}
    where: {$needed: 1}
    forget: needed
  - line: ["calculated votes needed", "votes"]
    keys: {needed: "{$needed}"}
  - line: "vote granted"
    keys: {from: "{message.from}", term: "{$vote}", tally: "{$tally}"}
    where: {$tally: $needed}
    event: messageReceived
    set: {message.type: RequestVoteResponse, message.voteGranted: true, message.term: $vote}
    keep: {term: $vote}
  # The first vote is usually the candidate's own. Up to 1.3.9, nothing marks that name as its own, so it would look like a peer.
  - line: "vote granted"
    keys: {from: "{message.from}", term: "{=own}", tally: "{$tally}"}
    event: messageReceived
    set: {message.type: RequestVoteResponse, message.voteGranted: true, message.term: $own}
    keep: {vote: $own}
    forget: term
  - line: "vote granted"
    keys: {term: "{$vote}", tally: "{$tally}"}
    where: {$tally: 1}
    forget: term
  - line: "vote granted"
    keys: {from: "{message.from}", term: "{$vote}", tally: "{$tally}"}
    event: messageReceived
    set: {message.type: RequestVoteResponse, message.voteGranted: true, message.term: $vote}
    forget: term
  - line: "election won"
    keys: {tally: "{=tally}"}
    event: observed
    set: {currentTerm: $vote}
    keep: {term: $vote}
  # The term in a pre-vote response may be the responder's or the proposed one.
  - line: "pre-vote granted"
    keys: {from: "{message.from}"}
    event: messageReceived
    set: {message.type: PreVoteResponse, message.voteGranted: true}
  # A failed request is also logged as a denial, after the line about the failure.
  - line: "pre-vote denied"
    keys: {from: "{=failed1:word}"}
  - line: "pre-vote denied"
    keys: {from: "{=failed2:word}"}
  - line: "pre-vote denied"
    keys: {from: "{=failed3:word}"}
  - line: "pre-vote denied"
    keys: {from: "{=failed4:word}"}
  # A request of an earlier round may fail late, and its voter counts once.
  - line: "failed to make requestVote RPC"
    keys: {target: "{{{_:word} {$failed:word} {peer.alias:word}}"}
    where: {$failed: $failed1}
    event: troubleReported
    set: {trouble: peerUnreachable, peer: $failed}
  - line: "failed to make requestVote RPC"
    keys: {target: "{{{_:word} {$failed:word} {peer.alias:word}}"}
    where: {$failed: $failed2}
    event: troubleReported
    set: {trouble: peerUnreachable, peer: $failed}
  - line: "failed to make requestVote RPC"
    keys: {target: "{{{_:word} {$failed:word} {peer.alias:word}}"}
    where: {$failed: $failed3}
    event: troubleReported
    set: {trouble: peerUnreachable, peer: $failed}
  - line: "failed to make requestVote RPC"
    keys: {target: "{{{_:word} {$failed:word} {peer.alias:word}}"}
    event: troubleReported
    set: {trouble: peerUnreachable, peer: $failed}
    keep: {failed4: $failed3, failed3: $failed2, failed2: $failed1, failed1: $failed}
  - line: "pre-vote denied"
    keys: {from: "{message.from}"}
    event: messageReceived
    set: {message.type: PreVoteResponse, message.voteGranted: false}
  - line: "pre-vote denied"
    keys: {term: "{currentTerm}"}
    event: observed
    forget: term
  - line: "rejecting vote request since our last term is greater"
    keys: {candidate: "{candidate}", last-term: "{before.lastLogTerm}", last-candidate-term: "{lastLogTerm}"}
    event: voteRefused
  - line: "rejecting vote request since our last index is greater"
    keys: {candidate: "{candidate}", last-index: "{before.lastLogIndex}", last-candidate-index: "{lastLogIndex}"}
    event: voteRefused
  - line: "rejecting vote request since we have a leader"
    keys: {from: "{candidate}", leader: "{before.leader.alias:word}", leader-id: "{before.leader:word}"}
    event: voteRefused
  - line: "rejecting vote request since we have a leader"
    keys: {from: "{candidate}", leader: "{before.leader}"}
    event: voteRefused
  - line: ["rejecting vote request since node is not in configuration", "rejecting vote request since node is not a voter"]
    keys: {from: "{$asker:word}"}
    events:
      - event: voteRefused
        set: {candidate: $asker}
      - event: troubleReported
        set: {trouble: notVoter, peer: $asker}
  - line: "rejecting pre-vote request since our last term is greater"
    keys: {candidate: "{candidate}", last-term: "{before.lastLogTerm}", last-candidate-term: "{lastLogTerm}"}
    event: preVoteRefused
  - line: "rejecting pre-vote request since our last index is greater"
    keys: {candidate: "{candidate}", last-index: "{before.lastLogIndex}", last-candidate-index: "{lastLogIndex}"}
    event: preVoteRefused
  - line: "rejecting pre-vote request since we have a leader"
    keys: {from: "{candidate}", leader: "{before.leader.alias:word}", leader-id: "{before.leader:word}"}
    event: preVoteRefused
  - line: "rejecting pre-vote request since we have a leader"
    keys: {from: "{candidate}", leader: "{before.leader}"}
    event: preVoteRefused
  - line: ["rejecting pre-vote request since node is not in configuration", "rejecting pre-vote request since node is not a voter"]
    keys: {from: "{candidate}"}
    event: preVoteRefused
  - line: "duplicate requestVote for same term"
    keys: {term: "{currentTerm}"}
    event: observed
  # Some versions print the bytes of the address as numbers.
  - line: "duplicate requestVote from"
    keys: {candidate: "[{_:int},{_}"}
  # A repeated request gets the same vote again; the previous line names the term.
  - line: "duplicate requestVote from"
    keys: {candidate: "{candidate}"}
    event: voteGranted

  # The lost leader is named by ID, by address, or not at all. The timer fires within three timeouts of its last message.
  - line: "heartbeat timeout reached, starting election"
    keys: {last-leader-id: "{peer:word}", last-leader-addr: "{peer.alias:word}"}
    event: troubleReported
    set: {trouble: leaderLost, count: 3}
    keep: {timeouts: 1, lacksPreVote: 0}
    forget: [term, vote, tally, needed]
  - line: "heartbeat timeout reached, starting election"
    keys: {last-leader-addr: "{peer:word}"}
    event: troubleReported
    set: {trouble: leaderLost, count: 3}
    keep: {timeouts: 1, lacksPreVote: 0}
    forget: [term, vote, tally, needed]
  - line: "heartbeat timeout reached, starting election"
    keys: {last-leader: "{peer:word}"}
    event: troubleReported
    set: {trouble: leaderLost, count: 3}
    keep: {timeouts: 1, lacksPreVote: 1}
    forget: [term, vote, tally, needed]
  - line: ["heartbeat timeout reached, starting election", "Election timeout reached, restarting election"]
    keep: {timeouts: 1}
    forget: [term, vote, tally, needed]
  # Roles. Since 1.7, a candidate first requests pre-votes for a term that it may never enter, so its line proves only the
  # preceding term.
  - line: "entering follower state"
    keys: {follower: "Node at {server} [Shutdown]"}
    event: stop
  - line: "entering follower state"
    keys: {leader-address: "{after.leader.alias:word}", leader-id: "{after.leader:word}", follower: "Node at {server} [{_}]"}
    event: roleChanged
    set: {role: follower}
    # From 1.1 on, level info has a line for each role that a server enters. Terms and votes can change without a line.
    alwaysLogs: &roles [becomeCandidate, becomeLeader, becomeFollower]
    keep: {leads: 0}
    forget: [term, vote, tally, needed]
  # Older versions do not log the leader's ID.
  - line: "entering follower state"
    keys: {leader-address: "{after.leader:word?}", follower: "Node at {server} [{_}]"}
    event: roleChanged
    set: {role: follower}
    alwaysLogs: *roles
    keep: {leads: 0}
    forget: [term, vote, tally, needed]
  - line: "entering follower state"
    keys: {leader: "{after.leader:word}", follower: "Node at {server} [{_}]"}
    event: roleChanged
    set: {role: follower}
    alwaysLogs: *roles
    keep: {leads: 0}
    forget: [term, vote, tally, needed]
  - line: "entering follower state"
    keys: {follower: "Node at {server} [{_}]"}
    event: roleChanged
    set: {role: follower}
    alwaysLogs: *roles
    keep: {leads: 0}
    forget: [term, vote, tally, needed]
  # The versions that write the key "last-leader" are older than pre-vote, so every candidate starts a real election.
  - line: "entering candidate state"
    keys: {node: "Node at {server} [{_}]", term: "{$proposed}"}
    where: {$lacksPreVote: 1}
    event: campaignStarted
    set: {before.currentTerm: $proposed-1}
    keep: {leads: 0}
    forget: [term, vote, tally, needed, failed1, failed2, failed3, failed4, timeouts]
  # In later versions, a server that proposes the same term again has only asked for pre-votes.
  - line: "entering candidate state"
    keys: {node: "Node at {server} [{_}]", term: "{=proposed}"}
    events:
      - event: campaignStarted
        set: {before.currentTerm: $proposed-1}
      - event: roleChanged
        set: {role: preCandidate, before.currentTerm: $proposed-1}
    keep: {leads: 0, asksFirst: 1}
    forget: [term, vote, tally, needed, failed1, failed2, failed3, failed4, timeouts]
  # A server that has used pre-votes does so after every timeout, but not when it is told to campaign immediately.
  - line: "entering candidate state"
    keys: {node: "Node at {server} [{_}]", term: "{$proposed}"}
    where: {$asksFirst: 1, $timeouts: 1}
    events:
      - event: campaignStarted
        set: {before.currentTerm: $proposed-1}
      - event: roleChanged
        set: {role: preCandidate, before.currentTerm: $proposed-1}
    keep: {leads: 0}
    forget: [term, vote, tally, needed, failed1, failed2, failed3, failed4, timeouts]
  - line: "entering candidate state"
    keys: {node: "Node at {server} [{_}]", term: "{$proposed}"}
    event: campaignStarted
    set: {before.currentTerm: $proposed-1}
    keep: {leads: 0}
    forget: [term, vote, tally, needed, failed1, failed2, failed3, failed4, timeouts]
  # A tally counts failed requests as refusals. If these alone are a majority, no quorum answers.
  - line: "pre-vote campaign failed, waiting for election timeout"
    keys: {votesNeeded: "{$needed}"}
    where: {$needed: 2, $failed2: $failed2}
    events:
      - event: roleChanged
        set: {role: preCandidate}
      - event: troubleReported
        set: {trouble: quorumMissing, peer: $failed1, count: $needed}
      - event: troubleReported
        set: {trouble: quorumMissing, peer: $failed2, count: $needed}
    keep: {asksFirst: 1}
    forget: [term, vote, tally, needed]
  - line: "pre-vote campaign failed, waiting for election timeout"
    keys: {votesNeeded: "{$needed}"}
    where: {$needed: 3, $failed4: $failed4}
    events:
      - event: roleChanged
        set: {role: preCandidate}
      - event: troubleReported
        set: {trouble: quorumMissing, peer: $failed1, count: $needed}
      - event: troubleReported
        set: {trouble: quorumMissing, peer: $failed2, count: $needed}
      - event: troubleReported
        set: {trouble: quorumMissing, peer: $failed3, count: $needed}
      - event: troubleReported
        set: {trouble: quorumMissing, peer: $failed4, count: $needed}
    keep: {asksFirst: 1}
    forget: [term, vote, tally, needed]
  - line: "pre-vote campaign failed, waiting for election timeout"
    keys: {votesNeeded: "{$needed}"}
    where: {$needed: 3, $failed3: $failed3}
    events:
      - event: roleChanged
        set: {role: preCandidate}
      - event: troubleReported
        set: {trouble: quorumMissing, peer: $failed1, count: $needed}
      - event: troubleReported
        set: {trouble: quorumMissing, peer: $failed2, count: $needed}
      - event: troubleReported
        set: {trouble: quorumMissing, peer: $failed3, count: $needed}
    keep: {asksFirst: 1}
    forget: [term, vote, tally, needed]
  # A lost and a won pre-vote round; only the latter starts an election. The term in the former is the server's or the next one.
  - line: "pre-vote campaign failed, waiting for election timeout"
    event: roleChanged
    set: {role: preCandidate}
    keep: {asksFirst: 1}
    forget: [term, vote, tally, needed]
  - line: "pre-vote successful, starting election"
    keys: {term: "{currentTerm}"}
    event: roleChanged
    set: {role: candidate}
    keep: {asksFirst: 1}
    forget: [term, vote, tally]
  - line: "entering leader state"
    keys: {leader: "Node at {server} [{_}]"}
    event: roleChanged
    set: {role: leader, currentTerm: $term}
    alwaysLogs: *roles
    keep: {leads: 1}
    forget: [term, vote, tally, needed]
  - line: "newer term discovered, fallback to follower"
    keys: {term: "{currentTerm}"}
    event: observed
    forget: [term, vote, tally, needed]
  # The target is not shown: id and address are the addresses of variables.
  - line: "starting leadership transfer"
    event: messageSent
    set: {message.type: TimeoutNow}
    forget: [term, vote, tally, needed]
  # The applications' own lines about transfers. Vault's leader transfers leadership when it is told to step down.
  - line: "transferred leadership"
    keys: {to_peer_id: "{message.to:word}", to_peer_addr: "{message.to.alias:word}"}
    event: messageSent
    set: {message.type: TimeoutNow}
  - line: ["successfully transferred leadership", "stepping down from active operation to standby"]
    event: messageSent
    set: {message.type: TimeoutNow}
  - line: ["failed to contact quorum of nodes, stepping down", "Failed to contact quorum of nodes, stepping down"]
    event: troubleReported
    set: {trouble: quorumLost}
    forget: [term, vote, tally, needed]
  # A follower has reported a higher term.
  - line: ["new leader elected, stepping down", "New leader elected, stepping down"]
    event: troubleReported
    set: {trouble: laterTerm}
    forget: [term, vote, tally, needed]
  - line:
      - "newer term discovered, fallback to follower"
      - "lost leadership because received a requestVote with a newer term"
    forget: [term, vote, tally, needed]

  # A new cluster of Nomad or Consul logs no configuration until the first change, so only the command shows who is new.
  - line: "updating configuration"
    keys: {command: AddVoter, server-id: "{$added:word}", servers: "[{members}]"}
    events:
      - event: troubleReported
        set: {trouble: memberAdded, peer: $added}
      - event: configurationProposed
  - line: "updating configuration"
    keys: {servers: "[{members}]"}
    event: configurationProposed

  # The log.
  - line: "clearing log suffix"
    keys: {from: "{index}", to: "{before.lastLogIndex}"}
    event: logTruncated
  - line: "failed to get previous log"
    keys: {last-index: "{before.lastLogIndex}"}
    event: observed
  # A Vault server that was removed seals itself, and its process keeps running.
  - line: "shutting down core"
    keys: {error: "node has been removed from the HA cluster"}
    event: troubleReported
    set: {trouble: memberRemoved}
    keep: {removed: 1}
  - line: ["marked as sealed", "vault is sealed"]
    where: {$removed: 1}
  # The last lines of a Nomad or Consul process, and of the library in Vault, which may restart it.
  - line: ["shutdown complete", "vault is sealed"]
    event: stop
  - line: "removed ourself, shutting down"
    events:
      - event: troubleReported
        set: {trouble: memberRemoved}
      - event: stop
  - line: ["requesting shutdown", "Requesting shutdown", "marked as sealed"]
    event: troubleReported
    set: {trouble: stopRequested}
  - line: "removed ourself, transitioning to follower"
    event: troubleReported
    set: {trouble: memberRemoved}
  - line: "removed peer, stopping replication"
    keys: {peer: "{peer}", last-index: "{$last}"}
    events:
      - event: observed
        set: {after.lastLogIndex: $last}
      - event: troubleReported
        set: {trouble: memberRemoved}
  - line: "snapshot complete up to"
    keys: {index: "{index}"}
    event: snapshotTaken
  - line: "ignoring installSnapshot request with older term than current term"
    keys: {current-term: "{currentTerm}"}
    event: observed

  # Up to 1.1, a line is a plain sentence. The key "" holds its text after ": ".
  - line: "Initial configuration (index={$first})"
    where: {$first: 0}
    event: start
    set: {after.lastLogIndex: 0, after.snapshotIndex: 0}
    ownerFollows: true
  - line: "Initial configuration (index={_:int})"
    keys: {"": "[{members}]"}
    events:
      - event: start
      - event: configurationInUse
    ownerFollows: true
  - line: "Initial configuration (index={_:int})"
    event: start
    ownerFollows: true
  - line: "Node at {server} [{_}] entering Follower state (Leader"
    keys: {"": '"{after.leader:word}")'}
    event: roleChanged
    set: {role: follower}
    keep: {leads: 0}
    forget: [term, vote, tally, needed]
  - line: ["Node at {server} [{_}] entering Follower state (Leader", "Node at {server} [{_}] entering Follower state"]
    event: roleChanged
    set: {role: follower}
    keep: {leads: 0}
    forget: [term, vote, tally, needed]
  - line: "Node at {server} [{_}] entering Candidate state in term {$proposed}"
    event: campaignStarted
    set: {before.currentTerm: $proposed-1}
    forget: [term, vote, tally, needed]
  - line: "Node at {server} [{_}] entering Candidate state"
    event: campaignStarted
    forget: [term, vote, tally, needed]
  - line: "Vote granted from {_:word} in term {$vote}. Tally"
    keys: {"": "{$tally}"}
    where: {$tally: 1}
    forget: term
  - line: "Votes needed"
    keys: {"": "{$needed}"}
  - line: "Vote granted from {message.from} in term {$vote}. Tally"
    keys: {"": "{$tally}"}
    where: {$tally: $needed}
    event: messageReceived
    set: {message.type: RequestVoteResponse, message.voteGranted: true, message.term: $vote}
    keep: {term: $vote}
  - line: "Vote granted from {message.from} in term {$vote}. Tally"
    keys: {"": "{$tally}"}
    event: messageReceived
    set: {message.type: RequestVoteResponse, message.voteGranted: true, message.term: $vote}
    forget: term
  - line: "Vote granted from {message.from}. Tally"
    event: messageReceived
    set: {message.type: RequestVoteResponse, message.voteGranted: true}
  - line: "Election won. Tally"
    keys: {"": "{=tally}"}
    event: observed
    set: {currentTerm: $vote}
    keep: {term: $vote}
  - line: "Node at {server} [{_}] entering Leader state"
    event: roleChanged
    set: {role: leader, currentTerm: $term}
    keep: {leads: 1}
    forget: [term, vote, tally, needed]
  - line:
      - "Rejecting vote request from {candidate} since our last term is greater ({before.lastLogTerm}, {lastLogTerm})"
      - "Rejecting vote from {candidate} since our last term is greater ({before.lastLogTerm}, {lastLogTerm})"
      - "Rejecting vote request from {candidate} since our last index is greater ({before.lastLogIndex}, {lastLogIndex})"
      - "Rejecting vote from {candidate} since our last index is greater ({before.lastLogIndex}, {lastLogIndex})"
    event: voteRefused
  - line: ["Rejecting vote request from {candidate} since we have a leader", "Rejecting vote from {candidate} since we have a leader"]
    keys: {"": "{before.leader}"}
    event: voteRefused
  - line: "Duplicate RequestVote from candidate"
    keys: {"": "{candidate}"}
    event: voteGranted
  - line: "Updating configuration with {_} to [{members}]"
    event: configurationProposed
  # InfluxDB's own lines: one at startup, then one for each change.
  - line: "Node at {server} [{_:word}]"
    event: start
  - line: "Node at {server} [{after.role:roles}]. peers=[{voters:[word]}]"
    event: configurationInUse
  # Before 1.0, peers are addresses, and a peer set takes effect when its entry is applied.
  - line: "Node {server} updated peer set ({_})"
    keys: {"": "[{voters:[word]}]"}
    event: configurationInUse
  - line: "pipelining replication to peer {{{_:word} {message.from} {message.from.alias:word}}"
    event: messageReceived
    set: {message.type: AppendEntriesResponse, message.success: true}
  - line: "Clearing log suffix from {index} to {before.lastLogIndex}"
    event: logTruncated
  - line: "Removed peer {_:word}, stopping replication after {after.lastLogIndex}"
    event: observed
  - line: "Snapshot to {index} complete"
    event: snapshotTaken
  - line: "Removed ourself, shutting down"
    events:
      - event: troubleReported
        set: {trouble: memberRemoved}
      - event: stop
  - line: 'Heartbeat timeout from "{peer:word}" reached, starting election'
    event: troubleReported
    set: {trouble: leaderLost, count: 3}
    forget: [term, vote, tally, needed]
  - line:
      - "Heartbeat timeout from {_} reached, starting election"
      - "Heartbeat timeout reached, starting election"
      - "Newer term discovered, fallback to follower"
      - "lost leadership because received a requestvote with newer term"
    forget: [term, vote, tally, needed]

  # Diagnostics.
  - line: ["Error starting agent", "error starting agent"]
    keys: {error: "{_}Failed to start Raft: {detail}"}
    event: troubleReported
    set: {trouble: panic}
  - line: ["panic: {detail}", "fatal error: {detail}"]
    event: troubleReported
    set: {trouble: panic}
  # Only a leader replicates, and it now steps down. Its replication routines may log this for other peers afterwards.
  - line: "peer has newer term, stopping replication"
    keys: {peer: "{{{_:word} {peer} {peer.alias:word}}"}
    where: {$leads: 0}
  - line: "peer has newer term, stopping replication"
    keys: {peer: "{{{detail:word} {peer} {peer.alias:word}}"}
    event: troubleReported
    set: {trouble: laterTerm}
    keep: {leads: 0}
  - line:
      - "peer {{{_:word} {peer} {peer.alias:word}} has newer term, stopping replication"
      - "peer {peer} has newer term, stopping replication"
    where: {$leads: 0}
  - line:
      - "peer {{{detail:word} {peer} {peer.alias:word}} has newer term, stopping replication"
      - "peer {peer} has newer term, stopping replication"
    event: troubleReported
    set: {trouble: laterTerm}
    keep: {leads: 0}
  - line:
      - "not part of stable configuration, aborting election"
      - "heartbeat timeout reached, not part of a stable configuration or a non-voter, not triggering a leader election"
    event: troubleReported
    set: {trouble: notVoter}
  - line: ["no known peers, aborting election", "EnableSingleNode disabled, and no known peers. Aborting election."]
    event: troubleReported
    set: {trouble: noVoters}
  # Operator actions that suspend Raft's guarantees: recovery with peers.json in Consul, Nomad and Vault, and a restore.
  - line: ["found peers.json file, recovering Raft configuration...", "raft recovery initiated"]
    event: troubleReported
    set: {trouble: membershipForced}
  - line: ["restored user snapshot", "Restored user snapshot (index {_:int})"]
    event: troubleReported
    set: {trouble: backupRestored}
  - line: "failed to contact"
    keys: {server-id: "{peer}", time: "{duration}"}
    event: troubleReported
    set: {trouble: peerUnreachable}
  - line: "Failed to contact {peer} in {duration}"
    event: troubleReported
    set: {trouble: peerUnreachable}
  - line:
      - "Failed to heartbeat to {{{_:word} {peer} {peer.alias:word}}"
      - "Failed to heartbeat to {peer}"
      - "Failed to AppendEntries to {{{_:word} {peer} {peer.alias:word}}"
      - "Failed to AppendEntries to {peer}"
      - "Failed to pipeline AppendEntries to {{{_:word} {peer} {peer.alias:word}}"
      - "Failed to pipeline AppendEntries to {peer}"
      - "Failed to start pipeline replication to {{{_:word} {peer} {peer.alias:word}}"
      - "Failed to start pipeline replication to {peer}"
      - "Failed to make RequestVote RPC to {{{_:word} {peer} {peer.alias:word}}"
      - "Failed to make RequestVote RPC to {peer}"
    keys: {"": "{detail}"}
    event: troubleReported
    set: {trouble: peerUnreachable}
  - line: "failed to heartbeat to"
    keys: {peer: "{peer}"}
    event: troubleReported
    set: {trouble: peerUnreachable}
  - line: ["failed to appendEntries to", "failed to pipeline appendEntries", "failed to start pipeline replication to"]
    keys: {peer: "{{{_:word} {peer} {peer.alias:word}}"}
    event: troubleReported
    set: {trouble: peerUnreachable}
  - line:
      - "Failed to commit logs"
      - "Failed to append to logs"
      - "Failed to clear log suffix"
      - "Failed to persist vote"
    keys: {"": "{detail}"}
    event: troubleReported
    set: {trouble: diskFailed}
  - line: ["failed to commit logs", "failed to append to logs", "failed to clear log suffix", "failed to persist vote"]
    event: troubleReported
    set: {trouble: diskFailed}
  # A snapshot that a leader sends to a lagging server.
  - line:
      - "Failed to create snapshot to install"
      - "Failed to copy snapshot"
      - "Failed to receive whole snapshot"
      - "Failed to finalize snapshot"
      - "Failed to restore snapshot"
    keys: {"": "{detail}"}
    event: troubleReported
    set: {trouble: catchUpFailed}
  - line:
      - "failed to create snapshot to install"
      - "failed to copy snapshot"
      - "failed to receive whole snapshot"
      - "failed to finalize snapshot"
      - "failed to restore snapshot"
    event: troubleReported
    set: {trouble: catchUpFailed}

  # Several servers were each configured to bootstrap a cluster.
  - line:
      - "skipping adding Raft peer because {detail}"
      - "Two nodes are in bootstrap mode. {detail}"
    event: troubleReported
    set: {trouble: misdirected}

  - line: "Installed remote snapshot"
    event: troubleReported
    set: {trouble: snapshotNeeded}
  - line: ["failed to transfer leadership attempt, will retry", "failed to transfer leadership"]
    event: troubleReported
    set: {trouble: transferFailed}

  # Consul and Nomad log this after their leader tasks have ended, when the server may be leader again. It therefore shows no
  # role, and is ignored if the library has logged one.
  - line: "cluster leadership lost"
    where: {$leads: $leads}
  - line: "cluster leadership lost"
    event: troubleReported
    set: {trouble: leaderLost, peer: $server}

  # The library's errors, in any line in which an application passes them on.
  - keys: {"": "{_}leadership lost while committing log{_}"}
    event: troubleReported
    set: {trouble: proposalAborted}
  - keys: {"": "{_}No cluster leader{_}"}
    event: troubleReported
    set: {trouble: leaderUnknown}

  # Known lines without events, which identify the library.
  - line:
      - "Failed to get log at index {_:int}"
      - "Failed to get log at {_:int}"
      - "Failed to get previous log"
      - "Previous log term mis-match"
      - "AppendEntries to {_} rejected, sending older logs"
      - "AppendEntries to {_} rejected, sending older logs (next"
      - "Failed to install snapshot {_}"
      - "Skipping application of old log"
      - "Remote peer {_} does not have local node {_} as a peer"
      - "Duplicate RequestVote for same term"
      - "Vote granted. Tally"
      - "Election won. Tally"
      - "Starting snapshot up to {_:int}"
      - "Compacting logs from {_:int} to {_:int}"
      - "pipelining replication to peer {_}"
      - "aborting pipeline replication to peer {_}"
      - "Added peer {_}, starting replication"
      - "Removed peer {_}, stopping replication"
      - "Removed peer {_}, stopping replication (Index"
      - "Removed ourself, transitioning to follower"
      - "Restored from snapshot {_}"
      - "pipelining replication"
      - "aborting pipeline replication"
      - "added peer, starting replication"
      - "updating peer"
      - "appendEntries rejected, sending older logs"
      - "previous log term mis-match"
      - "installing snapshot on"
      - "installSnapshot rejected to"
      - "failed to send snapshot to"
      - "failed to install snapshot"
      - "unable to get address for server, using fallback address"
      - "pre-vote received"
      - "election won"
      - "updating configuration"
      - "starting restore from snapshot"
      - "restored from snapshot"
      - "starting snapshot up to"
      - "compacting logs"
