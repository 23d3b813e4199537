"""What is asked and told of a signature, a ratification and a withdrawal."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bot.rules.facts.record import Channel
from bot.views.votes import explanation as pages
from tests.views import briefs as b
from tests.views.decisions.private import SAY, as_read
from tests.views.decisions.test_messages import IT, NAMED
from tests.views.reading import read


def test_the_signatory_sees_what_is_signed_and_for_how_much():
    said, tapped, _ = as_read("signature-request", b.closed())
    assert said == [
        f"Please sign {IT} by Tuesday 8 December 2026. It was carried.",
        f"> {b.TEXT}",
        "For 9, against 1, abstained 1.",
        "It takes effect only with your signature (clause 3.2.4). If you decline, the members see your reason.",
    ]
    assert tapped == ["signature.sign", "signature.decline", "decision.explain"]


def test_an_urgent_signature_says_first_that_it_cannot_wait_and_why():
    urgent = b.closed(
        channel=Channel.URGENT, title="New fridge", amount_pence=240_000, reason="The vaccines spoil by tonight."
    )
    said, _, _ = as_read("signature-request", urgent)
    assert said[0] == (
        "Urgent: please sign “New fridge” (£2,400) today. @U0LEAD has decided it alone. "
        "Why it cannot wait: “The vaccines spoil by tonight.”"
    )


def test_a_signature_asked_of_two_is_not_asked_of_the_second_once_it_is_given():
    said, tapped, _ = as_read("signature-request", b.closed(signature=b.signature()))
    assert said[-1] == "@U0SIGNATORY has signed."
    assert tapped == []


def test_a_declined_signature_shows_its_reason_even_if_it_was_given_later():
    later = b.closed(signature=b.signature(signed=True))
    data = {"person": "U0SIGNATORY", "signed": False, "reason": "No budget code."}
    said, _, _ = as_read("signature-given", later, data)
    assert said == [
        f"@U0SIGNATORY has declined to sign {IT}. Reason given:",
        "> No budget code.",
        "Until it is signed it takes no effect, and no money may be committed.",
    ]


def test_whoever_declined_can_still_sign_and_the_chair_is_told_so():
    said, _, _ = as_read("signature-given", b.closed(signature=b.signature(signed=False)), {"person": "U0SIGNATORY"})
    assert said[-1].endswith("@U0SIGNATORY can still sign it, once that is settled.")


@pytest.mark.parametrize(("signed", "offered"), [(True, []), (False, ["signature.sign"])])
def test_whoever_signed_or_declined_is_spoken_to_as_you(signed, offered):
    reader = b.reader("signatory")
    said, tapped, _ = as_read("signature-request", b.closed(signature=b.signature(signed=signed), reader=reader))
    assert said[0].startswith(f"You signed on {IT}" if signed else f"You have declined to sign {IT}")
    assert tapped == offered


@pytest.mark.parametrize("signature", [None, b.signature(signed=False)])
def test_nobody_is_asked_to_sign_what_a_meeting_has_ended(signature):
    ended = replace(b.CARRIED, waiting_for=frozenset())
    said, tapped, _ = as_read("signature-request", b.closed(signature=signature, outcome=ended))
    assert said == [f"There is nothing for you to sign now on {NAMED}."]
    assert tapped == []


def test_the_chair_is_asked_what_the_meeting_decided():
    said, tapped, _ = as_read("ratification-prompt", b.closed())
    assert said == [
        f"Did the meeting ratify {IT}?",
        "It was decided between meetings, so a meeting has to ratify it (clause 3.2.6).",
    ]
    assert tapped == ["ratification.ratified", "ratification.refused", "decision.explain"]


def test_what_the_meeting_decided_goes_to_the_channel_with_what_follows():
    done = replace(b.CARRIED, waiting_for=frozenset())
    brief = b.closed(ratification=b.ratification(note="Minute 4", vote=b.MEETING_VOTE), outcome=done)
    said, _, _ = as_read("ratified", brief, {"ratified": True, "note": "Minute 4"})
    seats = [seat.title for seat in b.terms().seats[:10] if seat.id != "dental"]
    assert said == [
        f"The meeting has ratified {IT}.",
        "9 of 11 members were present; 1 voted against.",
        "Note: Minute 4",
        "Recorded by @U0LEAD on Thursday 14 January 2027.",
        "Nothing else is needed. It may be carried out.",
    ]
    assert f"- At that meeting: {SAY.listing(seats)}." in read(pages.explanation(brief, SAY)["blocks"])


def test_a_withdrawal_says_who_and_why():
    said, _, _ = as_read("withdrawn", b.opened(), {"by": "U0LEAD", "reason": "The room is gone."})
    assert said == [f"@U0LEAD has withdrawn {NAMED}. No vote on it counts.", "Reason given: The room is gone."]
