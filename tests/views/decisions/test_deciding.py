"""What is shown around a vote: agreement sought first, statements, the casting vote, votes taken down, urgency."""

import dataclasses

import pytest

from bot.demo.simulator.blocks.surfaces import check_message, check_view
from bot.rules.facts.findings import Finding, Outcome, Result, Waiting
from bot.rules.facts.record import Channel, Choice
from bot.services.briefs.decision import RecordingBrief
from bot.services.decisions.form_data import OpeningBrief
from bot.services.votes.my_votes import MyVote
from bot.views.decisions import opening as opening_views
from bot.views.decisions.card import history
from bot.views.messages import RENDER
from bot.views.votes import explanation as pages
from bot.views.votes import forms
from bot.views.votes.details import acts, acts_after
from bot.views.votes.objections import render_objection
from bot.views.votes.receipts import my_votes
from storage.facts import Said, StepKind
from tests.support.views import briefs as b
from tests.support.views.handed_in import vary
from tests.support.views.reading import buttons, read
from tests.views.decisions.private import as_read
from tests.views.decisions.seeking import SAY, TIED, message, own_terms, seeking


def test_what_is_typed_after_the_close_is_answered_with_nothing():
    assert RENDER["nudge"](b.closed(), {}, SAY) is None


def test_a_tie_is_put_to_whoever_presides_with_three_buttons_that_ask_first():
    drawn = RENDER["casting-request"](b.closed(outcome=TIED, announced=TIED), {}, SAY)
    check_message(list(drawn.blocks))
    found = buttons(drawn.blocks)
    assert [one["action_id"] for one in found] == [
        "casting.for",
        "casting.against",
        "casting.decline",
        "decision.explain",
    ]
    assert all("confirm" in one for one in found[:3])
    text, tapped = message("casting-request", b.closed(outcome=TIED, announced=TIED, steps=(b.step(),)))
    assert tapped == []
    assert text.startswith("Casting vote recorded.")


def test_the_history_tells_who_gave_the_casting_vote_and_who_confirmed_the_result():
    terms = dataclasses.replace(b.terms(), confirmation=b.terms().membership)
    both = (b.step(), b.step(StepKind.CONFIRMED))
    shown = "\n".join(history(b.closed(steps=both, terms=terms), SAY))
    assert "gave the casting vote on Tuesday 1 December 2026: For." in shown
    assert "confirmed on Tuesday 1 December 2026 that the vote was in order." in shown
    noted = dataclasses.replace(b.step(StepKind.CONFIRMED), words="Counted by hand as well")
    shown = "\n".join(history(b.closed(steps=(noted,), terms=terms), SAY))
    assert "that the vote was in order, and noted: “Counted by hand as well”" in shown
    shown = "\n".join(history(b.closed(terms=terms), SAY))
    assert "The vote is yet to be confirmed as in order" in shown


def test_a_vote_taken_down_is_shown_without_its_choice_and_its_member_can_object():
    brief = b.opened(recording=RecordingBrief(votes=(b.recorded(),), taken_down=frozenset({"7Q3F-2K"})))
    text, tapped = message("vote-recorded", brief, {"ballot": "7Q3F-2K"})
    assert "recorded a vote from Dental Collaborative Lead, received by phone: Wound-care clinic" in text
    assert tapped == []
    lines, tapped, _ = as_read("recorded-receipt", brief, {"ballot": "7Q3F-2K", "choice": "against"})
    text = "\n".join(lines)
    assert "recorded your vote as Against (by phone)." in text
    assert "Phoned at 10:15." in text
    assert tapped == ["vote.object", "vote.change"]
    page = " ".join(read(pages.needed(brief, SAY)["blocks"]))
    assert "Recorded by the secretary Dental Collaborative Lead (by phone)" in page


def test_who_had_no_vote_taken_down_is_told_so_before_a_form_opens():
    brief = b.opened(recording=RecordingBrief(votes=(b.recorded(),)), reader=b.reader("gp"))
    page = render_objection(brief, SAY)
    assert page["callback_id"] == "page.refusal"
    assert "No one has recorded a vote for you on this proposal" in read(page["blocks"])[0]
    mine = dataclasses.replace(brief, reader=b.reader("dental"))
    assert render_objection(mine, SAY)["callback_id"] == "vote.object"


def test_after_an_objection_the_receipt_says_so_and_offers_the_vote():
    brief = b.opened(recording=RecordingBrief(votes=(b.recorded(objected_at=b.OPENED, objection="Not me."),)))
    text, tapped = message("recorded-receipt", brief, {"ballot": "7Q3F-2K", "voided": True})
    assert "That vote no longer counts." in text
    assert tapped == ["vote.for", "vote.against", "vote.abstain"]
    assert "> Not me." in as_read("vote-objected", brief, {"ballot": "7Q3F-2K", "voided": True})[0]


def test_views_and_positions_are_shown_to_all_on_the_page():
    said = (b.statement(kind=Said.VIEW, words="Think of parking."),)
    shown = read(pages.needed(b.opened(statements=said, reader=b.reader()), SAY)["blocks"])
    assert "Dental Collaborative Lead: “Think of parking.”" in shown


def test_each_reader_has_the_buttons_of_their_own_part():
    def tapped(found):
        return [one["action_id"] for one in buttons(found)]

    secretary = b.reader("finance", seats=(), is_secretariat=True)
    assert tapped(acts(b.opened(reader=b.reader("gp")), SAY)) == [
        "conflict.declare",
        "away.open",
        "comment.add",
        "view.share",
    ]
    assert tapped(acts(b.opened(reader=secretary), SAY)) == ["vote.record", "conflict.record"]
    lead = seeking(reader=b.reader("lead"), presiding=b.person_of("lead"))
    assert tapped(acts(lead, SAY)) == [
        "consensus.vote",
        "decision.withdraw",
        "comment.add",
        "conflict.declare",
        "away.open",
        "view.share",
    ]
    tied = b.closed(outcome=TIED, announced=TIED, reader=b.reader("lead"), presiding=b.person_of("lead"))
    assert tapped(acts_after(tied, SAY)) == [
        "casting.for",
        "casting.against",
        "casting.decline",
        "decision.again",
        "file.ask",
    ]
    assert tapped(acts_after(b.closed(reader=b.reader("lead")), SAY)) == ["decision.rescind", "file.ask"]


def test_every_form_passes_and_asks_what_it_must():
    brief = b.opened(reader=b.reader())
    for made in (
        forms.concern(brief, SAY),
        forms.concern(seeking(terms=own_terms(), reader=b.reader()), SAY),
        forms.concern(brief, SAY, block=True),
        forms.record(brief, SAY),
        render_objection(vary(brief, recording=RecordingBrief(votes=(b.recorded(),)), reader=b.reader("dental")), SAY),
        forms.confirm_result(brief, SAY),
        _position(("council",)),
        _position(("ccg", "council")),
    ):
        check_view(made, kind="modal")
        assert made["private_metadata"] == brief.decision.id
    asked = [block.get("block_id") for block in forms.record(brief, SAY)["blocks"]]
    assert asked[1:5] == ["seat", "choice", "received", "evidence"]


def _position(organisations):
    seat = next(one for one in b.terms("pmg").seats if one.organisations == organisations)
    return forms.position(b.opened(terms=b.terms("pmg"), reader=b.reader(seats=(seat.id,))), SAY)


def test_no_vote_is_taken_down_for_somebody_who_has_voted():
    form = forms.record(b.opened(reader=b.reader("lead")), SAY)
    offered = {option["value"] for option in form["blocks"][1]["element"]["options"]}
    assert offered == {seat.id for seat in b.terms().seats} - set(b.ANSWERED)


@pytest.mark.parametrize(("kind", "asks"), [("urgent", "reason"), ("again", "date"), ("opening", "date")])
def test_the_forms_that_open_a_decision_ask_what_each_way_needs(kind, asks):
    met = Finding(code="in-order", met=True)
    opening = OpeningBrief(body=b.body(), terms=b.terms(), may_open=met, earliest=b.CLOSES, zone="Europe/London")
    entered = {"title": "A clinic", "class": "financial", "amount": "12.50"}
    made = opening_views.opening([opening], SAY, entered=entered, form_of=kind, after="D1" if kind == "again" else "")
    check_view(made, kind="modal")
    fields = [block["block_id"] for block in made["blocks"] if block["type"] == "input"]
    assert asks in fields
    assert ("date" in fields) is (kind != "urgent")
    assert made["private_metadata"] == ("B0 D1" if kind == "again" else "B0")


def test_ones_own_votes_say_which_count_and_why_others_do_not():
    made = MyVote(
        ref="cluster-2026-3", title="A clinic", seat_title="Dental", choice=Choice.FOR, ballot="7Q3F-2K",
        cast_at=b.OPENED, zone="Europe/London", acting=False, ended="", received="phone",
    )  # fmt: skip
    ended = dataclasses.replace(made, ended="superseded", received="", acting=True)
    drawn = my_votes([made, ended], SAY)
    check_message(list(drawn.blocks))
    assert read(drawn.blocks)[1:] == [
        "A clinic",
        "For · 24 Nov 2026 · Receipt 7Q3F-2K · cluster-2026-3",
        "Recorded by the secretary (by phone).",
        "A clinic",
        "For, on behalf of Dental · 24 Nov 2026 · Receipt 7Q3F-2K · cluster-2026-3",
        "Replaced by a later vote.",
    ]
    assert drawn.text == "Your votes"
    assert "You haven’t voted on anything yet." in read(my_votes([], SAY).blocks)


def test_where_an_organisation_has_one_vote_the_receipt_says_whose_it_is():
    terms = b.terms("pcpg")
    lead = next(iter(terms.leads.values()), None)
    seat = next(one for one in terms.seats if one.organisation)
    cast = {"ballot": "7Q3F-2K", "seat": lead or seat.id, "capacity": "self", "choice": "for"}
    lines, *_ = as_read("receipt", b.opened(terms=terms, decision_class="ordinary"), cast)
    assert lines[3].startswith("You voted on behalf of ")
    joint = next(one for one in terms.seats if len(one.organisations) != 1)
    lines, *_ = as_read("receipt", b.opened(terms=terms, decision_class="ordinary"), {**cast, "seat": joint.id})
    assert "You represent no single organisation" in "\n".join(lines)


@pytest.mark.parametrize("ended", [Result.LOST, Result.INQUORATE, Result.TIED])
def test_where_a_result_says_that_the_matter_can_be_opened_again_the_lead_is_offered_to(ended):
    outcome = Outcome(result=ended, quorate=ended is not Result.INQUORATE, present=7, quorum=6, votes_for=3)

    def tapped(seat, outcome=outcome, **changes):
        said = b.closed(outcome=outcome, announced=outcome, reader=b.reader(seat), **changes)
        return message("result-notice", said)[1]

    to_a_meeting = ["agenda.bring"]
    assert tapped("lead") == ["decision.explain", *to_a_meeting, "decision.again"]
    assert tapped("gp") == ["decision.explain", *to_a_meeting]
    assert tapped("finance", seats=()) == ["decision.explain"]
    to_another = [] if ended is Result.INQUORATE else to_a_meeting
    assert tapped("lead", channel=Channel.MEETING) == ["decision.explain", *to_another, "decision.again"]
    assert tapped("gp", opened_by=b.person_of("gp"), channel=Channel.MEETING) == ["decision.explain", *to_another]
    waits = dataclasses.replace(outcome, waiting_for=frozenset({Waiting.CASTING_VOTE}))
    assert tapped("lead", waits) == ["decision.explain"]
