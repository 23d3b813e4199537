"""Load the data for a body's public site: its decisions, approved minutes and members."""

from collections.abc import Mapping
from dataclasses import dataclass

from bot.rules.facts.findings import Refusal
from bot.services.bodies.publishing import check_may_publish
from bot.services.checks.visibility import Readers
from bot.services.interests.publication import BodyRequest, PublicInterest, find_publication, list_declarations
from bot.services.registers.registers import DecisionLine, decision_lines
from bot.services.registers.scope import Asked, names_told
from bot.services.shared_writes.refusals import refuse_unknown
from storage.facts import Act, DecisionState, Meeting
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class SiteQuery:
    """A request for a body's public site. `body` is the body's key."""

    act: Act
    body: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Site:
    """A body's public site: its closed decisions, newest first, and the meetings with released minutes."""

    asked: Asked
    decisions: tuple[DecisionLine, ...]
    meetings: tuple[Meeting, ...]
    holders: Mapping[str, str | None]
    names: Mapping[str, str]


@dataclass(frozen=True, slots=True, kw_only=True)
class SitePreview:
    site: Site
    pending: tuple[PublicInterest, ...]
    """The interests that are not on the site yet, and will be once their members have had notice."""


def site(tx: Transaction, query: SiteQuery) -> Site | None:
    """Load the data for a body's public site, or None if there is no such body.

    This does not check whether the body has turned publishing on.
    """
    body = tx.body_by_key(query.body)
    if body is None:
        return None
    asked = Asked(body=body, terms=tx.terms(body.terms), now=tx.now(), readers=Readers.PUBLIC)
    holders = tx.holders(body.id)
    return Site(
        asked=asked,
        decisions=tuple(line for line in decision_lines(tx, asked) if line.decision.state is DecisionState.CLOSED),
        meetings=tuple(row for row in reversed(tx.meetings(body.id)) if _is_released(tx, row.id)),
        holders=holders,
        names=names_told(tx, asked, holders.values()),
    )


def preview_site(tx: Transaction, query: BodyRequest) -> SitePreview | Refusal:
    """Return what the site would show, to someone who may turn publishing on."""
    body = tx.body(query.body)
    preview = None if body is None else site(tx, SiteQuery(act=query.act, body=body.key))
    if body is None or preview is None:
        return refuse_unknown("no-such-body")
    if finding := check_may_publish(tx, body, query.act.person):
        return Refusal(finding=finding)
    interests = (
        PublicInterest(declaration=declaration, publication=find_publication(tx, declaration.id))
        for declaration in list_declarations(tx, body)
    )
    pending = tuple(
        entry for entry in interests if not (entry.publication.is_withheld or entry.publication.is_public(tx.now()))
    )
    return SitePreview(site=preview, pending=pending)


def _is_released(tx: Transaction, meeting: str) -> bool:
    sitting = tx.sitting(meeting)
    return sitting is not None and sitting.released_at is not None
