"""Ask what a planning group's or a partnership's own list of members can't say, and build its roles from the answers.

The organisations are those that the secretary named, and the voters those that she ticked. The list's words only preset
who chairs and who leads a cluster. A preset counts once the form has shown it and sent it back.
"""

from __future__ import annotations

import re
from dataclasses import dataclass, replace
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
from bot.services.imports.rosters import NOBODY, PAGE_LENGTH, Doubt, Part
from bot.services.setup.drafts import OWN
from bot.services.setup.rule_changes import open_rules

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Mapping, Sequence

    from bot.rules.editing.edit import Written
    from bot.rules.terms.blanks import Blank
    from bot.rules.terms.parts import Terms
    from bot.rules.terms.seats import Seat
    from bot.services.imports.rosters import OwnRole, Roster
    from storage.facts import Draft

PLANNING_GROUP, PARTNERSHIP = "pcpg", "pmg"
MAX_ROLES = PAGE_LENGTH
"""As many as fit on the form with their questions."""
MAX_NAME, _MAX_TITLE = 100, 120
_CLUSTER, _CLUSTERS = "cluster", "clusters"
"""The IDs of the clusters' own terms, and of the organisation whose vote their Leads share."""
_SAYS_CLUSTER = re.compile(r"\b(?:clusters?|clwstwr|clystyrau)\b")
_SAYS_LEAD = re.compile(r"\b(?:leads?|chair|arweinydd|arweinwyr)\b")
_JOINER = re.compile(r"\s*(?:[/+&]|\b(?:and|a|ac)\b)\s*", re.IGNORECASE)
_LAST_ASIDE = re.compile(r"(.+?)\s*\(([^()]+)\)")
_PARTNERS = ("ccg", "council")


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
        post = posts[row.at] = _Post(row, title or spelling or "Member", "" if is_nobody(spelling) else spelling)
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
            return f"{post.title} ({post.spelling})"[:_MAX_TITLE].strip()
        return post.title[:_MAX_TITLE].strip()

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
