"""Money, dates, lists and results as a secretary would write them."""

from datetime import UTC, datetime

import pytest

from bot.rules.facts.findings import Finding, Outcome, Refusal, Result, Waiting
from bot.text import CatalogueError, words
from tests.support.views.handed_in import terms

SAY = words()


@pytest.mark.parametrize("language", ["en", "cy"])
def test_money_has_separators_and_pence_only_where_there_are_some(language):
    written = {1_250_000: "£12,500", 7_550: "£75.50", 5: "£0.05", 123_456_700: "£1,234,567", 0: "£0"}
    assert {pence: words(language).money(pence) for pence in written} == written


@pytest.mark.parametrize(
    ("moment", "said"),
    [
        (datetime(2026, 12, 1, 17, tzinfo=UTC), "Tuesday 1 December 2026 at 17:00 GMT"),
        (datetime(2026, 7, 1, 16, tzinfo=UTC), "Wednesday 1 July 2026 at 17:00 BST"),
        (datetime(2026, 10, 25, 0, 30, tzinfo=UTC), "Sunday 25 October 2026 at 01:30 BST"),
        (datetime(2026, 10, 25, 1, 30, tzinfo=UTC), "Sunday 25 October 2026 at 01:30 GMT"),
    ],
)
def test_a_moment_says_its_day_and_its_zone(moment, said):
    assert SAY.moment(moment, "Europe/London") == said


def test_lists_are_sentences():
    assert SAY.listing(["gp"]) == "gp"
    assert SAY.listing(["gp", "ahp", "dental"]) == "gp, ahp and dental"
    assert SAY.listing([]) == "no one"


def test_shares_are_words():
    assert [SAY.share(one) for one in ("3/4", "1/3", "5/8")] == ["three quarters", "one third", "5/8"]


@pytest.mark.parametrize("result", list(Result))
def test_every_result_has_words_alone_and_while_it_waits(result):
    assert SAY.result(Outcome(result=result))
    assert SAY.result(Outcome(result=result, waiting_for=frozenset(Waiting)))
    assert SAY.heading(Outcome(result=result, waiting_for=frozenset(Waiting)))


def test_what_is_waited_for_comes_in_the_order_in_which_it_happens():
    outcome = Outcome(result=Result.CARRIED, waiting_for=frozenset({Waiting.RATIFICATION, Waiting.SIGNATURE}))
    assert SAY.result(outcome) == ("Carried, subject to a signature and ratification at the next meeting")


def test_a_language_without_a_catalogue_falls_back_to_english():
    assert words("zz").say("choice-for") == "For"
    assert words("zz").moment(datetime(2026, 12, 1, 17, tzinfo=UTC), "Europe/London").endswith("17:00 GMT")


def test_an_unknown_sentence_or_a_missing_fact_is_a_fault():
    with pytest.raises(CatalogueError):
        SAY.say("no-such-sentence")
    with pytest.raises(CatalogueError):
        SAY.say("heading", ref="cluster-2026-3")


@pytest.mark.provokes("a finding of vacancies lacks a fact")
def test_a_finding_that_lacks_a_fact_still_gives_its_clause(caplog):
    said = SAY.finding(Finding(code="vacancies", clause="5.2"), terms())
    assert said == "The reason can’t be shown, because of a fault in Quorate (clause 5.2)."
    assert "vacancies" in caplog.text


def test_a_refusal_says_why_that_nothing_was_recorded_and_what_to_do():
    said = SAY.reason(Finding(code="not-a-voting-member", clause="2.2", met=False), terms())
    assert said == (
        "Nothing was recorded. Only voting members can do this (Quorate’s reading of clause 2.2). "
        "To deputise for a member, ask them to choose “I’m away”."
    )


def test_a_finding_names_seats_by_their_titles_and_shows_the_sum():
    facts = {
        "for": 8, "against": 1, "abstain": 0, "needed": 9, "unit": "seat", "base": 11, "share": "3/4",
        "exact": "8.25", "of": "eligible",
    }  # fmt: skip
    said = SAY.finding(Finding(code="share", clause="3.2.4", met=False, facts=facts), terms())
    assert said == "8 of 11 in favour. 75% of 11 is 8.25, so 9 were needed (clause 3.2.4)."


@pytest.mark.parametrize(
    ("exact", "needed", "said"),
    [
        ("6", 6, "Half of 12 is 6"),
        ("6", 7, "The rule is more than half of 12"),
        ("5.5", 6, "Half of 12 is 5.5"),
        ("11/3", 4, "Half of 12 is 3 2/3"),
    ],
)
def test_a_sum_is_written_as_people_write_it(exact, needed, said):
    facts = {"present": 5, "needed": needed, "base": 12, "share": "1/2", "exact": exact, "of": "in_post"}
    assert SAY.finding(Finding(code="quorum-heads", facts=facts), terms()).endswith(
        f"{said}, so {needed} were needed for a quorum."
    )


def test_titles_with_commas_are_parted_by_semicolons():
    facts = {"seats": ("gp", "senior-manager"), "count": 2}
    said = SAY.finding(Finding(code="recusals", facts=facts), terms())
    assert (
        "General Practice Collaborative Lead; Primary, Community & Therapies Services Senior Manager could not" in said
    )


def test_at_a_field_a_person_is_never_an_id():
    facts = {"person": "U0NOBODY", "seat": "gp"}
    said = SAY.finding(Finding(code="already-a-member", facts=facts), terms())
    assert said == "That person is already a member of this committee."


def test_on_a_terminal_a_refusal_and_errors_at_fields_are_one_line():
    finding = Finding(code="key-taken", facts={"key": "cluster", "free": "cluster-2"})
    assert (
        SAY.refused(Refusal(finding=finding))
        == "Choose another short name, such as cluster-2. Another committee uses cluster."
    )


@pytest.mark.parametrize(
    ("moment", "written"),
    [
        (datetime(2026, 7, 1, 13, tzinfo=UTC), "Wednesday 1 July 2026 at 2pm"),
        (datetime(2026, 10, 25, 0, 30, tzinfo=UTC), "Sunday 25 October 2026 at 1:30am BST"),
    ],
)
def test_a_document_gives_local_time_and_names_the_zone_only_for_an_hour_that_occurs_twice(moment, written):
    assert words().date_and_clock(moment, "Europe/London") == written
