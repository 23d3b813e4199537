"""That a decision commits money: said from “What is still needed?”, and told wherever the decision is shown."""

import dataclasses

import pytest

from bot.demo.simulator.blocks.surfaces import check_message, check_view
from bot.rules.engine.decide import decide
from bot.rules.facts.findings import Finding
from bot.services.briefs.explanation import Explanation
from bot.services.decisions.spending_flags import MoneyBrief
from bot.services.meetings.closing_votes import Unheard
from bot.text import words
from bot.views.decisions.card import card
from bot.views.decisions.result import explanation_lines
from bot.views.meetings import forms
from bot.views.messages import RENDER
from bot.views.votes import explanation as pages
from bot.views.votes import forms as form_views
from tests.support.rules.bodies import REMOTE, cluster, first, record
from tests.support.views import briefs as b
from tests.support.views.reading import buttons, read

SAY = words()
WHY = "The hub charges rent."
SAID = {"money": b.money_said(words=WHY), "opened_as": "ordinary"}
HIDDEN = {"decision_class": "ordinary", "opened_as": "ordinary", "class_title": "Ordinary", "amount_pence": None}
TOLD = (
    "@U0DENTAL (Dental Collaborative Lead) says this involves spending: “The hub charges rent.” "
    "Its type is now Financial instead of Ordinary (clause 3.2.4)."
)


def _acts(brief):
    view = pages.needed(brief, SAY)
    check_view(view, kind="modal")
    return [one["action_id"] for one in buttons(view["blocks"])]


def test_the_button_stands_behind_what_is_still_needed_while_there_is_something_to_say():
    brief, known = b.opened(reader=b.reader(), **HIDDEN), b.opened(reader=b.reader())
    assert ["money.say" in _acts(one) for one in (brief, known)] == [True, False]
    for drawn in (card(brief, SAY), RENDER["reminder"](brief, {}, SAY)):
        assert "decision.needed" in [one["action_id"] for one in buttons(drawn.blocks)]


def test_whoever_has_no_vote_is_told_to_whom_to_say_it():
    finance = b.reader("finance", attendee="finance", owes=False, seats=())
    said = " ".join(read(form_views.money(b.opened(reader=finance, **HIDDEN), SAY)["blocks"]))
    assert "Tell the Lead or another member." in said


def test_the_signatory_reads_that_nobody_has_named_a_sum_and_what_the_member_said():
    said = " ".join(read(RENDER["signature-request"](b.closed(amount_pence=None, **SAID), {}, SAY).blocks))
    assert "“The hub charges rent.” The cost is not known. If you need the cost first, decline" in said
    known = {**SAID, "money": b.money_said(amount_pence=4_000_000)}
    said = " ".join(read(RENDER["signature-request"](b.closed(amount_pence=None, **known), {}, SAY).blocks))
    assert "Up to £40,000." in said


@pytest.mark.parametrize("needs_no_vote", [True, False])
def test_the_card_of_what_the_plan_agreed_has_voting_buttons_only_once_a_vote_is_called(needs_no_vote):
    planned = b.opened(decision_class="planned", opened_as="planned", needs_no_vote=needs_no_vote)
    shown = card(planned, SAY)
    confirms = {button["action_id"]: "confirm" in button for button in buttons(shown.blocks)}
    assert (confirms.get("plan.call-vote"), confirms.get("vote.for")) == (
        (True, None) if needs_no_vote else (None, False)
    )
    assert ("without a vote" in shown.text) is needs_no_vote


@pytest.mark.parametrize(
    "changes",
    [
        {"decision_class": "financial"},
        {"reader": b.reader(recused=True)},
        {"reader": b.reader("finance", attendee="finance", owes=False)},
        {"terms": b.terms("pcpg")},
    ],
    ids=["about money already", "recused", "in attendance", "no class for money"],
)
def test_nobody_is_offered_what_they_may_not_say_or_what_would_change_nothing(changes):
    if "terms" in changes:
        pcpg = b.terms("pcpg")
        seat = next(seat.id for seat in pcpg.seats if seat.votes)
        changes |= {"reader": b.reader(seat, seats=(seat,)), "seats": ()}
    assert "money.say" not in _acts(b.opened(**{"reader": b.reader(), **HIDDEN, **changes}))


def test_the_form_says_what_follows_and_is_none_where_nothing_would():
    view = form_views.money(b.opened(reader=b.reader(), **HIDDEN), SAY)
    check_view(view, kind="modal")
    shown = "\n".join(read(view["blocks"]))
    assert "Spending needs three quarters of the members, and" in shown
    assert "(clause 3.2.4)" in shown
    assert view["callback_id"] == "money.say"
    view = form_views.money(b.opened(reader=b.reader()), SAY)
    assert "The spending rule already applies, because the type of decision is “Financial”" in "\n".join(
        read(view["blocks"])
    )


def test_the_pages_say_who_said_so_and_why_and_by_which_clause():
    brief = b.opened(**SAID)
    for page in (pages.needed(brief, SAY), pages.explanation(b.closed(**SAID), SAY)):
        assert TOLD in "\n".join(read(page["blocks"])).replace("\n", " ")
    assert "involves spending:" not in " ".join(read(pages.needed(b.opened(), SAY)["blocks"]))


def test_the_explanation_says_so_too():
    outcome = decide(cluster(), record("financial", opened_as="ordinary", channel=REMOTE, ballots=first(cluster(), 7)))
    brief = b.closed(outcome=outcome, announced=outcome, **SAID)
    page = pages.explanation(brief, SAY)
    check_view(page, kind="modal")
    explained = explanation_lines(Explanation(brief=brief, outcome=outcome, announced_equals_replay=True), SAY)
    for shown in (read(page["blocks"]), explained):
        said = "\n".join(shown)
        assert (
            "A member reported that this involves spending, so it counts as “Financial”. It was proposed as “Ordinary”"
            in said
        )
        assert "The hub charges rent." in said
        assert "7 of 12 in favour. 75% of 12 is 9, so 9 were needed" in said


def test_a_message_that_is_drawn_anew_still_tells_what_it_told_and_offers_no_second_set_of_buttons():
    first = b.money_said(words=WHY).word
    back = dataclasses.replace(first, id="M000000002", commits=False, words="It is free.")
    money = MoneyBrief(word=back, takes_back=frozenset(), earlier=(first,))
    brief = b.opened(reader=b.reader(), **HIDDEN, money=money)
    told = RENDER["rule-changed"](brief, {"word": first.id}, SAY)
    check_message(list(told.blocks))
    assert "involves spending." in told.text
    assert WHY in told.text
    assert "It is free." not in told.text
    assert buttons(told.blocks) == []
    latest = RENDER["rule-changed"](brief, {"word": back.id}, SAY)
    assert "involves no spending." in latest.text
    assert buttons(latest.blocks)


def test_a_word_on_money_that_was_taken_back_still_stands_on_the_pages():
    first = b.money_said(words=WHY).word
    back = dataclasses.replace(first, id="M000000002", commits=False, words="")
    ruled = dataclasses.replace(back, person="U0LEAD", seat="lead", words="It is free.")
    member = "@U0DENTAL (Dental Collaborative Lead)"
    for word, after in (
        (back, f"{member} now says this involves no spending."),
        (ruled, "@U0LEAD (Cluster Lead) has ruled that this involves no spending: “It is free.”"),
    ):
        money = MoneyBrief(word=word, takes_back=frozenset(), earlier=(first,))
        told = f"{member} says this involves spending: “{WHY}” {after}"
        assert told in " ".join(read(pages.explanation(b.closed(money=money), SAY)["blocks"])).replace("\n", " ")
        open_still = pages.needed(b.opened(**HIDDEN, money=money), SAY)
        assert f"Spending queried {told}" in " ".join(read(open_still["blocks"])).replace("\n", " ")


@pytest.mark.parametrize("language", ["en", "cy"])
def test_whoever_closes_a_vote_reads_who_took_a_word_on_money_back_and_says_that_all_were_asked(language):
    facts = {"by": "U0DENTAL", "planned": False}
    back = Finding(code="money-taken-back", clause="2.1", met=False, facts=facts)
    silent = Finding(code="not-all-voted", clause="5.1", met=False, facts={"seats": ("gp",)})
    left = Unheard(findings=(silent, back), terms=b.terms(), money="M000000002")
    view = forms.unheard(left, "D000000001", words(language))
    check_view(view, kind="modal")
    said = " ".join(read(view["blocks"]))
    assert "@U0DENTAL" in said
    assert view["blocks"][-1]["element"]["options"][0]["value"] == "M000000002"
    planned = dataclasses.replace(back, facts={**facts, "planned": True})
    labels = {
        forms.unheard(dataclasses.replace(left, findings=(one,)), "D1", words(language))["blocks"][-1]["label"]["text"]
        for one in (back, planned)
    }
    assert len(labels) == 2
    asked = forms.unheard(dataclasses.replace(left, findings=(silent,), money=""), "D000000001", words(language))
    assert [one["type"] for one in asked["blocks"]] == ["rich_text"]


def test_what_whoever_presides_rules_is_told_as_a_ruling_and_the_form_shows_what_the_member_said():
    first = b.money_said(words=WHY).word
    ruled = dataclasses.replace(first, id="M000000002", person="U0LEAD", seat="lead", commits=False, words="Free.")
    money = MoneyBrief(word=ruled, takes_back=frozenset(), earlier=(first,))
    said = RENDER["money-said"](b.opened(**HIDDEN, money=money), {"word": ruled.id}, SAY).text
    assert "<@U0LEAD> has ruled that this involves no spending." in said
    presides = MoneyBrief(word=first, takes_back=frozenset({"U0LEAD"}))
    form = form_views.money_back(b.opened(**{**SAID, "money": presides}, reader=b.reader("lead")), SAY)
    check_view(form, kind="modal")
    assert f"says this involves spending:\n> {WHY}" in "\n".join(read(form["blocks"]))


@pytest.mark.parametrize("moved", [True, False])
def test_the_channel_and_those_who_voted_hear_what_changed_and_until_when(moved):
    voted = b.reader(my_ballot=(b.Choice.FOR, "7Q3F-2K"), owes=False)
    brief = b.opened(reader=voted, **SAID)
    told = RENDER["money-said"](brief, {"moved": moved}, SAY)
    check_message(list(told.blocks))
    assert buttons(told.blocks) == []
    assert "Needed: At least 9 of 12" in told.text
    assert ("Voting now closes later" in told.text) is moved
    mine = RENDER["rule-changed"](brief, {"moved": moved}, SAY)
    check_message(list(mine.blocks))
    assert "You voted For" in " ".join(read(mine.blocks))
    assert "You voted" not in mine.text
    assert [one["action_id"] for one in buttons(mine.blocks)][:3] == ["vote.for", "vote.against", "vote.abstain"]
    owing = dataclasses.replace(brief, reader=b.reader())
    assert "haven’t voted" in " ".join(read(RENDER["rule-changed"](owing, {}, SAY).blocks))
    over = RENDER["rule-changed"](b.closed(reader=voted, **SAID), {}, SAY)
    assert buttons(over.blocks) == []


def test_whoever_reads_that_the_deadline_moved_past_a_meeting_reads_which_one_ratifies_instead():
    """The secretary has no vote on it, and is shown no button for one."""
    secretary = b.opened(reader=b.reader("secretary", owes=False, seats=()), **SAID)
    passed = {"moved": True, "passed": "2026-12-02T10:00:00+00:00", "zone": "Europe/London"}
    for later, then in (
        ("2026-12-10T14:00:00+00:00", "That meeting is on Thu 10 Dec 2026."),
        ("", "That meeting has not been called yet."),
    ):
        for kind in ("money-said", "rule-changed"):
            told = RENDER[kind](secretary, {**passed, "next": later}, SAY)
            assert "after the meeting on Wed 2 Dec 2026." in told.text
            assert f"for ratification (clause 3.2.6). {then}" in told.text
            assert buttons(told.blocks) == []
    assert "now cannot" not in RENDER["money-said"](secretary, {"moved": True}, SAY).text
