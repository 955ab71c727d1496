import pytest

from refused_forms import findings, main


@pytest.mark.parametrize(
    "line",
    [
        "(self.options, self.symbols) = (options, symbols)",
        'let (name, count) = ("a", items.count(where: { $0.isOpen(at: 1) }))',
        "private var (seen, rest): ([Int], Int?) = ([], nil)",
        "case .crash(let server): (last, count) = (server, 0)",
        "if isNew { (first, last) = (line, line) }",
        "(first, last) = (\n  line, other\n)",
        "guard event.term ?? term == term else { return }",
        "let isShort = log.end ?? earlier.reach < earlier.reach",
    ],
)
def test_a_form_is_refused_at_its_line(line):
    assert [number for number, _ in findings(f"// first\n  {line}\n")] == [2]


@pytest.mark.parametrize(
    "line",
    [
        "let (quotient, remainder) = count.quotientAndRemainder(dividingBy: 2)",
        "var best: (separator: UInt8, titles: [String]) = (0, [])",
        "let (whole, other) = (a.count, a.id) >= (b.count, b.id) ? (a, b) : (b, a)",
        "guard event.term.mayEqual(term) else { return }",
        "let isLater = own ?? term > term.next",
        "// (a, b) = (b, a)",
        'let text = "(a, b) = (b, a)"',
    ],
)
def test_similar_code_is_accepted(line):
    assert list(findings(f"  {line}\n")) == []


def test_the_exit_status_tells_findings_from_a_wrong_folder(tmp_path, capsys):
    assert main([str(tmp_path)]) == 2
    (tmp_path / "A.swift").write_text("let a = 1\n")
    assert main([str(tmp_path)]) == 0
    (tmp_path / "B.swift").write_text("let (a, b) = (1, 2)\n")
    assert main([str(tmp_path)]) == 1
    assert "B.swift:1: error: assign one value per line" in capsys.readouterr().err
