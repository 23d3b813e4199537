"""Reading and running files of cases, about decisions and about acts."""

import io
import json
from pathlib import Path

import pytest

import bot.terms
from bot.rules.schema.calendar import CALENDAR_DUTIES, MEETING_DUTIES
from bot.terms.cases.run import check, run_check
from bot.terms.reading import MODELS
from tests.support.docs.pages import ROOT

HERE = Path(__file__).parents[1] / "cases"
FILES = sorted(HERE.glob("*.yaml"))
VERDICTS = [verdict for path in FILES for verdict in check(path)]
KEYS = {
    "result": {
        "result",
        "waiting_for",
        "quorate",
        "present",
        "quorum",
        "for",
        "against",
        "abstain",
        "needed",
        "base",
        "refused",
        "cites",
    },
    "allowed": {"allowed", "clause"},
    "due": {"due"},
}

TERMS = ROOT / "tests/rules/terms"

ACTS = """
terms: cluster
cases:
  - name: One
    act: %s
    by: %s
    with: {%s}
    expect: {%s}
"""


def run(*paths, as_json=False):
    out, err = io.StringIO(), io.StringIO()
    status = run_check(paths, as_json, out, err)
    return status, out.getvalue(), err.getvalue()


def written(tmp_path, text, name="own.yaml"):
    path = tmp_path / name
    path.write_text(text, "utf-8")
    return path


def test_each_of_the_shipped_terms_has_cases():
    shipped = {path.name for path in Path(bot.terms.__file__).parent.glob("*.yaml")}
    models = {f"{name}.yaml" for name in MODELS if (HERE / f"models/{name}.yaml").is_file()}
    assert {Path(verdict.file).name for verdict in VERDICTS} | models == shipped


@pytest.mark.parametrize("verdict", VERDICTS, ids=lambda v: f"{Path(v.file).stem}: {v.name}")
def test_case_agrees(verdict):
    assert not verdict.differences, {key: (verdict.expected[key], verdict.got[key]) for key in verdict.differences}


@pytest.mark.parametrize("verdict", VERDICTS, ids=lambda v: v.name)
def test_got_holds_every_key_whether_or_not_it_was_asked(verdict):
    kind = next(kind for kind in KEYS if kind in verdict.got)
    assert set(verdict.got) - {"earliest"} == KEYS[kind]
    json.dumps(verdict.got)


def test_all_agree_is_status_0_with_a_line_a_case():
    status, out, err = run(*FILES)
    assert (status, len(out.splitlines()), err) == (0, len(VERDICTS), "")


def test_json_is_an_object_a_line():
    _, out, _ = run(HERE / "pmg.yaml", as_json=True)
    rows = [json.loads(line) for line in out.splitlines()]
    assert {tuple(row) for row in rows} == {("file", "name", "agrees", "expected", "got")}
    assert rows[0]["expected"]["cites"] == ["4.2", "4.3"]
    assert all(row["agrees"] for row in rows)


CASE = """
terms: cluster
cases:
  - name: Seven carry it
    decision: {class: ordinary}
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: for}
    expect: {%s}
"""


@pytest.mark.parametrize(
    "wrong",
    [
        "result: lost",
        "waiting_for: [signature]",
        "quorate: false",
        "present: 6",
        "quorum: 7",
        "for: 8",
        "against: 1",
        "abstain: 1",
        "needed: 8",
        "base: 11",
        "refused: {ahp: recused}",
        'cites: ["9.9"]',
    ],
)
def test_a_wrong_expectation_is_status_1_and_names_the_key(tmp_path, wrong):
    path = written(tmp_path, CASE % wrong)
    status, out, _ = run(path)
    assert status == 1
    assert out.startswith("DISAGREES")
    assert f"({wrong.split(':')[0]}: expected" in out


def test_cites_are_at_least_these_and_waiting_in_any_order(tmp_path):
    assert run(written(tmp_path, CASE % 'result: carried, cites: ["3.2.4"]'))[0] == 0
    text = (CASE % "waiting_for: [ratification, signature]").replace(
        "class: ordinary", "class: financial, channel: remote"
    )
    text = text.replace("ahp: for}", "ahp: for, medicines: for, senior-manager: for}")
    assert run(written(tmp_path, text))[0] == 0


@pytest.mark.parametrize(
    ("old", "new", "line", "words"),
    [
        ("ballots:", "balots:", 6, "did you mean 'ballots'"),
        ("nursing: for", "nurssing: for", 6, "did you mean 'nursing'"),
        ("class: ordinary", "class: ordinery", 5, "did you mean 'ordinary'"),
        ("class: ordinary", "class: ordinary, chanel: remote", 5, "did you mean 'channel'"),
        ("gp: for", "gp: fur", 6, "for, against, abstain"),
        ("result: carried", "resalt: carried", 7, "did you mean 'result'"),
        ("result: carried", "result: caried", 7, "did you mean 'carried'"),
        ("decision:", "decison:", 5, "('decison'); did you mean 'decision'"),
        ("gp: for", "zebra: for", 6, "is not a known member or attendee ('zebra')"),
        ("{result: carried}", "{refused: {nurssing: recused}}", 7, "did you mean 'nursing'"),
        ("{result: carried}", "{refused: {zebra: no-seat}}", 7, "('zebra')"),
        ("terms: cluster", "terms: clutser", 2, "did you mean 'cluster'"),
        ("terms: cluster", "terms: nowhere.yaml", 2, "cannot be read: No such file or directory ('nowhere.yaml')"),
        ("decision: {class: ordinary}", "decision: {class: ordinary, attempt: 0}", 5, "must be at least 1 ('0')"),
        ("decision: {class: ordinary}", "year: {from: 2026-02-01, to: 2026-01-01}", 5, "not end before it starts"),
        ("decision: {class: ordinary}", "act: {x: 1}", 5, "must be one of: open-decision, cast-ballot"),
        ("decision: {class: ordinary}", "act: sing", 5, "close-meeting ('sing'); did you mean 'sign'?"),
        ("cases:", "casses:", 3, "did you mean 'cases'"),
        ("{result: carried}", "{}", 7, "must expect something"),
        ("gp: for, ", "gp: for, gp: for, ", 6, "appears twice"),
        ("gp: for, ", "gp: &a for, ", 6, "anchor"),
        ("gp: for, ", "gp: !x for, ", 6, "tag"),
        ("gp: for, ", "gp: [for, ", 6, "not YAML"),
    ],
)
def test_what_cannot_be_read_is_status_2_with_file_line_and_near_miss(tmp_path, old, new, line, words):
    text = CASE % "result: carried"
    assert old in text
    path = written(tmp_path, text.replace(old, new, 1))
    status, out, err = run(path)
    assert status == 2
    assert out == ""
    assert f"{path}:{line}:" in err
    assert words in err


def test_a_file_that_is_not_there_is_status_2_and_the_others_still_run(tmp_path):
    status, out, err = run(tmp_path / "none.yaml", HERE / "pmg.yaml")
    assert status == 2
    assert "none.yaml: cannot be read" in err
    assert out.count("\n") == sum(Path(verdict.file).name == "pmg.yaml" for verdict in VERDICTS)


def test_terms_may_be_a_path_beside_the_file_and_their_problems_name_their_own_line(tmp_path):
    text = (Path(__file__).parents[3] / "bot/terms/cluster.yaml").read_text("utf-8")
    written(tmp_path, text, "ours.yaml")
    path = written(tmp_path, (CASE % "result: carried").replace("terms: cluster", "terms: ours.yaml"))
    assert run(path)[0] == 0
    written(tmp_path, text.replace("quorum_shrinks", "quorum_shrink", 1), "ours.yaml")
    status, _, err = run(path)
    line = text[: text.index("quorum_shrinks")].count("\n") + 1
    assert status == 2
    assert f"ours.yaml:{line}:" in err
    assert "did you mean 'quorum_shrinks'" in err


def test_a_wrong_fill_is_placed_in_the_file_of_cases(tmp_path):
    text = (CASE % "result: carried").replace("terms: cluster", "terms: pcpg\nfill: {quorum: 40, chiar: x}")
    _, _, err = run(written(tmp_path, text))
    assert "own.yaml:3: fill.quorum: must be at most 13 ('40')" in err
    assert "own.yaml:3: fill.chiar: is not a known blank ('chiar'); did you mean 'chair'?" in err


def test_somebody_without_any_seat_may_stand_in_the_ballots_and_is_refused(tmp_path):
    text = (CASE % "refused: {zebra: no-seat}").replace("gp: for,", "gp: for, zebra: for,")
    assert run(written(tmp_path, text))[0] == 0


def test_every_duty_that_quorate_knows_is_answered_around_a_meeting_or_by_the_calendar():
    answered = [set(verdict.got["due"]) for verdict in VERDICTS if "due" in verdict.got]
    assert set().union(*answered) >= {*MEETING_DUTIES, *CALENDAR_DUTIES}
    assert all(one >= set(MEETING_DUTIES) or one >= set(CALENDAR_DUTIES) for one in answered)


def test_whoever_is_disagreed_with_is_told_how_to_see_why(tmp_path):
    path = written(tmp_path, CASE % "result: referred")
    status, _, err = run(path)
    assert (status, err) == (1, f"Why: quorate explain {path} 1\n")
    assert run(path, as_json=True)[2] == ""


@pytest.mark.parametrize(
    ("act", "by", "facts", "expected"),
    [
        ("cast-ballot", "gp", "channel: remote", "allowed: true"),
        ("cast-ballot", "{role: secretariat}", "channel: remote", "allowed: false"),
        ("cast-ballot", "gp", "channel: remote, for_seat: dental", "allowed: false"),
        ("cast-ballot", "dental", "alternates: {dental: {notified: false}}", 'allowed: false, clause: "3.2.2"'),
        ("cast-ballot", "dental", "alternates: {dental: {notified: true}}", 'allowed: false, clause: "3.2.2"'),
        ("cast-ballot", "dental", "conflicts: [dental], alternates: {dental: {}}", 'allowed: false, clause: "3.2.7"'),
        ("open-decision", "finance", "class: ordinary, channel: remote", 'allowed: false, clause: "3.2.6"'),
        ("open-decision", "finance", "class: ordinary, channel: urgent", 'allowed: false, clause: "3.2.8"'),
        ("cast-ballot", "finance", "for_seat: dental, alternates: {dental: {}}", "allowed: true"),
        ("cast-ballot", "finance", "for_seat: dental", 'allowed: false, clause: "2.2"'),
        ("cast-ballot", "dental", "vacant: [dental]", "allowed: false"),
        ("open-decision", "lead", "class: ordinary, channel: urgent", "allowed: false"),
        ("open-decision", "lead", "class: ordinary, channel: urgent, reason: The roof is down", "allowed: true"),
        ("open-decision", "finance", "class: ordinary", 'allowed: false, clause: "2.2"'),
        ("close-meeting", "role:secretariat", "financial_log: true", "allowed: true"),
        ("rule-on-conflict", "lead", "of: gp", "allowed: true"),
        ("rule-on-conflict", "lead", "of: lead", 'allowed: false, clause: "3.2.7"'),
        ("sign", "finance", "decided_by: group", "allowed: true"),
        ("call-meeting", "lead", "kind: additional", "allowed: true"),
        ("call-meeting", "gp", "kind: additional", 'allowed: false, clause: "5.1"'),
        ("cast-ballot", "secretariat", "channel: remote", 'allowed: false, clause: "2.2"'),
        ("cast-ballot", "attendee", "channel: remote", 'allowed: false, clause: "2.2"'),
        ("give-proxy", "{role: attendee}", "holder: lead", 'allowed: false, clause: "2.2"'),
    ],
)
def test_acts_of_a_secretariats_own(tmp_path, act, by, facts, expected):
    status, out, err = run(written(tmp_path, ACTS % (act, by, facts, expected)))
    assert (status, err) == (0, ""), out


@pytest.mark.parametrize(
    ("act", "by", "facts", "words"),
    [
        ("cast-balot", "gp", "channel: remote", "did you mean 'cast-ballot'"),
        ("cast-ballot", "gpp", "channel: remote", "did you mean 'gp'"),
        ("cast-ballot", "secretariate", "channel: remote", "did you mean 'secretariat'"),
        ("give-proxy", "gp", "holder: lead, holder_has: -1", "must be at least 0 ('-1')"),
        ("cast-ballot", "gp", "chanel: remote", "did you mean 'channel'"),
        ("sign", "gp", "channel: remote", "use one of: decided_by, conflicts"),
        ("cast-ballot", "role:minister", "channel: remote", "secretariat"),
        ("open-decision", "gp", "class: finance", "did you mean 'financial'"),
        ("rule-on-conflict", "gp", "of: lad", "did you mean 'lead'"),
        ("sign", "finance", "decided_by: leda", "did you mean 'lead'"),
        ("sign", "finance", "decided_by: grop", "did you mean 'group'"),
        ("call-meeting", "lead", "kind: extraordinry", "did you mean 'extraordinary'"),
    ],
)
def test_acts_that_cannot_be_read(tmp_path, act, by, facts, words):
    status, _, err = run(written(tmp_path, ACTS % (act, by, facts, "allowed: true")))
    assert status == 2
    assert words in err


def test_dates_that_are_none_are_refused(tmp_path):
    text = """
terms: pmg
cases:
  - name: One
    notice: {kind: extraordinary, given: 2026-02-30T10:00, held: 2026-03-05}
    expect: {allowed: false}
"""
    status, _, err = run(written(tmp_path, text))
    assert status == 2
    assert err.count("must be a local date and time such as 2026-03-02T10:00") == 2


def test_every_known_duty_is_in_got(tmp_path):
    text = """
terms: pmg
cases:
  - name: A year
    year: {from: 2017-01-01, to: 2018-12-31, adopted: 2017-03-30}
    expect: {due: {terms-review: [], chair-rotation: null, business-plan: [2018-03-30], budget-sign-off: [2018-02-28]}}
  - name: A meeting
    meeting: {kind: ordinary, held: 2017-05-30T10:00}
    expect: {due: {papers: null, minutes: 2017-06-06}}
"""
    status, out, _ = run(written(tmp_path, text))
    assert status == 0, out
    _, out, _ = run(written(tmp_path, text), as_json=True)
    year, meeting = (json.loads(line)["got"]["due"] for line in out.splitlines())
    assert set(CALENDAR_DUTIES) < year.keys()
    assert year["ccg-budget-start"] == ["2017-10-31", "2018-10-31"]
    assert year["pooled-fund-report"][0] == "2017-03-31"
    assert set(MEETING_DUTIES) <= meeting.keys()


def test_a_duty_of_the_bodys_own_is_answered_too(tmp_path):
    terms = (TERMS / "owners.yaml").read_text("utf-8")
    assert "\nduties:" not in terms
    terms += """
duties:
  - {name: boiler-test, title: The boilers are tested, clause: "9", due: {each_year: 09-30}}
  - {name: keys-back, title: The keys are handed back, clause: "9", meetings: [ordinary], due: {days_after: 2}}
"""
    (tmp_path / "owners.yaml").write_text(terms, "utf-8")
    text = """
terms: owners.yaml
cases:
  - name: A year
    year: {from: 2026-01-01, to: 2027-12-31}
    expect: {due: {boiler-test: [2026-09-30, 2027-09-30]}}
  - name: A meeting
    meeting: {kind: ordinary, held: 2026-03-02T10:00}
    expect: {due: {keys-back: 2026-03-04}}
  - name: A meeting of another kind
    meeting: {kind: extraordinary, held: 2026-03-02T10:00}
    expect: {due: {keys-back: null}}
"""
    status, out, err = run(written(tmp_path, text))
    assert status == 0, out + err
    _, _, err = run(written(tmp_path, text.replace("{boiler-test:", "{boilertest:")))
    assert "is not a known duty ('boilertest'); did you mean 'boiler-test'?" in err


def test_an_act_of_which_nothing_more_is_to_say_needs_no_more_facts(tmp_path):
    text = "terms: cluster\ncases:\n  - {name: One, act: %s, by: gp, expect: {allowed: true}}\n"
    assert run(written(tmp_path, text % "cast-ballot"))[0] == 0
    status, _, err = run(written(tmp_path, text % "open-decision"))
    assert (status, "with.class is missing" in err) == (2, True)
