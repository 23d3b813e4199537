"""Preview a pasted list of members, ask what it can't say, and fit the draft's roles and people to it."""

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import count
from typing import Any, cast

from bot.imports.job_lists import CHAIR, VICE_CHAIR, find_office
from bot.imports.people import is_nobody
from bot.imports.tables import folded
from bot.rules.editing.edit import Written, edit_rule, list_questions, replace_roles
from bot.rules.editing.members import ListedRole, Membership, map_office_entries
from bot.rules.editing.questions import NO, UnfitAnswerError
from bot.rules.editing.roles import name_line
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.terms.parts import Blank, Seat, Terms
from bot.rules.terms.reading import read_terms
from bot.rules.terms.titles import RoleGroup, group_roles
from bot.services.bodies.holders import today
from bot.services.checks.fields import FieldErrors, clean_text
from bot.services.imports.member_lists import read_roster
from bot.services.imports.name_matching import find_ordinary_role
from bot.services.imports.rosters import (
    CHAIR_FIELD,
    NAMES_NOBODY,
    NOBODY,
    PAGE_LENGTH,
    ROLES_UNFIT,
    VACANCIES_FIELD,
    Claim,
    Doubt,
    Entry,
    ListAnswers,
    OwnRole,
    Part,
    Place,
    Roster,
)
from bot.services.participants.contacts import parse_invitee, plain_name, read_owners
from bot.services.setup.drafts import COPY, OWN, DraftSaved, draft_of, saved
from bot.services.setup.people import seated, vacate_earlier
from bot.services.setup.rule_changes import ChangeRule, change_rule, open_rules
from storage.facts import Act, Draft, PlaceKind
from storage.transaction import Transaction

TOPIC = "members"
_MAX_VACANCIES = 30
_MAX_TITLE = 100

PLANNING_GROUP, PARTNERSHIP = "pcpg", "pmg"
MAX_ROLES = PAGE_LENGTH
"""As many as fit on the form with their questions."""
MAX_NAME, _MAX_OWN_TITLE = 100, 120
_CLUSTER, _CLUSTERS = "cluster", "clusters"
"""The IDs of the clusters' own terms, and of the organisation whose vote their Leads share."""
_SAYS_CLUSTER = re.compile(r"\b(?:clusters?|clwstwr|clystyrau)\b")
_SAYS_LEAD = re.compile(r"\b(?:leads?|chair|arweinydd|arweinwyr)\b")
_JOINER = re.compile(r"\s*(?:[/+&]|\b(?:and|a|ac)\b)\s*", re.IGNORECASE)
_LAST_ASIDE = re.compile(r"(.+?)\s*\(([^()]+)\)")
_PARTNERS = ("ccg", "council")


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


# Ask what a planning group's or a partnership's own list of members can't say, and build its roles from the answers.
# The organisations are those that the secretary named, and the voters those that she ticked. The list's words only
# preset who chairs and who leads a cluster. A preset counts once the form has shown it and sent it back.


def takes_own_roles(draft: Draft, terms: Terms) -> bool:
    """Tell whether a list supplies the titles and organisations. A committee's own terms file already has them."""
    is_model = draft.source != OWN and not draft.is_interviewed
    return is_model and draft.body is None and terms.id in {PLANNING_GROUP, PARTNERSHIP}


def list_role_blanks(draft: Draft, terms: Terms) -> list[Blank]:
    """Return the details about a model's roles, which a list of members makes unnecessary."""
    kinds = {"seat", "organisation", "names"} if takes_own_roles(draft, terms) else set()
    return [blank for blank in terms.blanks if blank.kind in kinds]


def plan_own_roles(
    roster: Roster, draft: Draft, terms: Terms, said: Mapping[str, str], *, is_preview: bool
) -> tuple[Written, list[str]] | None:
    """Add the questions to the roster. Once they are answered, return the new terms and the ID of each row's role."""
    if len(roster.own_roles) > MAX_ROLES:
        roster.unfit = UnfitAnswerError("voters", "too-many-roles", count=len(roster.own_roles), most=MAX_ROLES)
        roster.own_roles, roster.entries, roster.questions = [], [], []
        return None
    named = {folded(name): name for name in roster.organisations or ()}
    planner = _Planner(roster, terms, said, is_preview, named, _read_posts(roster.own_roles, named))
    membership = planner.ask(map_office_entries(dict(draft.terms)))
    roster.planned = dict(zip(planner.rows, membership.roles, strict=True))
    listed = {person for entry in roster.entries for person in entry.people}
    chosen = dict.fromkeys(map(str, (*draft.seats.values(), *draft.attendees.values())))
    roster.unlisted = [person for person in chosen if person not in listed]
    if roster.doubts:
        return None
    try:
        return replace_roles(open_rules(draft, terms), membership)
    except UnfitAnswerError as error:
        roster.unfit = error
        return None


@dataclass(slots=True)
class _Post:
    """A row's title, and its words for an organisation. `homes` has those of the named organisations that it means."""

    row: OwnRole
    title: str
    spelling: str
    homes: tuple[str, ...] = ()

    @property
    def label(self) -> str:
        return ", ".join(dict.fromkeys(filter(None, (self.row.name, self.title, self.spelling))))


def _read_posts(rows: Sequence[OwnRole], named: Mapping[str, str]) -> dict[str, _Post]:
    """Divide each row's words. Rows without a named organisation are divided as most of the others are."""
    at_start = sum(folded(row.texts[0]) in named for row in rows if row.texts[1:])
    at_end = sum(folded(row.texts[-1]) in named for row in rows if row.texts[1:])
    posts = {}
    for row in rows:
        title, spelling = _split_words(row, named, is_organisation_first=at_start > at_end)
        title = row.title or title or spelling or "Member"
        post = posts[row.at] = _Post(row, title, "" if is_nobody(spelling) else spelling)
        joined = [named.get(folded(name), "") for name in _JOINER.split(spelling)]
        if folded(spelling) in named:
            post.homes = (named[folded(spelling)],)
        elif all(joined) and row.part is not Part.VOTES:
            post.homes = tuple(dict.fromkeys(joined))
    return posts


def _split_words(row: OwnRole, named: Mapping[str, str], *, is_organisation_first: bool) -> tuple[str, str]:
    """Return a row's title and its words for an organisation."""
    texts = list(row.texts)
    if row.organisation is not None:
        return ", ".join(texts), row.organisation
    if texts and (aside := _LAST_ASIDE.fullmatch(texts[-1])) and folded(aside[2]) in named:
        texts[-1:] = aside.groups()
    for length in range(len(texts), 0, -1):
        for start in range(len(texts) - length + 1):
            spelling = ", ".join(texts[start : start + length])
            if folded(spelling) in named:
                return ", ".join(texts[:start] + texts[start + length :]), spelling
    within = [(text, name) for text in texts for key, name in named.items() if f" {key} " in f" {folded(text)} "]
    if len(within) == 1:  # The other words beside it may be anything, such as the person's initials.
        texts.remove(within[0][0])
        return ", ".join(texts), within[0][1]
    spelling = texts.pop(0 if is_organisation_first else -1) if texts[1:] else ""
    return ", ".join(texts), spelling


@dataclass(slots=True)
class _Planner:
    """Asks each question in turn. People are identified by their rows."""

    roster: Roster
    terms: Terms
    said: Mapping[str, str]
    is_preview: bool
    named: Mapping[str, str]
    """The organisations, by their names without case or punctuation."""
    rows: dict[str, _Post]

    def ask(self, offices: Iterable[str]) -> Membership:
        members = {at: post for at, post in self.rows.items() if post.row.part is not Part.ATTENDS}
        is_settled = self._ask_organisations(members)
        voters: dict[str, list[str]] = {}
        for at, post in members.items():
            if post.row.part is Part.VOTES and post.homes:
                voters.setdefault(post.homes[0], []).append(at)
        renamed = self._ask_partners(voters if is_settled else self.named.values())
        leads_clusters = self._ask_cluster_leads(members, renamed)
        # Who can cast an organisation's vote is known only once everyone has an organisation.
        asks_leads = is_settled and self.terms.ballots.unit == "organisation"
        leads = {self._ask_lead(name, rows) for name, rows in voters.items()} if asks_leads else set()
        holders = self._ask_offices(offices, members)
        roles = [
            ListedRole(
                title=self._write_title(post, leads_cluster=at in leads_clusters),
                organisations=post.homes,
                is_member=at in members,
                votes=post.row.part is Part.VOTES,
                leads=at in leads,
                chair_of=_CLUSTER if at in leads_clusters else None,
                offices=tuple(office for office, holder in holders.items() if holder == at),
            )
            for at, post in self.rows.items()
        ]
        return Membership(roles=roles, renamed=renamed)

    def _write_title(self, post: _Post, *, leads_cluster: bool) -> str:
        """Keep in the title an employer that is none of the organisations, or the name of a Lead's own cluster."""
        is_lost = (leads_cluster or not post.homes) and folded(post.spelling) not in self.named
        if is_lost and folded(post.spelling) not in folded(post.title):
            return f"{post.title} ({post.spelling})"[:_MAX_OWN_TITLE].strip()
        return post.title[:_MAX_OWN_TITLE].strip()

    def _find_seat(self, post: _Post) -> Seat | None:
        """Return the role in the present terms that has exactly this row's title."""
        return next((seat for seat in self.terms.seats if seat.shown_title.casefold() == post.title.casefold()), None)

    def _ask_organisations(self, members: Mapping[str, _Post]) -> bool:
        """Ask once about each other spelling, and about each member without one. Return whether all are answered."""
        spellings: dict[str, list[_Post]] = {}
        for at, post in members.items():
            if not post.homes:
                spellings.setdefault(folded(post.spelling) or f"#{at}", []).append(post)
        is_settled = True
        for posts in spellings.values():
            labels = {name_line(name): name for name in self.named.values()}
            if all(post.row.part is not Part.VOTES for post in posts):
                labels[NOBODY] = ""
            who = "; ".join(post.label for post in posts)
            answer = self._ask_one("organisation", posts[0].row.at, labels, [], who=who)
            is_settled &= answer is not None
            for post in posts:
                post.homes = (labels[answer],) if answer and answer != NOBODY else ()
        return is_settled

    def _ask_partners(self, with_votes: Collection[str]) -> dict[str, str]:
        labels = {name_line(name): name for name in self.named.values()}
        chosen: dict[str, str] = {}
        for partner in _PARTNERS if self.terms.id == PARTNERSHIP else ():
            if partner not in self.terms.organisations:
                continue
            earlier = [key for key, name in labels.items() if name == self.terms.organisations[partner]]
            answer = self._ask_one(f"partner-{partner}", "0", labels, earlier)
            if answer and labels[answer] in chosen.values():
                self._reject(code="list-same-partner")
            elif answer and labels[answer] not in with_votes:
                self._reject(code="list-partner-without-vote")
            elif answer:
                chosen[partner] = labels[answer]
        return chosen

    def _ask_cluster_leads(self, members: Mapping[str, _Post], renamed: dict[str, str]) -> list[str]:
        """Cluster Leads share one vote, so they must have one organisation."""
        if self.terms.id != PLANNING_GROUP:
            return []
        given = self.said.get("clusters.0")
        leads = [
            at for at, post in members.items() if (_leads_cluster(post) if given is None else at in given.split(","))
        ]
        answer = (",".join(leads) or NOBODY) if self.is_preview or given is not None else None
        self._add("clusters", "0", {at: post.label for at, post in members.items()}, answer)
        homes = {name for at in leads for name in members[at].homes}
        others = {name for at, post in members.items() if at not in leads for name in post.homes}
        if len(homes) > 1:
            self._reject(code="list-clusters-apart")
        elif homes - others:
            renamed[_CLUSTERS] = homes.pop()
        return leads

    def _ask_lead(self, organisation: str, rows: list[str]) -> str | None:
        if len(rows) == 1:
            return rows[0]
        labels = {at: self.rows[at].label for at in rows} | {NOBODY: ""}
        return self._ask_one("lead", rows[0], labels, [], organisation=organisation)

    def _ask_offices(self, offices: Iterable[str], members: Mapping[str, _Post]) -> dict[str, str | None]:
        labels = {at: post.label for at, post in members.items()}
        holders: dict[str, str | None] = {}
        for office in offices:
            likely = [at for at in self._find_officers(office, members) if at not in holders.values()]
            answer = self._ask_one(office, "0", labels, likely[:1] if office.endswith("alternate") else likely)
            if answer and answer in holders.values():
                self._reject(code="list-same-officer")
            holders[office] = answer
        return holders

    def _find_officers(self, office: str, members: Mapping[str, _Post]) -> list[str]:
        """Return the rows that name an office, or else those with the title of a role that has it now."""
        if self.terms.id == PLANNING_GROUP:  # There, a "Chair" without a vote may well chair another body.
            members = {at: post for at, post in members.items() if post.row.part is Part.VOTES}
        word = VICE_CHAIR if office == "vice-chair" else CHAIR
        held = {"chair": {self.terms.chair}, "vice-chair": {self.terms.vice_chair}}.get(office, self.terms.may_preside)
        return (
            [at for at, post in members.items() if word in map(find_office, post.row.remarks)]
            or [at for at, post in members.items() if find_office(post.title) == word]
            or [at for at, post in members.items() if (seat := self._find_seat(post)) and seat.id in held]
        )

    def _ask_one(self, about: str, at: str, labels: Mapping[str, str], likely: list[str], **facts: str) -> str | None:
        answer = self.said.get(f"{about}.{at}")
        if answer not in labels:
            answer = likely[0] if self.is_preview and len(likely) == 1 else None
        self._add(about, at, labels, answer, **facts)
        return answer

    def _add(self, about: str, at: str, labels: Mapping[str, str], answer: str | None, **facts: str) -> None:
        finding = Finding(code="list-unanswered", met=False, facts=dict(facts), reading="entry")
        self.roster.questions.append(
            Doubt(at=at, about=about, finding=finding, choices=tuple(labels), labels=labels, answer=answer)
        )

    def _reject(self, *, code: str) -> None:
        """Ask the last question again, with the reason and the answer that can't be used."""
        asked = self.roster.questions[-1]
        finding = Finding(code=code, met=False, reading="entry")
        if asked.answer is not None:
            self.roster.questions[-1] = replace(asked, finding=finding, answer=None, rejected=asked.answer)


def _leads_cluster(post: _Post) -> bool:
    return bool(_SAYS_LEAD.search(folded(post.title)) and _SAYS_CLUSTER.search(folded(post.label)))


def list_shareable(draft: Draft, terms: Terms) -> frozenset[Place]:
    """Return the roles that could have another person. The rules give the others a job that is one person's."""
    if draft.is_interviewed or not {"voters", "voteless", "attendees"} <= read_roles_form(draft, terms).keys():
        return frozenset()
    single = {seat.id for seat in terms.seats if seat.office or seat.leads or seat.chair_of}
    single |= {*terms.meetings.agenda.with_seats, *(duty.owner for duty in terms.duties)}
    seats = ((PlaceKind.SEAT, seat.id) for seat in terms.seats if seat.id not in single)
    return frozenset((*seats, *((PlaceKind.ATTENDEE, place.id) for place in terms.attendees)))


def plan_shared_roles(roster: Roster, draft: Draft, terms: Terms) -> RolePlan:
    """Answer the form for roles as the secretary would: `2 x Nurse` for members, and `Finance 2` for an attendee."""
    form = read_roles_form(draft, terms)
    plan = RolePlan(titles=_name_attendees(roster, terms))
    known = {attendee.title for attendee in terms.attendees}
    added = [title for title in plan.titles.values() if title not in known]
    plan.values["attendees"] = "\n".join((*form["attendees"].splitlines(), *added))
    for name, votes in (("voters", True), ("voteless", False)):
        groups = [group.seats for group in group_roles(terms) if bool(terms.seat(group.seats[0]).votes) is votes]
        lines = []
        for seats, line in zip(groups, form[name].splitlines(), strict=True):
            number = len(_list_places(roster, seats))
            lines.append(f"{number} x {line.removeprefix(f'{len(seats)} x ')}" if number > 1 else line)
        plan.values[name] = "\n".join(lines)
    check_plan(roster, draft, terms, plan)
    return plan


def move_to_shared_roles(roster: Roster, plan: RolePlan, before: Terms, after: Terms) -> Roster:
    """Return the roster with the IDs of the terms that the plan gave."""
    attendees = {attendee.title: attendee.id for attendee in after.attendees}
    ids = {place: attendees[title] for place, title in plan.titles.items()}
    for old, new in zip(group_roles(before), group_roles(after), strict=True):
        ids.update(zip(_list_places(roster, old.seats), new.seats, strict=True))
    moved = Roster()
    for entry in roster.entries:
        kind, ident = entry.place
        moved.enter(replace(entry, place=(kind, ids.get(entry.place, ident))))
    return moved


def _list_places(roster: Roster, seats: tuple[str, ...]) -> list[Place]:
    """Return a role's seats, followed by those that the list adds to it."""
    places = [(PlaceKind.SEAT, seat) for seat in seats]
    return places + [added for added, place in roster.shared.items() if place in places]


def _name_attendees(roster: Roster, terms: Terms) -> dict[Place, str]:
    known = {(PlaceKind.ATTENDEE, attendee.id): " ".join(attendee.title.split()) for attendee in terms.attendees}
    taken = {title for place, title in known.items() if place in roster.entered}
    titles: dict[Place, str] = {}
    for added, place in roster.shared.items():
        if place in known:
            numbered = (f"{known[place]} {number}" for number in count(2))
            titles[added] = next(title for title in numbered if title not in {*taken, *titles.values()})
    return titles


@dataclass(frozen=True, slots=True, kw_only=True)
class ListQuery:
    """A query for a draft's pasted list. `said` holds the answers to its questions so far, by field name."""

    act: Act
    draft: str
    said: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class TakeList:
    """Command to apply a draft's pasted list. `said` holds the answers to its questions, by field name."""

    act: Act
    draft: str
    said: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class TickVoters:
    """Command to save one page of answers about who has a vote. People are given by `Listed.key`.

    Anyone who was `shown` and not chosen is left out. `organisations` has one name on each line, if it was asked for.
    """

    act: Act
    draft: str
    shown: Sequence[str]
    voters: Sequence[str] = ()
    members: Sequence[str] = ()
    attendees: Sequence[str] = ()
    organisations: str | None = None


def tick_voters(tx: Transaction, command: TickVoters) -> DraftSaved | FieldErrors | Refusal:
    """Save the answers in the draft. No one has a role until the list is confirmed."""
    draft = draft_of(tx, command.draft, command.act.person)
    if isinstance(draft, Refusal):
        return draft
    chosen = {Part.VOTES: command.voters, Part.MEMBER: command.members, Part.ATTENDS: command.attendees}
    parts = dict.fromkeys(command.shown, Part.LEFT_OUT.value)
    for part, keys in chosen.items():
        for key in parts.keys() & set(keys):
            if parts[key] != Part.LEFT_OUT:
                return FieldErrors(errors={part.value: Finding(code="list-two-parts", met=False, reading="entry")})
            parts[key] = part.value
    answers = {**draft.list_answers, "parts": {**_load_answers(draft).parts, **parts}}
    if command.organisations is not None:
        names = (clean_text(line)[:MAX_NAME] for line in command.organisations.splitlines())
        answers["organisations"] = list({folded(name): name for name in names if folded(name)}.values())
        if not answers["organisations"]:
            return FieldErrors(errors={"organisations": Finding(code="list-unanswered", met=False, reading="entry")})
    roster = _read_list(tx, replace(draft, list_answers=answers), {})
    given = {person.part for person in roster.listed}
    needed = set(chosen) if roster.organisations is None else {Part.VOTES}
    if not (roster.unanswered or given & needed or (roster.has_people and roster.organisations is None)):
        return FieldErrors(errors={Part.VOTES.value: Finding(code="list-no-voters", met=False, reading="entry")})
    return saved(tx, draft, list_answers=answers)


def listed(tx: Transaction, query: ListQuery) -> Roster | None:
    """Return the parsed member list of the requester's own draft, or None if there is none."""
    draft = tx.get(Draft, query.draft)
    if draft is None or draft.started_by != query.act.person or not draft.listed:
        return None
    return _read(tx, draft, query.said, is_preview=True)[0]


def take_list(tx: Transaction, command: TakeList) -> DraftSaved | FieldErrors | Refusal:
    """Give everyone in a draft's pasted list their place. Nothing is saved while a question is unanswered."""
    draft = draft_of(tx, command.draft, command.act.person)
    if isinstance(draft, Refusal):
        return draft
    roster, plan = _read(tx, draft, command.said)
    if roster.unanswered:
        return FieldErrors(errors={"roster": Finding(code="list-votes-unclear", met=False, reading="entry")})
    draft = _drop_left_out(draft, roster)
    if roster.doubts:
        return FieldErrors(errors={doubt.field: doubt.finding for doubt in roster.doubts})
    if draft.listed and roster.is_empty:
        return FieldErrors(errors={"roster": NAMES_NOBODY})
    if isinstance(plan, tuple):
        return _take_own_roles(tx, draft, roster, *plan)
    if plan is None and roster.unfit is not None:
        return FieldErrors(errors={"roster": ROLES_UNFIT})
    if plan is not None:
        listed_roster = roster
        fitted = _fit_roles(tx, draft, plan) if roster.unfit is None else None
        if fitted is None:
            return FieldErrors(errors={"roster": ROLES_UNFIT})
        after = read_terms(fitted.terms, fitted.fill)
        if roster.shared:
            roster = move_to_shared_roles(roster, plan, read_terms(draft.terms, draft.fill), after)
        else:
            roster = move_to_new_roles(roster, plan, after)
        draft = _drop_left_out(fitted, listed_roster)
    return _seat_roster(tx, draft, roster)


def _take_own_roles(
    tx: Transaction, draft: Draft, roster: Roster, written: Written, ids: list[str]
) -> DraftSaved | FieldErrors:
    """Replace the draft's roles, and everyone in them, with the list's."""
    kinds = (PlaceKind.SEAT if role.is_member else PlaceKind.ATTENDEE for role in roster.planned.values())
    places = dict(zip((role.place for role in roster.own_roles), zip(kinds, ids, strict=True), strict=True))
    moved = Roster()
    for entry in roster.entries:
        moved.enter(replace(entry, place=places.get(entry.place, entry.place)))
    seats = {seat: person for seat, person in draft.seats.items() if moved.seats.get(seat) == person}
    attendees = {place: person for place, person in draft.attendees.items() if moved.attendees.get(place) == person}
    since = {name: day for name, day in draft.since.items() if _is_still_held(name, seats, attendees)}
    draft = replace(draft, terms=written.data, fill=written.fill, seats=seats, attendees=attendees, since=since)
    return _seat_roster(tx, draft, moved, terms=written.data, fill=written.fill, history={})


def _is_still_held(name: str, seats: Mapping[str, object], attendees: Mapping[str, object]) -> bool:
    kind, _, place = name.partition(".")
    return place in {"seats": seats, "attendees": attendees}.get(kind, {place})


def _seat_roster(tx: Transaction, draft: Draft, roster: Roster, **changes: object) -> DraftSaved | FieldErrors:
    vacant = {kind: {entry.place[1]: "" for entry in roster.entries if entry.place[0] is kind} for kind in PlaceKind}
    terms, places = read_terms(draft.terms, draft.fill), roster.seats | roster.attendees
    outside = {office: [list(contact) for contact in contacts] for office, contacts in roster.outside.items()}
    return seated(
        tx,
        draft,
        {**vacate_earlier(draft.seats, places, terms), **vacant[PlaceKind.SEAT], **roster.seats},
        {**vacate_earlier(draft.attendees, places, terms), **vacant[PlaceKind.ATTENDEE], **roster.attendees},
        since=roster.since,
        officers={**draft.officers, **roster.officers},
        outside={**draft.outside, **outside},
        listed=None,
        **changes,
    )


def _fit_roles(tx: Transaction, draft: Draft, plan: RolePlan) -> Draft | None:
    """Save the roles as the form for them would, and return the draft without the holders of any that have gone."""
    result = change_rule(tx, ChangeRule(act=tx.act, draft=draft.id, topic=TOPIC, values=plan.values))
    fitted = tx.get(Draft, draft.id) if isinstance(result, DraftSaved) else None
    if fitted is None:
        return None
    seats = read_terms(fitted.terms, fitted.fill).seat_ids
    return replace(fitted, seats={seat: person for seat, person in fitted.seats.items() if seat in seats})


def _drop_left_out(draft: Draft, roster: Roster) -> Draft:
    """Return the draft without the roles that were given earlier to people who are now left out."""
    left_out, kept = set[object](), set[object]()
    for person in roster.listed:
        (left_out if person.part is Part.LEFT_OUT else kept).update(person.people or [plain_name(person.name)])

    def is_left_out(holder: object) -> bool:
        invitee = parse_invitee(str(holder))
        identity = plain_name(invitee[0]) if invitee else holder
        return identity in left_out and identity not in kept

    seats = {seat: holder for seat, holder in draft.seats.items() if not is_left_out(holder)}
    attendees = {place: holder for place, holder in draft.attendees.items() if not is_left_out(holder)}
    since = {name: day for name, day in draft.since.items() if _is_still_held(name, seats, attendees)}
    return replace(draft, seats=seats, attendees=attendees, since=since)


def _load_answers(draft: Draft) -> ListAnswers:
    return ListAnswers(**cast("Mapping[str, Any]", draft.list_answers))


def _read_list(tx: Transaction, draft: Draft, said: Mapping[str, str], *, is_preview: bool = False) -> Roster:
    terms = read_terms(draft.terms, draft.fill)
    is_own = takes_own_roles(draft, terms)
    can_fit = not is_own and can_fit_roles(draft, terms)
    answers = _load_answers(draft)
    if is_own and not answers.organisations:  # Any earlier answers were given for another model.
        answers = replace(answers, parts={})
    return read_roster(
        draft.listed or "",
        terms,
        tx.everybody(),
        said,
        today(tx.now(), terms),
        owners=read_owners(tx),
        can_add_roles=can_fit,
        shareable=() if can_fit or is_own else list_shareable(draft, terms),
        answers=answers,
        is_preview=is_preview,
        has_own_titles=is_own,
    )


def _read(
    tx: Transaction, draft: Draft, said: Mapping[str, str], *, is_preview: bool = False
) -> tuple[Roster, RolePlan | tuple[Written, list[str]] | None]:
    roster = _read_list(tx, draft, said, is_preview=is_preview)
    if roster.unanswered or not roster.was_read:
        return roster, None
    draft, terms = _drop_left_out(draft, roster), read_terms(draft.terms, draft.fill)
    if roster.own_roles:
        return roster, plan_own_roles(roster, draft, terms, said, is_preview=is_preview)
    if roster.shared:
        return roster, plan_shared_roles(roster, draft, terms)
    can_fit = roster.organisations is None and can_fit_roles(draft, terms)
    return roster, plan_roles(roster, draft, terms, said) if can_fit else None
