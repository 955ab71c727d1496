"""How printed steps are followed, on a site that only notes what is done to it."""

import json
from types import SimpleNamespace

import pytest

from failure import Failure
from recording.faults import FAULTS
from repairing.follower import confirm_again, follow, left_out
from repairing.health import lost_writes
from repairing.pairs import PAIRS
from repairing.report import Advice, Step, first_advice
from repairing.shell import execute, pipeline
from repairing.site import Fact
from repairing.stores import STORES

REPLACEMENT = (
    "Only if other voters run and have a quorum: Stop n2, run `etcdctl member remove ID`, empty its data directory, "
    "run `etcdctl member add NAME --peer-urls=URL`, and start it with the printed settings."
)


class Notebook:
    servers = ("n1", "n2", "n3")

    def __init__(self, facts=(), answers=None):
        self.facts, self.answers, self.done = facts, answers or {}, []

    def holds(self, fact, server):
        return fact in self.facts

    def value(self, placeholder, option, server):
        return f"{placeholder.lower()}-{server}" if placeholder in ("ID", "NAME", "URL", "MEMBERS") else None

    def run(self, command, server):
        self.done.append(f"{server or ''}$ {command}")
        return next((answer for words, answer in self.answers.items() if words in command), (0, ""))

    def __getattr__(self, action):
        return lambda *arguments: self.done.append(" ".join([action, *(str(argument) for argument in arguments if argument)]))


def advice(*texts, kind="repair", servers=("n2",)):
    return Advice("Cause", list(servers), [Step(kind, text) for text in texts], [])


def done(*texts, facts=(), answers=None, **options):
    site = Notebook(facts, answers)
    follow(advice(*texts, **options), site)
    return site.done


def test_actions_keep_their_order_and_pass_on_printed_settings():
    answers = {"member add": (0, 'Member added\n\nETCD_NAME="n2"\n')}
    assert done(REPLACEMENT, facts=[Fact.LEADER_EXISTS], answers=answers) == [
        "stop n2",
        "$ etcdctl member remove id-n2",
        "empty_data n2",
        "$ etcdctl member add name-n2 --peer-urls=url-n2",
        "start n2 {'ETCD_NAME': 'n2'}",
    ]


def test_a_stray_starts_empty_as_a_member_of_the_existing_cluster():
    step = (
        "Stop n2, empty its data directory, and start it with `--initial-cluster-state existing` "
        "and the `--initial-cluster` that `etcdctl member add` printed."
    )
    settings = {"ETCD_INITIAL_CLUSTER_STATE": "existing", "ETCD_INITIAL_CLUSTER": "members-n2"}
    assert done(step) == ["stop n2", "empty_data n2", f"start n2 {settings}"]


def test_a_step_acts_on_the_server_that_it_names_instead_of_the_incidents():
    assert done("Start n3 with the same data directory.", "Restart it.") == ["start n3", "stop n3", "start n3"]


def test_a_step_that_names_no_server_acts_on_the_incidents():
    step = "Free space outside the data directory, or enlarge the volume. Keep every file in member/wal and member/snap."
    assert done(step) == ["free_space n2"]


def test_a_step_acts_on_each_server_that_it_names():
    assert done("Start n1 and n3, and run `vault operator unseal` on it unless it unseals itself.") == [
        "start n1",
        "start n3",
        "n1$ vault operator unseal",
        "n3$ vault operator unseal",
    ]


def test_a_name_may_have_nomads_region():
    assert done("Start n1.global and n3.global.") == ["start n1", "start n3"]
    assert done("Restart it.", servers=["n2.global"]) == ["stop n2", "start n2"]


def test_a_command_for_the_cluster_runs_once():
    assert done("Run `etcdctl defrag --cluster`, then `etcdctl alarm disarm`.", servers=["n1", "n2"]) == [
        "$ etcdctl defrag --cluster",
        "$ etcdctl alarm disarm",
    ]


def test_the_revision_comes_from_the_printed_command():
    step = "Take the revision from `etcdctl endpoint status -w json`, and run `etcdctl compaction REVISION`."
    assert done(step, answers={"status": (0, '{"revision":35}')})[-1] == "$ etcdctl compaction 35"


def test_a_false_condition_skips_exactly_what_it_governs():
    assert done(REPLACEMENT + " Restart n1.") == []
    assert done("With auto-unseal, call for help. Start n1.") == ["start n1"]
    step = "Stop n2, run `nomad remove ID` if it is still listed, and start it."
    assert done(step) == ["stop n2", "start n2"]
    assert done(step, facts=[Fact.IS_LISTED]) == ["stop n2", "$ nomad remove id-n2", "start n2"]


def test_the_steps_after_a_false_condition_are_not_followed():
    assert done(REPLACEMENT, "Stop all members.") == []


def test_a_variant_changes_only_the_next_command_on_each_host():
    variants = "If FILE is a member/snap/db, add `--skip` to the next command. With etcd 3.4, use `etcdctl` for `etcdutl`."
    steps = [variants, "On each host, run `etcdutl restore NAME`.", "Run `etcdutl version`."]
    assert done(*steps, facts=[Fact.IS_ETCD_3_4]) == [
        *(f"{server}$ etcdctl restore name-{server} --skip" for server in Notebook.servers),
        "$ etcdutl version",
    ]
    assert done(*steps, facts=[Fact.HAS_SNAPSHOT])[0] == "n1$ etcdutl restore name-n1"


def test_only_destructive_sentences_that_applied_count_as_followed():
    steps = [Step("repair", "Restart n1."), Step("repair", "Stop n2. With auto-unseal, start it.", is_destructive=True)]
    assert follow(Advice("Cause", ["n2"], steps, []), Notebook()) == ["Stop {subject}."]


@pytest.mark.parametrize(
    ("step", "message"),
    [
        ("Repair n2.", 'cannot follow "Repair n2"'),
        ("Start n2 with a new name.", "cannot follow"),
        ("Stop n2, reinstall it, and start it.", 'cannot follow "reinstall it, and start it"'),
        ("Do not start n2.", "cannot follow"),
        ("If it rains, start n2.", "cannot follow"),
        ("If the alarm returns, raise the quota.", 'cannot follow "raise the quota"'),
        ("Start the server.", "cannot follow"),
        ("Start n7.", "no server of the cluster"),
        ("Run `etcdctl member remove MEMBER`.", "cannot fill in MEMBER"),
        ("Run `etcdctl defrag`.", "ended with status 1: timeout"),
        ("Start n2 with the printed settings.", "printed no settings"),
    ],
)
def test_a_step_that_cannot_be_followed_fails(step, message):
    with pytest.raises(Failure, match=message):
        done(step, facts=[Fact.HAS_ALARM], answers={"defrag": (1, "timeout")})


def test_a_confirmation_may_fail_only_before_the_repair():
    step, answers = "Check the `path` of n1 with `vault status -address=URL`, and read `dmesg -T`.", {"status": (2, "sealed")}
    assert done(step, kind="confirm", answers=answers) == ["$ vault status -address=url-n1"]
    assert left_out(advice(step)) == ["dmesg"]
    with pytest.raises(Failure, match="status 2"):
        confirm_again(advice(step, kind="confirm"), Notebook(answers=answers))


@pytest.mark.parametrize(("step", "message"), [("Check n2.", "has no command"), ("Run `etcdctl --all`.", "unknown flag")])
def test_a_confirmation_needs_a_valid_command(step, message):
    with pytest.raises(Failure, match=message):
        done(step, kind="confirm", answers={"--all": (1, "Error: unknown flag: --all")})


def incident(cause, *kinds, **keys):
    steps = [{"kind": kind, "text": "Text.", "destructive": False} for kind in kinds]
    return {"cause": cause, "servers": ["n2"], "advice": {"steps": steps}, **keys}


def test_only_the_first_incident_counts():
    repairable, guess = incident("DiskFull", "confirm", "repair"), incident("Killed", "confirm", guessed=["cause"])
    assert first_advice(json.dumps({"incidents": [repairable, guess]})).cause == "DiskFull"
    with pytest.raises(Failure, match="no repair is printed for Killed, which is a guess"):
        first_advice(json.dumps({"incidents": [guess, repairable]}))


@pytest.mark.parametrize("report", ["", "[]", "{}"])
def test_a_report_without_an_incident_fails(report):
    with pytest.raises(Failure):
        first_advice(report)


def test_a_write_is_lost_if_any_server_lacks_or_changed_it():
    copies = {"n1": {"a": "1", "b": "2"}, "n2": {"a": "0"}}
    store = SimpleNamespace(get=lambda server, leader, key: copies[server.name].get(key))
    servers = [SimpleNamespace(name=name) for name in copies]
    assert lost_writes(store, [("a", "1"), ("b", "2")], servers, servers[0]) == ["a on n2", "b on n2"]


@pytest.mark.parametrize("command", ["reboot now", "ls . | sh", "chown -R 0 /var/lib/etcd", "ls ..", "etcdutl --data-dir=/var"])
def test_commands_are_confined_to_known_programs_and_the_rigs_files(tmp_path, command):
    with pytest.raises(Failure):
        pipeline(command, tmp_path)


def test_a_pipeline_reports_the_failure_of_any_stage(tmp_path):
    (tmp_path / "file").touch()
    environment = {"PATH": "/usr/bin:/bin"}
    status, output = execute("ls . | wc -l", tmp_path, environment, "")
    assert (status, output.strip()) == (0, "1")
    assert execute("ls missing | wc -l", tmp_path, environment, "")[0] != 0


@pytest.mark.parametrize("pair", PAIRS, ids=lambda pair: pair.name)
def test_each_pair_has_a_fault_of_its_system(pair):
    assert pair.fault in FAULTS.keys() - STORES[pair.system].lacks
