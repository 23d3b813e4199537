"""The last step of setting a body up: everything on one page, what is wanting, what is surprising in the terms."""

from __future__ import annotations

import re
from datetime import date
from typing import TYPE_CHECKING, Any

from bot.rules.lint.remarks import Grade
from bot.services.setup.blanks import told_blanks
from bot.services.setup.people import ALL, told_days
from bot.text import Words, body_words, own, person, stress
from bot.text.naming import facts_in_words
from bot.views.bodies.renewal import change_lines
from bot.views.bodies.setup import CHANGING, STEPS, office_title
from bot.views.bodies.setup import told_days as days_in_words
from bot.views.components import form, pages
from bot.views.components.blocks import Block, actions, bullets, button, context, divider, paragraph, rich

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from bot.rules.lint.remarks import Remark
    from bot.rules.terms.parts import Terms
    from bot.services.read_models.drafts import DraftBrief

MAX_REMARKS = 5
_DAY = re.compile(r"\d{4}-\d{2}-\d{2}")
LOOKING = "looking"
"""Marks the review of a draft whose terms are still being looked through: its button looks again and sends nothing."""
AS_THEY_ARE = frozenset({"blank", "question", "found", "words", "count", "base", "rule"})
"""Facts of a remark that stand in the terms, or are numbers; other names are called by their titles."""


def review(brief: DraftBrief, looked: Sequence[Remark] | None, words: Words, *, public: bool = False) -> Block:
    """First whether it can be sent and to whom, or what is wanting; then everything of the draft.

    `looked`: what a look through its terms has found; None while that goes on. `public`: anybody can join its channel.
    """
    remarks = looked or ()
    steps = CHANGING if brief.draft.body is not None else STEPS
    errors = [one for one in remarks if one.grade is Grade.ERROR]
    wrong = [words.finding(one, brief.terms) for one in brief.wanting.values()]
    wrong += [_remark(one, brief.terms, words, mend=True) for one in errors]
    blocks = [context(words.say("setup-step", number=len(steps), of=len(steps)))]
    blocks.append(rich(paragraph(_next(brief, words, ready=not wrong, looked=looked is not None)), bullets(wrong)))
    back = [_back(brief, steps, words)]
    blocks += [*back, divider()] if wrong else []
    about = [*_body(brief, words), *([words.say("review-public")] if public else [])]
    blocks += _section("review-body", about, words)
    warnings = [_remark(one, brief.terms, words) for one in remarks if one.grade is Grade.WARNING]
    blocks += _section("review-warnings", warnings[:MAX_REMARKS], words)
    blocks += _section("review-changes", change_lines(brief.changes, words), words)
    blocks += _section("review-blanks", _blanks(brief, words), words)
    if brief.draft.body is None:
        blocks += _section("review-seats", _seats(brief, words), words)
        blocks += _section("review-officers", _officers(brief, words), words)
        blocks += _section("review-days", _days(brief, words), words)
    blocks += [] if wrong else [divider(), *back]
    if looked is None:
        blocks[0]["block_id"] = LOOKING
    sends = "review" if looked is not None else "look"
    return form.modal(
        "setup.review",
        words.say("title-setup-review"),
        blocks,
        submit=words.say(f"submit-setup-{sends}") if brief.asked and not wrong else "",
        close=words.say("close-setup"),
        about=brief.draft.id,
        rest=words.say("cut-list"),
    )


def is_looking(view: Mapping[str, Any]) -> bool:
    """Whether the open review was drawn before all was known of the terms."""
    return any(block.get("block_id") == LOOKING for block in view.get("blocks") or ())


def submitted(asked: Sequence[str], words: Words) -> Block:
    """What was recorded, and who is asked now."""
    return pages.page(words, "receipt", [words.say("setup-submitted", who=words.listing(person(one) for one in asked))])


def _next(brief: DraftBrief, words: Words, *, ready: bool, looked: bool) -> str:
    if not ready:
        return words.say("review-not-ready")
    if not brief.asked:
        return words.say("review-not-yours", **body_words(brief.terms))
    if not looked:
        return words.say("review-looking")
    return words.say("review-ready", who=words.listing((person(one) for one in brief.asked), of_choices=True))


def _back(brief: DraftBrief, steps: Sequence[str], words: Words) -> Block:
    made = [button(f"setup.to.{step}", words.say(f"button-setup-{step}"), brief.draft.id) for step in steps[:-1]]
    return actions("back", *made, button("setup.drop", words.say("button-setup-drop"), brief.draft.id))


def _section(key: str, lines: Sequence[str], words: Words) -> list[Block]:
    return [rich(paragraph(words.say(key), bold=True), bullets(lines))] if lines else []


def _body(brief: DraftBrief, words: Words) -> list[str]:
    draft = brief.draft
    named = words.say("review-named", name=own(draft.name, 100), key=draft.key)
    said = [named] if draft.name else []
    if brief.terms is not None:
        said.append(words.say("review-terms", title=own(brief.terms.title, 100)))
    if above := _above(brief):
        said.append(words.say("parent-now", name=own(above, 100)))
    said += channel_lines(draft.channel_name, words, shared=draft.shared, language=draft.language)
    if draft.holds_from:
        day = words.iso_date(f"{draft.holds_from}T12:00:00+00:00", "UTC")
        said += [words.say("review-holds", day=day), words.say("review-agreed", agreed=own(draft.agreed, 300))]
    return said


def _above(brief: DraftBrief) -> str:
    """The name of the body above, where one is named."""
    named = brief.draft.above
    here = next((one.name for one in brief.parents if one.id == named.get("parent")), "")
    return here or str(named.get("name") or "")


def channel_lines(name: str, words: Words, *, shared: bool, language: str = "") -> list[str]:
    """Which channel, what is written in it, and whether others read along."""
    said = [words.say("review-channel", name=own(name, 80))] if name else []
    said += [words.say("review-language", languages=words.say(f"channel-language-{language}"))] if language else []
    return [*said, words.say("review-shared")] if shared else said


def _blanks(brief: DraftBrief, words: Words) -> list[str]:
    told = told_blanks(brief.terms) if brief.terms is not None else []
    return [blank_line(str(question), str(value), words, meant=meant) for question, value, meant in told if value]


def blank_line(question: str, value: str, words: Words, *, meant: object = None) -> str:
    """A blank's question with what fills it; a day in words. `meant`: the number that the clause's words come to."""
    if meant is not None:
        facts = {"question": own(question, 300), "value": stress(value), "meant": str(meant)}
        return words.say("review-own-number", **facts)
    value = "; ".join(value.split("\n"))
    said = words.day(date.fromisoformat(value)) if _DAY.fullmatch(value) else own(value, 200)
    return words.say("review-blank", question=own(question, 300), value=stress(said))


def _seats(brief: DraftBrief, words: Words) -> list[str]:
    if brief.terms is None:
        return []
    seats = [(one.title, brief.draft.seats.get(one.id)) for one in brief.terms.seats]
    held = [words.say("colon", label=own(title, 100), said=person(str(who))) for title, who in seats if who]
    vacant = [own(title, 100) for title, who in seats if not who]
    return [*held, *([words.say("review-vacant", seats=words.listing(vacant))] if vacant else [])]


def _days(brief: DraftBrief, words: Words) -> list[str]:
    given = told_days(brief.draft, brief.terms) if brief.terms else []
    return days_in_words(given, brief.draft.since.get(ALL), words) if given or brief.terms else []


def _officers(brief: DraftBrief, words: Words) -> list[str]:
    said = []
    for office in brief.offices:
        here, outside = brief.draft.officers.get(office), brief.draft.outside.get(office)
        names = [person(str(one)) for one in here] if isinstance(here, list | tuple) else []
        names += [own(f"{name} ({email})", 150) for name, email in outside] if isinstance(outside, list) else []
        if names:
            said.append(words.say("officer-line", office=office_title(office, words), who=words.listing(names)))
    return said


def _remark(one: Remark, terms: Terms | None, words: Words, *, mend: bool = False) -> str:
    """What is wrong or surprising, with its clause; how to `mend` it is for whoever wrote the terms."""
    facts = facts_in_words(one.facts, terms, words)
    facts |= {name: fact for name, fact in one.facts.items() if name in AS_THEY_ARE}
    key = f"lint-{one.kind}"
    cited = words.cited(one.clause) if any(letter.isdigit() for letter in one.clause) else ""
    what = words.say(key, **facts).removesuffix(".")
    how = f" {words.say(f'{key}.mend', **facts)}" if mend else ""
    return own(f"{what}{cited}.{how}", 900)
