"""Acts related to a vote, for the permission table test, in bodies whose terms allow all of them."""

from copy import deepcopy
from datetime import UTC, datetime

from bot.rules.facts.record import Choice
from bot.services.decisions.casting_vote import ConfirmResult, GiveCastingVote, confirm_result, give_casting_vote
from bot.services.decisions.editing import CorrectDecision, correct_decision
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.objections import ObjectToVote, WithdrawObjection, object_to_vote, withdraw_objection
from bot.services.decisions.opening import WithdrawDecision, withdraw_decision
from bot.services.decisions.reminders import RemindNow, remind_now
from bot.services.decisions.spending_flags import SayMoney, TakeMoneyBack, say_money, take_money_back
from bot.services.votes.consensus import AnswerConsensus, MoveToVote, answer_consensus, move_to_vote
from bot.services.votes.full_votes import CallVote, call_vote
from bot.services.votes.recorded_votes import RecordVote, record_vote
from bot.services.votes.statements import (
    AddComment,
    LackAuthority,
    NeedApproval,
    ShareViews,
    StatePosition,
    add_comment,
    lack_authority,
    need_approval,
    share_views,
    state_position,
)
from storage.facts import ReceivedBy, Said
from tests.support.services.deciding import adopt, casting_terms, seeking_agreement
from tests.support.services.world import PEOPLE, SECRETARY

LATE = datetime(2026, 12, 20, 17, 0, tzinfo=UTC)
MEMBERS = frozenset(PEOPLE.values())
LEAD, GP, DENTAL = (PEOPLE[seat] for seat in ("lead", "gp", "dental"))
ALLOWED = {
    "open": {
        "consensus": MEMBERS,
        "vote-opening": {LEAD},
        "vote-calling": MEMBERS,
        "authority": MEMBERS,
        "approval": MEMBERS,
        "position": {GP},
        "view": MEMBERS,
        "comment": MEMBERS,
        "money": MEMBERS,
        "money-end": {DENTAL, LEAD},
        "recording": {SECRETARY},
        "objection": {DENTAL},
        "mistake": {LEAD},
        "reminding": {LEAD, SECRETARY},
    },
    "closed": {"casting": {LEAD}, "confirmation": {LEAD}, "objection": {DENTAL}, "objection-end": {DENTAL}},
    "withdrawn": {},
}

PARKING = {
    "title": "Parking",
    "text": "That we ask for more parking.",
    "decision_class": "ordinary",
    "amount": "",
    "date": "2026-12-20",
    "time": "17:00",
}


async def acts(world, state):
    """Set up decisions in the given state, and return each act's service, command and fields by name.

    In the `closed` state, the main decision is a tie that includes a vote recorded by the secretary. Another decision
    has a recorded vote to which the member has objected.
    """
    home = world.body
    await seeking_agreement(world)
    seeking = await world.opened(date="2026-12-20")
    await _move_to_state(world, seeking, state)
    terms, fill = casting_terms()
    terms = deepcopy(terms)
    terms["organisations"] = [{"id": "practices", "title": "Practices"}]
    terms["deferral"] = {"clause": "5.2", "words": "the item shall be deferred"}
    terms["approval"] = {"clause": "4", "words": "gaining appropriate authorisation"}
    terms["absence"] = {"clause": "4.4", "words": "prior written notification", "written_position": "noted"}
    next(seat for seat in terms["seats"] if seat["id"] == "gp")["organisations"] = ["practices"]
    await adopt(world, terms, key="casts", channel="C0CASTS", seats=PEOPLE, fill=fill)
    decision = await world.opened(decision_class="ordinary", amount="", date="2026-12-20")
    phoned = {"decision": decision, "choice": Choice.FOR, "received": ReceivedBy.PHONE, "evidence": "Phoned at ten"}
    await world.do(record_vote, RecordVote, SECRETARY, **phoned, seat="dental")
    await world.votes(decision, ("lead", "pharmacy"))
    await world.votes(decision, ("gp", "nursing", "ahp"), Choice.AGAINST)
    await _move_to_state(world, decision, state)
    disowned = await world.opened(decision_class="ordinary", amount="", date="2026-12-20", if_asked="different")
    await world.do(record_vote, RecordVote, SECRETARY, **{**phoned, "decision": disowned}, seat="dental")
    await _move_to_state(world, disowned, state)
    if state == "closed":
        await world.do(object_to_vote, ObjectToVote, DENTAL, decision=disowned)
    hidden = await said_again(world)
    await _move_to_state(world, hidden, state)
    world.body = home
    silent = await world.opened(**PARKING)
    await _move_to_state(world, silent, state)
    planned = await world.opened(
        title="Falls classes", decision_class="planned", plan_line="4.2", date="2026-12-20", if_asked="different"
    )
    await _move_to_state(world, planned, state)
    corrected = OpenDecision(act=world.act(""), body="", zone="Europe/London", can_ask=True, **PARKING)
    about = {"decision": decision}
    return {
        "mistake": (correct_decision, CorrectDecision, {"decision": silent, "form": corrected}),
        "reminding": (remind_now, RemindNow, {"decision": silent}),
        "consensus": (answer_consensus, AnswerConsensus, {"decision": seeking, "answer": Said.AGREE}),
        "vote-opening": (move_to_vote, MoveToVote, {"decision": seeking}),
        "vote-calling": (call_vote, CallVote, {"decision": planned}),
        "authority": (lack_authority, LackAuthority, about),
        "approval": (need_approval, NeedApproval, about),
        "position": (state_position, StatePosition, {**about, "choice": Choice.FOR}),
        "view": (share_views, ShareViews, {**about, "words": "Think of parking"}),
        "comment": (add_comment, AddComment, {**about, "words": "Think of parking"}),
        "money": (say_money, SayMoney, {**about, "reason": "It costs rent"}),
        "money-end": (take_money_back, TakeMoneyBack, {"decision": hidden, "reason": "It is free"}),
        "recording": (record_vote, RecordVote, {**phoned, "seat": "medicines"}),
        "objection": (object_to_vote, ObjectToVote, about),
        "objection-end": (withdraw_objection, WithdrawObjection, {"decision": disowned}),
        "casting": (give_casting_vote, GiveCastingVote, {**about, "choice": Choice.FOR}),
        "confirmation": (confirm_result, ConfirmResult, about),
    }


async def said_again(world):
    """Withdraw and restart a vote that a member flags as spending both times. Return the second vote's ID."""
    facts = {
        "decision_class": "ordinary",
        "amount": "",
        "date": "2026-12-20",
        "title": "The hub",
        "text": "Take it on.",
    }
    first = await world.opened(**facts, if_asked="different")
    await world.do(say_money, SayMoney, DENTAL, decision=first, reason="It costs rent")
    await world.do(withdraw_decision, WithdrawDecision, LEAD, decision=first, reason="Not needed")
    again = await world.opened(**facts, after=first, money="none")
    await world.do(say_money, SayMoney, DENTAL, decision=again, reason="It costs rent")
    return again


async def _move_to_state(world, decision, state):
    if state == "closed":
        now = world.now
        await world.close(decision, LATE)
        world.now = now
    if state == "withdrawn":
        await world.do(withdraw_decision, WithdrawDecision, LEAD, decision=decision, reason="Not needed")
