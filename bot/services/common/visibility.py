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

    DECISION = "A decision's text and result"
    MEETING = "A meeting's time and place"
    AGENDA = "The agenda and who is present"
    ITEM = "One agenda item, with its papers and decisions"
    CONFIDENTIAL = "Confidential titles, text, papers, decisions and minutes"
    PEOPLE = "Members and their deputies"
    MINUTES = "Minutes, corrections and actions"
    INTERESTS = "The wording of declared interests"
    NOTES = "Notes for the minutes, before the draft is sent"
    ADDRESSES = "Email addresses of people outside Slack"
    BUDGETS = "Budgets and balances"
    DUTIES = "Other people's tasks"
    ATTENDANCE = "Other members' attendance records"
    EVIDENCE = "Audit evidence"
    VIEWS = "An absent member's views, until they are minuted"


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
    Shown.CONFIDENTIAL: frozenset({Role.HOLDER, Role.ALTERNATE, Role.SECRETARIAT, Role.INVOLVED}),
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
afterwards. Confidential material is also hidden from anyone whom a ruling excludes from it, and from a deputy who does
not cover it. A signatory reads what they are asked to sign.
"""

WITHHELD = Title("A confidential matter", {"cy": "Mater cyfrinachol"})
"""The title shown in place of a confidential one."""


def can_see(shown: Shown, roles: frozenset[Role]) -> bool:
    return not roles.isdisjoint(VISIBILITY[shown])
