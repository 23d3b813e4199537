"""A few months of two committees, played with whichever confidential content is given."""

from dataclasses import dataclass, replace
from datetime import UTC, datetime

from bot.handlers.core.meeting_answers import answer_and_store, approve_and_store, send_and_store
from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Ruling
from bot.services.agenda.adding_items import AddItem, AgreeAgenda, add_item, agree_agenda
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.agenda.guests import Invite, invite
from bot.services.agenda.papers import AddPaper, add_paper
from bot.services.bodies.parents import NameParent, name_parent
from bot.services.bodies.profiles import give_address
from bot.services.bodies.publishing import SetPublic, set_public
from bot.services.bodies.risks import MarkMatter, mark_matter
from bot.services.checks.fields import FieldErrors
from bot.services.conflicts.declaring_and_ruling import (
    DeclareConflict,
    DeclareOnItem,
    RuleOnConflict,
    RuleOnItem,
    declare_conflict,
    declare_on_item,
    rule_on_conflict,
    rule_on_item,
)
from bot.services.decisions.signature import Sign, sign
from bot.services.decisions.spending_notices import RecordCommitted, record_committed
from bot.services.duties.parent_reports import SendingQuery, SendUp, send_up, sending
from bot.services.meetings.apologies import ShareView, share_view
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.ratification import Ratify, ratify
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from bot.services.minutes.actions import AddAction, add_action
from bot.services.minutes.copies import SEND, CopyMinutes, ReleaseMinutes, copy_minutes, release_minutes
from bot.services.minutes.corrections import AnswerCorrection, Correct, correct
from bot.services.minutes.minutes import ApproveMinutes, SendMinutes
from bot.views.duties.parent_reports import known
from storage.facts import ItemState, PersonKind
from storage.facts.addresses import Address
from tests.support.services.bodies.budgets import enters
from tests.support.services.duties.confirming import FILL
from tests.support.services.meeting_world import DEVELOPMENT_MANAGER, HELD, LEAD, called, close, look, matters, put
from tests.support.services.planning import CHAIR, PCPG
from tests.support.services.reminded import jumps_to
from tests.support.services.secrecy.outsiders import ENGLISH, Outsiders
from tests.support.services.votes.urgent import URGENT
from tests.support.services.world import (
    ATTENDING,
    CHANNEL,
    COLLEAGUE,
    GUEST,
    MEETING,
    OTHER,
    PEOPLE,
    SEATS,
    SECRETARY,
    SIGNATORY,
    Query,
    terms_data,
)

WHY = "It names members of staff."
BARRED, ATTENDEE = PEOPLE["pharmacy"], ATTENDING["finance"]
OWNER = PEOPLE["gp"]
"""The member who is given the confidential actions."""
BY_EMAIL = (PEOPLE["dental"], SIGNATORY)
READERS = (LEAD, SECRETARY, OWNER, BARRED, ATTENDEE)
VOTERS = tuple(seat for seat in SEATS[:11] if seat != "pharmacy")
LATER = datetime(2026, 12, 21, 10, 0, tzinfo=UTC)


@dataclass(frozen=True, kw_only=True)
class Secrets:
    """The confidential content, which is all that differs between two runs of a scenario."""

    word: str
    pounds: int
    """The first confidential cost. The others are worked out from it."""
    optional_cost: str
    """The cost of a decision that needs no particular type to have one."""
    actions: int

    def proposal(self, what: str, extra: int = 0) -> dict[str, str]:
        return {
            "title": f"{self.word} {what}",
            "text": f"That {self.word} gets the {what}.",
            "amount": str(self.pounds + extra),
            "decision_class": "financial",
            "plan_line": f"{self.word} 3.1",
            "project": f"{self.word} survey",
            "papers": f"https://example.org/{self.word}",
        }


def accepted(answer):
    assert not isinstance(answer, Refusal | FieldErrors), answer
    return answer


async def do(world, service, command, by, **facts):
    return accepted(await world.do(service, command, by, **facts))


async def play_cluster(world, secrets: Secrets) -> Outsiders:
    """Play a vote between meetings, a chair's action, a Part II item, a deferral, and two ratifications."""
    parent = await _adopt_planning_group(world, COLLEAGUE)
    outsiders = Outsiders(world, CHANNEL, (ATTENDEE, BARRED, GUEST), parent, (COLLEAGUE,), BY_EMAIL)
    await world.do(_move_to_email, Query, SECRETARY)
    await do(world, name_parent, NameParent, LEAD, body=world.body, parent=parent)
    await do(world, set_public, SetPublic, SECRETARY, body=world.body, public=True)
    accepted(await enters(world, amount="60,000"))
    meeting = await called(world, matters="Flu clinics")
    items = [await add_confidential_item(world, meeting, secrets, what) for what in ("regrading", "grievance")]
    await do(world, invite, Invite, LEAD, item=items[0], person=GUEST)
    for person in (LEAD, DEVELOPMENT_MANAGER):
        await do(world, agree_agenda, AgreeAgenda, person, meeting=meeting)

    carried = await _decide_between_meetings(outsiders, secrets, items[1])
    await _hold_first_meeting(outsiders, secrets, meeting, items, carried)
    following = await _hold_second_meeting(outsiders, secrets, meeting)
    await _report(world, parent)
    await jumps_to(world, LATER)
    await outsiders.look_everywhere("at the end")
    for held in (meeting, following):
        await outsiders.download_part_one(held, READERS)
    return outsiders


def _move_to_email(tx, _command) -> None:
    for person in BY_EMAIL:
        tx.put_person(replace(tx.person(person), kind=PersonKind.OUTSIDE))
        address = give_address(tx, person, f"{person}@example.org")
        tx.update(Address, address.id, both_languages=False, proven_at=tx.now())


async def _decide_between_meetings(outsiders: Outsiders, secrets: Secrets, item: str) -> tuple[str, str]:
    """Return a confidential decision and a public one, which both await ratification."""
    world = outsiders.world
    vote = await world.opened(**secrets.proposal("settlement"), confidential=WHY)
    await _rule_on_decision(world, vote, BARRED, "My sister is affected.", Ruling.SEND_ALTERNATE)
    await _rule_on_decision(world, vote, PEOPLE["development-manager"], f"I know {secrets.word}.", Ruling.SPEAK)
    await world.votes(vote, VOTERS)
    await outsiders.read_messages("during the vote")
    await world.close(vote)
    await do(world, sign, Sign, SIGNATORY, decision=vote, signed=True)
    # No one can declare an interest in a chair's action, so it continues a matter that already has the ruling.
    matter = (await world.look(lambda tx: tx.item(item))).matter
    urgent = {**URGENT, **secrets.proposal("locum", 111), "reason": f"{secrets.word} leaves tomorrow."}
    await world.opened(**urgent, confidential=WHY, matter=matter)
    # This is over budget in one play only, if confidential spending is counted.
    clinic = await world.opened(amount="30,000", date="2026-12-03", time="12:00")
    await world.votes(clinic, VOTERS)
    await outsiders.look_in_slack("before the first meeting")
    await world.close(clinic, datetime(2026, 12, 3, 12, 0, tzinfo=UTC))
    return vote, clinic


async def _hold_first_meeting(outsiders: Outsiders, secrets: Secrets, meeting: str, items, carried) -> None:
    world, (vote, clinic) = outsiders.world, carried
    await begin_with(world, meeting, HELD, LEAD, (*VOTERS, "pharmacy"))
    await carry(world, meeting, LEAD, VOTERS, item=items[0], **secrets.proposal("new grade", 222), if_asked="different")
    await _add_actions(world, meeting, items[0], secrets, chair=LEAD, owner=OWNER)
    await do(world, settle_item, SettleItem, LEAD, item=items[0], outcome=ItemState.DONE, note=f"{secrets.word} spoke.")
    risk = {"body": world.body, "calls": "attention", "item": items[0], "person": ATTENDEE}
    await do(world, mark_matter, MarkMatter, LEAD, **risk)
    await do(world, settle_item, SettleItem, LEAD, item=items[1], outcome=ItemState.DEFERRED, note=secrets.word)
    flu = await carry(world, meeting, LEAD, VOTERS, decision_class="financial", amount="2,400")
    public = {"meeting": meeting, "item": flu, "words": "Book the hall", "owner": ATTENDEE, "due": "2026-12-08"}
    await do(world, add_action, AddAction, LEAD, **public)
    await _ratify(world, clinic, ratified=True)
    await _ratify(world, vote, ratified=True, note=f"{secrets.word} is content.")
    await do(world, close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True, log=f"{secrets.word}: all told")
    await do(world, send_and_store, SendMinutes, SECRETARY, meeting=meeting)
    await do(world, correct, Correct, OWNER, meeting=meeting, words=f"{secrets.word} did not speak.")
    (correction,) = await world.look(lambda tx: tx.corrections(meeting))
    answer = {"taken": True, "words": f"Right about {secrets.word}.", "notes": {items[0]: f"{secrets.word} wrote."}}
    await do(world, answer_and_store, AnswerCorrection, SECRETARY, meeting=meeting, correction=correction.id, **answer)
    await outsiders.read_messages("after the first meeting")
    await outsiders.download_part_one(meeting, READERS)
    await jumps_to(world, world.now)
    for day in (4, 7):  # The actions fall due, so their owners are reminded.
        await jumps_to(world, datetime(2026, 12, day, 7, 45, tzinfo=UTC))
        await jumps_to(world, datetime(2026, 12, day, 9, 0, tzinfo=UTC))
        await outsiders.read_messages(f"on {day} December")


async def _hold_second_meeting(outsiders: Outsiders, secrets: Secrets, meeting: str) -> str:
    """Approve the first meeting's minutes, and refuse to ratify confidential spending."""
    world = outsiders.world
    lease = await world.opened(**secrets.proposal("lease", 333), confidential=WHY, date="2026-12-09")
    await _rule_on_decision(world, lease, BARRED, "My cousin is the landlord.", Ruling.WITHDRAW)
    await world.votes(lease, VOTERS)
    await world.close(lease, datetime(2026, 12, 9, 17, 0, tzinfo=UTC))
    await do(world, sign, Sign, SIGNATORY, decision=lease, signed=True)
    await jumps_to(world, MEETING)
    following = (await world.look(lambda tx: tx.meetings(world.body)))[-1].id
    await begin_with(world, following, MEETING, LEAD, (*VOTERS, "pharmacy"))
    await do(world, approve_and_store, ApproveMinutes, LEAD, meeting=meeting)
    await do(world, release_minutes, ReleaseMinutes, SECRETARY, meeting=meeting)
    await _ratify(world, lease, ratified=False, note=f"{secrets.word} costs too much.")
    await do(world, record_committed, RecordCommitted, LEAD, decision=lease, amount=str(secrets.pounds // 2))
    await do(world, close_meeting, CloseMeeting, LEAD, meeting=following, confirmed=True)
    await do(world, send_and_store, SendMinutes, SECRETARY, meeting=following)
    return following


async def play_planning_group(world, secrets: Secrets) -> Outsiders:
    """Play a committee with no type of decision for spending, whose minutes are emailed to someone outside Slack."""
    world.body = await _adopt_planning_group(world, SECRETARY)
    outsiders = Outsiders(world, "C0PCPG", (OTHER,))
    await do(world, name_parent, NameParent, CHAIR, body=world.body, parent="outside", name="The Board")
    await do(world, set_public, SetPublic, SECRETARY, body=world.body, public=True)
    accepted(await enters(world, amount="100,000"))
    meeting = await called(world, by=CHAIR, kind="ordinary", matters=f"Flu clinics\n{secrets.word}")
    item = (await matters(world, meeting))[1].id
    await do(world, keep_confidential, KeepConfidential, CHAIR, item=item, reason=WHY)
    await begin_with(world, meeting, HELD, CHAIR, PCPG)
    hidden = {"title": secrets.word, "text": f"That {secrets.word} leaves.", "amount": secrets.optional_cost}
    voters = [PCPG[seat] for seat in sorted((await look(world, meeting)).terms.voters)]
    await carry(world, meeting, CHAIR, voters, item=item, **hidden)
    await _add_actions(world, meeting, item, secrets, chair=CHAIR, owner=PCPG["team-leader"])
    await carry(world, meeting, CHAIR, voters, amount="2,000")
    await do(world, close_meeting, CloseMeeting, CHAIR, meeting=meeting)
    await do(world, send_and_store, SendMinutes, SECRETARY, meeting=meeting)
    following = await called(world, by=CHAIR, kind="ordinary", date="2026-12-17", matters="Winter plan")
    await begin_with(world, following, datetime(2026, 12, 17, 14, 0, tzinfo=UTC), CHAIR, PCPG)
    await do(world, approve_and_store, ApproveMinutes, CHAIR, meeting=meeting)
    await do(world, release_minutes, ReleaseMinutes, SECRETARY, meeting=meeting)
    (contact,) = (await look(world, meeting, SECRETARY)).around.copying.missing
    await do(world, copy_minutes, CopyMinutes, SECRETARY, meeting=meeting, recipients=(contact.key,), way=SEND)
    await outsiders.look_everywhere("at the end")
    return outsiders


async def _adopt_planning_group(world, secretary: str) -> str:
    facts = {"terms": terms_data("pcpg"), "fill": FILL, "seats": PCPG, "attendees": {}, "meetings": ()}
    outside = {"integrated-executive-group": (("Executive Group", "executive@board.example"),)}
    named = {"key": "pcpg", "name": "Planning Group", "channel": "C0PCPG"}
    return accepted(await world.adopt(officers={"secretariat": (secretary,)}, outside=outside, **named, **facts)).body


async def add_confidential_item(world, meeting: str, secrets: Secrets, what: str) -> str:
    facts = {"title": f"{secrets.word} {what}", "words": f"About {secrets.word}.", "confidential": WHY}
    item = (await do(world, add_item, AddItem, LEAD, meeting=meeting, **facts, if_asked="different")).item
    link = f"https://example.org/{secrets.word}/{what}"
    await do(world, add_paper, AddPaper, LEAD, item=item, title=f"{secrets.word} paper", link=link)
    await do(world, share_view, ShareView, DEVELOPMENT_MANAGER, meeting=meeting, item=item, words=secrets.word)
    rulings = ((BARRED, "A relative is affected.", Ruling.WITHDRAW), (DEVELOPMENT_MANAGER, secrets.word, Ruling.SPEAK))
    for person, nature, ruling in rulings:
        declared = await do(world, declare_on_item, DeclareOnItem, person, item=item, kind="personal", nature=nature)
        await do(world, rule_on_item, RuleOnItem, LEAD, conflict=declared.conflict, ruling=ruling)
    return item


async def _rule_on_decision(world, decision: str, person: str, nature: str, ruling: Ruling) -> None:
    facts = {"decision": decision, "kind": "personal", "nature": nature}
    declared = await do(world, declare_conflict, DeclareConflict, person, **facts)
    await do(world, rule_on_conflict, RuleOnConflict, LEAD, conflict=declared.conflict, ruling=ruling)


async def begin_with(world, meeting: str, at: datetime, chair: str, seats) -> None:
    world.now = at
    await do(world, begin, Begin, chair, meeting=meeting)
    await do(world, note_others, NoteOthers, chair, meeting=meeting, seats=dict.fromkeys(seats, "present"))


async def carry(world, meeting: str, chair: str, voters, item: str = "", **motion) -> str:
    """Carry a motion, by default under the public item, and return the item's ID."""
    item = item or next(entry.id for entry in await matters(world, meeting) if entry.title == "Flu clinics")
    decision = accepted(await put(world, meeting, by=chair, item=item, **motion)).decision
    await world.votes(decision, voters)
    assert accepted(await close(world, decision, by=chair)).result == "carried"
    return item


async def _add_actions(world, meeting: str, item: str, secrets: Secrets, *, chair: str, owner: str) -> None:
    for number in range(secrets.actions):
        facts = {"words": f"Write to {secrets.word} ({number})", "due": f"2026-12-0{secrets.actions + 4}"}
        await do(world, add_action, AddAction, chair, meeting=meeting, item=item, owner=owner, **facts)


async def _ratify(world, decision: str, **answer) -> None:
    await do(world, ratify, Ratify, LEAD, decision=decision, declared="Everyone was asked.", present=VOTERS, **answer)


async def _report(world, parent: str) -> None:
    """Report to the parent committee, for the agenda of its next meeting."""
    cluster, world.body = world.body, parent
    await called(world, by=CHAIR, kind="ordinary", date="2027-01-14", matters="Winter plan")
    world.body = cluster
    figures = known(await world.ask(sending, SendingQuery, LEAD, body=cluster), ENGLISH)
    await do(
        world, send_up, SendUp, LEAD, body=cluster, title="Update", words="All is well.", known=figures, asks="note"
    )
