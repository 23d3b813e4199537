"""Pass a Chair's task to the first person who acts for her and may do it. If no one may, tell the secretary.

The sources of tasks name the holder of the office, and know nothing of absence. Tasks are derived afresh, so one that
began before she went away passes on too, and comes back when she does.
"""

from collections.abc import Callable, Iterable
from dataclasses import replace

from bot.rules.schema.basics import Actor
from bot.services.agenda.schedule import find_regular_kind
from bot.services.checks.permissions import PERMISSIONS
from bot.services.duties.duty import Duty
from bot.services.duties.snapshot import DUTY_DONE, BodyThatDay
from bot.services.matters.interests import list_ruled_out
from bot.services.participants.acting_chair import could_act, list_acting_chairs, list_officers
from bot.services.participants.confidentiality import is_item_hidden
from bot.services.participants.cover import find_away
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.meeting_roles import list_officers_cover, load_meeting, roles_at
from bot.services.petitions.meeting_requests import list_callers

_EITHER = frozenset(
    {
        *("proposal", "meeting-request", "asked-meeting", "activate", "second-person", "check-address", "signatory"),
        *("rule-on-conflict", "rule-on-item", "result-confirmation", "write-up-confirmation", "committed"),
        *("casting-vote", "move-to-vote", "ratification", "same-matter", "chair-cover", "write-up-item"),
    }
)
"""The tasks whose source has already named everyone who may do them."""
_AGREEMENTS = frozenset({"agenda", "stand-down"})
"""The tasks in which each owner answers for their own seat, so that only the Chair's deputy can answer for hers."""
_PERSONAL = frozenset({"accuracy", "approval"})
_FOR_OFFICERS = frozenset({DUTY_DONE, "action", "appoint", "sub-group", "check-members"})
_FOR_ANYONE_ACTING = frozenset({"settle-signature", "vote-again", "agenda-bring", "explain"})
_AT_MEETINGS = {
    "meeting-agenda": "agenda-edit",
    **dict.fromkeys(("meeting-begin", "meeting-held", "meeting-outcome"), "beginning"),
    "meeting-run": "item",
    "meeting-minutes": "minutes-sending",
    "correct-minutes": "minutes-noting",
    **dict.fromkeys(("minutes-approval", "minutes-approval-later"), "minutes-approval"),
    "minutes-release": "minutes-release",
    "minutes-copies": "minutes-copying",
}
"""By a task's act, the permission that it needs at its meeting."""


def pass_on(here: BodyThatDay, duties: Iterable[Duty]) -> list[Duty]:
    """Return the tasks with their owners as they are today."""
    tx = here.tx
    if here.reader and not here.with_overdue and not could_act(tx, here.body, here.reader):
        return list(duties)
    officers, passed = list_officers(tx, here.body), []
    for duty in duties:
        for officer in officers:
            if officer in duty.owners and _is_unable(here, duty, officer):
                duty = _replace_owner(here, duty, officer)  # noqa: PLW2901
        passed.append(duty)
    return passed


def _is_unable(here: BodyThatDay, duty: Duty, officer: str) -> bool:
    """Return whether an officer is away or ruled out. Someone who is chairing a meeting now is at work for it."""
    if officer in find_away(here.tx, here.body.id):
        meeting = load_meeting(here.tx, duty.meeting, lock=False) if duty.meeting else None
        return meeting is None or meeting.sitting.closed_at is not None or meeting.presider != officer
    decision = here.tx.decision(duty.decision) if duty.act in _FOR_ANYONE_ACTING else None
    return decision is not None and officer in list_ruled_out(here.tx, decision.matter)


def _replace_owner(here: BodyThatDay, duty: Duty, officer: str) -> Duty:
    """She keeps her own powers, so a task that passes on while she is away stays on her Home, without reminders."""
    if (may := _find_check(here, duty, officer)) is None:
        return duty
    tx, away = here.tx, find_away(here.tx, here.body.id)
    decision = tx.decision(duty.decision) if duty.decision else None
    acting = list_acting_chairs(
        tx, here.body, decision, may=lambda who: may(who) and not is_item_hidden(tx, duty.confidential_item, who)
    )
    others = [owner for owner in duty.owners if owner != officer]
    if away.issuperset((*acting, *filter(may, others))):
        return replace(duty, waits_for=officer) if officer in away else duty
    owners = tuple(dict.fromkeys((*(person for person in acting if person not in away), *others)))
    helpers = (*duty.helpers, officer) if officer in away else duty.helpers
    return replace(duty, owners=owners, helpers=tuple(who for who in dict.fromkeys(helpers) if who not in owners))


def _find_check(here: BodyThatDay, duty: Duty, officer: str) -> Callable[[str], bool] | None:
    """Return the test of who may do a task, or None if it is the officer's own, as a member."""
    tx, body = here.tx, here.body
    if _is_personal(here, duty, officer):
        return None
    if duty.act in _AT_MEETINGS and duty.name not in _AGREEMENTS:
        meeting = load_meeting(tx, duty.subject, lock=False)
        roles = PERMISSIONS[_AT_MEETINGS[duty.act]].roles
        return lambda person: meeting is not None and not roles.isdisjoint(roles_at(tx, meeting, person))
    in_charge = (*list_officers(tx, body), *tx.officers(body.id, SECRETARIAT))
    covers = [cover for _, cover in list_officers_cover(tx, body.id, here.terms)]
    if duty.name in _EITHER:
        able = duty.owners
    elif duty.name in _AGREEMENTS:
        able = tuple(cover.person for cover in covers if cover.given_by == officer)
    elif duty.act == "call-meeting":
        able = list_callers(tx, body, here.terms, find_regular_kind(here.terms) or "")
    elif duty.act in _FOR_ANYONE_ACTING:
        able = (*in_charge, *(cover.person for cover in covers))
    elif duty.act in _FOR_OFFICERS:
        able = in_charge
    else:
        return None
    return able.__contains__


def _is_personal(here: BodyThatDay, duty: Duty, officer: str) -> bool:
    """Return whether a task that any officer could mark as done was given to her by name, or to every member."""
    if duty.act == "action":
        return any((action.id, action.owner) == (duty.subject, officer) for action in here.tx.actions_open(duty.body))
    form = here.form(duty.key.partition(":")[0]) if duty.act == DUTY_DONE else None
    return duty.name in _PERSONAL or (form is not None and form.owner in (Actor.MEMBER, Actor.VOTING_MEMBER))
