mapping: incus
title: Incus and LXD, daemon log; it shows no leaders, terms or votes
tested: live
programs: [incus]

lines:
  - logfmt: msg
    keys: {time: "{time:date}", t: "{time:date}"}

# No line names the server that writes it.
servers:
  file: one

dialect:
  durability: onEvidence
  configurationUse: onAppend
  isComplete: false

rules:
  # With --verbose, and in LXD up to 4, a process announces itself.
  - line: ["Starting up", "LXD is starting"]
    keys: {mode: "{_:word}", path: "{_}"}
    event: start
    keep: {notice: 0}
  # The default level has only notices about what the host lacks, which each process logs once and in this order. One that does
  # not continue the order stands for a start. On a host that lacks nothing, no line shows a start.
  - line: "AppArmor support has been {_:rest}"
    where: {$notice: "< 1"}
    keep: {notice: 1}
  - line: "AppArmor support has been {_:rest}"
    event: start
    keep: {notice: 1}
  - line: " - Couldn't find the CGroup blkio.weight, {_:rest}"
    where: {$notice: "< 2"}
    keep: {notice: 2}
  - line: " - Couldn't find the CGroup blkio.weight, {_:rest}"
    event: start
    keep: {notice: 2}
  - line: " - Couldn't find the CGroup hugetlb controller, {_:rest}"
    where: {$notice: "< 3"}
    keep: {notice: 3}
  - line: " - Couldn't find the CGroup hugetlb controller, {_:rest}"
    event: start
    keep: {notice: 3}
  - line: " - Couldn't find the CGroup memory swap accounting, {_:rest}"
    where: {$notice: "< 4"}
    keep: {notice: 4}
  - line: " - Couldn't find the CGroup memory swap accounting, {_:rest}"
    event: start
    keep: {notice: 4}
  - line: "Instance type not operational"
    keys: {driver: qemu}
    where: {$notice: "< 5"}
    keep: {notice: 5}
  - line: "Instance type not operational"
    keys: {driver: qemu}
    event: start
    keep: {notice: 5}

  - line: "Failed to start the daemon"
    keys: {err: "{detail}"}
    event: troubleReported
    set: {trouble: panic}
  # At the default level, a shutdown shows only if something goes wrong during it.
  - line:
      - "Starting shutdown sequence"
      - "Rejecting heartbeat request as shutting down"
      - "Could not handover member's responsibilities"
    event: troubleReported
    set: {trouble: stopRequested}
    keep: {isStopping: 1}
  - line: "Daemon stopped"
    where: {$isStopping: 1}
    event: stop

  # Only a leader sends heartbeats, but no rule claims that: it may report a failure after it has stepped down, and no line shows
  # a step down or a member that responds again.
  - line: "Cluster member isn't responding"
    keys: {name: "{peer}"}
    event: troubleReported
    set: {trouble: peerUnreachable}
  # LXD and earlier versions of Incus.
  - line: "Failed heartbeat"
    keys: {remote: "{peer}", err: "{detail}"}
    event: troubleReported
    set: {trouble: peerUnreachable}
  - line: "Failed heartbeat"
    keys: {address: "{peer}", err: "{detail}"}
    event: troubleReported
    set: {trouble: peerUnreachable}

  # The daemon asked every member of the database for the leader, including itself.
  - keys: {err: "{_:text}no available cowsql leader server found"}
    events:
      - event: observed
        set: {after.leader: none}
      - event: troubleReported
        set: {trouble: leaderUnknown}
  # Other programs have LXD's error too.
  - line: "Failed connecting to global database"
    keys: {err: "{_:text}no available dqlite leader server found"}
    events:
      - event: observed
        set: {after.leader: none}
      - event: troubleReported
        set: {trouble: leaderUnknown}
