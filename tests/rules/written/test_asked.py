"""First terms that are written from ten answers: they say what was answered, and pass lint with their first cases."""

from __future__ import annotations

import io
from itertools import cycle, islice

import pytest

from bot.cases.run import check
from bot.cli.command import main
from bot.cli.new_terms import new_terms
from bot.rules.lint.run import lint
from bot.terms.asked.first_cases import first_cases
from bot.terms.asked.first_terms import first_terms
from bot.terms.asked.questions import CHOICES, NUMBERS, Answers, as_meant, understood
from bot.terms.reading import load_terms
from bot.terms.strict_yaml import read_yaml
from bot.text import words

USUAL = {"name": "Committee", "members": "Chair, Vice-Chair, Secretary, Treasurer, Member x3"}
BODIES = (
    "Vicar, Warden",
    "A, B, C",
    "Chair, Vice, Sec, Clerk (no vote)",
    "Speaker (no vote), B x4",
    "Member x8",
    "Élan\nTŷ, Llwyd",
)
MANY = 40


def answered(**given):
    found = understood(given, USUAL)
    assert isinstance(found, Answers), found
    return found


def wrong(**given):
    found = understood(given, USUAL)
    assert not isinstance(found, Answers)
    return {name: finding.code for name, finding in found.items()}


def _some():
    """So many bodies that every answer is given by several, next to others each time."""
    choices = {name: [*one, *(["1", "2"] if name in NUMBERS else [])] for name, one in CHOICES.items()}
    columns = {name: islice(cycle(one), at, at + MANY) for at, (name, one) in enumerate(choices.items())}
    rows = zip(*columns.values(), strict=True)
    return [
        {"members": body, **dict(zip(columns, row, strict=True))}
        for body, row in zip(cycle(BODIES), rows, strict=False)
    ]


@pytest.mark.parametrize("language", ["en", "cy"])
def test_whatever_is_answered_the_first_cases_agree(tmp_path, language):
    said = words(language)
    for given in _some():
        found = answered(**given)
        (tmp_path / "own.yaml").write_text(first_terms(found, said), encoding="utf-8")
        (tmp_path / "own-cases.yaml").write_text(first_cases(found, said, "own.yaml"), encoding="utf-8")
        differing = [
            (one.name, one.differences, one.got) for one in check(tmp_path / "own-cases.yaml") if not one.agrees
        ]
        assert differing == [], given


@pytest.mark.parametrize("language", ["en", "cy"])
def test_the_usual_answers_are_terms_of_forty_lines_without_a_remark(language):
    text = first_terms(answered(), words(language))
    assert 20 <= len(text.splitlines()) <= 40
    assert lint(read_yaml(text, "own").data, cited=[str(n) for n in range(1, 11)], notes=False) == ()


def test_answers_that_surprise_are_remarked_on_and_are_no_errors():
    found = answered(quorum="third", vote="two-thirds-members")
    remarks = lint(read_yaml(first_terms(found, words()), "own").data, cited=[str(n) for n in range(1, 11)])
    assert {(one.kind, one.grade) for one in remarks} == {("quorum-too-small", "warning")}


def test_members_are_posts_with_numbers_where_there_are_several():
    found = answered(members="Chair, Ward member x2, Apex 7, Secretariat, Clerk (No Vote)")
    assert [one.title for one in found.members] == [
        "Chair",
        "Ward member 1",
        "Ward member 2",
        "Apex 7",
        "Secretariat",
        "Clerk",
    ]
    assert [one.id for one in found.members][-2:] == ["secretariat-1", "clerk"]
    assert [one.title for one in found.members if not one.votes] == ["Clerk"]
    assert len({one.id for one in answered(members="Tŷ a, Ty A, 會長, 主席").members}) == 4


def test_what_cannot_be_is_said_at_its_question():
    assert wrong(members="Chair, Clerk (no vote)") == {"members": "asked-members-missing"}
    assert wrong(members="Member x201") == {"members": "asked-members-too-long"}
    assert wrong(members=f"{'x' * 101}, b") == {"members": "asked-answer-too-long"}
    assert wrong(members="A, B, C", quorum="4") == {"quorum": "asked-quorum-unreadable"}
    assert answered(members="A, B, C", quorum="3").quorum == "3"
    assert wrong(quorum="0") == {"quorum": "asked-quorum-unreadable"}
    assert wrong(chair="Bob") == {"chair": "asked-chair-unknown"}
    assert (
        wrong(chair="Chair, Chair") == wrong(chair="Chair, Secretary, Treasurer") == {"chair": "asked-chair-unreadable"}
    )
    assert wrong(vote="most", tie="2", between="61", name="x" * 101) == {
        "vote": "asked-answer-unreadable",
        "tie": "asked-answer-unreadable",
        "between": "asked-answer-unreadable",
        "name": "asked-answer-too-long",
    }


def test_the_first_two_who_have_a_vote_preside_unless_it_is_said():
    found = answered(members="Clerk (no vote), A, B")
    assert (found.chair.title, found.stands_in.title) == ("A", "B")
    assert answered(chair="secretary").stands_in is None


@pytest.mark.parametrize(
    ("question", "typed", "meant"),
    [
        ("vote", "Half plus one", "majority"),
        ("vote", "two thirds", "two-thirds"),
        ("vote", "two thirds of all", "two-thirds-members"),
        ("vote", "unanimity", "all"),
        ("quorum", "4 members", "4"),
        ("between", "yes", ""),
        ("between", "never", "no"),
        ("notice", "7 clear days", "7"),
        ("money", "the same", "same"),
        ("tie", "toss a coin", "toss a coin"),
        ("name", " The Hall ", "The Hall"),
    ],
)
def test_answers_are_understood_as_people_type_them(question, typed, meant):
    said = words()
    labels = {
        one: said.say(f"asked-{'vote' if question == 'money' and one != 'same' else question}.{one}")
        for one in CHOICES.get(question, ())
    }
    assert as_meant(question, typed, labels) == meant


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

    def test_at_a_terminal_each_question_is_asked_until_its_answer_can_be_used(self, tmp_path):
        typed = iter(["Hall", "", "Bob", "Chair", "half", "majority", "same", "lost", "no", "3 days", "counted"])
        out = io.StringIO()
        assert new_terms(tmp_path / "hall.yaml", {}, None, ask=lambda _: next(typed), out=out, err=out) == 0
        assert list(typed) == []
        assert "“Bob” is not on it" in out.getvalue()
        assert "10. Does a member barred by an interest count towards the quorum?" in out.getvalue()
        terms = load_terms(str(tmp_path / "hall.yaml"))
        assert (terms.title, list(terms.classes), terms.tie.casting_vote) == ("Hall", ["ordinary"], False)
        assert terms.meetings.kinds["ordinary"].clear_days == 3
        assert terms.conflicts.counts_as_present
