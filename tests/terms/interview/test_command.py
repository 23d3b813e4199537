"""`quorate new-terms`: flags, a file of answers, a terminal and a document."""

import io
import re
from pathlib import Path

import pytest

from bot.cli.command import main
from bot.cli.new_terms import new_terms
from bot.terms.reading import load_terms
from bot.terms.strict_yaml import read_yaml
from tests.support.interview.secretary import DOCUMENT, begin


@pytest.fixture(autouse=True)
def in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def write(given, answers=None, ask=None, **options):
    out = io.StringIO()
    status = new_terms(Path("own.yaml"), given, answers, ask=ask, out=out, err=out, **options)
    return status, out.getvalue()


def read_own():
    return read_yaml(Path("own.yaml").read_text(), "own").data


@pytest.mark.parametrize(
    ("flags", "path", "expected"),
    [
        ({}, "quorum.to_meet.rule", {"count": "present", "more_than": "1/2", "of": "in_post"}),
        ({}, "classes.0.vote.rule", {"count": "for", "more_than": "1/2", "of": "votes_cast"}),
        ({}, "tie.casting_vote", True),
        ({}, "channels.remote.open_for.at_least_days", 7),
        ({}, "meetings.kinds.ordinary.clear_days", 7),
        ({"quorum": "40%"}, "quorum.to_meet.rule.at_least", "40/100"),
        ({"quorum": "4 members"}, "quorum.to_meet.rule", {"count": "present", "at_least": 4}),
        ({"quorum": "4 including the Chair"}, "quorum.to_meet.rule.all.1.who", {"office": "chair"}),
        ({"vote": "consensus"}, "classes.0.vote.rule.at_least", "all"),
        ({"vote": "two thirds of all"}, "classes.0.vote.rule", {"count": "for", "at_least": "2/3", "of": "eligible"}),
        ({"vote": "majority-present"}, "classes.0.vote.rule.of", "present"),
        ({"vote": "Half plus one"}, "classes.0.vote.rule.more_than", "1/2"),
        ({"money": "75%", "money_from": "£500"}, "classes.1.title", "Spending of £500 or more"),
        ({"money": "75%", "money_from": "£500"}, "classes.1.cost", {"at_least": 500}),
        ({"money": "75%", "money_from": "over £500"}, "classes.1.cost", {"over": 500}),
        ({"money": "75%", "money_from": "over £500"}, "classes.1.title", "Spending over £500"),
        ({"money": "the same", "tie": "casting vote"}, "tie.casting_vote", True),
        ({"notice": "3 days"}, "meetings.kinds.ordinary.clear_days", 3),
        ({"notice": "5 working days"}, "meetings.kinds.ordinary.working", True),
        ({"between": "never"}, "channels.remote.allowed", False),
        ({"between": "yes", "conflicts": "counted"}, "conflicts.counts_as_present", True),
        ({"chair": "Member 2, Treasurer"}, "offices.0.seat", "member-2"),
    ],
)
def test_flags_and_their_defaults(flags, path, expected):
    assert write(flags)[0] == 0
    value = read_own()
    for key in path.split("."):
        value = value[int(key) if key.isdecimal() else key]
    assert value == expected


def test_defaults_are_reported_and_cite_no_clause():
    _, out = write({"quorum": "3"})
    assert "casting vote" in out.partition("No one answered these")[2]
    assert "The quorum is" not in out
    assert "clause:" not in Path("own.yaml").read_text()


class Secretary:
    """Answers at a terminal by the label that was printed last, and the examples by the real rules."""

    def __init__(self, out, replies):
        self.out, self.replies, self.seen = out, replies, 0

    def __call__(self, _prompt):
        text, self.seen = self.out.getvalue()[self.seen :], len(self.out.getvalue())
        if match := re.search(r"(\d+) (?:are|is) present: [^\n]*quorate\?\n  1", text):
            return "Yes" if int(match[1]) >= 5 else "No"
        if match := re.search(r"(\d+) for, (\d+) against", text):
            return "1" if int(match[1]) >= int(match[2]) else "2"
        assert len(self.out.getvalue()) < 50_000, f"A question is asked again and again: {text}"
        return next((queue.pop(0) for label, queue in self.replies.items() if label in text and queue), "")


def talk(replies):
    Path("hall.txt").write_text(DOCUMENT)
    out = io.StringIO()
    status = new_terms(
        Path("own.yaml"), {}, None, ask=Secretary(out, replies), out=out, err=out, documents=[Path("hall.txt")]
    )
    return status, out.getvalue()


def list_replies():
    return {
        "is the committee called": ["Hall"],
        "What roles": ["Chair, Trustee x8"],
        "Which role is the Chair": ["Bob", "1"],
        "Which role is the Vice": ["Trustee"],
        "Number of members": ["4", "5"],
        "does your committee have?": ["Voting by proxy"],
        "Must the Chair be present?": ["No"] * 2,
        "What share must be in favour?": ["majority"],
        "A share of whom?": ["1"],
        "> 2.3 The Chair has a casting vote.": ["1"],
        "do your answers follow?": ["1"] * 4,
        "vote by proxy?": ["2"],
        "towards the quorum?": ["1"],
        "How much notice": ["none"],
        "What is this sentence": ["1"] * 2,
        "cover all of this": ["1"] * 3,
    }


def test_at_a_terminal_a_mistake_is_caught_and_the_answers_can_be_replayed():
    status, out = talk(list_replies())
    assert status == 0, out
    assert "> 2.1 The quorum is five members." in out
    assert "Choose one of the answers." in out
    assert "You answered No, but the rule below gives Yes." in out
    assert "[Left to people] No vote may be taken" in out
    first = read_own()
    assert first["quorum"]["to_meet"]["rule"] == {"count": "present", "at_least": 5}
    assert ("proxies" in first, "send a deputy?" in out) == (True, False)
    assert main(["check", "own-cases.yaml"]) == 0
    for name in ("own.yaml", "own-cases.yaml"):
        Path(name).unlink()
    assert write({}, Path("hall-answers.yaml"), documents=[Path("hall.txt")])[0] == 0
    assert read_own() == first


def test_an_abandoned_interview_keeps_its_answers():
    def ask(_prompt):
        if not replies:
            raise EOFError
        return replies.pop(0)

    replies = ["Hall", "Chair", "Trustee x8", ""]
    Path("hall.txt").write_text(DOCUMENT)
    assert write({}, ask=ask, documents=[Path("hall.txt")])[0] == 2
    saved = read_yaml(Path("hall-answers.yaml").read_text(), "").data
    assert saved == {"name": "Hall", "members": "Chair\nTrustee x8", "shown-members": saved["shown-members"]}
    assert not Path("own.yaml").exists()


def test_without_a_terminal_a_document_fills_nothing_in(capsys, monkeypatch):
    Path("hall.txt").write_text(DOCUMENT)
    monkeypatch.setattr("sys.stdin", io.StringIO())
    assert main(["new-terms", "--from", "hall.txt", "--name", "Hall", "--members", "Chair, Trustee x8"]) == 2
    out = capsys.readouterr().out
    assert ("# quorum_number:\n" in out, "2.1 The quorum is five members." in out) == (True, True)
    assert all(line.startswith("#") for line in out.splitlines() if line)
    assert [path.name for path in Path().iterdir()] == ["hall.txt"]


def test_a_file_of_answers_that_contradicts_an_example_writes_nothing():
    talk(list_replies())
    for name in ("own.yaml", "own-cases.yaml"):
        Path(name).unlink()
    status, out = write({"quorum": "4"}, Path("hall-answers.yaml"), documents=[Path("hall.txt")])
    assert (status, Path("own.yaml").exists()) == (2, False)
    assert "You answered No, but the rule below gives Yes." in out


@pytest.mark.parametrize(("content", "told"), [(None, "No such file"), (b"\x89PNG....", "scan"), (b"", "no text")])
def test_a_document_that_cannot_be_read_is_refused_in_one_line(content, told):
    if content is not None:
        Path("terms.pdf").write_bytes(content)
    status, out = write({}, documents=[Path("terms.pdf")])
    assert (status, len(out.splitlines()), told in out) == (2, 1, True), out


class TestTheCommand:
    def test_without_a_terminal_it_asks_nothing(self, tmp_path, monkeypatch, capsys):
        monkeypatch.chdir(tmp_path)
        monkeypatch.setattr("sys.stdin", io.StringIO())
        assert main(["new-terms", "--name", "Hall Committee", "--members", "Chair, Treasurer, Trustee x3"]) == 0
        out = capsys.readouterr().out
        assert "Created hall-committee.yaml and hall-committee-cases.yaml. All" in out
        assert "hall-committee.yaml: no problems found." in out
        assert len(load_terms("hall-committee.yaml").seats) == 5
        assert main(["new-terms", "hall-committee.yaml"]) == 2
        assert "already exists" in capsys.readouterr().err

    def test_answers_stand_in_a_file_and_flags_go_before_them(self, tmp_path):
        answers = tmp_path / "answers.yaml"
        answers.write_text("members: [Vicar, Warden, Lay member x3]\nbetween: no\nquorum: 2\nholidays: England\n")
        out = io.StringIO()
        assert new_terms(tmp_path / "pcc.yaml", {"quorum": "3", "vote": None}, answers, ask=None, out=out, err=out) == 0
        terms = load_terms(str(tmp_path / "pcc.yaml"))
        assert (terms.holidays, terms.channels["remote"].allowed) == ("England", False)
        assert terms.quorum_to_meet.condition.number == 3

    @pytest.mark.parametrize(
        ("text", "told"),
        [
            ("member: [A, B]", "answers.yaml:1: member: is not a question; use one of: name, members, "),
            ("chair: Bob", "“Bob” is not on it"),
            ("vote: most", "instead of “most”: majority, "),
            ("holidays: Mars", "holidays: is not a country or region"),
        ],
    )
    def test_what_is_wrong_is_said_and_nothing_is_written(self, tmp_path, text, told):
        (tmp_path / "answers.yaml").write_text(text)
        err = io.StringIO()
        assert new_terms(tmp_path / "own.yaml", {}, tmp_path / "answers.yaml", ask=None, out=err, err=err) == 2
        assert told in err.getvalue()
        assert [path.name for path in tmp_path.iterdir()] == ["answers.yaml"]
        assert new_terms(tmp_path / "own.txt", {}, None, ask=None, out=err, err=err) == 2


def talk_then_remove_the_files():
    assert talk(list_replies())[0] == 0
    for name in ("own.yaml", "own-cases.yaml"):
        Path(name).unlink()
    return Path("hall-answers.yaml")


@pytest.mark.parametrize("has_sources", [True, False])
def test_answers_given_for_another_version_of_the_document_are_not_replayed(has_sources):
    answers = talk_then_remove_the_files()
    lines = answers.read_text().splitlines(keepends=True)
    answers.write_text("".join(line for line in lines if has_sources or not line.startswith("sources-quorum")))
    Path("hall.txt").write_text(DOCUMENT.replace("five members", "six members"))
    status, out = write({}, answers, documents=[Path("hall.txt")])
    assert (status, "2.1 The quorum is six members." in out, Path("own.yaml").exists()) == (2, True, False)


def test_a_mark_that_was_changed_at_the_end_is_replayed():
    answers, interview = talk_then_remove_the_files(), begin(DOCUMENT)
    key = next(key for key, entry in zip(interview.keys, interview.sentences, strict=True) if entry.clause == "1.1")
    answers.write_text(f"{answers.read_text()}rule-{key}: left\n")
    assert write({}, answers, documents=[Path("hall.txt")])[0] == 0
    assert "1.1 The Committee looks after the hall." in read_own()["guidance"][0]["points"]


def test_a_flag_replaces_a_whole_quorum_and_a_majority_for_spending_is_never_dropped():
    Path("a.yaml").write_text("quorum_share: a third\nquorum_both: smaller\nmoney_share: 75%\nmoney_of: members\n")
    assert write({"quorum": "5"}, Path("a.yaml"))[0] == 0
    assert read_own()["quorum"]["to_meet"]["rule"] == {"count": "present", "at_least": 5}
    assert [kind["id"] for kind in read_own()["classes"]] == ["ordinary", "spending"]


@pytest.mark.parametrize("listed", ["", "optional_rules: none\n", "optional_rules: [consensus]\n"])
def test_a_rule_that_is_spelt_out_is_kept_whatever_the_list_of_optional_rules_says(listed):
    Path("a.yaml").write_text(f"{listed}proxies: 2\n")
    assert write({}, Path("a.yaml"))[0] == 0
    assert "proxies" in read_own()


@pytest.mark.parametrize(
    ("changed", "topic"),
    [
        (DOCUMENT.replace("2.3 The Chair has a casting vote.\n", ""), "## Tied votes"),
        (f"{DOCUMENT}2.6 The Committee consists of six trustees.\n", "## Members"),
    ],
)
def test_a_topic_whose_sentences_have_come_or_gone_is_not_replayed(changed, topic):
    answers = talk_then_remove_the_files()
    Path("hall.txt").write_text(changed)
    status, out = write({}, answers, documents=[Path("hall.txt")])
    assert (status, topic in out, Path("own.yaml").exists()) == (2, True, False)


def test_answers_that_give_no_mark_for_their_sources_are_replayed_with_a_warning():
    answers = talk_then_remove_the_files()
    lines = answers.read_text().splitlines(keepends=True)
    kept = [line for line in lines if not (line.startswith("mark-") and "covered" in line)]
    assert len(lines) - len(kept) == 3
    answers.write_text("".join(kept))
    status, out = write({}, answers, documents=[Path("hall.txt")])
    assert (status, read_own()["quorum"]["to_meet"]["clause"]) == (0, "2.1")
    assert "  - 2.1 The quorum is five members.\n" in out.partition("Check that each says nothing more")[2]
