import json

import pytest

from bot.rules.schema.duty_slots import CALENDAR_DUTIES, MEETING_DUTIES
from tests.docs.pages import ROOT
from tests.rules.written.test_cases import run, written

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
        ("sign", "gp", "channel: remote", "these can be: decided_by, conflicts"),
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
    assert err.count("must be a local moment such as 2026-03-02T10:00") == 2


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
    assert "names no duty of these terms ('boilertest'); did you mean 'boiler-test'?" in err


def test_an_act_of_which_nothing_more_is_to_say_needs_no_more_facts(tmp_path):
    text = "terms: cluster\ncases:\n  - {name: One, act: %s, by: gp, expect: {allowed: true}}\n"
    assert run(written(tmp_path, text % "cast-ballot"))[0] == 0
    status, _, err = run(written(tmp_path, text % "open-decision"))
    assert (status, "with.class is missing" in err) == (2, True)
