"""The page "Your rules": a row for each topic, with the button that changes it."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from bot.rules.editing.business import list_business
from bot.rules.editing.classes import OWN_LIMIT
from bot.rules.editing.edit import list_unset
from bot.services.setup.blanks import list_details
from bot.services.setup.checks import AGREED_LIMIT
from bot.services.setup.drafts import NOTHING
from bot.text import body_words, own, strong
from bot.views.bodies.model_gaps import describe_model_gaps
from bot.views.bodies.rule_topics import describe_topics, name_topic
from bot.views.bodies.setup import number_step
from bot.views.components import form
from bot.views.components.blocks import Block, actions, button, context, divider, menu, section

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence

    from bot.rules.terms.parts import Terms
    from bot.services.read_models.drafts import DraftBrief
    from bot.text import Words

PAGE = "setup.rules"
_MAX_LINES, _MAX_LINE, _MAX_TYPE = 9, 300, 900


def render_page(brief: DraftBrief, terms: Terms, words: Words) -> Block:
    """Render a draft's rules. For a running committee the page also asks when the change applies."""
    draft, is_change = brief.draft, brief.draft.body is not None
    intro = "rules-intro-change" if is_change else "rules-intro-unset" if list_unset(draft.terms) else "rules-intro"
    blocks = [*([] if is_change else [number_step("rules", words)]), section(words.say(intro))]
    if brief.changes_on and not brief.superseded_on:
        blocks.append(section(words.say("rules-intro-coming", day=words.due(date.fromisoformat(brief.changes_on)))))
    blocks += _render_rows(brief, terms, words)
    blocks += _render_openness(terms, words)
    if gaps := describe_model_gaps(terms, words):
        blocks.append(section(strong(words.say("model-gaps")), gaps))
    if is_change:
        blocks += [
            divider(),
            form.day(
                form.question("holds_from", "setup-holds_from", words), entered=draft.holds_from or brief.first_day
            ),
            form.typed(
                form.question("agreed", "setup-agreed", words), entered=draft.agreed, lines=True, most=AGREED_LIMIT
            ),
        ]
    document = words.say("button-rules-replace-document" if brief.documents else "button-rules-document")
    start = button("setup.to.terms", words.say("button-rules-source" if is_change else "button-setup-back"), draft.id)
    discard = button("setup.drop", words.say("button-setup-drop"), draft.id)
    blocks.append(actions("back", start, button("rules.document", document, draft.id), menu(discard)))
    return form.modal(
        PAGE,
        words.say("title-rules"),
        blocks,
        submit=words.say("submit-setup"),
        close=words.say("close-setup"),
        about=draft.id,
    )


def _render_rows(brief: DraftBrief, terms: Terms, words: Words) -> Iterator[Block]:
    draft, topics = brief.draft, describe_topics(terms, words, gives_shares=True)
    changed, unset = _list_changed(brief, terms, words), list_unset(draft.terms)

    def render_row(topic: str, lines: Sequence[str], label: str = "button-setup-change", subject: str = "") -> Block:
        name = name_topic(topic, terms, words)
        heading = words.say("rules-changed", topic=strong(name)) if topic in changed else strong(name)
        action, value = ("setup.to.blanks", draft.id) if topic == "details" else ("rules.change", f"{draft.id}:{topic}")
        accessible = words.say("colon", label=words.say(label), said=name)
        limit = len(lines) if topic == "members" else _MAX_LINES  # A mistyped organisation would come last.
        shown = [own(line[:1].upper() + line[1:], _MAX_LINE) for line in lines[:limit]]
        shown += [words.say("change-more", count=len(lines) - limit)] if len(lines) > limit else []
        return section(heading, *shown, accessory=button(action, words.say(label), value + subject, accessible))

    for topic, lines in topics.items():
        if topic in unset:
            yield render_row(topic, [words.say("rules-unset")], "button-rules-set")
        elif topic in ("confirmed", "business"):
            yield render_row(topic, [words.say(f"rules-{topic}-ask", **body_words(terms))], "button-rules-add")
            ids = {
                "confirmed": [row.id for row in terms.unchecked],
                "business": [row.id for row in list_business(terms)],
            }
            for rule, line in zip(ids[topic], lines, strict=True):
                change = button("rules.change", words.say("button-setup-change"), f"{draft.id}:{topic}:{rule}", line)
                yield section(own(line, _MAX_LINE if topic == "confirmed" else _MAX_TYPE), accessory=change)
        elif topic == "left" and lines:
            yield render_row(topic, [words.say("rules-left-count", count=len(lines))], "button-left-sort")
        elif lines:
            yield render_row(topic, lines)
    if list_details(draft, terms):
        yield render_row("details", [words.say("rules-details-line")])
    if draft.body is None and not list_unset(draft.terms):
        yield context(words.say("review-full-strength"))


def _render_openness(terms: Terms, words: Words) -> Iterator[Block]:
    """No form offers a secret ballot, so a committee that needs one must be told that its votes are open."""
    secret = [(kind.shown or terms.ballots.shown) == "never" for kind in terms.classes.values()]
    if not all(secret):
        yield section(words.say("rules-votes-open.some" if any(secret) else "rules-votes-open"))


def _list_changed(brief: DraftBrief, terms: Terms, words: Words) -> set[str]:
    """A new committee's rules are compared with their model, and a running one's with those that they replace."""
    if brief.replaced is None:
        limited = ["spending" for rule in terms.unchecked if rule.id == OWN_LIMIT]
        return set() if brief.draft.source == NOTHING else {*terms.varied, *limited}
    old, new = (describe_topics(version, words, gives_shares=True) for version in (brief.replaced, terms))
    has_new_roles = (brief.replaced.seats, brief.replaced.attendees) != (terms.seats, terms.attendees)
    return {topic for topic in new if old[topic] != new[topic] or (topic == "members" and has_new_roles)}
