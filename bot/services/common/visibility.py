"""Who may see what in a body. Check the `VISIBILITY` table before a page, message or file shows anything."""

from __future__ import annotations

from enum import StrEnum
from typing import TYPE_CHECKING

from bot.rules.terms.titles import Title
from bot.services.common.roles import Role

if TYPE_CHECKING:
    from collections.abc import Mapping


class Shown(StrEnum):
    """The kinds of information. Each value is its description in the generated documentation."""

    DECISION = "a decision: its text, its result, and the votes where the terms show them"
    MEETING = "a meeting: when and where"
    AGENDA = "its agenda, and who is there"
    ITEM = "one agenda item, with its papers and the decisions put under it"
    CONFIDENTIAL = "what is confidential: its title and words, papers, decisions and minutes"
    PEOPLE = "who sits where, and who acts for whom"
    MINUTES = "draft and approved minutes, corrections, actions"
    INTERESTS = "declared interests and conflicts, in their own words"
    NOTES = "the notes of minutes before the draft is sent"
    ADDRESSES = "e-mail addresses of people outside the workspace"
    BUDGETS = "budgets, what was decided on and what is left"
    DUTIES = "what everybody owes"
    ATTENDANCE = "how often each member came; their own line everybody sees"
    EVIDENCE = "the evidence of its whole record, for an auditor"
    VIEWS = "what an absent member wants to be said, until it is minuted"


class Readers(StrEnum):
    """The audience of a document. Anything they may not read is left out when the document is built."""

    MEMBERS = "members"
    OUTSIDE = "outside"
    """Parent bodies, and the people who receive copies under the terms."""
    PUBLIC = "public"


BODY_ROLES = (Role.HOLDER, Role.ALTERNATE, Role.ATTENDEE, Role.SECRETARIAT, Role.SIGNATORY, Role.OFFICER)
_IN_CHARGE = (Role.PRESIDING, Role.CHAIR, Role.VICE_CHAIR, Role.SECRETARIAT)

VISIBILITY: Mapping[Shown, frozenset[Role]] = {
    Shown.DECISION: frozenset({*BODY_ROLES, Role.INVOLVED, Role.IN_CHANNEL}),
    Shown.MEETING: frozenset({*BODY_ROLES, Role.INVITED, Role.IN_CHANNEL}),
    Shown.AGENDA: frozenset({*BODY_ROLES, Role.IN_CHANNEL}),
    Shown.ITEM: frozenset({*BODY_ROLES, Role.INVITED, Role.IN_CHANNEL}),
    Shown.CONFIDENTIAL: frozenset({Role.HOLDER, Role.ALTERNATE, Role.SECRETARIAT, Role.SIGNATORY, Role.INVOLVED}),
    Shown.PEOPLE: frozenset({*BODY_ROLES, Role.IN_CHANNEL}),
    Shown.MINUTES: frozenset(BODY_ROLES),
    Shown.INTERESTS: frozenset({Role.HOLDER, Role.ALTERNATE, Role.ATTENDEE, Role.SECRETARIAT, Role.SIGNATORY}),
    Shown.NOTES: frozenset(_IN_CHARGE),
    Shown.ADDRESSES: frozenset(_IN_CHARGE),
    Shown.BUDGETS: frozenset(BODY_ROLES),
    Shown.DUTIES: frozenset(_IN_CHARGE),
    Shown.ATTENDANCE: frozenset({Role.CHAIR, Role.VICE_CHAIR, Role.SECRETARIAT}),
    Shown.EVIDENCE: frozenset({Role.CHAIR, Role.VICE_CHAIR, Role.SECRETARIAT}),
    Shown.VIEWS: frozenset({Role.PRESIDING}),
}
"""The roles that may see each kind of information.

Anyone in the body's channel sees what is posted there. Everything else is limited to people who belong to the body, or
to some of them. An invited guest sees only the item they were invited for.

Two things are decided elsewhere. A person's vote is visible only to them before the close, and as the terms say
afterwards. Confidential material is also hidden from anyone whom a ruling excludes from it.
"""

WITHHELD = Title("A confidential matter", {"cy": "Mater cyfrinachol"})
"""The title shown in place of a confidential one."""


def can_see(shown: Shown, roles: frozenset[Role]) -> bool:
    return not roles.isdisjoint(VISIBILITY[shown])
