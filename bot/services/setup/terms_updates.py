"""Offer existing bodies a majority of votes, real spending thresholds or updated shipped terms."""

import json
from collections.abc import Mapping
from dataclasses import dataclass, replace
from functools import lru_cache
from typing import Any

from bot.rules.editing.tidying import correct_head_counts
from bot.rules.terms.differences import changes
from bot.rules.terms.parts import Terms
from bot.rules.terms.reading import fitting, following, proposed, read_terms
from bot.services.bodies.terms import notify_left_rules
from bot.services.participants.body_roles import as_written, in_charge
from bot.services.setup.drafts import COSTS, VOTES, add_title_bands, find_replaced_terms
from bot.services.shared_writes.messages import describe_body, notify_about_body
from bot.terms.reading import SHIPPED, read_terms_data
from bot.terms.released_models import RELEASED_MODELS, hash_model
from storage.facts import Act, Body, Draft
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class OfferTerms:
    act: Act
    body: str


@dataclass(frozen=True, slots=True)
class _Correction:
    """A fix for rules that an earlier set-up wrote: the source of its draft, and the types of decision affected."""

    source: str
    titles: list[str]
    changes: list[list[str]]


def offer_terms(tx: Transaction, command: OfferTerms) -> bool:
    """Tell the Chair and secretaries, once, that their terms have an update. Return False if not.

    This changes nothing. Two people must activate the new terms, as with any other change.
    """
    body = tx.body(command.body)
    terms = tx.terms(body.terms) if body is not None else None
    unadopted = [] if body is None else list_unadopted_changes(tx, body)
    if body is not None and terms is not None and (last := tx.versions(body.id)[-1]).terms == body.terms:
        notify_left_rules(tx, body, terms, last.version)
    if body is None or terms is None or not unadopted:
        return False
    correction = _find_correction(tx, body)
    digest = correction.source if correction else _load_shipped(terms.id)[1]
    data = {
        **describe_body(body, terms),
        "body_id": body.id,
        "terms": terms.title,
        "source": terms.id,
        "changes": unadopted,
    }
    if correction is not None:
        data |= {"source": correction.source, "titles": correction.titles}
    for person in sorted(frozenset().union(*in_charge(tx, body.id, terms))):
        notify_about_body(tx, "terms-offer", body, person, f"{body.id}:{digest}", data=data)
    return True


def list_unadopted_changes(tx: Transaction, body: Body) -> list[list[str]]:
    """Return what a correction, or else the current shipped terms, would change for a committee that lacks them."""
    terms = tx.terms(body.terms)
    if (correction := _find_correction(tx, body)) is not None:
        return correction.changes
    if not all(map(_is_earlier_model, (terms, find_replaced_terms(tx, body)))):
        return []
    newer, _ = _load_shipped(terms.id)
    return told_changes(replace(terms, counts_first=()), renewed(terms, newer))


def _is_earlier_model(terms: Terms) -> bool:
    """Return whether terms are an earlier release's model, unedited. An update would undo a committee's own edits."""
    digest = hash_model(as_written(terms)[0])
    return terms.id in SHIPPED and digest in RELEASED_MODELS and digest != _load_shipped(terms.id)[1]


def _find_correction(tx: Transaction, body: Body) -> _Correction | None:
    """Return the correction to offer. A majority that can miscount comes first, unless a fix is already approved."""
    latest = find_replaced_terms(tx, body)
    if (data := correct_head_counts(*as_written(latest))) is not None:
        counted = renewed(latest, data)
        titles = [str(kind.title) for name, kind in counted.classes.items() if kind != latest.classes[name]]
        return _Correction(VOTES, titles, told_changes(latest, counted))
    if (banded := _find_banded(tx, body)) is None:
        return None
    return _Correction(COSTS, [str(band.title) for band in banded.bands], told_changes(tx.terms(body.terms), banded))


def _find_banded(tx: Transaction, body: Body) -> Terms | None:
    """Return a committee's terms with bands for the thresholds in its titles, unless it has adopted some already."""
    data, fill = as_written(tx.terms(body.terms))
    banded = add_title_bands(data)
    if banded is None or any(tx.terms(version.terms).bands for version in tx.versions(body.id)):
        return None
    return read_terms(banded, fill)


def find_outdated_clauses(tx: Transaction, query: OfferTerms) -> tuple[str, ...] | None:
    """Return the clauses that the current shipped terms would change, or None if the committee is up to date."""
    body = tx.body(query.body)
    unadopted = [] if body is None else list_unadopted_changes(tx, body)
    return tuple(sorted({clause for _, clause, *_ in unadopted if clause})) if unadopted else None


def renewed(terms: Terms, newer: Mapping[str, Any]) -> Terms:
    """Return the newer terms, with their blanks filled from the body's current answers."""
    data, fill = as_written(terms)
    reusable = fitting(newer, fill)
    return read_terms(newer, following(proposed(data, fill), proposed(newer, reusable), reusable))


def told_changes(before: Terms, after: Terms) -> list[list[str]]:
    """Return [kind, clause, what] for each difference. Rewording the shipped explanations changes no rule."""
    is_shipped = after.id in SHIPPED and as_written(after)[0] == _load_shipped(after.id)[0]
    return [list(map(str, change)) for change in changes(before, after, ignore_wording=is_shipped)]


def changes_of(tx: Transaction, draft: Draft, terms: Terms | None) -> list[list[str]]:
    """Return the differences between a draft's terms and those that it replaces. A new body has none."""
    body = tx.body(draft.body) if draft.body is not None else None
    return [] if body is None or terms is None else told_changes(find_replaced_terms(tx, body, draft.holds_from), terms)


@lru_cache(maxsize=len(SHIPPED))
def _load_shipped(name: str) -> tuple[Mapping[str, Any], str]:
    """Return the current data of the named shipped terms, and a short hash of that data."""
    data = json.loads(json.dumps(read_terms_data(name)))
    return data, hash_model(data)
