"""Work out how a member votes by proxy on each item, although the agenda may have changed since they said so.

An instructed vote belongs to its member, whoever holds the proxy. On a decision it is stored as `binding`, so the rules
count it instead of a deputy's, and earlier results recount as they did.
"""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from functools import cached_property

from bot.rules.facts.record import Choice
from bot.services.matters.headings import Scope, find_motion_scope, list_parts
from bot.services.participants.cover import drop_wider_proxies, lasts, list_meeting_cover
from storage.facts import AgendaItem, ItemKind, ItemState, LodgedProxy, Mandate, MandateKind, Meeting, OfferState
from storage.facts.acting import ASSUMED, FREE, NO_VOTE, ProxyInstruction
from storage.transaction import Transaction

Agenda = Mapping[str, AgendaItem]

PRECEDENCE = (Choice.AGAINST.value, NO_VOTE, Choice.ABSTAIN.value, Choice.FOR.value)
"""If a member's votes on the items that one motion covers differ, the first of these counts."""

REST = ""
"""In place of an item's ID, all the business that has no instruction of its own."""


def is_votable(item: AgendaItem) -> bool:
    return item.kind in (ItemKind.MATTER, ItemKind.RATIFICATION) and not item.standing


def get_voted_title(item: AgendaItem) -> str:
    """Return the words that say what a vote is on. A ratification has none, because its decision can't change."""
    return "" if item.kind is ItemKind.RATIFICATION else item.title


def map_titles(agenda: Agenda, item: str) -> dict[str, str]:
    """Return what a vote that is lodged now is given on: the titles of an item and its parts, by ID."""
    items = [agenda[item], *list_parts(agenda.values(), item)] if item in agenda else []
    return {listed.id: get_voted_title(listed) for listed in items}


def list_with_headings(agenda: Agenda, item: str) -> list[str]:
    """Return an item's ID, and then those of its headings on the same agenda, nearest first."""
    path = [item]
    while item in agenda and (item := agenda[item].heading or "") in agenda and item not in path:
        path.append(item)
    return path


def map_duplicates(agenda: Agenda) -> dict[str, list[str]]:
    """Return, by each item's ID, the other items on the agenda that are linked to it as the same matter."""
    by_matter: dict[str, list[str]] = {}
    for item in agenda.values():
        if item.kind is ItemKind.MATTER and item.state is not ItemState.NOT_TAKEN:
            by_matter.setdefault(item.matter, []).append(item.id)
    return {ident: [other for other in same if other != ident] for same in by_matter.values() for ident in same}


def match_to_agenda(rows: Iterable[ProxyInstruction], agenda: Agenda) -> tuple[ProxyInstruction, ...]:
    """Return the instructions with their titles filled in, and with the IDs that their items now have."""
    retyped = _map_retyped(agenda)
    for carried, typed in retyped.items():
        rows = _keep_one_vote(list(rows), agenda[carried], typed)
    returned = _map_returned(agenda) | retyped
    matched = []
    for row in rows:
        titles = _recall_titles(agenda, row) if row.titles is None else row.titles
        titles = {returned.get(item, item): title for item, title in titles.items()}
        matched.append(replace(row, item=returned.get(row.item, row.item), titles=titles))
    return tuple(matched)


def _map_returned(agenda: Agenda) -> dict[str, str]:
    """Map each item that Quorate moved away to the one that it brought back."""
    moved = [item for item in agenda.values() if item.state is ItemState.NOT_TAKEN and not item.left_off_by]
    automatic = sorted((item for item in agenda.values() if not item.proposed_by), key=lambda item: item.proposed_at)
    return {
        item.id: later.id
        for item in moved
        for later in automatic
        if (later.kind, later.matter) == (item.kind, item.matter) and later.proposed_at > item.proposed_at
        if item.kind is ItemKind.MATTER or later.decision == item.decision
    }


def _map_retyped(agenda: Agenda) -> dict[str, str]:
    """Map each carried-over item that was taken off to the typed item on its matter that took its place."""
    items = [item for item in agenda.values() if item.kind is ItemKind.MATTER]
    return {
        carried.id: typed.id
        for carried in items
        if carried.state is ItemState.NOT_TAKEN and carried.settled_at and not carried.left_off_by
        for typed in reversed(items)
        if typed.matter == carried.matter and typed.proposed_by and typed.state is not ItemState.NOT_TAKEN
        if typed.settled_at is None or typed.settled_at >= carried.settled_at
    }


def _keep_one_vote(rows: list[ProxyInstruction], carried: AgendaItem, typed: str) -> list[ProxyInstruction]:
    """Of a member's votes on two items that became one, keep the less favourable. They can still change it."""
    before = [row for row in rows if row.item in (carried.id, typed) and row.at <= (carried.settled_at or row.at)]
    answers = {row.item: row.answer for row in before}
    kept = next((item for choice in PRECEDENCE for item, answer in answers.items() if answer == choice), None)
    return [row for row in rows if kept is None or row.item == kept or row not in before]


def _recall_titles(agenda: Agenda, row: ProxyInstruction) -> dict[str, str]:
    """Work out the titles from dates, for a vote that was lodged before 0.5.0."""
    titles = {}
    for ident, title in map_titles(agenda, row.item).items():
        item = agenda[ident]
        if item.proposed_at <= row.at:
            is_renamed = title and item.former_titles and item.renamed_at and item.renamed_at > row.at
            titles[ident] = item.titles[1] if is_renamed else title
    return titles


# Work out how a member votes by proxy on each agenda item, from their instructions and any that were lodged for them.
# A vote belongs to the member and the item. Whoever holds the proxy, if anyone does, decides only what was left open.


@dataclass(frozen=True, slots=True, kw_only=True)
class Lodging:
    """Who lodged a seat's proxy vote for its member, and how and when it reached them. It has no choice."""

    seat: str
    by: str
    received: str
    day: date


@dataclass(frozen=True, slots=True, kw_only=True)
class AppliedVote:
    """How a proxy votes on one motion or ratification."""

    answer: str
    """A `Choice`, `FREE` or `NO_VOTE`."""
    rows: tuple[ProxyInstruction, ...] = ()
    """The instructions that give this answer."""
    origin: str = ""
    """`heading` or `parts`, if it was not given on the item itself."""
    is_assumed: bool = False
    """It is a For, but some of the business has been added or renamed since, or was given no vote."""

    @property
    def items(self) -> set[str]:
        return {row.item for row in self.rows}


@dataclass(frozen=True)
class Instructions:
    """One member's instructions for one meeting. What an officer lodges applies until the member next answers."""

    mandate: Mandate
    """The proxy that covers the meeting, with the member's general instruction. It may have no holder."""
    rows: tuple[ProxyInstruction, ...]
    agenda: Mapping[str, AgendaItem] = field(default_factory=dict)

    @property
    def own(self) -> dict[str, str]:
        """The member's own answers, by item."""
        latest = {row.item: row.answer for row in self.rows if row.recorded_by is None}
        return {item: answer for item, answer in latest.items() if answer}

    @property
    def recorded(self) -> dict[str, ProxyInstruction]:
        """The officers' answers that apply, by item."""
        latest = {row.item: row for row in self.rows}
        return {item: row for item, row in latest.items() if row.recorded_by and row.answer}

    @cached_property
    def current(self) -> dict[str, ProxyInstruction]:
        """The instructions that apply, by item."""
        own = {row.item: row for row in self.rows if row.recorded_by is None}
        rows = {item: row for item, row in own.items() if row.answer} | self.recorded
        if self.mandate.instruction:  # The member's general instruction leaves the holder nothing to decide.
            rows.pop(REST, None)
        return rows

    @property
    def answers(self) -> dict[str, str]:
        return {item: row.answer for item, row in self.current.items()}

    @property
    def voted_items(self) -> list[str]:
        """The items that have a For, Against or Abstain of their own."""
        return [item for item, row in self.current.items() if read_choice(row.answer)]

    @property
    def has_votes(self) -> bool:
        return bool(self.mandate.instruction or self.voted_items)

    @property
    def rest(self) -> str:
        """The answer on all other business. A proxy that an officer lodged covers only what they entered."""
        if self.mandate.instruction or self.mandate.holder is None:
            return self.mandate.instruction or NO_VOTE
        if REST in self.current:
            return self.current[REST].answer
        return NO_VOTE if self.mandate.recorded_by else FREE

    @property
    def is_removed(self) -> bool:
        """Whether an officer lodged this proxy, and all of it has since been taken back."""
        return bool(self.mandate.recorded_by) and not self.answers

    @property
    def confirmed(self) -> Instructions:
        """The instructions without those that a result could not rest on until the member confirms them."""
        return self.keep(lambda row: not row.needs_confirmation)

    def keep(self, is_wanted: Callable[[ProxyInstruction], bool]) -> Instructions:
        return replace(self, rows=tuple(filter(is_wanted, self.rows)))

    @cached_property
    def _duplicates(self) -> dict[str, list[str]]:
        return map_duplicates(self.agenda)

    def find_row(self, item: str) -> ProxyInstruction | None:
        """Return the member's own vote on an item, or else the least favourable that applies to it or a duplicate."""
        if item in self.current and not self.current[item].recorded_by:
            return self.current[item]
        rows = filter(None, map(self._find_nearest, (item, *self._duplicates.get(item, ()))))
        return min(rows, key=lambda row: PRECEDENCE.index(row.answer), default=None)

    def _find_nearest(self, item: str) -> ProxyInstruction | None:
        """Return the instruction on an item, or else on its nearest heading that has one."""
        return next(filter(None, map(self.current.get, list_with_headings(self.agenda, item))), None)

    def has_vote_on(self, item: str) -> bool:
        """Return whether a For, Against or Abstain was given on an item, or on a heading that then included it."""
        row = self.find_row(item)
        return row is not None and read_choice(row.answer) is not None and item in (row.titles or {})

    def find_vote(self, scope: Scope | None) -> AppliedVote:
        """Return how the proxy votes on an item and the parts that are covered or, without one, on other business."""
        items = [scope.item, *filter(is_votable, scope.parts)] if scope else []
        rows = {item.id: row for item in items if (row := self.find_row(item.id))}
        if scope is None or not rows:
            return AppliedVote(answer=self.rest, rows=(self.current[REST],) if REST in self.current else ())
        answers = {row.answer for row in rows.values()}
        headings = {item.heading for item in items}
        has_gap = any(item.id not in rows and item.id not in headings for item in items)
        if has_gap and read_choice(self.rest):
            answers.add(self.rest)
            has_gap = False
        answer = min(answers, key=PRECEDENCE.index)
        is_changed = any(self._has_changed(item, row) for item, row in rows.items())
        used = {item: row for item, row in rows.items() if row.answer == answer}
        origin = "parts"
        if scope.item.id in used:
            above = list_with_headings(self.agenda, scope.item.id)[1:]
            origin = "heading" if used[scope.item.id].item in above else ""
        is_assumed = answer == Choice.FOR and (has_gap or is_changed)
        return AppliedVote(answer=answer, rows=tuple(used.values()), origin=origin, is_assumed=is_assumed)

    def find_unconfirmed_from(self, scope: Scope | None) -> str | None:
        """Return what stands without the member's confirmation, or None if the vote needs none."""
        vote = self.find_vote(scope)
        earlier = self.confirmed.find_vote(scope)
        if earlier.answer != vote.answer:
            return read_choice(earlier.answer) or (ASSUMED if vote.is_assumed else NO_VOTE)
        return ASSUMED if vote.is_assumed or earlier.is_assumed else None

    def find_withdrawn(self, scope: Scope | None) -> Choice | None:
        """Return the member's vote if an officer has recorded that they withdrew it."""
        return read_choice(self.find_unconfirmed_from(scope)) if self.find_vote(scope).answer == NO_VOTE else None

    def _has_changed(self, item: str, row: ProxyInstruction) -> bool:
        """Return whether an item, or a heading through which it takes this vote, was added or renamed afterwards."""
        path = list_with_headings(self.agenda, item)
        if row.item not in path:  # It was given on a duplicate, and it was not the member who linked the two.
            return True
        titles = row.titles or {}
        return any(
            titles.get(ident) != get_voted_title(self.agenda[ident]) for ident in path[: path.index(row.item) + 1]
        )


def read_choice(answer: str | None) -> Choice | None:
    return next((choice for choice in Choice if choice == answer), None)


def load_instructions(tx: Transaction, mandate: Mandate, meeting: str) -> Instructions:
    """Return the instructions of the member who gave a proxy, under whichever of their proxies they were lodged."""
    own = (row for row in tx.all(ProxyInstruction, meeting=meeting) if row.person == mandate.given_by)
    rows = [_carry(row, mandate) for row in own if row.mandate == mandate.id or _outlasts_proxy(tx, row)]
    agenda = {item.id: item for item in tx.items(meeting)} if rows else {}
    if mandate.id in _find_withdrawn(rows):
        mandate = replace(mandate, instruction=None)
    held = tx.meeting(meeting)
    for general in list_general_proxies(tx, held) if held else ():
        if general.given_by == mandate.given_by:
            mandate = replace(mandate, instruction=general.instruction)
    return Instructions(mandate, match_to_agenda(rows, agenda), agenda)


def _outlasts_proxy(tx: Transaction, row: ProxyInstruction) -> bool:
    """Return whether an answer applies under another proxy. A member leaves the rest only to a holder they know of."""
    given = tx.mandate(row.mandate)
    return given is not None and _has_kept_votes(given) and (row.item != REST or row.recorded_by is not None)


def _has_kept_votes(mandate: Mandate) -> bool:
    return mandate.state in (OfferState.OFFERED, OfferState.ACCEPTED) or bool(mandate.keeps_votes)


def _carry(row: ProxyInstruction, mandate: Mandate) -> ProxyInstruction:
    """An officer's word is not enough for a vote that they now hold, or for a free proxy that has changed hands."""
    if row.mandate == mandate.id or row.recorded_by is None:
        return row
    return replace(row, needs_confirmation=True) if row.recorded_by == mandate.person or row.answer == FREE else row


def list_general_proxies(tx: Transaction, meeting: Meeting) -> list[Mandate]:
    """Return the proxies for a meeting whose general instruction was given in time and still stands, oldest first."""
    given = [
        mandate
        for mandate in tx.meeting_proxies(meeting.body, meeting.id)
        if mandate.instruction and _has_kept_votes(mandate)
        if mandate.presumed or mandate.given_at <= meeting.held_at
    ]
    withdrawn = _find_withdrawn(tx.all(ProxyInstruction, meeting=meeting.id) if given else ())
    return [mandate for mandate in given if mandate.id not in withdrawn]


def _find_withdrawn(rows: Iterable[ProxyInstruction]) -> set[str]:
    """Return the proxies whose general instruction has been withdrawn. The proxy itself may still be in force."""
    return {row.mandate for row in rows if (row.item, row.answer) == (REST, NO_VOTE)}


def add_unheld(
    tx: Transaction, cover: Iterable[Mandate], meeting: Meeting, holders: Mapping[str, str | None]
) -> list[Mandate]:
    """Return a meeting's cover, with a proxy that has no holder for each other member who has lodged votes.

    It has the ID of the proxy under which the votes were last lodged, and casts nothing on other business.
    """
    cover = list(cover)
    lodged = filter(
        None, map(tx.mandate, dict.fromkeys(row.mandate for row in tx.all(ProxyInstruction, meeting=meeting.id)))
    )
    latest = {m.given_by: m for m in (*list_general_proxies(tx, meeting), *lodged) if _has_kept_votes(m)}
    held = {mandate.given_by for mandate in cover if mandate.kind is MandateKind.PROXY}
    for member, mandate in latest.items():
        seats = [seat for seat, person in holders.items() if person == member]
        if member in held or not seats:
            continue
        unheld = replace(
            mandate,
            seat=mandate.seat if mandate.seat in seats else seats[0],
            holder=None,
            person="",
            instruction=None,
            state=OfferState.ACCEPTED,
            answered_at=mandate.given_at,
            ended_at=None,
            meeting=meeting.id,
            begins_at=None,
            ends_at=None,
            recorded_by=None,
        )
        if (instructions := load_instructions(tx, unheld, meeting.id)).has_votes:
            cover.append(instructions.mandate)
    return cover


def _map_proxies(tx: Transaction, meeting: Meeting) -> dict[str, Mandate]:
    """Return each member's proxy for a meeting: their latest request for it, or else the one that is in force."""
    cover = drop_wider_proxies(list_meeting_cover(tx, meeting, MandateKind.PROXY, with_requests=True))
    proxies = add_unheld(tx, cover, meeting, tx.holders(meeting.body))
    proxies.sort(key=lambda mandate: (mandate.meeting is not None, mandate.given_at))
    return {mandate.given_by: mandate for mandate in proxies}


def find_instructions(tx: Transaction, meeting: Meeting, member: str) -> Instructions | None:
    """Return a member's instructions for a meeting, or None if they have neither a proxy nor a lodged vote."""
    mandate = _map_proxies(tx, meeting).get(member)
    return None if mandate is None else load_instructions(tx, mandate, meeting.id)


def has_lodged_votes(tx: Transaction, mandate: Mandate) -> bool:
    """Return whether this is a proxy, and its member has votes lodged for a current meeting that it covers."""
    meetings = tx.meetings_at_hand(mandate.body) if mandate.kind is MandateKind.PROXY else ()
    covered = (meeting for meeting in meetings if lasts(mandate, meeting.held_at, meeting.id))
    lodged = (find_instructions(tx, meeting, mandate.given_by) for meeting in covered)
    return any(instructions.has_votes for instructions in lodged if instructions)


def map_instructions(tx: Transaction, meeting: str) -> dict[str, Instructions]:
    """Return each member's latest instructions for a meeting, even if their proxy has ended."""
    latest = {row.person: row.mandate for row in tx.all(ProxyInstruction, meeting=meeting)}
    mandates = filter(None, map(tx.mandate, latest.values()))
    return {mandate.given_by: load_instructions(tx, mandate, meeting) for mandate in mandates}


def list_live_instructions(tx: Transaction, meeting: Meeting) -> list[Instructions]:
    """Return the instructions of each member who has a proxy or a lodged vote for a meeting."""
    return [load_instructions(tx, mandate, meeting.id) for mandate in _map_proxies(tx, meeting).values()]


def list_voted_items(tx: Transaction, meeting: Meeting) -> set[str]:
    """Return the items on which any member has an instruction of their own."""
    return {item for instructions in list_live_instructions(tx, meeting) for item in instructions.current} - {REST}


def find_motion_vote(tx: Transaction, proxy: LodgedProxy) -> AppliedVote:
    """Return the instructions from which a proxy on a motion got its vote, ignoring any that were given since."""
    stored = AppliedVote(answer=proxy.instruction or FREE)
    tabled = tx.tabled(proxy.decision)
    mandate = tx.mandate(proxy.mandate or "")
    if tabled is None or mandate is None:
        return stored
    instructions = load_instructions(tx, mandate, tabled.meeting).keep(lambda row: row.at <= proxy.lodged_at)
    vote = instructions.find_vote(find_motion_scope(tx, tabled))
    return vote if vote.answer == stored.answer else stored


def apply_instructions(
    tx: Transaction, mandates: Iterable[Mandate], meeting: str, scope: Scope | None
) -> list[Mandate]:
    """Return the mandates as they are on one item: each proxy with its instruction there, unless it casts no vote."""
    applied = []
    for mandate in mandates:
        if mandate.kind is not MandateKind.PROXY:
            applied.append(mandate)
        elif (answer := load_instructions(tx, mandate, meeting).find_vote(scope).answer) != NO_VOTE:
            applied.append(replace(mandate, instruction=read_choice(answer)))
    return applied


def list_set_aside(proxies: Iterable[LodgedProxy]) -> tuple[str, ...]:
    """Return the seats whose proxy vote was set aside on a motion."""
    return tuple(seat for seat, proxy in {proxy.grantor: proxy for proxy in proxies}.items() if proxy.set_aside_by)


def list_lodgings(tx: Transaction, proxies: Iterable[Mandate], meeting: str) -> tuple[Lodging, ...]:
    """Say how the votes on these proxies reached the officers who lodged them."""
    lodgings = (
        Lodging(seat=proxy.seat, by=row.recorded_by, received=row.received, day=row.received_on)
        for proxy in proxies
        for row in load_instructions(tx, proxy, meeting).recorded.values()
        if row.recorded_by and row.received and row.received_on
    )
    return tuple(dict.fromkeys(lodgings))
