"""What one person decided alone is told as that, in the channel and to every member, and never as a vote."""

import pytest

from bot.rules.facts.findings import Outcome, Result, Waiting
from bot.rules.facts.record import Channel
from bot.views.messages import RENDER
from tests.support.views import briefs as b
from tests.support.views.handed_in import vary
from tests.support.views.reading import read
from tests.views.decisions.seeking import SAY, message

SIGNS = Outcome(result=Result.CARRIED, waiting_for=frozenset({Waiting.SIGNATURE}))


def urgent(outcome=SIGNS, **changes):
    names = {"U0LEAD": "Carys Llewellyn", "U0DENTAL": "Siân Maddocks"}
    said = {"reason": "The freezer has failed.", "names": names, "outcome": outcome, "announced": outcome}
    return b.closed(channel=Channel.URGENT, **{**said, **changes})


@pytest.mark.parametrize("kind", ["card", "urgent-decided", "matter-told"])
def test_who_decided_for_how_much_and_why_it_could_not_wait_come_first(kind):
    lines = read(RENDER[kind](urgent(), {}, SAY).blocks)
    assert lines[:6] == [
        "⏳ Chair’s action taken, not yet final",
        "Wound-care clinic",
        "£12,500 · By Carys Llewellyn",
        f"> {b.TEXT}",
        "Why it couldn’t wait:",
        "> The freezer has failed.",
    ]
    assert lines[-1] == "cluster-2026-3"
    assert not [word for word in ("Opened", "Closed", "Carried", "Carys Llewellyn (") if word in " ".join(lines)]


def test_it_says_what_it_waits_for_and_then_who_signed():
    assert "Do not spend until this is signed." in message("card", urgent())[0]
    text, tapped = message("card", urgent(Outcome(result=Result.CARRIED), signature=b.signature()))
    assert "Signed by" in text
    assert text.startswith("Chair’s action taken: ")
    assert tapped == ["decision.explain"]


@pytest.mark.parametrize(
    ("outcome", "said"),
    [
        (Outcome(result=Result.UNDETERMINED, waiting_for=frozenset({Waiting.RULING})), "Chair’s action proposed"),
        (Outcome(result=Result.INQUORATE), "Chair’s action not taken"),
    ],
)
def test_what_is_not_decided_is_not_told_as_decided(outcome, said):
    text, _ = message("card", urgent(outcome))
    assert said in text
    assert "action taken" not in text


def test_members_read_that_they_were_voting_on_the_same_matter():
    text, _ = message("urgent-decided", urgent(), {"before": "cluster-2026-1", "ended": "open"})
    assert "At the time, members were still voting on the same business (cluster-2026-1)." in text
    text, _ = message("urgent-decided", urgent(), {"before": "cluster-2026-1", "ended": "lost"})
    assert "Earlier result on the same business: Not carried (cluster-2026-1)." in text


def test_what_the_members_vote_on_keeps_its_card():
    assert "Closed 1 Dec 2026 · Carried" in "\n".join(read(RENDER["card"](b.closed(), {}, SAY).blocks))
    withheld = vary(urgent(), withheld=True, confidential="A person is named.", text="", reason="")
    assert RENDER["matter-told"](withheld, {}, SAY) is None
    assert "A person is named" in message("card", withheld)[0]


def test_the_signatory_reads_who_decided_it_alone_and_why_before_signing():
    text, tapped = message("signature-request", urgent())
    assert text.startswith("Signature needed urgently: Wound-care clinic, £12,500, Chair’s action by Carys Llewellyn")
    assert "Why it can’t wait: “The freezer has failed.”" in text
    assert tapped == ["signature.sign", "signature.decline", "decision.explain"]
    assert "Chair’s action" not in message("signature-request", b.closed())[0]
