"""A meeting may be held at short notice if those who consent meet the rule for its kind."""

from datetime import UTC, datetime, timedelta

import pytest

from bot.rules.calendar.consent import apply_consent
from bot.rules.calendar.notice import check_notice
from bot.text import words
from tests.support.rules.proof.small import body, ready

GIVEN = datetime(2027, 3, 1, 9, tzinfo=UTC)
MAJORITY = {"count": "for", "more_than": "1/2", "of": "eligible"}
EVERYONE = {"count": "for", "at_least": "all", "of": "eligible"}
CHAIR = {"count": "for", "who": {"office": "chair"}, "at_least": 1}


def terms_with(rule, period=None):
    plain = {"clause": "4", "called_by": ["chair"], **({"clear_days": 7} if period is None else period)}
    kinds = {"ordinary": {**plain, "short_notice": {"clause": "5", "rule": rule}}, "annual": plain}
    return ready(body(5, seats={5: {"votes": False}}, meetings={"kinds": kinds}))


def check(terms, consent, *, days=2, kind="ordinary", vacant=""):
    notice = check_notice(terms, kind=kind, given=GIVEN, held=GIVEN + timedelta(days=days))
    return apply_consent(terms, kind, notice, consent.split(), vacant.split())


@pytest.mark.parametrize("period", [{"clear_days": 7}, {"hours": 72}])
@pytest.mark.parametrize(
    ("rule", "consent", "vacant", "allowed"),
    [
        (MAJORITY, "s1 s2", "", False),
        (MAJORITY, "s1 s2 s3", "", True),
        (MAJORITY, "s1 s2 s5", "", False),
        (MAJORITY, "s1 s2", "s4", True),
        (MAJORITY, "s1 s4", "s4", False),
        (EVERYONE, "s1 s2 s3", "", False),
        (EVERYONE, "s1 s2 s3 s4", "", True),
        (CHAIR, "s2 s3 s4", "", False),
        (CHAIR, "s1", "", True),
    ],
)
def test_consent_must_meet_the_rule(rule, consent, vacant, allowed, period):
    finding = check(terms_with(rule, period), consent, vacant=vacant)
    assert (finding.met, finding.clause) == (allowed, "5")


@pytest.mark.parametrize(
    ("consent", "facts", "expected"),
    [
        ("", {}, ("notice", False)),
        ("s1", {"days": 8}, ("notice", True)),
        ("s1", {"kind": "annual"}, ("notice", False)),
        ("s1", {"days": -1}, ("held-before-notice", False)),
    ],
)
def test_consent_changes_nothing_else(consent, facts, expected):
    finding = check(terms_with(CHAIR), consent, **facts)
    assert (finding.code, finding.met) == expected


def test_the_explanation_gives_the_numbers():
    terms = terms_with(MAJORITY)
    assert (
        words().finding(check(terms, "s1 s2"), terms) == "Short notice has the consent of 2 of the 3 needed (clause 5)."
    )


def test_short_notice_needs_a_period_and_a_rule_on_consent():
    with pytest.raises(ValueError, match="needs a notice period"):
        terms_with(CHAIR, {})
    with pytest.raises(ValueError, match="must be “for”"):
        terms_with({"count": "against", "at_most": 0})
