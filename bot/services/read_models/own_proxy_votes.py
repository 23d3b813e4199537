"""Read a member's own proxy votes for their receipts, with what has since happened to each item."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.services.common.visibility import Shown
from bot.services.matters.headings import list_parts
from bot.services.people.confidence import decision_told, item_told
from bot.services.people.meeting_facts import MeetingQuery
from bot.services.people.proxy_instructions import find_instructions, load_instructions
from bot.services.people.proxy_items import get_voted_title
from bot.services.people.proxy_vote_receipts import has_apologies_message
from bot.services.read_models.items import ItemBrief
from bot.services.read_models.meeting import OwnProxyCover, OwnProxyVote, meeting_brief
from storage.facts import ItemKind

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator

    from bot.rules.facts.record import Choice
    from bot.services.people.proxy_instructions import Instructions
    from bot.services.read_models.meeting import MeetingBrief
    from storage.facts import AgendaItem, Meeting
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class LodgedVotesQuery(MeetingQuery):
    mandate: str


@dataclass(frozen=True, slots=True, kw_only=True)
class LodgedVotes:
    """The reader's votes for one meeting. `general` is their instruction on everything else, if they gave one."""

    meeting: MeetingBrief
    votes: tuple[OwnProxyVote, ...]
    general: Choice | None


def list_lodged_votes(tx: Transaction, meetings: Iterable[Meeting]) -> tuple[LodgedVotes, ...]:
    """Return the actor's votes for each of these meetings for which they have lodged any."""
    reader, lodged = tx.act.person, []
    for meeting in meetings:
        instructions = find_instructions(tx, meeting, reader)
        if instructions is None or not instructions.has_votes:
            continue
        if (brief := meeting_brief(tx, MeetingQuery(act=tx.act, meeting=meeting.id, reader=reader))) is not None:
            votes = tuple(vote for vote in list_own_votes(tx, brief, instructions) if not vote.is_removed)
            lodged.append(LodgedVotes(meeting=brief, votes=votes, general=instructions.mandate.instruction))
    return tuple(lodged)


def read_lodged_votes(tx: Transaction, query: LodgedVotesQuery) -> MeetingBrief | None:
    """Return the meeting as its reader may see it, with the votes on their proxy."""
    brief = meeting_brief(tx, query)
    mandate = tx.mandate(query.mandate)
    if brief is None or mandate is None or mandate.given_by != query.reader:
        return brief
    absent = (seat for seat in brief.around.absent if brief.holders.get(seat) == query.reader)
    current = find_instructions(tx, brief.meeting, mandate.given_by)
    instructions = current or load_instructions(tx, mandate, query.meeting)
    cover = OwnProxyCover(mandate=instructions.mandate, rest=instructions.rest, has_votes=instructions.has_votes)
    return replace(
        brief,
        own_proxy=None if current is None else cover,
        own_proxy_votes=tuple(list_own_votes(tx, brief, instructions)),
        apologies_seat="" if has_apologies_message(tx, query.meeting, mandate.given_by) else next(absent, ""),
    )


def list_own_votes(tx: Transaction, brief: MeetingBrief, instructions: Instructions) -> Iterator[OwnProxyVote]:
    """Yield each vote in the order of the agenda. A part that has its heading's vote is listed only if it changed."""
    if Shown.AGENDA not in brief.shown:
        return
    shown = {entry.item.id: entry for entry in brief.items}
    for item in instructions.agenda.values():
        row = instructions.find_row(item.id)
        title = (row.titles or {}).get(item.id) if row else None
        if row is None or title is None:
            continue
        entry = shown.get(item.id) or _describe_moved(tx, item, instructions.mandate.given_by)
        is_renamed = title != get_voted_title(item) and not entry.is_withheld
        parts = list_parts(instructions.agenda.values(), item.id)
        vote = OwnProxyVote(
            entry=entry,
            answer=row.answer,
            former_title=title if is_renamed else "",
            covers_parts=any(instructions.find_row(part.id) is row for part in parts),
        )
        if row.item == item.id or vote.is_changed:
            yield vote


def _describe_moved(tx: Transaction, item: AgendaItem, reader: str) -> ItemBrief:
    """Describe an item that Quorate took off the agenda, which the meeting's brief leaves out."""
    about = tx.decision(item.decision) if item.kind is ItemKind.RATIFICATION else None
    return ItemBrief(item=item_told(tx, item, reader), put=(), about=about and decision_told(tx, about, reader))
