"""Sample data for "Correct minutes", and each of its screens."""

from dataclasses import replace

from bot.rules.facts.findings import Outcome, Result
from bot.rules.facts.record import Choice, Ruling
from bot.services.corrections.doubts import Doubt
from bot.services.corrections.options import Attender, Business, Objection
from bot.services.corrections.screen import Correcting, CorrectionSet, Options, ShownCorrection
from bot.services.votes.show_of_hands import Hand, Voter
from bot.views.corrections.forms import ChangeForm
from bot.views.corrections.screen import render_doubt, render_overview
from storage.facts import ItemState, PresenceState
from storage.facts import record_corrections as facts

MOTION, SEATS = "D000000001", ("lead", "gp", "dental")
ABSENT = facts.AttendanceChange(seat="dental", person="U0DENTAL", state=PresenceState.APOLOGIES)
VOTES = (facts.SeatVote(decision=MOTION, seat="gp", choice=Choice.AGAINST),)
PREVIEW = facts.Preview(
    effects=(
        facts.Effect(
            decision=MOTION,
            before=facts.Standing(outcome=Outcome(result=Result.CARRIED, quorate=True, votes_for=9), pence=6_000_00),
            after=facts.Standing(outcome=Outcome(result=Result.LOST, quorate=True, votes_for=8), pence=6_000_00),
            changes_result=True,
        ),
    ),
    needs_second_person=True,
)


def list_changes(own):
    return (
        ABSENT,
        facts.AttendanceChange(seat="", person=own, state=PresenceState.ATTENDING, missed=("I2",)),
        facts.ChairChange(seat="gp", items=("I3",)),
        facts.InterestChange(item="I3", person="U0GP", ruling=Ruling.WITHDRAW, interest_kind="personal", nature=own),
        facts.ResultChange(decision=MOTION, how=facts.HowDecided.COUNTED, numbers=(5, 1, 0)),
        facts.VotesChange(votes=VOTES),
        facts.WordingChange(decision=MOTION, title=own, text=own, decision_class="financial", amount_pence=600_00),
        facts.SupportChange(decision=MOTION, people=("U0GP", "U0DENTAL")),
        facts.RecordedChange(decision=MOTION, is_recorded=True),
        facts.ItemChange(item="I2", state=ItemState.DEFERRED),
        facts.OrderChange(item="I2", after="I3"),
        None,
    )


def make_set(own, *changes):
    rows = (ShownCorrection(id=f"R{n}", author="U0GP", change=change, reason=own) for n, change in enumerate(changes))
    return CorrectionSet(corrections=tuple(rows), preview=PREVIEW, fingerprint="F1", confirmers=("U0LEAD",))


def make_correcting(own):
    """One correction is waiting for the Lead."""
    waiting = make_set(own, ABSENT)
    named = {"named": waiting.corrections, "decisions": {MOTION: ("cluster-2026-3", own)}}
    return Correcting(problem=None, hidden=frozenset(), drafts=CorrectionSet(), waiting=waiting, **named)


def make_options(own, motion):
    there = {"arrives_as": PresenceState.PRESENT, "state": PresenceState.PRESENT}
    hands = tuple(Hand(voters=(Voter(seat=seat, person=f"U0{seat.upper()}"),)) for seat in SEATS)
    ways = (facts.HowDecided.AGREED, facts.HowDecided.COUNTED, facts.HowDecided.NOT_PUT)
    return Options(
        attendance=(
            *(Attender(seat=seat, person=f"U0{seat.upper()}", **there) for seat in SEATS),
            Attender(seat="", person=own, arrives_as=PresenceState.ATTENDING, state=PresenceState.ATTENDING),
        ),
        items=("I2", "I3"),
        order=("I2", "I3"),
        open_items=("I2",),
        business=(
            Business(
                decision=motion, how=facts.HowDecided.COUNTED, ways=ways, hands=hands, is_motion=True, has_names=True
            ),
        ),
        budgets=(("G1", own), ("G2", own)),
        objections=(Objection(person="U0GP", seat="gp", decision=MOTION, claim="against", is_decisive=True),),
        doubts=(),
        can_reopen=True,
    )


def views(own, closed, words):
    motion = replace(closed.items[2].put[0].decision, title=own or "Clinic", text=own, amount_pence=None)
    options = make_options(own or "A guest", motion)
    correcting = replace(closed.correcting, options=options, waiting=CorrectionSet())

    def change(**changes):
        return replace(closed, correcting=replace(correcting, **changes))

    yield "correct minutes", render_overview(change(), words)
    yield "correct minutes, waiting", render_overview(change(waiting=make_set(own, *list_changes(own))), words)
    yield "correct minutes, preview", render_overview(change(drafts=make_set(own, ABSENT)), words)
    missing = replace(PREVIEW, missing=(facts.MissingVote(decision=MOTION, seat="gp", person="U0GP"),))
    asking = change(drafts=replace(make_set(own, ABSENT), preview=missing))
    kinds = ("attendance", "chair", "interest", "result", "wording", "support", "recorded", "item", "order", "votes")
    for kind in (*kinds, "reopen"):
        entered = {"subject": "gp:U0GP"} if kind == "attendance" else {}
        yield f"correct {kind}", ChangeForm(asking, options, entered, words).render(kind)
    yield "settle corrections", render_doubt(closed, Doubt(key="corrections", voters=9, needed=5), words)
    yield "settle a motion", render_doubt(closed, Doubt(key="K", voters=9, needed=5, unconfirmed=motion), words)
    doubt = Doubt(key="K", voters=9, needed=5, objection=options.objections[0])
    yield "settle an objection", render_doubt(closed, doubt, words)
