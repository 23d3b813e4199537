"""Render the questions about a list that supplies its own titles and organisations, and the votes that result."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.imports.rosters import NOBODY
from bot.text import body_words, own, stress, strong
from bot.text.naming import count_titles
from bot.views.components import form
from bot.views.components.blocks import Block, paragraph, rich, section

if TYPE_CHECKING:
    from bot.rules.editing.listed_roles import ListedRole
    from bot.rules.terms.parts import Terms
    from bot.services.imports.rosters import Doubt, Roster
    from bot.text import Words

QUESTIONS = (
    *("organisation", "clusters", "lead", "partner-ccg", "partner-council"),
    *("chair", "vice-chair", "first-alternate", "second-alternate"),
)


def render_question(doubt: Doubt, terms: Terms, words: Words) -> list[Block]:
    """Render a question, below the reason why its last answer can't be used."""
    key, entered = f"list-own-{doubt.about}", doubt.answer or doubt.rejected
    if doubt.about == "organisation" and NOBODY in doubt.choices:  # The member has no vote.
        key = "list-own-employer"
    facts = body_words(terms) | {name: own(str(fact), 1000) for name, fact in doubt.finding.facts.items()}
    field = form.question(doubt.field, key, words, optional=doubt.about == "clusters", own=facts)
    no_one = words.say("rules-members-lead.no" if doubt.about == "lead" else "list-own-no-organisation")
    choices = [(choice, no_one if choice == NOBODY else own(text, 75)) for choice, text in doubt.labels.items()]
    reason = [section(stress(words.finding(doubt.finding, None)))] if doubt.rejected else []
    if doubt.about == "clusters":
        return [*reason, form.several(field, choices, entered=entered.split(","))]
    return [*reason, form.chosen(field, choices, entered=entered)]


def render_votes(roster: Roster, terms: Terms, words: Words) -> list[Block]:
    """List each organisation that has a vote, and who casts it."""
    if any(doubt.about == "organisation" for doubt in roster.doubts):
        return []
    voters: dict[str, list[ListedRole]] = {}
    for role in roster.planned.values():
        if role.votes and role.organisations and terms.ballots.unit == "organisation":
            voters.setdefault(role.organisations[0], []).append(role)
    lines = []
    for organisation, roles in voters.items():
        casting = [role for role in roles if role.leads] or roles
        who = words.listing(count_titles([own(role.title, 100) for role in casting], words))
        key = "rule-vote-cast-by" if len(casting) == 1 else "rule-vote-shared-by"
        lines.append(words.say(key, organisation=own(organisation, 100), who=who))
    heading = section(strong(words.say("list-own-organisations", count=len(lines))))
    return [heading, rich(paragraph("\n".join(lines)))] if lines else []


def describe_role(role: ListedRole, words: Words) -> str:
    """Return a role's title and organisations, and say if it has no vote."""
    title = own(", ".join(dict.fromkeys((role.title, *role.organisations))), 250)
    if not role.is_member:
        return words.say("list-own-attending", role=title)
    return title if role.votes else words.say("review-vote.none", role=title)
