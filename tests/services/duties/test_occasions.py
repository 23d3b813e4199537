"""Every message says in its metadata why it goes out, and says nothing there that only its reader may know."""

from datetime import UTC, datetime

from bot.services.briefs.register import BriefQuery, brief
from bot.services.checks.permissions import TERMS_SECTIONS
from bot.services.reminders.message_reasons import occasion
from storage.facts import OutboxMessage
from storage.message_kinds import KINDS

NOW = datetime(2026, 11, 22, 9, tzinfo=UTC)


def parcel(kind, **data):
    return OutboxMessage(
        team="T", id="P1", key="k", kind=kind, body="B", to="U0LEAD", decision=None, data=data, reminder=False,
        attempts=1, sent_channel="", sent_ts="",
    )  # fmt: skip


def test_each_kind_of_message_rests_on_a_section_of_the_terms_that_exists():
    assert {kind.section for kind in KINDS.values()} - TERMS_SECTIONS.keys() == {""}


def test_what_the_parcel_says_of_its_clause_goes_first():
    told = occasion(parcel("mandate-offer", clause="3.2.2", title="A secret title"), None)
    assert told == {"kind": "mandate-offer", "because": "somebody-owes-it", "clause": "3.2.2"}


async def test_a_message_about_a_decision_names_its_reference_and_clause_and_no_title(world):
    about = await world.store.read(brief, BriefQuery(act=world.act("U01"), decision=await world.opened()))
    assert occasion(parcel("signature-request"), about) == {
        "kind": "signature-request",
        "because": "somebody-owes-it",
        "about": about.decision.ref,
        "clause": about.terms.signature.clause,
    }
