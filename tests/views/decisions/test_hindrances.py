"""What stands in the way of a closed decision is said wherever it is shown or asked about, and nothing is asked then."""

import dataclasses

import pytest

from bot.rules.facts.record import Channel
from bot.services.bodies.members import Held
from bot.services.briefs.decision import RatifyingBrief, RecordingBrief, SigningBrief
from bot.services.checks.visibility import redact
from bot.services.results.disputes import Dispute
from bot.services.results.how_reached import HowReached
from bot.services.results.signatories import Naming
from bot.text import words
from bot.views.corrections.messages import render_result
from bot.views.decisions.card import card
from bot.views.decisions.log import register
from bot.views.decisions.result import result
from bot.views.decisions.status import put_line
from bot.views.messages import RENDER
from bot.views.people import members
from bot.views.votes import explanation as pages
from bot.views.votes.objections import render_objection
from storage.facts import DecisionState, PlaceKind
from tests.support.views import briefs as b
from tests.support.views.body_briefs import membership
from tests.support.views.every import line
from tests.support.views.handed_in import vary
from tests.support.views.meetings import meeting_briefs as meetings
from tests.support.views.reading import buttons, read

SAY = words()
IT = "“Wound-care clinic” (£12,500)"
OBJECTED = "General Practice Collaborative Lead says the vote recorded for them is incorrect."
DISPUTED = f"{OBJECTED} The result could depend on that vote, so it is disputed."
STANDS = f"{OBJECTED} The result is the same without that vote, so it stands."
NOBODY = "No one in post can sign this. <@U0CHAIR> or <@U0CLERK> can name a signatory for Planning Group."


def objected(*, stands, **changes):
    return b.closed(dispute=Dispute(seats=("gp",), stands=stands), **changes)


def unsigned(**changes):
    return b.closed(
        signing=SigningBrief(unsigned=Naming(body="Planning Group", people=("U0CHAIR", "U0CLERK"))), **changes
    )


def told(kind, brief, data=None):
    """The words and the buttons of a message of this kind."""
    drawn = RENDER[kind](brief, data or {}, SAY)
    return drawn.text, [one["action_id"] for one in buttons(drawn.blocks)]


@pytest.mark.parametrize("draw", [card, result])
def test_card_and_result_say_that_a_decision_is_disputed_and_how_it_was_announced(draw):
    drawn = draw(objected(stands=False), SAY)
    for said in (drawn.text, "\n".join(read(drawn.blocks))):
        assert "Result disputed" in said
        assert (DISPUTED in said and "Do not spend." in said) is (draw is result)
        assert "to sign by" not in said


def test_the_notice_of_an_objection_after_the_close_states_it_once():
    vote = b.recorded(objected_at=b.OPENED)
    brief = b.closed(
        dispute=Dispute(seats=(vote.seat,), stands=True),
        recording=RecordingBrief(votes=(vote,)),
        names={vote.person: "Huw"},
    )
    notice = RENDER["vote-objected"](brief, {"ballot": vote.ballot}, SAY.naming({vote.seat: "Huw"}))
    text = "\n".join(read(notice.blocks))
    assert text.count("Huw says the vote recorded for them is incorrect.") == 1
    assert "The result is the same without that vote, so it stands." in text


@pytest.mark.parametrize("draw", [card, result])
def test_objections_that_change_nothing_are_only_named(draw):
    drawn = draw(objected(stands=True), SAY)
    assert (STANDS in drawn.text) is (draw is result)
    assert "Carried, " in drawn.text
    assert "Disputed" not in drawn.text


@pytest.mark.parametrize(
    ("kind", "left"), [("signature-request", "decision.explain"), ("ratification-prompt", "ratification.record")]
)
def test_while_it_is_disputed_no_signature_is_asked_for_and_a_ratification_can_only_be_refused(kind, left):
    text, tapped = told(kind, objected(stands=False))
    assert DISPUTED in text
    assert tapped == [left]
    text, tapped = told(kind, objected(stands=True))
    assert STANDS in text
    assert len(tapped) == (3 if kind == "signature-request" else 1)


ENDS = "The dispute ends if the objection is withdrawn or a new vote is held."


@pytest.mark.parametrize(
    ("more", "says"),
    [
        ({}, ENDS),
        ({"ratifiable": True}, "ratification is refused or a new vote is held"),
        ({"ratifiable": True, "again": "cluster-2026-9"}, "This decision has been replaced by cluster-2026-9."),
    ],
)
def test_register_and_minutes_say_that_it_is_disputed_and_what_settles_it(more, says):
    dispute = Dispute(seats=("gp",), stands=False, **more)
    told = {"state": DecisionState.CLOSED, "outcome": b.CARRIED, "closed_at": b.CLOSES}
    put = dataclasses.replace(meetings.put(running=False), dispute=dispute)
    for said in (register([line("Clinic", **told, dispute=dispute)], SAY).text, put_line(put, SAY)):
        assert "Result disputed" in said
        assert "Carried" not in said
        assert says in said
    assert "disputed" not in register([line("Clinic", **told)], SAY).text


def test_where_a_meeting_refused_it_the_objection_is_only_named():
    said = result(b.closed(dispute=Dispute(seats=("gp",), stands=True, refused=True)), SAY).text
    assert OBJECTED in said
    assert "without that vote" not in said


def test_whoever_rules_or_confirms_reads_that_it_is_disputed():
    ruled = {"conflict": "C000000001", "ruling": "take-part", "of_seat": "dental", "by": "U0LEAD"}
    for kind in ("ruling-given", "ruled-after-close", "casting-given", "confirmation-request"):
        text, _ = told(kind, objected(stands=False), ruled)
        assert "Result disputed" in text
        assert DISPUTED in text


def test_whoever_objected_after_the_close_can_withdraw_it_until_the_matter_is_opened_again():
    vote = b.recorded(objected_at=b.CLOSES)

    def offered(vote, **more):
        dispute = Dispute(seats=("dental",), stands=False, **more)
        changes = {"recording": RecordingBrief(votes=(vote,), taken_down=frozenset({vote.ballot})), "dispute": dispute}
        brief = b.closed(reader=b.reader("dental"), **changes)
        text, tapped = told("recorded-receipt", brief, {"ballot": vote.ballot, "choice": "for"})
        can_withdraw = "I withdraw my objection" in str(render_objection(brief, SAY))
        assert "vote.object" in tapped
        assert ("Change answer" in str(pages.explanation(brief, SAY))) is can_withdraw
        return text, can_withdraw

    assert offered(vote)[1]
    assert not offered(vote, again="cluster-2026-9", is_left_to_new_vote=True)[1]
    text, again = offered(dataclasses.replace(vote, withdrawn_at=b.CLOSES))
    assert ("You withdrew your objection" in text, again) == (True, False)


def test_after_a_signature_was_declined_none_is_asked_for_either():
    _, tapped = told("signature-request", objected(stands=False, signature=b.signature(signed=False)))
    assert tapped == ["decision.explain"]


def test_whoever_presides_and_whoever_opened_it_can_open_a_disputed_decision_again():
    def offered(brief):
        return "decision.again" in {one["action_id"] for one in buttons(pages.explanation(brief, SAY)["blocks"])}

    assert offered(objected(stands=False, reader=b.reader("lead")))
    assert not offered(objected(stands=True, reader=b.reader("lead")))
    member = b.reader("gp")
    started = vary(objected(stands=False, reader=member), opened_by=member.person.id)
    assert offered(started)
    assert not offered(vary(started, channel=Channel.MEETING))


@pytest.mark.parametrize("draw", [card, result])
def test_card_and_result_say_that_nobody_may_sign_and_who_names_somebody(draw):
    drawn = draw(unsigned(), SAY)
    assert (NOBODY in drawn.text) is (draw is result)
    assert "to sign by" not in drawn.text


def test_those_who_name_a_signatory_get_the_form_for_it_and_whoever_presides_only_the_news():
    clerk = b.reader("clerk")
    for reader, found in ((clerk, ["members.appoint"]), (b.reader("lead"), [])):
        text, tapped = told("signatory-missing", unsigned(reader=reader))
        assert text.startswith("Signatory needed: Wound-care clinic, £12,500")
        assert NOBODY in text
        assert tapped == found
    assert RENDER["signatory-missing"](b.closed(reader=clerk), {}, SAY) is None


def test_in_welsh_too():
    welsh = words("cy")
    assert "Mae anghydfod am y canlyniad" in result(objected(stands=False), welsh).text
    assert "Nid oes neb mewn swydd" in result(unsigned(), welsh).text


def test_those_in_charge_of_another_body_are_offered_the_signatories_place_alone():
    office = Held(kind=PlaceKind.OFFICE, place="signatory", title="signatory", people=())
    whole = membership()
    places = (*whole.places, office)
    theirs = dataclasses.replace(whole, places=places, may_appoint=False, names_signatory=True)
    (place,) = [one for one in members.appointing(theirs, SAY)["blocks"] if one.get("block_id", "").startswith("place")]
    assert [one["value"] for one in place["element"]["options"]] == ["office:signatory"]
    shown = [one["action_id"] for one in buttons(members.members((theirs,), SAY).blocks)]
    assert shown == ["terms.read", "members.appoint"]


def test_whoever_is_in_charge_of_neither_sees_every_place_and_is_told_on_sending_why_not():
    stranger = dataclasses.replace(membership(), may_appoint=False)
    shown = members.appointing(stranger, SAY)
    assert shown["blocks"] == members.appointing(membership(), SAY)["blocks"]


@pytest.mark.parametrize("draw", [card, result])
def test_card_and_result_say_that_the_matter_was_opened_again_since(draw):
    again = Dispute(seats=(), stands=False, again="cluster-2026-4", overtaken=True)
    drawn = draw(b.closed(dispute=again), SAY)
    for said in (drawn.text, "\n".join(read(drawn.blocks))):
        assert "Replaced by a later vote" in said
        assert ("has been replaced by cluster-2026-4." in said) is (draw is result)


def test_the_log_says_once_that_a_decision_was_replaced():
    dispute = Dispute(seats=(), stands=False, again="cluster-2026-4", overtaken=True)
    row = line("Clinic", state=DecisionState.CLOSED, outcome=b.CARRIED, closed_at=b.CLOSES, dispute=dispute)
    text = register([row], SAY).text
    assert "Replaced by cluster-2026-4. Do not act on this." in text
    assert text.lower().count("replaced") == 1


def test_a_confidential_motion_that_was_only_agreed_is_not_called_a_vote():
    put = dataclasses.replace(meetings.put(running=False), reached=HowReached(was_agreed=True, barred=("gp",)))
    assert "(agreed without a count)" in put_line(redact(put), SAY)
    assert redact(put).reached.barred == ()


def test_a_withdrawn_motion_is_not_said_to_be_withdrawn_by_a_vote():
    put = dataclasses.replace(meetings.put(), decision=meetings.decision("Clinic", state=DecisionState.WITHDRAWN))
    assert put_line(put, SAY).endswith(": Withdrawn.")


@pytest.mark.parametrize("is_announced", [True, False])
def test_a_correction_reports_a_ratification_only_once_it_is_announced(is_announced):
    brief = vary(b.closed(ratification=b.ratification()), ratifying=RatifyingBrief(is_unannounced=not is_announced))
    assert ("The meeting ratified it." in render_result(brief, {"stage": "stands"}, SAY).text) is is_announced
