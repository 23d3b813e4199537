"""Business that needs a different majority, as real counts."""

from dataclasses import replace

import pytest

from bot.rules.decision.money import find_current_class
from bot.rules.editing.edit import edit_rule
from bot.rules.facts.record import Channel, Choice, MeetingVote
from bot.rules.forecast.ratification import ratified_there
from bot.rules.parsing.numbers import Share, parse_exact_share
from bot.rules.terms.reading import TermsError
from bot.text import words
from bot.views.bodies.rule_changes import compare_topics
from tests.support.rules.editing.editing import change, get_answers, load, read, refuse, start_own, summarise, vote

CHARTER, REMOVAL = "business-changing-the-charter", "business-removing-a-member"
TWO_THIRDS = {"name": "Removing a member", "share": "two-thirds", "base": "members"}
FOUR_FIFTHS = {"name": "Changing the charter", "share": "other", "share_typed": "80%", "base": "roles"}


def start_with(size, *types):
    written = start_own(voters=f"Chair\n{size - 1} x Member")
    for answers in types:
        written = change(written, "business", **answers)
    return written


def count(written, name, in_favour, against=0, **facts):
    return summarise(vote(written, in_favour, against, decision_class=name, **facts))


def test_eighty_per_cent_of_thirteen_seats():
    written = start_with(13, FOUR_FIFTHS)
    results = [count(written, CHARTER, *votes) for votes in ((9, 2), (10, 0), (11, 2), (12, 1))]
    assert results == [("lost",), ("lost",), ("carried",), ("carried",)]
    assert count(written, CHARTER, 10, vacant=frozenset({"member-12"})) == ("lost",)
    assert count(written, "ordinary", 7, 6) == ("carried",)


def test_two_thirds_of_nine_beside_another_type():
    written = start_with(9, FOUR_FIFTHS, TWO_THIRDS)
    assert [count(written, REMOVAL, votes, 9 - votes) for votes in (5, 6)] == [("lost",), ("carried",)]
    assert [count(written, CHARTER, votes, 9 - votes) for votes in (7, 8)] == [("lost",), ("carried",)]
    assert count(written, "ordinary", 9) == ("carried",)


@pytest.mark.parametrize(
    ("typed", "meant"),
    [
        *((text, Share(80, 100)) for text in ("80%", "at least 80 per cent", "80% or more")),
        *((text, Share(4, 5)) for text in ("4/5", "four fifths", "pedair rhan o bump", "⅘")),
        *((text, Share(2, 3)) for text in ("a two-thirds majority", "66.67%", "66 2/3%", "66⅔%", "2/3rds")),
        *((text, Share(2, 3, is_strict=True)) for text in ("more than two thirds", "> 2/3", "mwy na 2/3")),
        *((text, Share(1, 2, is_strict=True)) for text in ("a majority", "simple majority")),
        ("66%", Share(66, 100)),
        ("51%", Share(51, 100)),
        ("62.5%", Share(625, 1000)),
        *((text, None) for text in ("80", "0.8", "101%", "5/4", "1/0", "0%", "more than 100%", "9 of 13", "12.3457%")),
    ],
)
def test_what_can_be_typed(typed, meant):
    assert parse_exact_share(typed) == meant


@pytest.mark.parametrize(("typed", "size", "needed"), [("66%", 50, 33), ("2/3", 50, 34), ("more than 2/3", 9, 7)])
@pytest.mark.parametrize("topic", ["business", "majority", "spending"])
def test_a_typed_share_is_exact_on_every_form(topic, typed, size, needed):
    more = {"business": {"name": "Removing a member"}, "spending": {"larger": "always"}}.get(topic, {})
    written = change(start_with(size), topic, share="other", share_typed=typed, base="members", **more)
    name = {"business": REMOVAL, "majority": "ordinary", "spending": "spending"}[topic]
    assert [count(written, name, votes) for votes in (needed - 1, needed)] == [("lost",), ("carried",)]


def test_a_share_in_other_words_is_not_a_change():
    written = start_with(9, {**TWO_THIRDS, "share": "other", "share_typed": "more than two thirds"})
    assert edit_rule(written, f"business:{REMOVAL}", {"share-typed": "mwy na 2/3"}) is written


@pytest.mark.parametrize("is_type_first", [True, False])
@pytest.mark.parametrize(("carries", "needed"), [("same", 8), ("half", 8), ("everyone", 12)])
def test_between_meetings(carries, needed, is_type_first):
    written = start_with(12, *[TWO_THIRDS][:is_type_first])
    written = change(written, "remote", carries=carries, starters="chair")
    written = written if is_type_first else change(written, "business", **TWO_THIRDS)
    results = [count(written, REMOVAL, votes, channel=Channel.REMOTE) for votes in (needed - 1, needed)]
    assert results == [("lost",), ("carried",)]
    assert get_answers(written, "remote")["carries"] == carries


def test_it_keeps_its_majority_when_the_ordinary_one_changes_from_the_same():
    written = change(start_with(9, TWO_THIRDS), "majority", share="two-thirds", base="members")
    written = change(written, "remote", carries="half", starters="chair")
    assert count(written, REMOVAL, 5, channel=Channel.REMOTE) == ("lost",)
    assert count(change(written, "majority", share="majority"), REMOVAL, 5, 4) == ("lost",)


@pytest.mark.parametrize(
    ("pounds", "votes", "expected"),
    [
        (0, 8, ("carried",)),
        (5000, 7, ("lost",)),
        (5000, 8, ("carried", "signature")),
        (5000.01, 8, ("lost",)),
        (5000.01, 9, ("carried", "signature")),
        (9001, 9, ("undetermined", "confirmation")),
    ],
)
def test_with_a_cost_it_needs_its_own_majority_and_the_rules_for_spending(pounds, votes, expected):
    band = {"larger": "over", "amount": "5000", "share": "three-quarters", "base": "members"}
    written = change(start_with(12, TWO_THIRDS), "spending", **band, signatory="own", limit="9000")
    assert count(written, REMOVAL, votes, 12 - votes, pounds=pounds) == expected


def test_a_band_with_a_smaller_majority_does_not_replace_its_own():
    band = {"larger": "over", "amount": "5000", "share": "three-fifths", "base": "members"}
    written = change(start_with(13, FOUR_FIFTHS), "spending", **band)
    assert [count(written, CHARTER, votes, pounds=6000) for votes in (10, 11)] == [("lost",), ("carried",)]


@pytest.mark.parametrize("facts", [{"pounds": 1}, {"lacks_cost": True}])
def test_spending_without_a_band_applies_too(facts):
    written = change(start_with(12, TWO_THIRDS), "spending", larger="always", share="three-quarters", base="members")
    assert [count(written, REMOVAL, votes, **facts) for votes in (8, 9)] == [("lost",), ("carried",)]


@pytest.mark.parametrize(
    ("share", "base", "expected"),
    [
        ("two-thirds", "voting", "lost"),
        ("three-fifths", "members", "lost"),
        ("majority", "members", "lost"),
        ("majority", "voting", "carried"),
    ],
)
def test_a_casting_vote_counts_only_if_the_share_allows_it(share, base, expected):
    written = change(start_with(8, {**TWO_THIRDS, "share": share, "base": base}), "majority", tie="casting")
    assert count(written, REMOVAL, 4, 4, casting=Choice.FOR) == (expected,)
    assert get_answers(written, f"business:{REMOVAL}")["share"] == share


def test_neither_chairs_action_nor_a_consensus_stands_in_for_the_count():
    written = change(load("cluster"), "business", **TWO_THIRDS)
    seats = [seat.id for seat in read(written).seats]
    alone = {"channel": Channel.URGENT, "decided_by": "lead"}
    assert count(written, "ordinary", 0, **alone)[0] == "carried"
    assert count(written, REMOVAL, 0, **alone) == ("inquorate",)
    assert count(written, "ordinary", 7, objections=frozenset()) == ("carried",)
    assert count(written, REMOVAL, 7, objections=frozenset()) == ("lost",)
    meetings = [MeetingVote(present=tuple(seats[:size])) for size in (7, 8)]
    assert [ratified_there(read(written), REMOVAL, meeting).met for meeting in meetings] == [False, True]
    assert ratified_there(read(written), "ordinary", MeetingVote(present=tuple(seats[:6]))).met


def test_a_fallback_does_not_lower_its_majority():
    written, cited = start_with(9, TWO_THIRDS), {"clause": "4"}
    fallback = {"rule": {"count": "present", "at_least": 2}, "vote": {**cited, "rule": {"count": "for", "at_least": 2}}}
    quorum = {**written.data["quorum"], "fallback": cited | fallback}
    written = replace(written, data={**written.data, "quorum": quorum})
    assert (count(written, "ordinary", 2), count(written, REMOVAL, 2)) == (("carried",), ("lost",))


def test_special_business_cannot_pass_by_silence():
    written = start_with(9, TWO_THIRDS)
    classes = [*written.data["classes"][:-1], {**written.data["classes"][-1], "silence": {"after_days": 3}}]
    with pytest.raises(TermsError, match="cannot be combined with special"):
        read(replace(written, data={**written.data, "classes": classes}))


def test_a_type_is_renamed_changed_and_removed():
    before = start_with(9, FOUR_FIFTHS, TWO_THIRDS)
    changed = change(before, f"business:{REMOVAL}", name="Expulsion", share="three-quarters")
    assert [count(changed, REMOVAL, votes) for votes in (6, 7)] == [("lost",), ("carried",)]
    (entry,) = compare_topics(read(before), read(changed), words())
    assert entry.lines[0].startswith("Old rule: Removing a member: 6 of 9")
    assert entry.lines[1].startswith("New rule: Expulsion: 7 of 9")
    removed = read(change(changed, f"business:{REMOVAL}", name=""))
    assert list(removed.classes) == ["ordinary", "spending", CHARTER]
    assert find_current_class(removed, read(before).classes[REMOVAL]).id == "ordinary"


def test_answers_that_cannot_be_used():
    written = start_with(9, TWO_THIRDS)
    assert refuse(written, "business", **TWO_THIRDS) == ("name", "name-taken")
    assert refuse(written, "business", **{**FOUR_FIFTHS, "share_typed": "80"}) == ("share-typed", "share")
    held = change(written, "confirmed", words="The member was heard.", applies=f"class:{REMOVAL}")
    assert refuse(held, f"business:{REMOVAL}", name="") == ("name", "type-in-use")
