"""A signatory whom a draft names by address takes part by email, because a contact can't sign."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING, cast

from bot.services.people.by_email import format_invitee
from bot.services.people.places import list_needed_offices
from bot.services.people.seats import signing_office

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from storage.facts import Draft


def list_typed_signatories(draft: Draft, terms: Terms) -> list[str]:
    """Return the signatories who were typed in as people outside Slack, each as `Name <address>`."""
    typed = cast("list[list[str]]", draft.outside.get(signing_office(terms), []))
    return [format_invitee(name, email) for name, email in typed]


def invite_signatories(draft: Draft, terms: Terms) -> Draft:
    """Return the draft with its typed signatories as officers. This is not saved, so they can still be edited."""
    office, typed = signing_office(terms), list_typed_signatories(draft, terms)
    if not typed:
        return draft
    outside = {other: contacts for other, contacts in draft.outside.items() if other != office}
    if office not in list_needed_offices(terms):
        return replace(draft, outside=outside)
    chosen = cast("list[str]", draft.officers.get(office, []))
    return replace(draft, officers={**draft.officers, office: list(dict.fromkeys([*chosen, *typed]))}, outside=outside)
