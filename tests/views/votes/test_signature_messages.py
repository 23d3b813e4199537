"""The messages about a signature, a ratification and a withdrawal."""

from dataclasses import replace

import pytest

from bot.rules.facts.record import Channel
from bot.services.briefs.decision import RatifyingBrief
from bot.views.messages import RENDER
from bot.views.votes import explanation as pages
from tests.support.views import briefs as b
from tests.support.views.reading import buttons, read
from tests.views.decisions.private import SAY, as_read

TITLE, REF = "Wound-care clinic", "cluster-2026-3"
AFTER = {"meeting": b.MEETING.id, "held_at": b.MEETING.held_at.isoformat()}


def test_the_signatory_sees_what_is_signed_and_for_how_much():
    lines, actions, _ = as_read("signature-request", b.closed())
    assert lines == [
        "Signature needed by Tue 8 Dec 2026",
        TITLE,
        "£12,500 · Carried by Rhydfelin Cluster",
        "9 of 11 members in favour (9 needed), 1 against, 1 abstention.",
        f"> {b.TEXT}",
        "Nothing can be spent until you sign.",
        REF,
    ]
    assert actions == ["signature.sign", "signature.decline", "decision.explain"]
    sign = buttons(RENDER["signature-request"](b.closed(), {}, SAY).blocks)[0]
    assert sign["confirm"]["title"]["text"] == "Sign for £12,500?"


def test_an_urgent_signature_says_that_it_cannot_wait_and_why():
    lines, _, _ = as_read("signature-request", b.closed(channel=Channel.URGENT, reason="The vaccines will spoil."))
    assert lines[0] == "Signature needed urgently"
    assert "Why it can’t wait: “The vaccines will spoil.”" in lines


def test_a_signature_asked_of_two_is_not_asked_of_the_second_once_it_is_given():
    lines, actions, _ = as_read("signature-request", b.closed(signature=b.signature()))
    assert (lines[0], actions) == ("@U0SIGNATORY signed on 1 Dec 2026.", [])


def test_a_declined_signature_shows_its_reason_even_if_it_was_given_later():
    data = {"person": "U0SIGNATORY", "signed": False, "reason": "No budget code."}
    lines, _, _ = as_read("signature-given", b.closed(signature=b.signature(signed=True)), data)
    assert lines[0] == "@U0SIGNATORY declined to sign on 1 Dec 2026."
    assert "> No budget code." in lines


def test_the_channel_is_told_not_to_spend_when_a_signature_is_declined():
    lines, _, _ = as_read("signature-given", b.closed(signature=b.signature(signed=False)), {"person": "U0SIGNATORY"})
    assert "Do not spend." in lines


@pytest.mark.parametrize(("signed", "offered"), [(True, []), (False, ["signature.sign"])])
def test_the_signatory_who_answered_is_addressed_as_you(signed, offered):
    brief = b.closed(signature=b.signature(signed=signed), reader=b.reader("signatory", is_signatory=True))
    lines, actions, _ = as_read("signature-request", brief)
    assert (lines[0], actions) == (f"You {'signed' if signed else 'declined to sign'} on 1 Dec 2026.", offered)


@pytest.mark.parametrize("signature", [None, b.signature(signed=False)])
def test_no_one_is_asked_to_sign_what_a_meeting_has_ended(signature):
    ended = replace(b.CARRIED, waiting_for=frozenset())
    lines, actions, _ = as_read("signature-request", b.closed(signature=signature, outcome=ended))
    assert (lines[0], actions) == ("There is nothing for you to sign now.", [])


@pytest.mark.parametrize(
    ("data", "opening", "offered"),
    [
        ({"starting": True}, ["Rhydfelin Cluster is due to start", "1 decision to ratify:"], ["meeting.run"]),
        (
            {},
            ["Did the meeting on 14 Jan 2027 go ahead?", "1 decision is still waiting for ratification:"],
            ["ratification.record", "meeting.stand-down"],
        ),
        (
            {"held": True},
            [
                "What did the meeting on 14 Jan 2027 decide?",
                "1 decision is still waiting for ratification:",
            ],
            ["ratification.record"],
        ),
    ],
)
def test_the_prompts_at_and_after_the_meeting(data, opening, offered):
    lines, actions, _ = as_read(
        "ratification-prompt", b.closed(ratifying=RatifyingBrief(asked_meeting=b.MEETING)), {**AFTER, **data}
    )
    assert (lines, actions) == ([*opening, TITLE, REF], offered)


@pytest.mark.parametrize(("seat", "tell"), [("gp", ["Tell @U0LEAD about anything already committed."]), ("lead", [])])
def test_the_notice_to_stop(seat, tell):
    refused = b.closed(reader=b.reader(seat), ratification=b.ratification(ratified=False))
    lines, _, _ = as_read("not-ratified", refused, {**AFTER, "chair": "U0LEAD"})
    opening = ["🛑 Stop: not ratified", TITLE, "£12,500 · Cluster meeting, 14 Jan 2027"]
    assert lines == [*opening, "No further action or spending is authorised.", *tell, REF]


def test_how_it_was_decided_has_the_ratification():
    brief = b.closed(ratification=b.ratification(note="Minute 4", vote=b.MEETING_VOTE))
    lines = read(pages.explanation(brief, SAY)["blocks"])
    seats = [seat.title for seat in b.terms().seats[:10] if seat.id != "dental"]
    first = lines.index("Ratification") + 1
    assert lines[first : first + 3] == [
        "9 of 11 members were present, not counting 1 who could not vote because of an interest; 1 voted against.",
        f"Present: {SAY.listing(seats)}",
        "Recorded by @U0LEAD: “Minute 4”",
    ]


def test_a_withdrawal_says_who_and_why():
    lines, _, _ = as_read("withdrawn", b.opened(), {"by": "U0LEAD", "reason": "The room is gone."})
    assert "@U0LEAD" in lines[1]
    assert "> The room is gone." in lines
