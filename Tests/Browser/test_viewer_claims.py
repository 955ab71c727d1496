"""Checks the viewer's banner, and follows the sentences of its report down to the lines."""

import gzip
from pathlib import Path

import pytest
from playwright.sync_api import expect

RECORDINGS = Path(__file__).resolve().parents[1] / "Clusters/Recordings"


def logs(run):
    return sorted((RECORDINGS / run).glob("*.log.gz"))


def unfold(part):
    """Opens every fold and every level of every "Why?"."""
    part.evaluate(
        """part => {
          for (const fold of document.querySelectorAll('.report details')) fold.open = true;
          for (let why; (why = part.querySelector('.why[aria-expanded=false]')); ) why.click();
        }"""
    )


@pytest.mark.parametrize(
    ("run", "tone", "safety", "availability", "words"),
    [
        ("etcd-101-healthy", "good", "good", "good", "n1 leads term 2"),
        ("etcd-105-partition+quota", "bad", "good", "bad", "the cluster refuses writes"),
        ("ovn-5442-kill", "warn", "good", "warn", "n1 is down"),
        ("consul-5304-healthy", "unknown", "unknown", "good", "n1 leads term 2"),
        ("incus-5400-healthy", "unknown", "unknown", "unknown", "unknown"),
    ],
)
def test_the_page_answers_for_safety_and_availability(page, viewer, run, tone, safety, availability, words):
    page.goto(viewer(*logs(run)))
    expect(page.locator("header.banner")).to_have_attribute("data-tone", tone)
    expect(page.locator("header.banner")).to_contain_text("Safety: ")
    answers = page.locator(".answer")
    assert [one.get_attribute("data-tone") for one in answers.all()] == [safety, availability]
    expect(answers.last).to_contain_text(words)


@pytest.mark.parametrize("run", ["etcd-105-partition+quota", "nomad-211-broken-link", "vault-251-sealed"])
def test_every_sentence_has_a_derivation_that_quotes_the_files(page, viewer, run):
    page.goto(viewer(*logs(run)))
    page.wait_for_selector("html[data-loaded]")
    files = {file.name: gzip.decompress(file.read_bytes()).decode().split("\n") for file in logs(run)}
    sentences = page.locator(".item.server, .final-state, .incident, .item.finding, .change, .item.leader").all()
    assert len(sentences) >= 3
    unfold(page.locator(".report"))
    for sentence in sentences:
        quotations = sentence.locator(".quotation").evaluate_all("all => all.map(p => [p.firstChild.textContent, p.lastChild.title])")
        assert quotations
        for place, text in quotations:
            name, line = place.split(":")
            assert files[name][int(line) - 1].startswith(text[:60])


def test_a_line_of_a_derivation_opens_in_the_logs(page, viewer):
    page.goto(viewer(*logs("etcd-105-partition+quota")))
    page.wait_for_selector("html[data-loaded]")
    quota = page.locator(".incident").first
    unfold(quota)
    place = quota.locator(".quotation a").last
    line = place.inner_text().split(":")[1]
    place.click()
    current = page.locator("[data-line].current")
    expect(current).to_have_attribute("data-line", line)
    expect(current).to_be_in_viewport()


def test_a_guess_looks_different_and_names_its_assumption(page, viewer):
    page.goto(viewer(*logs("etcd-105-partition+quota")))
    certain, guess = page.locator(".incident.ongoing"), page.locator(".incident.ended")
    expect(certain).to_have_css("border-top-style", "solid")
    expect(guess).to_have_css("border-top-style", "dashed")
    expect(guess).to_contain_text("Cause: n1 was probably")
    unfold(guess)
    expect(guess.locator(".assumption").first).to_contain_text("To confirm it:")
    expect(guess.locator(".basis").first).to_have_text("guessed")
