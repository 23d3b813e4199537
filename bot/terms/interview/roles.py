"""Parse a committee's roles from a typed list, and find the Chair and Vice-Chair."""

import re
import unicodedata
from collections import Counter
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, replace
from functools import cached_property

from bot.terms.interview.phrases import parse_number

MAX_MEMBERS, MAX_NAME_LENGTH = 200, 100
NO_VICE_CHAIR = "no-vice-chair"

_NO_VOTE = r"no vot(?:e|ing rights)|non[- ]?voting|without (?:a )?vote|observers?|in attendance|(?:dim p|heb b)leidlais"
_ATTENDEE = re.compile(rf"\([^()]*\b(?:{_NO_VOTE})\b[^()]*\)|[-–:] (?:{_NO_VOTE})\.?\s*$", re.IGNORECASE)
_NON_VOTING_MEMBER = re.compile(r"\((?:non[- ]?voting members?|aelod heb bleidlais)\)", re.IGNORECASE)
_VOTING = re.compile(r"\(voting\)", re.IGNORECASE)
_COUNTS = (
    re.compile(r"(?P<title>.*?) [x×*] ?(?P<count>[0-9]{1,3})(?P<rest>(?: \(.*\))?)", re.IGNORECASE),
    re.compile(r"(?P<title>.+) \((?P<count>[0-9]{1,3})\)(?P<rest>)"),
    re.compile(r"(?P<count>[0-9]{1,3}) ?[x×] (?P<title>.+)(?P<rest>)", re.IGNORECASE),
    re.compile(
        r"(?P<count>[0-9]{1,2}|[a-z]+) (?P<title>(?:[^ ]+ )*?[a-z-]+[^s ]s)(?P<rest>(?: (?:of|from|\().*)?)",
        re.IGNORECASE,
    ),
)
"""The ways to give a number of identical roles: “Governor x2”, “2 x Governor” and “Two governors”."""
_RESERVED_IDS = frozenset(
    {"member", "members", "voting-member", "secretariat", "parent", "parent-chair", "signatory", NO_VICE_CHAIR}
)
"""IDs that have a special meaning, so a role cannot use them."""

_CHAIR = r"(?:chair(?:man|woman|person)?|convene?o?r|cadeirydd)"
_TITLES = {
    "chair_role": rf"(?:(?:the|an?|independent|lay|committee) )*{_CHAIR}",
    "vice_chair_role": rf"(?:(?:the|an?) )?(?:(?:vice|deputy)[- ]{_CHAIR}|is-gadeirydd)",
}
_OFFICES = {
    field: re.compile(rf"^{title}(?:$| ?[(:–]| - )|(?:\(|[,:–] ?| - ){title}\)?$|\({title}\)", re.IGNORECASE)
    for field, title in _TITLES.items()
}
"""The office must be the whole title or be set apart from it, because "Chair of Audit" chairs something else."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Role:
    """One person's place on the committee. `group` is the title that identical roles share, without its number."""

    id: str
    title: str
    group: str
    votes: bool
    is_member: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class TypedRole:
    """One line of the typed list, which stands for `count` identical roles."""

    title: str
    count: int
    votes: bool
    is_member: bool


@dataclass(frozen=True, kw_only=True)
class Committee:
    """The roles, and those of them that chair."""

    roles: tuple[Role, ...]
    chair: Role | None = None
    vice_chair: Role | None = None

    @cached_property
    def members(self) -> tuple[Role, ...]:
        return tuple(role for role in self.roles if role.is_member)

    @cached_property
    def voting(self) -> tuple[Role, ...]:
        return tuple(role for role in self.roles if role.votes)

    @cached_property
    def groups(self) -> Mapping[str, tuple[Role, ...]]:
        """The roles that share each title, under the ID of the first."""
        by_title: dict[str, list[Role]] = {}
        for role in self.roles:
            by_title.setdefault(role.group, []).append(role)
        return {roles[0].id: tuple(roles) for roles in by_title.values()}

    @property
    def has_non_voting_members(self) -> bool:
        return len(self.members) > len(self.voting)


def read_committee(answers: Mapping[str, str]) -> Committee:
    """Build the committee from the answers so far. A role that chairs is a member, even if it has no vote."""
    listed = Committee(roles=tuple(parse_roles(answers.get("members", ""))))
    chair_id, vice_chair_id = answers.get("chair_role", ""), answers.get("vice_chair_role", "")
    if vice_chair_id == chair_id:  # "Councillor" for both offices means two different councillors.
        vice_chair_id = next((role.id for role in listed.groups.get(chair_id, ())[1:]), "")
    roles = {
        role.id: replace(role, is_member=True) if role.id in {chair_id, vice_chair_id} else role
        for role in listed.roles
    }
    return Committee(roles=tuple(roles.values()), chair=roles.get(chair_id), vice_chair=roles.get(vice_chair_id))


def parse_roles(text: str) -> Iterator[Role]:
    """Parse roles, one per line or separated by commas: “Councillor x7”, “Clerk (no vote)”. Number any duplicates.

    At most one more than `MAX_MEMBERS` is returned, which is enough to refuse the list.
    """
    posts: list[tuple[str, bool, bool]] = []
    for part in re.split(r"\n" if "\n" in text.strip() else r",", text):
        if (typed := parse_role(part)).title:
            posts += [(typed.title, typed.votes, typed.is_member)] * typed.count
        if len(posts) > MAX_MEMBERS:
            break
    totals = Counter(title for title, _, _ in posts)
    seen: Counter[str] = Counter()
    taken: set[str] = set()
    for group, votes, is_member in posts[: MAX_MEMBERS + 1]:
        seen[group] += 1
        title = f"{group} {seen[group]}" if totals[group] > 1 else group
        taken.add(role_id := make_id(title, taken))
        yield Role(id=role_id, title=title, group=group, votes=votes, is_member=is_member)


def parse_role(text: str) -> TypedRole:
    """Separate one role's title from its number and from any note that it has no vote."""
    title, is_voteless_member = _NON_VOTING_MEMBER.subn(" ", text[: 10 * MAX_NAME_LENGTH])
    title, is_attendee = _ATTENDEE.subn(" ", title)
    title, count = _split_count(" ".join(_VOTING.sub(" ", title).split()).lstrip("•-– "))
    return TypedRole(title=title, count=count, votes=not (is_attendee or is_voteless_member), is_member=not is_attendee)


def _split_count(text: str) -> tuple[str, int]:
    for pattern in _COUNTS:
        if (match := pattern.fullmatch(text)) and (count := parse_number(match["count"])) is not None:
            return match["title"] + match["rest"], count
    return text, 1


def make_id(title: str, taken: Collection[str] = ()) -> str:
    """Return a lower-case ID for a title that is neither reserved nor in `taken`."""
    plain = unicodedata.normalize("NFKD", title).encode("ascii", "ignore").decode().lower()
    name = re.sub(r"[^a-z0-9]+", "-", re.sub(r"['’]", "", plain)).strip("-")[:50].strip("-") or "seat"
    name = f"{name}-1" if name in _RESERVED_IDS else name
    free, number = name, 1
    while free in taken:
        number += 1
        free = f"{name}-{number}"
    return free


def find_offices(committee: Committee) -> dict[str, str]:
    """Return a role's ID for each office that exactly one role is named after."""
    holders = {
        field: [role.id for role in committee.roles if pattern.search(role.group)]
        for field, pattern in _OFFICES.items()
    }
    return {field: ids[0] for field, ids in holders.items() if len(ids) == 1}
