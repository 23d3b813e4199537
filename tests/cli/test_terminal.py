"""Commands that need no Slack: what they are given and cannot use is named in plain words."""

import re
import shlex

import pytest

from tests.support.commands import PASSWORD, ROOT, run
from tests.support.databases import postgres_url, sqlite_url
from tests.support.terminal import OWN, own_file

pytestmark = pytest.mark.e2e


@pytest.mark.postgres
def test_a_role_that_is_none_is_said_plainly(tmp_path):
    for url, said in (
        (postgres_url(), '"nobody" does not exist'),
        (sqlite_url(tmp_path), "only PostgreSQL knows roles"),
    ):
        status, _, err = run(tmp_path, "migrate", "--role", "nobody", "--database", url)
        assert (status, len(err.splitlines())) == (2, 1)
        assert said in err


def bodies(tmp_path, **changes):
    """A file as the rehearsal's own, with a day for each meeting."""
    text = (ROOT / "bot/demo/demo.yaml").read_text(encoding="utf-8").partition("\ndecision:")[0]
    text = re.sub(r'in_days: \d+, at: "(\d\d:\d\d)"', r'held: "2027-12-09T\1"', text)
    for old, new in changes.items():
        assert old in text
        text = text.replace(old, new, 1)
    path = tmp_path / "bodies.yaml"
    path.write_text(text, encoding="utf-8")
    return str(path)


def test_bodies_are_adopted_from_a_file_like_the_rehearsals_own(tmp_path):
    url = sqlite_url(tmp_path)
    status, out, err = run(tmp_path, "adopt", bodies(tmp_path), "--team", "T1", DATABASE_URL=url)
    assert (status, out, err) == (0, "cluster: adopted\npcpg: adopted\npmg: adopted\n", "")


def test_a_body_whose_terms_have_a_blank_is_not_adopted_and_the_blank_is_named(tmp_path):
    file = bodies(tmp_path, **{"cluster_name: Rhydfelin": "cluster_name: xx"})
    status, _, err = run(tmp_path, "adopt", file, "--team", "T1", DATABASE_URL=sqlite_url(tmp_path))
    assert status == 1
    assert err.startswith("cluster: ")
    assert "cluster_name" in err


def test_what_is_wrong_in_a_file_of_bodies_is_named_with_its_line(tmp_path):
    file = bodies(tmp_path, channel="chanel")
    status, out, err = run(tmp_path, "adopt", file, "--team", "T1", DATABASE_URL=sqlite_url(tmp_path))
    assert (status, out) == (2, "")
    assert f"{file}:" in err
    assert "did you mean 'channel'?" in err
    assert "pydantic" not in err


@pytest.mark.parametrize(
    ("old", "new", "line", "said"),
    [
        ("C0ALLOTMENTS", '"#allotments"', 5, "must be a channel ID, such as C0123ABCD"),
        ("U0SECRETARY", "Mair Hopkin", 9, "must be a member ID, such as U0123ABCD"),
        ("[U0SECRETARY]", "[Mair]", 15, "must be a member ID"),
        ('"2027-01-14T19:00"', "next Thursday", 17, "must be a date and time, such as 2027-01-14T19:00"),
        ("channel: C0ALLOTMENTS", "channel: C0ALLOTMENTS\n    language: Cymraeg", 6, "did you mean 'cy'?"),
        ("terms: ", "terms: Cluster #", 6, "did you mean 'cluster'?"),
        ("terms: ", "terms: nowhere.yaml #", 6, "nowhere.yaml"),
        ("    seats:", "    people: members.xlsx\n    seats:", 7, "cannot be read: No such file"),
    ],
)
def test_each_value_that_means_nothing_is_named_with_its_line_and_what_to_write(tmp_path, old, new, line, said):
    file = own_file(tmp_path, **{old: new})
    status, out, err = run(tmp_path, "adopt", file, "--team", "T1", DATABASE_URL=sqlite_url(tmp_path))
    assert (status, out) == (2, "")
    assert f"{file}:{line}: " in err
    assert said in err
    assert "Traceback" not in err


@pytest.mark.parametrize("held", ["2027-01-14 19:00", "14 January 2027 at 19:00", "14/01/2027 19:00", "14 Ionawr 2027 am 19.00"])  # fmt: skip
def test_a_meeting_in_the_file_may_be_written_as_people_write_it(tmp_path, held):
    file, url = own_file(tmp_path, **{"2027-01-14T19:00": held}), sqlite_url(tmp_path)
    assert run(tmp_path, "adopt", file, "--team", "T1", DATABASE_URL=url) == (0, "allotments: adopted\n", "")
    again = run(tmp_path, "adopt", file, "--team", "T1", DATABASE_URL=url)
    assert again == (0, "allotments: already exists, not changed\n", "")


def test_terms_with_a_lint_error_are_refused_unless_the_committee_already_exists(tmp_path):
    sound, faulty = OWN.with_name("allotments.yaml"), tmp_path / "faulty.yaml"
    majority = '{clause: "2", rule: {count: for, more_than: 1/2, of: votes_cast}}'
    fallback = f'{{clause: "2", rule: {{count: present, at_least: 2}}, vote: {majority}}}'
    text = sound.read_text(encoding="utf-8").replace("  to_meet:", f"  fallback: {fallback}\n  to_meet:", 1)
    faulty.write_text(text, encoding="utf-8")  # It lowers the majority for spending, so one more vote can defeat it.
    url = sqlite_url(tmp_path)

    def adopt(terms):
        file = own_file(tmp_path, **{str(sound): str(terms)})
        return run(tmp_path, "adopt", file, "--team", "T1", DATABASE_URL=url)

    status, out, err = adopt(faulty)
    assert (status, out) == (1, "")
    assert f"Correct 2 errors in the terms of reference first. For details, run: quorate lint {faulty}\n" in err
    assert adopt(sound) == (0, "allotments: adopted\n", "")
    assert adopt(faulty) == (0, "allotments: already exists, not changed\n", "")


def test_the_command_that_is_suggested_shows_the_errors_that_stopped_the_terms(tmp_path):
    terms = tmp_path / "Clerk's office" / "terms.yaml"
    terms.parent.mkdir()
    text = OWN.with_name("allotments.yaml").read_text(encoding="utf-8")
    blank = "blanks: [{name: quorum, question: How many make a quorum, kind: number}]"
    terms.write_text(f"{text.replace('at_least: 4', 'at_least: {blank: quorum}', 1)}\n{blank}\n", encoding="utf-8")
    file = own_file(tmp_path, **{str(OWN.with_name("allotments.yaml")): f"{terms}\n    fill: {{quorum: 99}}"})
    status, _, err = run(tmp_path, "adopt", file, "--team", "T1", DATABASE_URL=sqlite_url(tmp_path))
    assert status == 1
    _, *command = shlex.split(err.splitlines()[0].partition("run: ")[2])
    status, out, _ = run(tmp_path, *command)
    assert (status, "The quorum can never be met" in out) == (1, True)


def test_a_workspace_is_named_by_its_id(tmp_path):
    status, _, err = run(
        tmp_path, "adopt", own_file(tmp_path), "--team", "Rhydfelin", DATABASE_URL=sqlite_url(tmp_path)
    )
    assert (status, "not a workspace ID" in err) == (2, True)


def test_a_body_that_is_in_no_workspace_is_not_verified_in_silence(tmp_path):
    status, out, err = run(tmp_path, "verify", "--body", "nobody", "--database", sqlite_url(tmp_path))
    assert (status, out) == (2, "")
    assert "nobody" in err


def test_the_database_of_a_command_that_needs_no_slack_is_told_in_plain_words_too(tmp_path):
    status, _, err = run(tmp_path, "verify", "--database", sqlite_url(tmp_path, migrated=False))
    assert status == 2
    assert "quorate migrate" in err
    assert run(tmp_path, "migrate", "--database", sqlite_url(tmp_path, migrated=False))[0] == 0


@pytest.mark.parametrize(
    "words", [("verify",), ("explain", "cluster-2026-1"), ("migrate",), ("demo", "--port", "0", "--bot-port", "0")]
)
def test_a_database_on_the_command_line_that_is_none_is_named_without_it(tmp_path, words):
    status, out, err = run(tmp_path, *words, "--database", f"postgres:{PASSWORD}")
    assert (status, out, err) == (2, "", "--database: must start with sqlite: or postgresql:\n")
