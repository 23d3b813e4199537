"""The Heath cluster. Members instruct proxy votes, and then their cover or a ruling changes."""

from bot.rules.facts.record import Choice, Ruling
from bot.services.alternates.mandate_answers import AnswerMandate, EndMandate, answer_mandate, end_mandate
from bot.services.bodies.profiles import RememberPerson, remember_person
from bot.services.conflicts.declaring_and_ruling import (
    ChangeRuling,
    DeclareConflict,
    RuleOnConflict,
    change_ruling,
    declare_conflict,
    rule_on_conflict,
)
from bot.services.meetings.absences import ReportAbsence, report_absence
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from bot.services.votes.proxies import AnswerProxy, answer_proxy
from storage.facts import ItemState, Person
from tests.storage.released.fen import as_forms_do
from tests.storage.released.moor import map_items
from tests.storage.released.voting import LATER, ORDINARY
from tests.support.services.meeting_world import LEAD, agree, called, put
from tests.support.services.meetings.proxy_world import SPENDING, instruct, lodge
from tests.support.services.past_meeting_world import start
from tests.support.services.world import PEOPLE, SECRETARY, TEAM
from tests.support.services.write_up_world import record_hands

DEPUTY = "U86"
OVERRIDDEN, NOT_RESTORED = "A car for home visits", "A translation service"
"""Votes between meetings that closed on 1 December."""
UNANSWERED, REVERSED = "A walking group", "A diabetes clinic"
"""Votes between meetings that are still open."""
HELD_ITEM, UNWRITTEN_ITEM = "Blood pressure monitors", "A falls service"
"""The items of two meetings on 3 December. The second has not been written up."""
SURGERY, LEAFLETS = "Minor surgery", "Leaflets"
"""The items of the meeting on 17 December."""
EIGHT = ("lead", "gp", "pharmacy", "ahp", "third-sector", "mental-health", "senior-manager", "development-manager")


async def begin(world):
    """Play 24 November, and return the arguments for `finish`."""
    body = (await world.adopt(key="heath", name="Heath Cluster", channel="C0HEATH", meetings=())).body
    profile = Person(team=TEAM, id=DEPUTY, name=f"Person {DEPUTY}")
    await world.do(remember_person, RememberPerson, DEPUTY, person=profile)
    with as_forms_do(world, body):
        await override_proxy(world)
        translation = await world.opened(title=NOT_RESTORED, text="That we hire interpreters.", amount="£3,000")
        await world.votes(translation, (*EIGHT, "optometry"))
        await rule_out_and_reverse(world, translation, "optometry")
        held = await called(world, time="10:00", matters=HELD_ITEM)
        unwritten = await called(world, time="11:30", matters=UNWRITTEN_ITEM)
        proxy = await give_cover(world, "dental", "period", "proxy", "gp", first="2026-12-02", last="2026-12-08")
        for meeting, title in ((held, HELD_ITEM), (unwritten, UNWRITTEN_ITEM)):
            await instruct(world, meeting, {(await map_items(world, meeting))[title]: "for"})
    return body, held, proxy


async def finish(world, body, held, proxy):
    """Play 3 December. The dentist's proxy ends after both of that morning's meetings."""
    with as_forms_do(world, body):
        await hold_meeting(world, held)
        await world.do(end_mandate, EndMandate, PEOPLE["gp"], mandate=proxy)
        await prepare_meeting(world)


async def leave_votes_open(world, body):
    """One vote has a proxy whose holder has not answered, and the other a ballot that a ruling made void."""
    with as_forms_do(world, body):
        walking = await world.opened(title=UNANSWERED, text="That we start a walking group.", **ORDINARY, **LATER)
        await world.votes(walking, EIGHT[:6])
        await give_proxy(world, walking, "dental", Choice.FOR)
        clinic = await world.opened(title=REVERSED, text="That we run a diabetes clinic.", amount="£4,000", **LATER)
        await world.votes(clinic, (*EIGHT, "optometry"))
        await rule_out_and_reverse(world, clinic, "optometry")


async def give_cover(world, seat, target, cover, person, **facts):
    """Ask a deputy or proxy holder, who accepts. Return the mandate's ID."""
    person = PEOPLE.get(person, person)
    facts |= {"body": world.body, "target": target, "cover": cover, "person": person}
    mandate = (await world.do(report_absence, ReportAbsence, PEOPLE[seat], **facts)).request.partition(":")[2]
    if (await world.look(lambda tx: tx.mandate(mandate))).state == "offered":
        await world.do(answer_mandate, AnswerMandate, person, mandate=mandate, accept=True)
    return mandate


async def give_proxy(world, decision, seat, choice):
    facts = {"body": world.body, "target": f"vote:{decision}", "cover": "proxy", "person": PEOPLE["gp"]}
    asked = await world.do(report_absence, ReportAbsence, PEOPLE[seat], instruction=choice, **facts)
    return asked.request.partition(":")[2]


async def override_proxy(world):
    """The nurse instructs Against, and then goes on leave. Version 0.7.0 counted her deputy's For, as the ninth."""
    car = await world.opened(title=OVERRIDDEN, text="That we lease a car.", amount="£5,000")
    proxy = await give_proxy(world, car, "nursing", Choice.AGAINST)
    await world.do(answer_proxy, AnswerProxy, PEOPLE["gp"], proxy=proxy, accept=True)
    await give_cover(world, "nursing", "period", "deputy", DEPUTY, first="2026-11-24", last="2026-12-01")
    await world.votes(car, (*EIGHT, DEPUTY))


async def rule_out_and_reverse(world, decision, seat):
    """Version 0.7.0 did not restore the member's ballot."""
    interest = {"kind": "financial", "nature": "My practice might bid"}
    conflict = (await world.do(declare_conflict, DeclareConflict, PEOPLE[seat], decision=decision, **interest)).conflict
    await world.do(rule_on_conflict, RuleOnConflict, LEAD, conflict=conflict, ruling=Ruling.WITHDRAW)
    reversal = {"ruling": Ruling.TAKE_PART, "reason": "I chose the wrong answer."}
    await world.do(change_ruling, ChangeRuling, LEAD, conflict=conflict, **reversal)


async def hold_meeting(world, meeting):
    """Eight hands and the dentist's proxy vote make the nine that are needed."""
    item = (await map_items(world, meeting))[HELD_ITEM]
    await start(world, meeting, EIGHT)
    motion = await put(world, meeting, SECRETARY, item, title=HELD_ITEM, text="That we buy monitors.", **SPENDING)
    await record_hands(world, motion.decision)
    await world.do(settle_item, SettleItem, SECRETARY, item=item, outcome=ItemState.DONE)
    await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True)


async def prepare_meeting(world):
    """Three members have proxy votes for 17 December. Three more had votes against, on proxies that have ended."""
    meeting = await called(world, kind="ordinary", date="2026-12-17", matters=f"{SURGERY}\n{LEAFLETS}")
    items, target = await map_items(world, meeting), f"meeting:{meeting}"
    for seat in ("lead", "development-manager"):
        await agree(world, meeting, seat)
    await instruct(world, meeting, {items[SURGERY]: "for", items[LEAFLETS]: "against"})
    await give_cover(world, "nursing", target, "proxy", "pharmacy", instruction=Choice.FOR)
    by_email = {"member": PEOPLE["mental-health"], "holder": PEOPLE["senior-manager"], "received_on": "2026-12-03"}
    await lodge(world, meeting, {items[LEAFLETS]: "abstain"}, **by_email)

    for seat, ended_by in (("optometry", "ahp"), ("medicines", "medicines")):
        asked = await instruct(world, meeting, {items[SURGERY]: "against"}, PEOPLE[seat], PEOPLE["ahp"])
        await world.do(end_mandate, EndMandate, PEOPLE[ended_by], mandate=asked.request.partition(":")[2])
    general = await give_cover(world, "third-sector", target, "proxy", "ahp", instruction=Choice.AGAINST)
    await world.do(end_mandate, EndMandate, PEOPLE["ahp"], mandate=general)
