"""Ask what a planning group's or a partnership's own list of members can't say, and build its roles from the answers.

The list's words only preset answers. A preset counts once the form has shown it and sent it back.
"""

from __future__ import annotations

import re
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from bot.imports.headings import folded
from bot.imports.job_lists import find_office
from bot.imports.people import is_nobody
from bot.imports.role_words import CHAIR, VICE_CHAIR
from bot.rules.editing.edit import replace_roles
from bot.rules.editing.listed_roles import ListedRole, Membership
from bot.rules.editing.members import map_office_entries
from bot.rules.editing.officers import name_line
from bot.rules.editing.questions import UnfitAnswerError
from bot.rules.facts.findings import Finding
from bot.services.imports.rosters import NOBODY, Doubt
from bot.services.setup.drafts import OWN
from bot.services.setup.rule_changes import open_rules

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

    from bot.rules.editing.edit import Written
    from bot.rules.terms.parts import Terms
    from bot.rules.terms.seats import Seat
    from bot.services.imports.rosters import OwnRole, Roster
    from storage.facts import Draft

PLANNING_GROUP, PARTNERSHIP = "pcpg", "pmg"
MAX_ROLES = 80
"""As many as fit on the form with their questions."""
MAX_NAME = 100
_CLUSTER, _CLUSTERS = "cluster", "clusters"
"""The IDs of the clusters' own terms, and of the organisation whose vote their Leads share."""
_SAYS_CLUSTER = re.compile(r"\b(?:clusters?|clwstwr|clystyrau)\b")
_SAYS_LEAD = re.compile(r"\b(?:leads?|chair|arweinydd|arweinwyr)\b")
_SAYS_JOINT = re.compile(r"[/+]|\bjoint\b|\bar y cyd\b", re.IGNORECASE)
_JOINER = re.compile(r"\s*(?:[/+&]|\b(?:and|a|ac)\b)\s*", re.IGNORECASE)
_PARTNER_WORDS = {
    "ccg": re.compile(r"\b(?:nhs|icb|ccg|health|integrated care|iechyd)\b"),
    "council": re.compile(r"\b(?:council|borough|authority|cyngor)\b"),
}


def takes_own_roles(draft: Draft, terms: Terms) -> bool:
    """Tell whether a list supplies the titles and organisations. A committee's own terms file already has them."""
    is_model = draft.source != OWN and not draft.is_interviewed
    return is_model and draft.body is None and terms.id in {PLANNING_GROUP, PARTNERSHIP}


def plan_own_roles(
    roster: Roster, draft: Draft, terms: Terms, said: Mapping[str, str], *, is_preview: bool
) -> tuple[Written, list[str]] | None:
    """Add the questions to the roster. Once they are answered, return the new terms and the ID of each row's role."""
    if len(roster.own_roles) > MAX_ROLES:
        roster.unfit = UnfitAnswerError("voters", "too-many-roles", count=len(roster.own_roles), most=MAX_ROLES)
        roster.own_roles, roster.entries, roster.questions = [], [], []
        return None
    planner = _Planner(roster, terms, said, is_preview, {role.at: role for role in roster.own_roles})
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
class _Planner:
    """Asks each question in turn. People are identified by their rows."""

    roster: Roster
    terms: Terms
    said: Mapping[str, str]
    is_preview: bool
    rows: dict[str, OwnRole]
    spellings: dict[str, str] = field(default_factory=dict)

    def ask(self, offices: Iterable[str]) -> Membership:
        homes = self._read_organisations()
        members = self._ask_several("members", (at for at, row in self.rows.items() if not row.is_attending))
        voters = self._ask_several("votes", (at for at in members if self._presets_vote(at, homes[at])))
        votes_question = len(self.roster.questions) - 1
        if not set(voters) <= set(members):
            self._reject(votes_question, code="list-voter-not-member")
        elif not voters:
            self._reject(votes_question, code="list-no-voters")
        voters = [at for at in voters if at in members]
        titles = {at: row.title for at, row in self.rows.items()}
        renamed: dict[str, str] = {}
        leads_clusters = self._ask_cluster_leads(members, homes, titles, renamed)
        by_organisation: dict[str, list[str]] = {}
        for at in voters if self.terms.ballots.unit == "organisation" else ():
            homes[at] = homes[at] if at in leads_clusters else self._ask_organisation(at, homes[at])
            by_organisation.setdefault("".join(homes[at]), []).append(at)
        is_open = by_organisation.pop("", None) is not None
        if self.terms.id == PARTNERSHIP and not is_open and self.terms.ballots.unit == "organisation":
            if len(by_organisation) >= len(self._list_partners()):
                renamed |= self._ask_partners(list(by_organisation))
            else:
                self._reject(votes_question, code="list-partner-without-vote")
        leads = {self._ask_lead(name, rows, leads_clusters) for name, rows in by_organisation.items()}
        holders = self._ask_offices(offices, members)
        roles = [
            ListedRole(
                title=titles[at],
                organisations=homes[at],
                is_member=at in members,
                votes=at in voters,
                leads=at in leads,
                chair_of=_CLUSTER if at in leads_clusters else None,
                offices=tuple(office for office, holder in holders.items() if holder == at),
            )
            for at in self.rows
        ]
        return Membership(roles=roles, renamed=renamed)

    def _spell(self, name: str) -> str:
        """Return the list's first spelling of an organisation, ignoring only case and punctuation."""
        name = " ".join(name.split())[:MAX_NAME]
        return self.spellings.setdefault(folded(name), name)

    def _find_seat(self, at: str) -> Seat | None:
        """Return the role in the present terms that has exactly this row's title."""
        title = self.rows[at].title.casefold()
        return next((seat for seat in self.terms.seats if seat.shown_title.casefold() == title), None)

    def _read_organisations(self) -> dict[str, tuple[str, ...]]:
        """A list with no organisations at all takes those of any roles whose titles it repeats."""
        written = {folded(row.organisation) for row in self.rows.values()} - {""}
        homes: dict[str, tuple[str, ...]] = {}
        for at, row in self.rows.items():
            names = [] if is_nobody(row.organisation) else [row.organisation]
            parts = _JOINER.split(row.organisation)
            if len(parts) > 1 and written.issuperset(map(folded, parts)):
                names = parts
            elif not written and (seat := self._find_seat(at)):
                names = [str(self.terms.organisations[name]) for name in seat.organisations]
            homes[at] = tuple(dict.fromkeys(map(self._spell, names)))
        return homes

    def _presets_vote(self, at: str, home: tuple[str, ...]) -> bool:
        row = self.rows[at]
        if row.votes is not None:
            return row.votes
        if self.terms.id == PARTNERSHIP and any(other.votes for other in self.rows.values()):
            return False
        if not row.organisation:
            seat = self._find_seat(at)
            return seat is None or bool(seat.votes)
        return _is_one_organisation(home)

    def _ask_cluster_leads(
        self, members: list[str], homes: dict[str, tuple[str, ...]], titles: dict[str, str], renamed: dict[str, str]
    ) -> list[str]:
        """Cluster Leads share one vote, so they are given one organisation whatever their rows say."""
        if self.terms.id != PLANNING_GROUP:
            return []
        texts = {at: (folded(row.title), folded(row.organisation)) for at, row in self.rows.items()}
        likely = (at for at in members if _SAYS_LEAD.search(texts[at][0]) and any(map(_SAYS_CLUSTER.search, texts[at])))
        leads = [at for at in self._ask_several("clusters", likely) if at in members]
        names = {name for at in leads for name in homes[at]}
        others = {name for at in members if at not in leads for name in homes[at]}
        shared = next(iter(names)) if len(names) == 1 else ""
        if not shared or (shared in others and not _SAYS_CLUSTER.search(folded(shared))):
            shared = self._spell(str(self.terms.organisations.get(_CLUSTERS, "Clusters")))
        for at in leads:
            own = self.rows[at].organisation
            if homes[at] != (shared,) and _SAYS_CLUSTER.search(folded(own)) and folded(own) not in texts[at][0]:
                titles[at] = f"{titles[at]} ({own})"
            homes[at], renamed[_CLUSTERS] = (shared,), shared
        return leads

    def _ask_organisation(self, at: str, home: tuple[str, ...]) -> tuple[str, ...]:
        """Ask whose vote someone shares, unless their own row names one organisation."""
        row, preset = self.rows[at], home[0] if _is_one_organisation(home) else ""
        if preset and row.organisation and not row.is_as_above:
            return home
        answer = self.said.get(f"organisation.{at}", preset if self.is_preview else "")
        name = "" if is_nobody(answer) else self._spell(answer)
        self._add("organisation", at, {}, name or None, who=_label(row))
        return (name,) if name else ()

    def _list_partners(self) -> list[str]:
        return [name for name in _PARTNER_WORDS if name in self.terms.organisations]

    def _ask_partners(self, organisations: list[str]) -> dict[str, str]:
        labels = {name_line(name): name for name in organisations}
        partners = self._list_partners()
        presets = {
            partner: [key for key, name in labels.items() if name == self.terms.organisations[partner]]
            or [key for key, name in labels.items() if _PARTNER_WORDS[partner].search(folded(name))]
            for partner in partners
        }
        chosen: dict[str, str] = {}
        for partner in partners:
            claimed = {key for other in partners if other != partner for key in presets[other]}
            likely = presets[partner] or [key for key in labels if key not in claimed]
            answer = self._ask_one(f"partner-{partner}", "0", labels, likely)
            if answer and labels[answer] in chosen.values():
                self._reject(-1, code="list-same-partner")
            elif answer:
                chosen[partner] = labels[answer]
        return chosen

    def _ask_lead(self, organisation: str, rows: list[str], leads_clusters: list[str]) -> str | None:
        if len(rows) == 1:
            return rows[0]
        earlier = [at for at in rows if (seat := self._find_seat(at)) and seat.leads]
        likely = [NOBODY] if set(rows) & set(leads_clusters) else (earlier or rows)[:1]
        labels = {at: _label(self.rows[at]) for at in rows} | {NOBODY: ""}
        return self._ask_one("lead", rows[0], labels, likely, organisation=organisation)

    def _ask_offices(self, offices: Iterable[str], members: list[str]) -> dict[str, str | None]:
        labels = {at: _label(row) for at, row in self.rows.items()}
        holders: dict[str, str | None] = {}
        for office in offices:
            likely = [at for at in self._find_officers(office, members) if at not in holders.values()]
            answer = self._ask_one(office, "0", labels, likely[:1] if office.endswith("alternate") else likely)
            if answer and answer not in members:
                self._reject(-1, code="list-officer-not-member")
            elif answer and answer in holders.values():
                self._reject(-1, code="list-same-officer")
            holders[office] = answer
        return holders

    def _find_officers(self, office: str, members: list[str]) -> list[str]:
        """Return the rows that name an office, or else those with the title of a role that has it now."""
        word = VICE_CHAIR if office == "vice-chair" else CHAIR
        held = {"chair": {self.terms.chair}, "vice-chair": {self.terms.vice_chair}}.get(office, self.terms.may_preside)
        return (
            [at for at in members if word in map(find_office, self.rows[at].remarks)]
            or [at for at in members if find_office(self.rows[at].title) == word]
            or [at for at in members if (seat := self._find_seat(at)) and seat.id in held]
        )

    def _ask_several(self, about: str, likely: Iterable[str]) -> list[str]:
        given = self.said.get(f"{about}.0")
        chosen = list(likely) if given is None else [at for at in self.rows if at in given.split(",")]
        answer = (",".join(chosen) or NOBODY) if self.is_preview or given is not None else None
        self._add(about, "0", {at: _label(row) for at, row in self.rows.items()}, answer)
        return chosen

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

    def _reject(self, position: int, *, code: str) -> None:
        """Ask a question again, with the reason and the answer that can't be used."""
        asked = self.roster.questions[position]
        finding = Finding(code=code, met=False, reading="entry")
        if asked.answer is not None:
            self.roster.questions[position] = replace(asked, finding=finding, answer=None, rejected=asked.answer)


def _is_one_organisation(home: tuple[str, ...]) -> bool:
    return len(home) == 1 and not _SAYS_JOINT.search(home[0])


def _label(row: OwnRole) -> str:
    return ", ".join(dict.fromkeys(filter(None, (row.name, row.title, row.organisation))))
