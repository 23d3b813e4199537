"""Generate the manual's permission, visibility and message tables. Run `python -m tests.authority`."""

from pathlib import Path
from textwrap import fill

from bot.services.checks.permissions import PERMISSIONS, Role
from bot.services.checks.visibility import VISIBILITY
from storage.message_kinds import TABLE as TOLD
from storage.message_traits import Weight
from tests.support.permission_words import ACTS, ROLES, STAGES

DOCS = Path(__file__).parents[1] / "docs"
PAGE, MESSAGES = DOCS / "reference/permissions.md", DOCS / "reference/messages.md"

SEEN = ("Information", "Who can see it")
COMMITTEE = frozenset({Role.HOLDER, Role.ALTERNATE, Role.ATTENDEE, Role.SECRETARIAT, Role.SIGNATORY})


def table() -> str:
    """List every act under its stage, grouped by who may perform it. An act with no wording is shown by its key."""
    groups: dict[str, dict[str, list[str]]] = {heading: {} for _, heading in STAGES}
    for act, row in PERMISSIONS.items():
        heading = next(heading for stage, heading in STAGES if stage is row.when)
        groups[heading].setdefault(_name_roles(row.roles), []).append(ACTS.get(act, f"`{act}`"))
    return "\n".join(
        f"### {heading}\n\n" + "".join(_render_bullet(who, acts) for who, acts in group.items())
        for heading, group in groups.items()
    )


def _render_bullet(who: str, acts: list[str]) -> str:
    return fill(f"- **{who}:** {'; '.join(acts)}.", 140, subsequent_indent="  ", break_on_hyphens=False) + "\n"


def _name_roles(roles: frozenset[Role]) -> str:
    names, rest = (["the committee"], roles - COMMITTEE) if roles >= COMMITTEE else ([], roles)
    text = ", ".join(names + [ROLES[role] for role in Role if role in rest])
    return text[0].upper() + text[1:]


def sight() -> str:
    """Return a table of who can see each kind of information."""
    return _render_table(SEEN, [(shown.value, _name_roles(roles)) for shown, roles in VISIBILITY.items()])


def told() -> str:
    """List every event and who is notified, grouped by whether its message can be delayed or turned off."""
    sections = {weight: f"### {weight.value}\n\n" for weight in Weight}
    for row in TOLD:
        when = f", {row.when}" if row.when else ""
        sections[row.weight] += fill(f"- **{row.what}:** {row.who}{when}.", 140, subsequent_indent="  ") + "\n"
    return "\n".join(sections.values())


def _render_table(headings: tuple[str, ...], rows: list[tuple[str, ...]]) -> str:
    return "".join(f"| {' | '.join(row)} |\n" for row in (headings, ("---",) * len(headings), *rows))


def written(page: str, *tables: str) -> str:
    """Return the page with the named tables regenerated. Raise ValueError if a table's markers are missing."""
    for name in tables:
        begin, end = f"<!-- {name}: written by `python -m tests.authority` -->\n", f"<!-- /{name} -->\n"
        before, _, rest = page.partition(begin)
        _, marker, after = rest.partition(end)
        if not marker:
            raise ValueError(f"the page has no place for the table of {name}")
        page = f"{before}{begin}\n{TABLES[name]()}\n{end}{after}"
    return page


TABLES = {"authority": table, "sight": sight, "told": told}
PAGES = {PAGE: ("authority", "sight"), MESSAGES: ("told",)}

if __name__ == "__main__":
    for page, tables in PAGES.items():
        page.write_text(written(page.read_text("utf-8"), *tables), "utf-8")
