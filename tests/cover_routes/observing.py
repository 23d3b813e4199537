"""Everything that the check reads from Quorate. If a kind of message or a read model changes, change only this file."""

from dataclasses import dataclass
from enum import Enum, auto

from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Choice
from bot.services.alternates.cover_list import ActingBrief, ActingQuery, MandateLine, read_cover_list
from bot.services.briefs.meeting import meeting_brief
from bot.services.decisions.reminders import list_vote_reminders
from bot.services.meetings.apologies import load_absent
from bot.services.participants.confidentiality import decision_told, item_told
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.participants.meeting_roles import load_meeting
from bot.services.results.rules_input import load_facts
from bot.services.votes.ballots import CastBallot, cast_ballot
from tests.cover_routes.committees import Workspace
from tests.cover_routes.expected import NO_ONE
from tests.cover_routes.stories import SECRETARY
from tests.model.counting import PMG


class Meaning(Enum):
    """What a message tells a deputy."""

    DEPUTISING = auto()
    RELEASED = auto()
    NOTICE = auto()
    AGENDA = auto()
    OTHER = auto()
    UNKNOWN = auto()


MEANINGS = {
    "mandate-offer": Meaning.DEPUTISING,
    "alternate-offer": Meaning.DEPUTISING,
    "alternate-answered": Meaning.DEPUTISING,
    "mandate-ended": Meaning.RELEASED,
    "alternate-ended": Meaning.RELEASED,
    "meeting-notice": Meaning.NOTICE,
    "agenda": Meaning.AGENDA,
    "agenda-asked": Meaning.OTHER,
    "digest": Meaning.OTHER,
}
"""The check reports any other kind that a deputy is sent, so that it gets listed here."""


@dataclass(frozen=True)
class Message:
    kind: str
    to: str
    meaning: Meaning
    about: str
    """The ID of its vote or meeting, if it has one."""


def list_messages(workspace: Workspace) -> list[Message]:
    """Return the outbox, oldest first. An edit to an earlier message is not a new message, as it notifies no one."""
    return [
        Message(kind, to, _read_meaning(kind, data), decision or data.get("meeting", ""))
        for kind, to, decision, data in workspace.list_outbox()
    ]


def _read_meaning(kind: str, data: dict) -> Meaning:
    if kind == "mandate-offer" and data.get("only_when_away"):
        return Meaning.OTHER  # It asks them to be a named deputy.
    if kind == "cover-changed":
        return Meaning.DEPUTISING if data["is_needed"] else Meaning.RELEASED
    return MEANINGS.get(kind, Meaning.UNKNOWN)


def _read_cover_list(workspace: Workspace, reader: str) -> ActingBrief:
    tx = workspace.read(reader)
    return read_cover_list(tx, ActingQuery(act=tx.act, body=workspace.body))


def find_naming(workspace: Workspace, member: str, deputy: str) -> str:
    """Return the value of the buttons that accept or end the arrangement with a named deputy."""
    given = (line.mandate for line in _read_cover_list(workspace, member).given)
    return next(mandate.id for mandate in given if mandate.only_when_away and mandate.person == deputy)


def list_cover_buttons(workspace: Workspace, reader: str, deputy: str) -> list[tuple[str, str]]:
    """Return the kind and ID of each piece of a deputy's cover that "Deputies and proxies" lets the reader end."""
    brief, buttons = _read_cover_list(workspace, reader), []
    for line in (*brief.given, *brief.held, *brief.for_votes, *brief.held_for_votes, *brief.endable):
        if not isinstance(line, MandateLine):
            buttons += [("nomination", line.id)] if line.person == deputy else []
        elif line.mandate.person == deputy and not line.mandate.only_when_away:
            buttons.append(("mandate", line.mandate.id))
    return buttons


def find_awaited_voter(workspace: Workspace, vote: str, seat: str) -> str:
    """Return who is reminded to vote in a seat."""
    tx = workspace.read()
    decision = tx.decision(vote)
    reminders = list_vote_reminders(tx.terms_on(decision), load_facts(tx, decision), tx.now())
    return " and ".join(asked.person for asked in reminders if asked.data.get("seat") == seat) or NO_ONE


def can_vote(workspace: Workspace, vote: str, person: str) -> bool:
    with workspace.rolled_back():
        return not isinstance(workspace.run(cast_ballot, CastBallot, person, decision=vote, choice=Choice.FOR), Refusal)


def can_read_vote(workspace: Workspace, vote: str, person: str) -> bool:
    tx = workspace.read(person)
    decision = tx.decision(vote)
    return decision_told(tx, decision, person).title == decision.title


def can_read_item(workspace: Workspace, item_id: str, person: str) -> bool:
    tx = workspace.read(person)
    item = tx.item(item_id)
    return item_told(tx, item, person).title == item.title


def find_counted(workspace: Workspace, meeting: str, seat: str) -> str:
    """Return whom the secretary's forecast counts in a seat. Every other member is expected to come."""
    tx, committee = workspace.read(SECRETARY), workspace.committee
    brief = meeting_brief(tx, MeetingQuery(act=tx.act, meeting=meeting, reader=SECRETARY))
    quorum, absent = brief.forecast.quorum, load_absent(tx, load_meeting(tx, meeting, lock=False)).get(seat)
    everyone = committee.voters if committee is PMG else committee.seats
    if quorum is not None and quorum.present < len(everyone):
        return NO_ONE
    return " and ".join(absent.alternates) if absent and absent.accepted else seat
