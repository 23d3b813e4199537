"""Sample data for each state of the vote card, its receipts, Details and the forms around a vote."""

from dataclasses import replace

from bot.rules.facts.record import Channel, Choice, Ruling
from bot.services.briefs.decision import RecordingBrief
from bot.services.participants.decision_roles import Room
from bot.services.results.periods import Periods
from bot.services.votes.my_votes import MyVote
from bot.views.decisions.card import card
from bot.views.votes import forms, rulings
from bot.views.votes.details import render_details
from bot.views.votes.objections import render_objection
from bot.views.votes.receipts import my_votes, render_own_vote
from bot.views.votes.reminders import reminder
from tests.support.views import briefs as b

NAMES = {"U0LEAD": "Carys Llewellyn", "U0DENTAL": "Huw Bevan"}
VOTER = b.reader("lead", my_ballot=(Choice.FOR, "7Q3F-2K"), owes=False, voted_at=b.OPENED, reminds=True)
CHAIR_HAS_VOTED = b.outlook(missing_offices=())


def list_card_states():
    """Return the changes to an open vote that give each state of its card."""
    everyone = [seat.id for seat in b.terms().seats]
    there = {seat: b.person_of(seat) for seat in everyone[:7]}
    quorate = b.outlook(quorate=True, missing_heads=0, missing_offices=())
    return {
        "plain": {},
        "interest declared": {"conflicts": (b.conflict(),)},
        "interest ruled on": {
            "conflicts": (b.conflict(ruling=Ruling.SPEAK, asked=None),),
            "seats": b.seats(answered=b.ANSWERED, recused=("dental",)),
            "outlook": replace(CHAIR_HAS_VOTED, base=11),
        },
        "at a meeting": {
            "channel": Channel.MEETING,
            "closes_at": None,
            "room": Room(meeting="M0", there=there, agreed=False, presiding="lead"),
            "seats": b.seats(answered=everyone[:1]),
            "outlook": replace(quorate, needed=7, base=7),
        },
        "consensus": {"consenting": True, "outlook": quorate},
        "discussion": {"periods": Periods(discussed_until=b.OPENED)},
        "quorum at risk": {"outlook": b.outlook()},
        "everyone has voted": {"seats": b.seats(answered=everyone), "outlook": quorate},
        "closes early": {"periods": Periods(closes_early=True)},
        "closes early, urgent": {"periods": Periods(closes_early=True, is_urgent=True), "outlook": b.outlook()},
        "closing": {
            "seats": b.seats(answered=everyone),
            "outlook": quorate,
            "periods": Periods(closes_early=True, is_closing=True),
        },
        "planned": {"decision_class": "planned", "opened_as": "planned", "needs_no_vote": True},
        "confidential copy": {"confidential": "Staffing"},
        "confidential": {"confidential": "Staffing", "withheld": True, "title": "", "text": "", "amount_pence": None},
    }


def in_state(state, **changes):
    return b.opened(**{"names": NAMES, "outlook": CHAIR_HAS_VOTED, **changes, **list_card_states()[state]})


def messages(own, words):
    for state in list_card_states():
        yield f"card ({state})", card(in_state(state, title=own, text=own), words)
    discussion = in_state("discussion", title=own, text=own, reader=b.reader())
    yield "reminder (discussion)", reminder(discussion, {"slot": "discussion"}, words)
    early = in_state("closes early, urgent", title=own, text=own, reader=b.reader())
    yield "reminder (closes early)", reminder(early, {"slot": "opened"}, words)
    yield "receipt (closes early)", render_own_vote(replace(early, reader=VOTER), words)
    voted = in_state("plain", title=own, reader=VOTER)
    yield "receipt (voted)", render_own_vote(voted, words)
    yield "receipt (changing)", render_own_vote(voted, words, changing=True)
    yield "receipt (not voted)", render_own_vote(replace(voted, reader=b.reader()), words)
    vote = MyVote(
        ref="cluster-2026-3", title=own, seat_title="Dental", choice=Choice.FOR, ballot="7Q3F-2K",
        cast_at=b.OPENED, zone="Europe/London", acting=False, ended="superseded", received="phone",
    )  # fmt: skip
    yield "your votes", my_votes([vote, replace(vote, ended="", received="")], words)


def views(own, words):
    for state in ("plain", "consensus", "at a meeting", "planned"):
        brief = in_state(state, title=own, text=own, reader=VOTER, presiding="U0LEAD")
        yield f"vote details ({state})", render_details(brief, words)
    brief = b.opened(
        title=own, reader=b.reader(), decision_class="ordinary", recording=RecordingBrief(votes=(b.recorded(),))
    )
    for form in ("concern", "against", "money", "record", "confirm_result"):
        yield f"{form} form", getattr(forms, form)(brief, words)
    yield "record interest form", rulings.render_recording_form(brief, words)
    yield "objection form", render_objection(brief, words)
