"""A duty that somebody owes now or soon, and how it is kept once a digest has told of it."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import UTC, date, datetime
from typing import TYPE_CHECKING, TypedDict

from bot.rules.days.ladder import Ladder, RungKind
from bot.rules.schema.duty_slots import OWN
from bot.rules.terms.titles import titled
from storage.facts.digests import ToldLine

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.rules.terms.parts import Terms
    from bot.services.common.to_rule import ToRule

OF_THE_TERMS = frozenset(
    {
        *(OWN, "alternate", "vacancy", "missed-meetings", "member-absent", "member-taken-up"),
        *("answer-mandate", "answer-mandate-proxy"),
    }
)
"""Duties whose title the terms gave; that of any other is in somebody's own words."""

_OWNERS, _DECLARER, _PENCE = "owners", "declarer", "pence"
"""Stored with a digest line's words, so that its row can still be shown once the task is gone."""

COVER_BEGINS, COVER_ENDS, TO_RATIFY = "cover-begins", "cover-ends", "to-ratify"
"""Also stored with a task's words: the period of a request for cover, and how many decisions await a meeting."""

NO_DAY = datetime.max.replace(tzinfo=UTC)
"""When something is due for which nobody named a day: it is never late, and nobody is reminded of it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Duty:
    """A duty that somebody owes now or soon; one that is done is not there any more."""

    key: str
    """Which duty it is, for good: "papers:MEETING", "vote:DECISION:SEAT", "terms-review:2027-03-01". One in a body."""
    name: str
    """There are words for each, `duty-<name>`; `own`: a duty that only the terms know, by its `title`."""
    body: str
    subject: str
    """The id of what its button is about: a meeting, decision, conflict, offer or action; "": the body itself."""
    title: str
    """What people call that subject; "": there is nothing to call."""
    due: datetime
    """The instant (UTC) by which it is due; a whole day ends with its local midnight."""
    on: date
    """The body's own day on which it is due."""
    clause: str
    owners: tuple[str, ...]
    """The people who owe it still; where nobody is left who could, the chair, or else the secretariat."""
    act: str
    """What settles it; there are buttons for each. `duty-done`: only a person can say that it is done."""
    ladder: Ladder
    since: datetime | None = None
    """From when on it can be done, and stands on one's own page whenever it is due; None: there only when due soon."""
    helpers: tuple[str, ...] = ()
    """Who may do it besides those who owe it: it stands on their own pages too, and nobody reminds them."""
    decision: str = ""
    """The decision that it is about; "": none."""
    ref: str = ""
    """Of the decision."""
    text: str = ""
    """What is to be decided."""
    amount_pence: int | None = None
    to_rule: ToRule | None = None
    """The conflict that is to be ruled on, where that is on a decision."""
    meeting: str = ""
    """The meeting that it is about; "": none."""
    held_at: datetime | None = None
    """When that meeting is held."""
    zone: str = ""
    """The body's time zone."""
    words: Mapping[str, str] = field(default_factory=dict)
    """The body's own words, as in its terms."""
    asks: str = ""
    """What the body above is to do with it, where it is owed to that body; "": it is owed to others."""
    confidential_item: str = ""
    """The ID of the confidential agenda item that gave rise to this action, if one did."""

    @property
    def sort(self) -> tuple[str, ...]:
        """What those have in common that only their days tell apart: the monthly reports of a body."""
        return (self.body, self.name, self.title, self.decision, self.meeting)

    @property
    def shared_title(self) -> str:
        """The title, unless it differs for each person who has this task."""
        return "" if self.name == "alternate" else self.title

    @property
    def group(self) -> tuple[object, ...]:
        """What several people's tasks have in common if they are shown, and chased, as one."""
        ruling = self.key if self.name.startswith("rule-on") else ""
        return (self.body, self.name, self.shared_title, self.ref, self.held_at, self.due, ruling)

    @property
    def declarer(self) -> str:
        """The person whose interest is to be ruled on, or "" if there is none."""
        return self.to_rule.conflict.declared_by if self.to_rule else self.words.get(_DECLARER, "")

    @property
    def has_day(self) -> bool:
        """Whether anything says by when it is to be done."""
        return self.due < NO_DAY

    def can_be_done(self, now: datetime) -> bool:
        """Whether somebody waits for it already."""
        return self.since is not None and self.since <= now

    def concerns(self, person: str) -> bool:
        """Whether somebody owes it, or may do it as well."""
        return person in self.owners or person in self.helpers

    # Names from earlier releases.
    @property
    def declared_by(self) -> str:
        return self.to_rule.name if self.to_rule else ""

    @property
    def seat(self) -> str:
        return self.to_rule.seat if self.to_rule else ""


class DutyFields(TypedDict, total=False):
    """The fields of `Duty` that a source of duties can set by keyword. See `BodyThatDay.owed`."""

    key: str
    name: str
    body: str
    subject: str
    title: str
    due: datetime
    clause: str
    ladder: Ladder
    since: datetime | None
    helpers: tuple[str, ...]
    decision: str
    ref: str
    text: str
    amount_pence: int | None
    to_rule: ToRule | None
    meeting: str
    held_at: datetime | None
    zone: str
    words: Mapping[str, str]
    asks: str
    confidential_item: str


def line_of(owed: Duty, *, team: str, person: str, day: date, kind: RungKind, late: bool) -> ToldLine:
    """What is kept of a duty that goes into somebody's digest of a day."""
    return ToldLine(
        team=team,
        person=person,
        day=day,
        body=owed.body,
        duty=owed.key,
        kind=kind,
        name=owed.name,
        title=owed.title,
        ref=owed.ref,
        clause=owed.clause,
        due=owed.due,
        due_on=owed.on,
        held_at=owed.held_at,
        zone=owed.zone,
        words={
            **owed.words,
            _OWNERS: " ".join(owed.owners),
            _DECLARER: owed.declarer,
            _PENCE: str(owed.amount_pence or ""),
        },
        late=late,
    )


def once_owed(line: ToldLine, terms: Terms) -> Duty:
    """Rebuild a task as a digest listed it. Nothing can be done about it any more."""
    owners = line.words.get(_OWNERS, line.person if line.kind is RungKind.OWNER else "")
    return Duty(
        key=line.duty,
        name=line.name,
        body=line.body,
        subject="",
        title=titled(terms, line.title) if line.name in OF_THE_TERMS else line.title,
        due=line.due,
        on=line.due_on,
        clause=line.clause,
        owners=tuple(owners.split()),
        amount_pence=int(line.words.get(_PENCE) or 0) or None,
        act="",
        ladder=Ladder(),
        ref=line.ref,
        held_at=line.held_at,
        zone=line.zone,
        words=line.words,
    )
