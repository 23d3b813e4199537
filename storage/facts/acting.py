"""Alternates and proxies, for one decision or for longer, and the votes cast with free proxies."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date, datetime
from enum import StrEnum

from bot.rules.facts.record import Choice


class OfferState(StrEnum):
    """The state of an alternate's nomination or of a proxy. Only an accepted one gives a right to act."""

    OFFERED = "offered"
    ACCEPTED = "accepted"
    DECLINED = "declined"
    ENDED = "ended"


class MandateKind(StrEnum):
    """Whether a person is asked to act as a seat's alternate or to hold its proxy."""

    ALTERNATE = "alternate"
    PROXY = "proxy"


@dataclass(frozen=True, slots=True, kw_only=True)
class Mandate:
    """A nomination or proxy that lasts for one meeting, for a period, or until it is ended (standing).

    Each decision that opens while it lasts gets its own nomination or proxy, which refers to this mandate.
    """

    team: str
    id: str
    body: str
    kind: MandateKind
    seat: str
    """The seat that the alternate acts in, or that gives the proxy."""
    person: str
    """The alternate, or the member who holds the proxy."""
    given_by: str
    given_at: datetime
    holder: str | None = None
    """The seat that holds the proxy. None for an alternate, and for lodged votes whose proxy has no holder now."""
    instruction: Choice | None = None
    """How the proxy must vote. None for a free proxy or an alternate."""
    authority: bool | None = None
    """Whether the alternate has delegated authority, or None if the terms do not ask."""
    rank: int = 1
    """The order in which the seat's alternates are asked."""
    meeting: str | None = None
    begins_at: datetime | None = None
    ends_at: datetime | None = None
    """The exclusive end of the period. A period that has only `begins_at` lasts until the member is back."""
    state: OfferState = OfferState.OFFERED
    answered_at: datetime | None = None
    ended_at: datetime | None = None
    why: str = ""
    """Why it ended: `ended`, `replaced`, `returned`."""
    return_asked_at: datetime | None = None
    """When the member, back at the meeting, asked the chair's permission to take over again."""
    return_agreed_by: str | None = None
    only_when_away: bool = False
    """This only names the deputy, and covers nothing. Each absence has a mandate of its own."""
    presumed: bool = False
    """It took effect without an answer, as the deputy was named or the proxy has votes. It can still be declined."""
    change_offered: bool = False
    """The member has been asked whether this standing deputy should act only when they are away."""
    recorded_by: str | None = None
    """The officer who recorded the absence, or lodged the proxy, for the member."""
    moved_seat: str | None = None
    moved_holder: str | None = None
    """The two seats after a change of office. Queries return these as `seat` and `holder`."""
    called_for: str | None = None
    """The absence, meeting or interest for which a named deputy was called. Such cover follows the facts."""
    item: str | None = None
    """The only item of `meeting` that it covers, with its parts, because a ruling lets a deputy vote on that."""
    exceptions: str | None = None
    """The IDs of the meetings and votes that a period leaves out, separated by commas."""
    takes_over: bool | None = None
    """Whether a newly named deputy is to cover the member's present absences. None if the member was not asked."""
    by_members: bool | None = None
    """The members named this deputy, because the Chair, who is `given_by`, was away and had none."""
    keeps_votes: bool | None = None
    """Set once it is ended or declined. Before 0.8.0 it was not, and the member was told that their votes had gone."""

    @property
    def exception_ids(self) -> frozenset[str]:
        return frozenset(self.exceptions.split(",") if self.exceptions else ())

    @property
    def is_for_absence(self) -> bool:
        """Whether it covers a meeting or a period. Neither a named nor a standing deputy implies an absence."""
        return bool(self.meeting or self.begins_at or self.ends_at)

    @property
    def is_standing(self) -> bool:
        """Whether the deputy may vote at any time, even if the member is not away."""
        return not (self.is_for_absence or self.only_when_away)


@dataclass(frozen=True, slots=True, kw_only=True)
class ProxyVote:
    """A vote cast by the holder of a free proxy. Only the `live` vote counts, but the others stay on record."""

    team: str
    id: str
    """The vote's reference, such as `7Q3F-2K`."""
    decision: str
    proxy: str
    seat: str
    """The seat that gave the proxy."""
    cast_by: str
    choice: Choice
    cast_at: datetime
    action_ts: str = ""
    live: bool = True
    ended: str = ""
    """Why the vote no longer counts: `superseded` or `recused`."""


@dataclass(frozen=True, slots=True, kw_only=True)
class LodgedProxy:
    """A proxy for one decision. It is void if the text changes, and the member's own ballot replaces it.

    Without an `instruction` it is a free proxy, which counts as a vote once its holder has chosen (`ProxyVote`).
    """

    team: str
    id: str
    decision: str
    grantor: str
    """The seat that gives the proxy."""
    holder: str
    """The seat that holds the proxy. It is empty, with `holder_person`, if a lodged vote has no holder."""
    holder_person: str
    instruction: Choice | None
    lodged_by: str
    lodged_at: datetime
    state: OfferState = OfferState.OFFERED
    answered_at: datetime | None = None
    mandate: str | None = None
    """The ID of the mandate that this proxy was derived from, if any."""
    set_aside_by: str | None = None
    """Who said that the motion asks a different question from its agenda item. The proxy is then ended."""
    unconfirmed_from: str | None = None
    """If the member's word may be needed, what stands without it: a `Choice`, `NO_VOTE` or `ASSUMED`."""
    is_binding: bool | None = None
    """The member chose the vote, so no cover overrides it. It is not set on what closed before 0.8.0."""

    @property
    def is_withdrawal(self) -> bool:
        """Whether this only records that, on an officer's word, the member withdrew the vote in `unconfirmed_from`."""
        return bool(self.is_binding and self.unconfirmed_from) and self.instruction is None


FREE, NO_VOTE = "free", "none"
"""Besides a `Choice`, what a proxy can be on an agenda item: its holder decides, or it casts no vote."""
ASSUMED = "assumed"
"""No vote stands without the member's word, because their For was not given on the business as it now is."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ProxyInstruction:
    """A member's vote on one agenda item. It outlasts its `mandate`. A change is a new row."""

    team: str
    id: str
    meeting: str
    mandate: str
    item: str
    """Empty for all the business that has no instruction of its own."""
    person: str
    """The member who gives the proxy."""
    answer: str
    """A `Choice`, `FREE` or `NO_VOTE`. It is empty to take back the same author's earlier answer."""
    at: datetime
    recorded_by: str | None = None
    """The officer who lodged it for the member."""
    received: str | None = None
    received_on: date | None = None
    """How and when it reached that officer."""
    needs_confirmation: bool = False
    """A result that depends on it waits for the member."""
    titles: Mapping[str, str] | None = None
    """The titles that the item and its parts had when it was lodged, by ID. None before 0.5.0."""
