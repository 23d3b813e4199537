"""A member says that a decision commits money: it needs what money needs, and never less than before."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from bot.rules.conduct.votes import open_for, put_off
from bot.rules.decision.money import find_current_class, find_money_class, is_at_least_as_strict, reclassify_as_money
from bot.rules.engine.decide import decide
from bot.rules.facts.findings import Result, Waiting
from bot.rules.facts.record import Channel
from bot.rules.forecast.certainty import is_plain, may_close_early
from bot.rules.forecast.progress import outlook
from bot.rules.schema.calendar import OpenFor
from bot.rules.terms.reading import read_terms
from bot.terms.reading import load_terms
from tests.support.rules.bodies import AGAINST, REMOTE, cluster, finding, first, pcpg, pmg, record
from tests.support.services.world import FILL, terms_data

NOON = datetime(2026, 11, 24, 12, 0, tzinfo=UTC)


def said(votes, against=0, terms=None, **facts):
    """A remote decision of the cluster, opened as ordinary, of which a member said that it commits money."""
    terms = terms or cluster()
    every = (*first(terms, votes), *first(terms, votes + against, AGAINST)[votes:])
    return record("financial", **{"opened_as": "ordinary", "channel": REMOTE, "ballots": every} | facts)


@pytest.mark.parametrize(
    ("votes", "as_opened", "as_money"),
    [
        (6, Result.LOST, Result.LOST),
        (7, Result.CARRIED, Result.LOST),
        (8, Result.CARRIED, Result.LOST),
        (9, Result.CARRIED, Result.CARRIED),
        (10, Result.CARRIED, Result.CARRIED),
    ],
)
def test_what_seven_of_twelve_carry_needs_nine_once_a_member_says_that_it_commits_money(votes, as_opened, as_money):
    before = decide(cluster(), record("ordinary", channel=REMOTE, ballots=first(cluster(), votes)))
    after = decide(cluster(), said(votes))
    assert (before.result, after.result) == (as_opened, as_money)
    assert (after.needed, after.base) == (9, 12)
    if as_money is Result.CARRIED:
        assert (before.waiting_for, after.waiting_for) == (
            {Waiting.RATIFICATION},
            {Waiting.RATIFICATION, Waiting.SIGNATURE},
        )


def test_the_explanation_names_both_classes_and_the_clause():
    found = finding(decide(cluster(), said(7)), "commits-money")
    assert (found.clause, found.facts) == ("3.2.4", {"class": "financial", "opened_as": "ordinary"})


def _terms(*, ordinary=None, financial=None, more=()):
    data = terms_data()
    changed = {"ordinary": ordinary or {}, "financial": financial or {}}
    classes = [one | changed.get(one["id"], {}) for one in data["classes"]]
    names = {"majority", "three_quarters"}
    data = data | {"classes": [*classes, *more], "blanks": [one for one in data["blanks"] if one["name"] not in names]}
    return read_terms(data, {name: value for name, value in FILL.items() if name not in names})


def _vote(share, of="eligible", line="at_least"):
    return {"clause": "9", "words": "A share of them", "rule": {"count": "for", line: share, "of": of}}


def test_nobody_makes_a_decision_easier_by_saying_that_it_commits_money():
    """Here more than two thirds of the members change the rules, and half of the votes cast spend money."""
    terms = _terms(ordinary={"vote": _vote("2/3", line="more_than")}, financial={"vote": _vote("1/2", "votes_cast")})
    lost = decide(terms, said(8, terms=terms))
    assert (lost.result, lost.needed) == (Result.LOST, 9)
    assert finding(lost, "commits-money")
    carried = decide(terms, said(9, terms=terms))
    assert (carried.result, carried.waiting_for) == (Result.CARRIED, {Waiting.SIGNATURE, Waiting.RATIFICATION})
    assert outlook(terms, said(8, terms=terms)).nothing_more_needed is False


def test_the_outlook_is_that_of_money_and_is_reckoned_as_fast():
    terms = cluster()
    for votes in (7, 9, 12):
        now = said(votes)
        assert is_plain(terms, now)
        assert outlook(terms, now) == outlook(terms, replace(now, opened_as=""))


@pytest.mark.parametrize(
    ("ordinary", "financial", "sure"),
    [
        ({}, {}, True),
        ({"vote": _vote("3/4", line="more_than")}, {}, False),
        ({}, {"vote": _vote("3/4", "votes_cast")}, False),
        ({}, {"vote": _vote("3/4") | {"rule": {"any": [_vote("3/4")["rule"], _vote("1/4")["rule"]]}}}, False),
        ({"silence": {"after_days": 3, "clause": "9", "words": "Lazy"}}, {}, False),
        ({}, {"silence": {"after_days": 3, "clause": "9", "words": "Lazy"}}, False),
        ({}, {"quorum": {"to_meet": _vote("1/9") | {"rule": {"count": "present", "at_least": 1}}}}, False),
    ],
)
def test_one_class_is_enough_to_try_only_where_it_surely_carries_no_more_than_the_other(ordinary, financial, sure):
    terms = _terms(ordinary=ordinary, financial=financial)
    assert is_at_least_as_strict(terms, "financial", "ordinary", REMOTE) is sure


def test_votes_that_are_weighed_are_tried_one_by_one():
    company = load_terms(str(Path(__file__).parents[1] / "terms" / "company.yaml"))
    assert is_at_least_as_strict(company, "special", "ordinary", REMOTE) is False


def test_it_waits_for_what_either_class_asks_for():
    terms = _terms(ordinary={"needs_ratification": True}, financial={"needs_signature": True})
    at_a_meeting = said(9, terms=terms, channel=Channel.MEETING, present=terms.seat_ids)
    found = decide(terms, at_a_meeting)
    assert found.waiting_for == {Waiting.SIGNATURE, Waiting.RATIFICATION}
    assert finding(found, "ratification").met is None
    assert decide(terms, replace(at_a_meeting, ratified=False)).result is Result.NOT_RATIFIED


def test_the_class_for_money_is_found_in_the_terms_whatever_it_is_called():
    assert find_money_class(cluster(), "ordinary", REMOTE).id == "financial"
    assert find_money_class(cluster(), "planned", REMOTE).id == "financial"
    assert find_money_class(cluster(), "financial", REMOTE) is None
    for terms in (pcpg(), pmg()):
        assert find_money_class(terms, "ordinary", Channel.MEETING) is None


def test_of_several_classes_for_money_the_one_that_asks_for_most_judges_it():
    large = {"id": "large", "title": "Large", "clause": "9", "words": "Large sums", "financial": True}
    small = {**large, "id": "small", "title": "Small"}
    more = ({**large, "vote": _vote("5/6")}, {**small, "vote": _vote("1/2")})
    assert find_money_class(_terms(more=more), "ordinary", REMOTE).id == "large"
    signed = ({**large, "vote": _vote("3/4")}, {**small, "vote": _vote("1/2")})
    assert find_money_class(_terms(more=signed), "ordinary", REMOTE).id == "financial"


@pytest.mark.parametrize(
    ("left", "moved"),
    [
        (timedelta(minutes=1), 1),
        (timedelta(hours=24, microseconds=-1), 1),
        (timedelta(hours=24), 0),
        (timedelta(days=3), 0),
    ],
)
def test_members_get_the_time_that_the_terms_give_a_vote_and_it_ends_at_the_same_hour(left, moved):
    how = open_for(cluster(), cluster().classes["planned"], REMOTE)
    closes = NOON + timedelta(days=5)
    assert put_off(cluster(), how, closes, closes - left, zone="Europe/London") == closes + timedelta(days=moved)


def test_the_hour_stays_the_same_over_a_change_of_the_clocks():
    closes = datetime(2026, 10, 24, 16, 0, tzinfo=UTC)  # 17:00 in summer
    moved = put_off(cluster(), OpenFor(at_least_days=1), closes, closes, zone="Europe/London")
    assert moved == datetime(2026, 10, 25, 17, 0, tzinfo=UTC)


def test_where_the_terms_name_the_longest_period_too_it_is_kept():
    closes = NOON + timedelta(days=1)
    exactly = OpenFor(at_least_days=7, at_most_days=7)
    asked = closes - timedelta(hours=3)
    assert put_off(cluster(), exactly, closes, asked, zone="Europe/London") == asked + timedelta(days=7)
    far = NOON + timedelta(days=30)
    assert put_off(cluster(), exactly, far, NOON, zone="Europe/London") == far


def test_a_vote_that_commits_money_stays_open_although_all_have_answered():
    data = terms_data()
    remote = data["channels"]["remote"] | {"early_close": {"when": "all-answered", "clause": "9", "words": "At once"}}
    terms = read_terms(data | {"channels": data["channels"] | {"remote": remote}}, FILL)
    whole = said(12, terms=terms, opened_at=NOON, closes_at=NOON + timedelta(days=5))
    later = NOON + timedelta(days=1)
    assert may_close_early(terms, replace(whole, decision_class="ordinary", opened_as=""), later).met is True
    found = may_close_early(terms, whole, later)
    assert (found.met, found.facts) == (False, {"why": "money"})


@pytest.mark.parametrize(
    ("terms", "opened_as", "judged_as", "becomes"),
    [
        (cluster(), "ordinary", "ordinary", "financial"),
        (cluster(), "ordinary", "financial", "judged-as-money"),
        (cluster(), "financial", "financial", "judged-as-money"),
        (pcpg(), "ordinary", "ordinary", "no-money-class"),
    ],
)
def test_whoever_says_so_hears_which_class_judges_it_since_or_why_nothing_changes(terms, opened_as, judged_as, becomes):
    opened_as, judged_as = (next(iter(terms.classes)) if terms.id == "pcpg" else one for one in (opened_as, judged_as))
    found = reclassify_as_money(terms, opened_as=opened_as, judged_as=judged_as, channel=REMOTE)
    assert getattr(found, "code", None) == becomes or getattr(found, "id", None) == becomes


@pytest.mark.parametrize(("votes", "result"), [(0, Result.INQUORATE), (7, Result.LOST), (9, Result.CARRIED)])
def test_what_a_member_says_is_not_in_the_plan_needs_what_money_needs(votes, result):
    assert decide(cluster(), said(votes, opened_as="planned")).result is result


def test_a_class_that_newer_terms_have_dropped_is_judged_by_the_strictest_of_its_kind():
    terms = cluster()
    assert find_current_class(terms, terms.classes["ordinary"]) is terms.classes["ordinary"]
    for financial, name in ((True, "financial"), (False, "ordinary")):
        gone = replace(terms.classes["ordinary"], id="gone", financial=financial)
        assert find_current_class(terms, gone).id == name
