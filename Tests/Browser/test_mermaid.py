"""Parses the Mermaid diagrams with the real Mermaid."""

import re

import pytest

from diagram_inputs import HOSTILE_NAMES, samples, write_two_leaders

SAMPLES = samples()

# Mermaid's parser keeps a character code such as #59; in a private notation until it draws the text.
PARSE = r"""async source => {
  await mermaid.parse(source);
  const db = (await mermaid.mermaidAPI.getDiagramFromText(source)).db;
  const decode = text => text.replace(/\uFB02\u00B0\u00B0(\d+)\u00B6\u00DF/g, (_, code) => String.fromCodePoint(code));
  const name = id => decode(db.getActors().get(id).description);
  const statements = db.getMessages().filter(statement => statement.from && statement.to);
  return {
    participants: [...db.getActors().keys()].map(name),
    messages: statements.filter(s => s.type !== db.LINETYPE.NOTE).map(s => [name(s.from), name(s.to), decode(s.message)]),
    notes: statements.filter(s => s.type === db.LINETYPE.NOTE).map(s => decode(s.message.replaceAll('<br/>', ' '))),
  };
}"""


@pytest.fixture(scope="module")
def parse(browser, mermaid_script):
    page = browser.new_page()
    page.add_script_tag(path=mermaid_script)
    page.evaluate("mermaid.initialize({startOnLoad: false})")
    yield lambda source: page.evaluate(PARSE, source)
    page.close()


@pytest.fixture
def draw(raft_trace):
    return lambda *arguments: raft_trace("render", "--as", "mmd", "-o", "-", *arguments).stdout


@pytest.mark.parametrize("sample", SAMPLES)
def test_mermaid_finds_every_statement_of_a_sample(draw, parse, sample):
    source = draw(*SAMPLES[sample])
    diagram = parse(source)
    assert diagram["participants"] == re.findall(r"^ *participant n\d+ as (.*)$", source, re.MULTILINE)
    assert len(diagram["messages"]) == len(re.findall(r"^ *n\d+-", source, re.MULTILINE))
    assert len(diagram["notes"]) == source.count("Note over ")
    assert all(sender != receiver for sender, receiver, _ in diagram["messages"])
    assert "Showing" in diagram["notes"][-1]


def test_two_leaders_are_drawn_with_their_votes_and_restarts(draw, parse):
    diagram = parse(draw(*SAMPLES["etcd-two-leaders"]))
    assert diagram["participants"] == ["n1", "n2", "n3"]
    assert diagram["messages"] == [
        ["n3", "n1", "RequestVote, term 2"],
        ["n3", "n2", "RequestVote, term 2"],
        ["n2", "n3", "vote granted"],
        ["n2", "n3", "RequestVote, term 2"],
        ["n3", "n2", "vote granted"],
    ]
    assert diagram["notes"][0].startswith("Violates ElectionSafety: n2 and n3 were both elected leader in term 2")
    assert "restarts in term 0 with an empty log (2) cause, n2.log:93" in diagram["notes"]


def test_hostile_names_stay_text(draw, parse, tmp_path):
    diagram = parse(draw("--all", write_two_leaders(tmp_path / "a;b#.ndjson", HOSTILE_NAMES)))
    assert len(diagram["participants"]) == len(HOSTILE_NAMES)
    assert {"a;b #35; %%{init: {}}%%", "end", "日本語のサーバー🙂"} <= set(diagram["participants"])
    assert len(diagram["messages"]) == 4 * (len(HOSTILE_NAMES) - 2)
    assert any("a;b#.ndjson" in note for note in diagram["notes"])
