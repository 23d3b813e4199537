"""Alternates and proxies, for one decision or for longer, and the votes cast with free proxies."""

from collections.abc import Mapping
from datetime import date, datetime
from enum import StrEnum

from sqlalchemy import Index, UniqueConstraint

from bot.rules.facts.record import Choice
from storage.columns import Document, Instant, Words
from storage.facts.base import Fact, Numbered, column, flag, holds, owned, where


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


class Mandate(Fact):
    """A nomination or proxy that lasts for one meeting, for a period, or until it is ended (standing).

    Each decision that opens while it lasts gets its own nomination or proxy, which refers to this mandate.
    """

    team: str
    id: str
    body: str
    kind: MandateKind = column(Words(MandateKind))
    seat: str
    """The seat that the alternate acts in, or that gives the proxy."""
    person: str
    """The alternate, or the member who holds the proxy."""
    given_by: str
    given_at: datetime = column(Instant())
    holder: str | None = None
    """The seat that holds the proxy. None for an alternate, and for lodged votes whose proxy has no holder now."""
    instruction: Choice | None = column(Words(Choice), default=None)
    """How the proxy must vote. None for a free proxy or an alternate."""
    authority: bool | None = None
    """Whether the alternate has delegated authority, or None if the terms do not ask."""
    rank: int = 1
    """The order in which the seat's alternates are asked."""
    meeting: str | None = None
    begins_at: datetime | None = column(Instant(), default=None)
    ends_at: datetime | None = column(Instant(), default=None)
    """The exclusive end of the period. A period that has only `begins_at` lasts until the member is back."""
    state: OfferState = column(Words(OfferState), default=OfferState.OFFERED)
    answered_at: datetime | None = column(Instant(), default=None)
    ended_at: datetime | None = column(Instant(), default=None)
    why: str = ""
    """Why it ended: `ended`, `replaced`, `returned`."""
    return_asked_at: datetime | None = column(Instant(), default=None)
    """When the member, back at the meeting, asked the chair's permission to take over again."""
    return_agreed_by: str | None = None
    only_when_away: bool = flag(default=False)
    """This only names the deputy, and covers nothing. Each absence has a mandate of its own."""
    presumed: bool = flag(default=False)
    """It took effect without an answer, as the deputy was named or the proxy has votes. It can still be declined."""
    change_offered: bool = flag(default=False)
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

    has_own_methods = True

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


class Mandates(Mandate, Numbered, table=True):
    __table_args__ = (
        UniqueConstraint("team", "id"),
        owned("bodies", "body"),
        owned("meetings", "meeting"),
        Index(None, "team", "body", "kind"),
        Index(None, "team", "person"),
        holds("kind", "kind IN ('alternate', 'proxy')"),
        holds("holder", "(kind = 'proxy') = (holder IS NOT NULL) AND (holder IS NULL OR holder <> seat)"),
        holds(
            "instruction", "instruction IS NULL OR (kind = 'proxy' AND instruction IN ('for', 'against', 'abstain'))"
        ),
        holds("rank", "rank >= 1"),
        holds("scope", "meeting IS NULL OR (begins_at IS NULL AND ends_at IS NULL)"),
        holds("period", "ends_at IS NULL OR begins_at IS NULL OR begins_at < ends_at"),
        holds("state", "state IN ('offered', 'accepted', 'declined', 'ended')"),
        holds("answered", "state IN ('offered', 'ended') OR answered_at IS NOT NULL"),
        holds("ended", "(state = 'ended') = (ended_at IS NOT NULL) AND (state = 'ended') = (why <> '')"),
    )


class ProxyVote(Fact):
    """A vote cast by the holder of a free proxy. Only the `live` vote counts, but the others stay on record."""

    team: str
    id: str
    """The vote's reference, such as `7Q3F-2K`."""
    decision: str
    proxy: str
    seat: str
    """The seat that gave the proxy."""
    cast_by: str
    choice: Choice = column(Words(Choice))
    cast_at: datetime = column(Instant())
    action_ts: str = ""
    live: bool = True
    ended: str = ""
    """Why the vote no longer counts: `superseded` or `recused`."""

    has_own_methods = True


class ProxyVotes(ProxyVote, Numbered, table=True):
    __table_args__ = (
        UniqueConstraint("team", "decision", "id"),
        owned("decisions", "decision"),
        owned("proxies", "proxy"),
        holds("choice", "choice IN ('for', 'against', 'abstain')"),
        holds("live", "live = (ended = '')"),
        where("live", "uq_proxyvotes_live", "team", "proxy", unique=True),
        Index(None, "team", "decision"),
    )


class LodgedProxy(Fact):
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
    instruction: Choice | None = column(Words(Choice))
    lodged_by: str
    lodged_at: datetime = column(Instant())
    state: OfferState = column(Words(OfferState), default=OfferState.OFFERED)
    answered_at: datetime | None = column(Instant(), default=None)
    mandate: str | None = None
    """The ID of the mandate that this proxy was derived from, if any."""
    set_aside_by: str | None = None
    """Who said that the motion asks a different question from its agenda item. The proxy is then ended."""
    unconfirmed_from: str | None = None
    """If the member's word may be needed, what stands without it: a `Choice`, `NO_VOTE` or `ASSUMED`."""
    is_binding: bool | None = None
    """The member chose the vote, so no cover overrides it. It is not set on what closed before 0.8.0."""

    order_by = ("number",)

    @property
    def is_withdrawal(self) -> bool:
        """Whether this only records that, on an officer's word, the member withdrew the vote in `unconfirmed_from`."""
        return bool(self.is_binding and self.unconfirmed_from) and self.instruction is None


class Proxies(LodgedProxy, Numbered, table=True):
    __table_args__ = (
        UniqueConstraint("team", "id"),
        owned("decisions", "decision"),
        Index(None, "team", "decision"),
        Index(None, "team", "lodged_by"),
        where("state = 'accepted'", "uq_proxies_accepted", "team", "decision", "grantor", unique=True),
        holds("holder", "grantor <> holder"),
        holds("instruction", "instruction IN ('for', 'against', 'abstain')"),
        holds("state", "state IN ('offered', 'accepted', 'declined', 'ended')"),
        holds("answered", "state IN ('offered', 'ended') OR answered_at IS NOT NULL"),
    )


FREE, NO_VOTE = "free", "none"
"""Besides a `Choice`, what a proxy can be on an agenda item: its holder decides, or it casts no vote."""
ASSUMED = "assumed"
"""No vote stands without the member's word, because their For was not given on the business as it now is."""


class ProxyInstruction(Fact):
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
    at: datetime = column(Instant())
    recorded_by: str | None = None
    """The officer who lodged it for the member."""
    received: str | None = None
    received_on: date | None = None
    """How and when it reached that officer."""
    needs_confirmation: bool = False
    """A result that depends on it waits for the member."""
    titles: Mapping[str, str] | None = column(Document(), default=None)
    """The titles that the item and its parts had when it was lodged, by ID. None before 0.5.0."""

    order_by = ("number",)


class ProxyInstructions(ProxyInstruction, Numbered, table=True):
    __table_args__ = (owned("meetings", "meeting"), UniqueConstraint("team", "id"), Index(None, "team", "meeting"))
