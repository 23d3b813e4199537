"""Decisions between meetings: some end within the story, and three are open when it ends."""

from bot.rules.facts.record import Channel, Choice, Ruling
from bot.services.alternates.mandate_answers import AnswerMandate, answer_mandate
from bot.services.alternates.mandates import GiveStandingProxy, NameAlternate, give_standing_proxy, name_alternate
from bot.services.alternates.nominations import NominateAlternate, nominate_alternate
from bot.services.conflicts.declaring_and_ruling import RuleOnConflict, rule_on_conflict
from bot.services.decisions.opening import WithdrawDecision, withdraw_decision
from bot.services.decisions.spending_flags import SayMoney, TakeMoneyBack, say_money, take_money_back
from bot.services.votes.consensus import AnswerConsensus, MoveToVote, answer_consensus, move_to_vote
from bot.services.votes.proxies import AnswerProxy, CastForProxy, GiveProxy, answer_proxy, cast_for_proxy, give_proxy
from bot.services.votes.statements import ShareViews, share_views
from storage.facts import Said
from tests.support.services.conflicts.conflicts import declare
from tests.support.services.deciding import seeking_agreement
from tests.support.services.votes.recording import takes_down
from tests.support.services.world import COLLEAGUE, OTHER, PEOPLE, SIGNATORY

ORDINARY = {"decision_class": "ordinary", "amount": ""}
LATER = {"date": "2026-12-18", "time": "17:00"}
"""After the end of the story."""
CLINIC = "Clinig clwyfau’r hyb – y flwyddyn gyntaf"
ROOM = "Ystafell yn Nhŷ’r Ŵyl"
LIFTS = "Rhannu ceir i’r clinig – “dim un sedd wag”"
FREEZER = "Rhewgell newydd i’r brechlynnau"
TALKS = "Oriau’r ŵyl: nos Iau ’ta bore Sadwrn?"


async def name_others(world):
    """Name a standing alternate who accepts, and an alternate and a proxy who do not answer."""
    standing = {"body": world.body, "scope": "standing"}
    named = await world.do(name_alternate, NameAlternate, PEOPLE["dental"], person=COLLEAGUE, **standing)
    await world.do(answer_mandate, AnswerMandate, COLLEAGUE, mandate=named.mandate, accept=True)
    await world.do(name_alternate, NameAlternate, PEOPLE["gp"], person=SIGNATORY, **standing)
    lodged = {"body": world.body, "holder_person": PEOPLE["nursing"], "scope": "period", "last": "2027-03-01"}
    await world.do(give_standing_proxy, GiveStandingProxy, PEOPLE["mental-health"], **lodged, instruction=None)


async def decide(world):
    """Start two votes that close within the story, with changed ballots, a ruling and a proxy."""
    clinic = await world.opened(title=CLINIC, text="Bod £12,500 yn cael ei wario ar glinig – “am flwyddyn”.")
    await world.votes(clinic, ("lead", "gp", "optometry", "nursing", "third-sector", "mental-health", "medicines"))
    await world.vote(clinic, "gp", Choice.AGAINST)
    await world.vote(clinic, "gp")
    await world.vote(clinic, "pharmacy", Choice.AGAINST)
    withdraws = await declare(world, clinic, nature="Fy siop i fyddai’n gwerthu’r rhwymynnau")
    await world.do(
        rule_on_conflict, RuleOnConflict, PEOPLE["lead"], conflict=withdraws.conflict, ruling=Ruling.WITHDRAW
    )
    await world.vote(clinic, COLLEAGUE)
    await proxy(world, clinic, "ahp", Choice.FOR)

    room = await world.opened(title=ROOM, text="Bod yr ystafell yn cael ei llogi.", **ORDINARY)
    await world.do(say_money, SayMoney, PEOPLE["dental"], decision=room, reason="Mae’r rhent yn £40 yr wythnos")
    await world.do(take_money_back, TakeMoneyBack, PEOPLE["dental"], decision=room, reason="Mae’r ystafell am ddim")
    await world.votes(room, [seat for seat in PEOPLE if seat != "pharmacy"])
    return clinic, room


async def hurry(world):
    """The chair decides alone, and the signatory has not signed; another matter is withdrawn and opened again."""
    frozen = {"channel": Channel.URGENT, "reason": "Torrodd y rhewgell.", "date": "", "time": ""}
    await world.opened(title=FREEZER, text="Bod un newydd yn cael ei phrynu.", **frozen)
    first = await world.opened(title="Beiciau", text="Prynu dau.", **ORDINARY, **LATER)
    await world.do(withdraw_decision, WithdrawDecision, PEOPLE["lead"], decision=first, reason="Tri, nid dau")
    return await world.opened(title="Beiciau", text="Prynu tri.", **ORDINARY, **LATER, after=first)


async def leave_open(world):
    """Leave a vote open with some ballots, unanswered offers and a declared interest that awaits a ruling."""
    english = {"elsewhere": "en", "title_there": "Sharing cars", "text_there": "That everybody offers a seat."}
    lifts = await world.opened(title=LIFTS, text="Bod pob un yn cynnig sedd.", **english, **ORDINARY, **LATER)
    await world.votes(lifts, ("lead", "gp", "optometry"))
    await takes_down(world, lifts, "medicines", evidence="Ffoniodd am 10:15 – “o blaid”.")
    await world.do(share_views, ShareViews, PEOPLE["nursing"], decision=lifts, words="Beth am y beic?")
    free = await proxy(world, lifts, "ahp", None)
    await world.do(cast_for_proxy, CastForProxy, PEOPLE["gp"], proxy=free, choice=Choice.FOR)
    await declare(world, lifts, nature="Mae gen i garej")
    await world.do(nominate_alternate, NominateAlternate, PEOPLE["nursing"], decision=lifts, person=OTHER)
    asked = {"decision": lifts, "holder_person": PEOPLE["lead"], "instruction": Choice.AGAINST}
    await world.do(give_proxy, GiveProxy, PEOPLE["third-sector"], **asked)


async def talk(world):
    """In a body that seeks consensus first, a member raises a concern and the chair starts the vote."""
    home = world.body
    await seeking_agreement(world)
    hours = await world.opened(title=TALKS, text="Bore Sadwrn.", **ORDINARY, **LATER)
    for seat in ("lead", "gp"):
        await world.do(answer_consensus, AnswerConsensus, PEOPLE[seat], decision=hours, answer=Said.AGREE)
    concern = {"answer": Said.CONCERN, "words": "Pwy fydd yn cloi’r drws?"}
    await world.do(answer_consensus, AnswerConsensus, PEOPLE["dental"], decision=hours, **concern)
    await world.do(move_to_vote, MoveToVote, PEOPLE["lead"], decision=hours)
    await world.vote(hours, "lead")
    world.body = home


async def proxy(world, decision, seat, instruction):
    """Give a proxy to the GP, who accepts it."""
    facts = {"decision": decision, "holder_person": PEOPLE["gp"], "instruction": instruction}
    given = await world.do(give_proxy, GiveProxy, PEOPLE[seat], **facts)
    await world.do(answer_proxy, AnswerProxy, PEOPLE["gp"], proxy=given.proxy, accept=True)
    return given.proxy
