"""Fit a draft's roles to its list of members: how many ordinary members there are, and any roles that it adds."""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from itertools import count
from typing import TYPE_CHECKING

from bot.rules.editing.edit import edit_rule, list_questions
from bot.rules.editing.questions import NO, UnfitAnswerError
from bot.rules.facts.findings import Finding
from bot.services.imports.known import find_ordinary_role
from bot.services.imports.rosters import CHAIR_FIELD, NOBODY, VACANCIES_FIELD, Claim, Doubt, Entry, Roster
from bot.services.setup.drafts import COPY, OWN
from bot.services.setup.rule_changes import open_rules
from storage.facts import PlaceKind

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.rules.terms.numbered import RoleGroup
    from bot.rules.terms.parts import Terms
    from bot.services.imports.rosters import Place
    from storage.facts import Draft

TOPIC = "members"
_MAX_VACANCIES = 30
_MAX_TITLE = 100


@dataclass(slots=True, kw_only=True)
class RolePlan:
    """The answers to the form for roles that a list calls for, and the titles of the roles that its people get."""

    values: dict[str, str] = field(default_factory=dict)
    ordinary: str = ""
    titles: dict[Place, str] = field(default_factory=dict)


def can_fit_roles(draft: Draft, terms: Terms) -> bool:
    """Tell whether a list can change the roles: the form can edit them, and one of them is the ordinary members'."""
    if draft.is_interviewed or find_ordinary_role(terms) is None:
        return False
    return {"voters", "voteless", "attendees"} <= read_roles_form(draft, terms).keys()


def plan_roles(roster: Roster, draft: Draft, terms: Terms, said: Mapping[str, str]) -> RolePlan:
    """Work out the roles that a list needs, and add the questions about the list as a whole to the roster."""
    group, form = find_ordinary_role(terms), read_roles_form(draft, terms)
    if group is None:
        return RolePlan()
    plan = RolePlan(ordinary=group.title, titles=_name_new_roles(roster, terms, group))
    known = {attendee.title for attendee in terms.attendees}
    attending = [title for (kind, _), title in plan.titles.items() if kind is PlaceKind.ATTENDEE and title not in known]
    if attending:
        plan.values["attendees"] = "\n".join((*form["attendees"].splitlines(), *attending))
    if voteless := [f"1 x {title}" for place, title in plan.titles.items() if place in roster.voteless]:
        plan.values["voteless"] = "\n".join((*form["voteless"].splitlines(), *voteless))
    if roster.claims:
        _add_chosen(roster, draft, terms, group)
        plan.values |= _plan_voters(roster, draft, terms, plan, said)
    check_plan(roster, draft, terms, plan)
    return plan


def check_plan(roster: Roster, draft: Draft, terms: Terms, plan: RolePlan) -> None:
    """Note on the roster why the form for roles would refuse a plan, if it would."""
    try:
        edit_rule(open_rules(draft, terms), TOPIC, plan.values)
    except UnfitAnswerError as error:
        roster.unfit = error


def move_to_new_roles(roster: Roster, plan: RolePlan, terms: Terms) -> Roster:
    """Return the roster with the IDs of the terms that the plan gave. Ordinary members fill their seats in order."""
    places = {(PlaceKind.SEAT, seat.shown_title): seat.id for seat in terms.seats}
    places |= {(PlaceKind.ATTENDEE, attendee.title): attendee.id for attendee in terms.attendees}
    ordinary = [seat.id for seat in terms.seats if seat.shown_title == plan.ordinary and seat.votes]
    moved, free = Roster(), iter(ordinary)
    for entry in roster.entries:
        kind, name = entry.place
        if entry.place in plan.titles:
            moved.enter(replace(entry, place=(kind, places[kind, plan.titles[entry.place]])))
        elif entry.place not in roster.ordinary:
            moved.enter(entry)
        elif entry.people:
            moved.enter(replace(entry, place=(kind, next(free, name))))
    for seat in free if roster.ordinary else ():
        moved.enter(Entry(row=0, place=(PlaceKind.SEAT, seat)))
    return moved


def read_roles_form(draft: Draft, terms: Terms) -> dict[str, str]:
    return {question.name: question.value for question in list_questions(open_rules(draft, terms), TOPIC)}


def _name_new_roles(roster: Roster, terms: Terms, group: RoleGroup) -> dict[Place, str]:
    """Give each new role a title that no other has. A second observer is "Observer 2"."""
    taken = {seat.shown_title for seat in terms.seats} | {group.title}
    taken |= {place.title for place in terms.attendees if (PlaceKind.ATTENDEE, place.id) in roster.entered}
    attendees, titles = {place.title for place in terms.attendees}, {}
    for place, written in roster.new_roles.items():
        title = " ".join(written.replace(" / ", "/").split())[:_MAX_TITLE].strip()
        title = title[next((at for at, letter in enumerate(title) if letter.isalpha()), 0) :]
        used = taken | attendees if place[0] is PlaceKind.SEAT else taken
        numbered = (f"{title} {number}" for number in count(2))
        titles[place] = next(name for name in numbered if name not in used) if title in used else title
        taken.add(titles[place])
    roster.new_roles |= titles
    return titles


def _add_chosen(roster: Roster, draft: Draft, terms: Terms, group: RoleGroup) -> None:
    """Add the members who were chosen one at a time, unless the list gives their role to someone else."""
    listed = {entry.people[0]: entry for entry in roster.entries if entry.people and entry.place in roster.claims}
    others = (entry for entry in roster.entries if entry.place[0] is not PlaceKind.OFFICE)
    voteless = {person for entry in others for person in entry.people} - listed.keys()
    for seat in (seat for seat in terms.seats if seat.votes and draft.seats.get(seat.id)):
        person, place = str(draft.seats[seat.id]), (PlaceKind.SEAT, seat.id)
        entry, is_ordinary = listed.get(person), seat.id in group.seats
        if person in voteless or (not is_ordinary and place in roster.claims):
            continue
        if entry is not None and (is_ordinary or entry.place not in roster.ordinary):
            roster.entries += [] if is_ordinary else [Entry(row=0, place=place)]
            continue
        if entry is not None:  # The list has them as an ordinary member, and they were chosen for an office.
            roster.entries.remove(entry)
            roster.ordinary.pop(entry.place)
            del roster.claims[entry.place]
        if is_ordinary:
            place = (PlaceKind.SEAT, f"+{seat.id}")
            roster.ordinary[place] = group.title
        since = entry.since if entry else str(draft.since.get(f"seats.{seat.id}") or "")
        roster.enter(Entry(row=0, place=place, people=(person,), since=since))
        roster.claims[place] = Claim(row=0, name=roster.names.get(person, ""))


def _plan_voters(roster: Roster, draft: Draft, terms: Terms, plan: RolePlan, said: Mapping[str, str]) -> dict[str, str]:
    """Return the roles with a vote. Until the vacancies are known, they stay as they are."""
    filled = {place for place, claim in roster.claims.items() if not claim.is_vacant}
    asks_chair = _ask_chair(roster, terms, said)
    single = [seat.id for seat in terms.seats if seat.votes and not seat.kind]
    empty = [seat for seat in single if (PlaceKind.SEAT, seat) not in filled]
    ordinary = len(filled & roster.ordinary.keys())
    if asks_chair and terms.chair in empty and CHAIR_FIELD not in said:
        empty.remove(terms.chair)
        ordinary = max(ordinary - 1, 0)
    lines = read_roles_form(draft, terms)["voters"].splitlines()
    vice = terms.vice_chair if terms.vice_chair in empty else None
    spare = terms.seat(vice).shown_title if vice and (PlaceKind.SEAT, vice) not in roster.claims else ""
    spare = spare if spare in lines and _can_remove(draft, terms, lines, spare) else ""
    least, places = len(empty) - bool(spare), len(terms.voters)
    stated = least + len(roster.ordinary.keys() - filled)

    vacancies: int | None = stated
    if len(filled) + stated != places or spare:
        is_example = draft.source.startswith(COPY) or (draft.source != OWN and TOPIC not in terms.varied)
        usual = max(stated, places - len(filled)) if not is_example else None
        if usual is None and (asks_chair or roster.states_vacancy or len(filled) + stated == places):
            usual = stated
        facts: dict[str, int | str] = {"count": len(filled), "places": places, "spare": spare}
        vacancies = _ask_vacancies(roster, said, least, usual, facts)
    if vacancies is None:
        return {}
    is_removed = bool(spare) and vacancies <= stated
    ordinary += vacancies - len(empty) + is_removed
    before = f"{places - len(single)} x {plan.ordinary}"
    lines = [line for line in lines if not (is_removed and line == spare) and (ordinary or line != before)]
    lines = [f"{ordinary} x {plan.ordinary}" if line == before else line for line in lines]
    lines += [f"1 x {title}" for place, title in plan.titles.items() if place in roster.claims]
    return {"voters": "\n".join(lines)} | ({"vice-chair": NO} if is_removed else {})


def _can_remove(draft: Draft, terms: Terms, lines: list[str], vice_chair: str) -> bool:
    """Tell whether the rules still make sense without the Vice-Chair's role."""
    others = [line for line in lines if line != vice_chair]
    try:
        edit_rule(open_rules(draft, terms), TOPIC, {"voters": "\n".join(others), "vice-chair": NO})
    except UnfitAnswerError:
        return False
    return True


def _ask_chair(roster: Roster, terms: Terms, said: Mapping[str, str]) -> bool:
    """Ask who chairs, unless exactly one row says so or someone was chosen. Return whether it was asked."""
    is_chosen = (PlaceKind.SEAT, terms.chair or "") in roster.claims and CHAIR_FIELD not in said
    if terms.chair is None or len(roster.chair_rows) == 1 or (is_chosen and not roster.chair_rows):
        return False
    claims = sorted(claim for claim in roster.claims.values() if claim.row and not claim.is_vacant)
    labels = {claim.at: claim.name for claim in claims}
    if not labels:
        return False
    finding = Finding(code="list-chair-unclear", met=False, reading="entry")
    answer = said.get(CHAIR_FIELD) if said.get(CHAIR_FIELD) in {*labels, NOBODY} else None
    roster.questions.append(
        Doubt(at="0", about="chair", finding=finding, choices=tuple(labels), labels=labels, answer=answer)
    )
    return True


def _ask_vacancies(
    roster: Roster, said: Mapping[str, str], least: int, usual: int | None, facts: Mapping[str, int | str]
) -> int | None:
    numbers = {*range(least, least + _MAX_VACANCIES + 1), usual or least}
    given = said.get(VACANCIES_FIELD, "")
    answer = max(int(given), least) if given.isdecimal() else usual
    finding = Finding(code="list-vacancies-unclear", met=False, facts=dict(facts), reading="entry")
    choices, entered = tuple(map(str, sorted(numbers))), None if answer is None else str(answer)
    roster.questions.append(Doubt(at="0", about="vacancies", finding=finding, choices=choices, answer=entered))
    return answer
