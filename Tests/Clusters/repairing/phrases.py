"""The words of the advice that the rig understands, and what each makes it do. No phrase does more than it says."""

import re
from collections.abc import Callable
from contextlib import suppress

from failure import Failure
from repairing.session import EVERY, SERVER, Session
from repairing.site import Fact

Match = re.Match[str]

HEALTH_CHECKS = 40

WHO = rf"(?P<who>{SERVER}(?:(?:, | and |, and ){SERVER})*|it|them|{EVERY})"
COMMAND = r"`(?P<command>[^`]+ [^`]+)`"
ELSEWHERE = r" on (?:a healthy node|a healthy server|another server|a peer)"
SAME_DATA = r" with (?:the same|its|their) (?:data directory|`data_dir` and address|storage `path`|`server_name` and `store_dir`)"

# Each pattern is a fact and the value that it must have. It opens a sentence or a step, or follows one action.
CONDITIONS: dict[str, tuple[Fact, bool]] = {
    r"only if other voters run and have a quorum|if a server is active": (Fact.LEADER_EXISTS, True),
    r"only if a majority of the voters is gone for good": (Fact.LEADER_EXISTS, False),
    r"if a member answers": (Fact.ANY_ANSWERS, True),
    r"if FILE is a member/snap/db": (Fact.HAS_SNAPSHOT, False),
    r"with etcd 3\.4": (Fact.IS_ETCD_3_4, True),
    r"if its help lacks `--bump-revision`": (Fact.CAN_BUMP_REVISION, False),
    r"if (?:it is still )?listed": (Fact.IS_LISTED, True),
    r"if (?:the alarm|it) returns": (Fact.HAS_ALARM, True),
    r"with auto-unseal": (Fact.UNSEALS_ITSELF, True),
    r"unless it unseals itself": (Fact.UNSEALS_ITSELF, False),
    r"if it had left and has no `retry_join`": (Fact.JOINS_BY_ITSELF, False),
}

# Whole sentences that ask for no action.
REMARKS = [
    r"keep (?:every file in|raft\.db|vault\.db) [^,;`]+",
    r"USER must also be able to read the [^,;`]+",
    r"JetStream stays disabled after it runs out of space",
    r"give that user access to the path",  # the next sentence says how
    # The aims of procedures, whose steps follow.
    r"rebuild all members with a snapshot restore, which loses the writes after the snapshot",
    rf"replace {SERVER} with an empty member, which gets its data from the others",
    r"rebuild all members from (?:one side's|the old) data",
    r"these steps are not for members with a `--wal-dir`",
    r"copy the same FILE to each host",  # the rig's hosts share a folder
    r"each DATA_DIR must be on a volume that outlasts its process",
    # What not to do. The test of a scenario checks who is named.
    r"wipe no server",
    rf"leave (?:each of )?{WHO} as it is, and do not restart or reconnect it",
    r"until then, do not start, stop or wipe any server",
    rf"do not start or wipe {WHO}, even if a log asks for that",
    # A command that fails ends the trial, and no scenario has a second file.
    r"if it finds damage, take the second copy",
    r"of several files, take the one with the highest revision",
    # Where the other writes are. The test of a scenario reads them there.
    r"it can lack the last writes before a crash, which are only in member/wal",
    r"keep all backups, because any of them may have writes that FILE lacks",
    r"to read one, restore it on an isolated host",
    # What the site fills in.
    r"choose the side to keep",
    rf"it shows the ID, NAME and peer URL of {SERVER}",
    r"FILE, NEW_DIR(?:, OLD_DIR)? and all backups must be outside (?:DATA_DIR|/var/lib/etcd)",
    r"NAME and URL are that member's own",
    r"MEMBERS is NAME=URL of every member, joined by commas(?:; etcd.yaml may list only some)?",
    r"MEMBERS and NEW_WORD are the same on all hosts",
]


def start(session: Session, match: Match) -> None:
    for server in session.name(match["who"]):
        session.site.start(server, {})


def start_with_printed_settings(session: Session, match: Match) -> None:
    settings = dict(re.findall(r'^([A-Z_]+)="(.*)"$', session.output, re.MULTILINE))
    if not settings:
        raise Failure("the last command printed no settings")
    if flags := re.findall(r"`--([\w-]+)`", match[0]):
        chosen = [f"ETCD_{flag.upper().replace('-', '_')}" for flag in flags]
        settings = {name: value for name, value in settings.items() if name in chosen}
    for server in session.name(match[0]):
        session.site.start(server, settings)


def start_as_added(session: Session, match: Match) -> None:
    """`etcdctl member add` printed every member, including the new one."""
    for server in session.name(match["who"]):
        members = session.filled("MEMBERS", server)
        session.site.start(server, {"ETCD_INITIAL_CLUSTER_STATE": "existing", "ETCD_INITIAL_CLUSTER": members})


def start_as_one_cluster(session: Session, match: Match) -> None:
    urls = {server: session.filled("PEER_URL", server) for server in session.name(match["who"])}
    settings = {server: {"ETCD_LISTEN_PEER_URLS": url, "ETCD_FORCE_NEW_CLUSTER": "false"} for server, url in urls.items()}
    session.site.start_together(settings)
    session.site.start_clients()


def stop_clients(session: Session, match: Match) -> None:
    session.site.stop_clients()


def stop(session: Session, match: Match) -> None:
    for server in session.name(match["who"]):
        session.site.stop(server)


def restart(session: Session, match: Match) -> None:
    for server in session.name(match["who"]):
        session.site.stop(server)
        session.site.start(server, {})


def unseal(session: Session, match: Match) -> None:
    session.name(match["who"])
    session.run("vault operator unseal", on_subjects=True)


def restart_and_unseal(session: Session, match: Match) -> None:
    restart(session, match)
    unseal(session, match)


def await_health(session: Session, match: Match) -> None:
    for _ in range(HEALTH_CHECKS):
        with suppress(Failure):
            return session.run("curl --fail HOST:8222/healthz")
    raise Failure("/healthz does not report ok")


def copy_data(session: Session, match: Match) -> None:
    for server in session.name(match[0]):
        session.site.copy_data(server)


def copy_all_data(session: Session, match: Match) -> None:
    for server in session.site.servers:
        session.site.copy_data(server)


def copy_other_data(session: Session, match: Match) -> None:
    for server in session.site.servers:
        if server not in session.subjects:
            session.site.copy_data(server)


def empty_data(session: Session, match: Match) -> None:
    for server in session.name(match[0]):
        session.site.empty_data(server, match.groupdict().get("subfolder") or "")


def free_space(session: Session, match: Match) -> None:
    for server in session.name(match[0]):
        session.site.free_space(server)


def raise_file_limit(session: Session, match: Match) -> None:
    for server in session.name(match[0]):
        session.site.raise_file_limit(server)


def take_revision(session: Session, match: Match) -> None:
    session.run(match["command"])
    if not (revision := re.search(r'"revision":\s*(\d+)', session.output)):
        raise Failure(f"`{match['command']}` printed no revision")
    session.values["REVISION"] = revision[1]


def set_variables(session: Session, match: Match) -> None:
    for name, file in zip(re.split(", | and ", match["names"]), re.split(", | and ", match["files"]), strict=True):
        session.site.set_variable(name, f"{match['folder']}/{file}")


def provide_snapshot(session: Session, match: Match) -> None:
    session.site.provide_snapshot(match["fallback"])


def provide_kept_backup(session: Session, match: Match) -> None:
    session.site.provide_kept_backup(match["path"], match["command"])


def provide_copied_file(session: Session, match: Match) -> None:
    session.site.provide_copied_file(session.name(match["who"])[0], match["path"])


def edit(pattern: str, replacement: str) -> Callable[[Session, Match], None]:
    """The action that changes the next command. Both texts may refer to the groups of the phrase."""
    return lambda session, match: session.edits.append((match.expand(pattern), match.expand(replacement)))


def run_on(session: Session, match: Match) -> None:
    session.name(match["who"])
    session.run(match["command"], on_subjects=True)


def run_on_leaders(session: Session, match: Match) -> None:
    session.subjects = session.site.leaders()
    session.run(match["command"], on_subjects=True)


def run_on_answering(session: Session, match: Match) -> None:
    session.subjects = session.site.answering()
    session.run(match["command"], on_subjects=True)


def run(session: Session, match: Match) -> None:
    session.run(match["command"])


# The first pattern that matches applies.
ACTIONS: dict[str, Callable[[Session, Match], None]] = {
    rf"start {WHO} with the printed settings": start_with_printed_settings,
    rf"start {WHO} with `--initial-cluster-state[ =]existing` "
    r"and the `--initial-cluster` that `etcdctl member add` printed": start_as_added,
    # The rig's client holds no state, so it keeps running.
    rf"stop the clients and {WHO}": stop,
    rf"start {WHO} together, and then the clients": start,
    # After a split or a loss, it matters which writes come after the last backup.
    r"stop the clients": stop_clients,
    rf"start {WHO} together, each listening at its URL and without `--force-new-cluster`, "
    r"and then the clients": start_as_one_cluster,
    rf"back up each side with {COMMAND}": run_on_leaders,
    rf"for each member that answers, run {COMMAND}, to keep its latest writes": run_on_answering,
    r"among the backups of its members, FILE is the snapshot or (?P<path>\S+) "
    rf"with the highest revision in {COMMAND}": provide_kept_backup,
    rf"FILE is (?P<path>\S+) in the first copy from {WHO}, or on an original volume": provide_copied_file,
    # The rig does what a kubelet does when a manifest goes or returns.
    rf"on {WHO}, move (?:etcd.yaml|all files) out of /etc/kubernetes/manifests, "
    r"and wait until `crictl ps` shows no etcd(?: or API server)?": stop,
    rf"on {WHO}, move the manifests back": start,
    r"add or replace `\S+` and `\S+` in etcd.yaml with the printed values, and move it back": start_with_printed_settings,
    rf"on {WHO}, empty /var/lib/etcd": empty_data,
    # A command that fails ends the trial.
    r"when that has succeeded on all hosts, empty each (?:DATA_DIR|/var/lib/etcd)": empty_data,
    rf"when that has succeeded on all hosts, run {COMMAND} on {WHO}": run_on,
    r"set (?P<names>ETCDCTL_.+) to (?P<files>.+) in (?P<folder>/\S+)": set_variables,
    r"FILE is the newest snapshot or intact (?P<fallback>\S+), and never that of a member that started empty": provide_snapshot,
    r"add `(?P<option>\S+)` to the next command": edit("$", r" \g<option>"),
    r"use `(?P<new>\w+)` for `(?P<old>\w+)`": edit(r"^\g<old>", r"\g<new>"),
    r"omit that and `(?P<option>\S+)`": edit(r" --bump-revision=[0-9]+| \g<option>", ""),
    rf"then run {COMMAND} on every node": run,
    rf"on that node, run {COMMAND}": run,
    rf"start {WHO}(?:{SAME_DATA})?(?:, unless it has left for good)?": start,
    rf"stop {WHO}": stop,
    rf"restart and unseal {WHO}": restart_and_unseal,
    rf"restart {WHO}(?:, even if it still runs(?:, so that it opens its streams again)?)?": restart,
    r"wait until `/healthz` reports ok|stop no other server until its `/healthz` reports ok": await_health,
    rf"unseal {WHO}": unseal,
    r"copy the (?:data directory|storage `path`|directory /var/lib/etcd) of every member(?: again, to a new place)?": copy_all_data,
    rf"copy the data directory of {SERVER}": copy_data,
    r"then copy that of every other member": copy_other_data,
    rf"empty (?:its data directory|the data directory of {SERVER}|its `path`|DATA_DIR(?:/(?P<subfolder>\w+))?)": empty_data,
    r"free space outside the data directory, or enlarge the volume": free_space,
    r"enlarge the volume, or free space outside (?:DATA_DIR[\w/]*|that path, such as old audit logs)": free_space,
    # The rig's servers have no `max_file_store`, and the default is below the volume's size.
    r"enlarge the volume or free space outside `store_dir`, and keep `max_file_store` below the volume's size": free_space,
    r"raise the limit \(`LimitNOFILE` in systemd, or `ulimit -n`\)": raise_file_limit,
    r"raise `LimitNOFILE` in the unit of \w+, or `ulimit -n` where it is started": raise_file_limit,
    rf"take the revision from {COMMAND}": take_revision,
    rf"on {WHO}, run {COMMAND}": run_on,
    rf"run {COMMAND} on {WHO}": run_on,
    rf"for the `store_dir`, run {COMMAND}": run,
    rf"look in {COMMAND} and the supervisor's log for [^,;`]+": run,
    # The rig's clusters have one key share.
    rf"run {COMMAND} once for each of the cluster's key shares, until Sealed is false": run,
    rf"(?:run )?{COMMAND}(?:{ELSEWHERE})?": run,
}
