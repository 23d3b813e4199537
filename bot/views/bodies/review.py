"""The last step of setting up a committee: check the rules and people, and send them for approval."""

from __future__ import annotations

from collections import Counter
from datetime import date
from typing import TYPE_CHECKING, Any, cast

from bot.rules.lint.remarks import Grade
from bot.services.people.by_email import list_invitees
from bot.services.setup.drafts import ASKED, NOTHING
from bot.services.setup.people import ALL, posts, told_days
from bot.services.setup.reseating import list_unplaced
from bot.services.setup.signatories import invite_signatories
from bot.text import Words, body_words, own, person, stress, strong, title_of
from bot.text.naming import facts_in_words
from bot.views.bodies.rule_examples import render_examples
from bot.views.bodies.rules import Entry
from bot.views.bodies.setup import told_days as days_in_words
from bot.views.bodies.summary import (
    Summary,
    channel_lines,
    list_gaps,
    list_main_entries,
    list_other_entries,
    render_entries,
)
from bot.views.bodies.two_roles import ask_which_counts
from bot.views.bodies.unable import list_unable
from bot.views.components import form
from bot.views.components.blocks import (
    Block,
    Message,
    actions,
    button,
    context,
    divider,
    header,
    menu,
    message,
    section,
)

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    from bot.rules.lint.remarks import Remark
    from bot.rules.terms.parts import Terms
    from bot.services.read_models.drafts import DraftBrief

MAX_REMARKS = 5
_MAX_NAMED = 25
LOOKING = "looking"
"""The block ID that marks a review whose rules are still being checked. Submitting it only refreshes it."""
AS_THEY_ARE = frozenset({"blank", "question", "found", "words", "count", "base", "rule"})
"""Facts of a linter remark that are shown as written. Other names are replaced by their titles."""


def review(
    brief: DraftBrief, looked: Sequence[Remark] | None, words: Words, *, public: bool = False, can_email: bool = True
) -> Block:
    """Render the last set-up step, which reviews the draft.

    `looked` holds the linter's remarks, or None while it runs. `public` is whether the channel is public.
    `can_email` is whether this installation lets people take part by email.
    """
    summary = _summarise(brief, words, is_public=public)
    remarks = looked or ()
    others_missing = [finding for finding in brief.wanting.values() if finding.code != "blank-open-asked"]
    blanks = len(brief.wanting) - len(others_missing)
    problems = [words.say("review-blanks-missing", count=blanks)] if blanks else []
    problems += [words.why(finding, brief.terms) for finding in others_missing]
    problems += [_describe(remark, brief.terms, words) for remark in remarks if remark.grade is Grade.ERROR]
    warnings = [_describe(remark, brief.terms, words) for remark in remarks if remark.grade is Grade.WARNING]
    blocks = [header(own(brief.draft.name, 100) or words.say("setup-unnamed"))]
    if looked is None:
        blocks[0]["block_id"] = LOOKING
    blocks += render_entries([Entry(words.say("review-not-ready"), problems)])
    blocks += [_render_buttons(brief, words)] if problems else []
    blocks += [section(gap) for gap in (*list_gaps(summary, words), *_check_people(brief, summary, words))]
    blocks += map(section, list_unable(summary, words, can_email=can_email))
    blocks.append(section(words.say("review-check")))
    leavers, *entries = list_main_entries(summary, words)
    blocks += [*render_entries([leavers]), context(words.say("review-leavers-next"))] if leavers.lines else []
    blocks += render_entries(entries)
    if not problems:
        next_step = _describe_next_step(brief, summary, words, is_checked=looked is not None)
        if brief.terms is not None and brief.asked:
            blocks += ask_which_counts(brief.terms, brief.rivals, summary.name, words)
        blocks += render_examples(brief, words) if brief.asked else []
        blocks += [_render_buttons(brief, words), context(next_step)]
        blocks += [context(words.say("add-to-channel"))] if summary.roles else []
    others = [Entry(words.say("review-warnings"), warnings[:MAX_REMARKS]), *list_other_entries(summary, words)]
    submit = words.say("submit-setup-look" if looked is None else "submit-setup-review")
    return form.modal(
        "setup.review",
        words.say("title-setup-review"),
        [*blocks, divider(), *render_entries(others)],
        submit=submit if brief.asked and not problems else "",
        close=words.say("close-setup"),
        about=brief.draft.id,
        rest=words.say("review-cut"),
    )


def is_looking(view: Mapping[str, Any]) -> bool:
    """Return whether the open review was rendered before the linter had finished."""
    return any(block.get("block_id") == LOOKING for block in view.get("blocks") or ())


def confirm_sent(approvers: Sequence[str], words: Words) -> Message:
    """Tell the author who has been asked to approve the draft."""
    who = words.listing(map(person, approvers), of_choices=True)
    lines = [words.say("setup-submitted"), words.say("setup-submitted.next", who=who)]
    return message(lines, [section(strong(lines[0]), lines[1])])


def _summarise(brief: DraftBrief, words: Words, *, is_public: bool) -> Summary:
    draft, terms = brief.draft, brief.terms
    is_generated = draft.source in {ASKED, NOTHING} or draft.is_interviewed
    about = [words.say("review-terms", title=own(terms.title, 100))] if terms and not is_generated else []
    if draft.body is not None:
        if draft.holds_from:
            about.append(words.say("review-holds", day=words.due(date.fromisoformat(draft.holds_from))))
            about.append(words.say("review-agreed", agreed=own(draft.agreed, 300)))
        return Summary(
            terms=terms,
            is_from_questions=draft.source == ASKED,
            changes=brief.changes,
            names=brief.names,
            broken_cases=brief.broken_cases,
            leavers=brief.leavers,
            replaced=brief.replaced,
            superseded_on=brief.superseded_on,
            about=about,
        )
    draft = invite_signatories(draft, terms) if terms else draft
    about += [words.say("review-key", key=own(draft.key, 40))] if draft.key else []
    parent = next((body.name for body in brief.parents if body.id == draft.above.get("parent")), None)
    if parent := parent or str(draft.above.get("name") or ""):
        about.append(words.say("review-parent", name=own(parent, 100)))
    elif brief.default_parent is not None:
        about.append(words.say("review-parent-default", name=own(brief.default_parent.name, 100)))
    about += channel_lines(draft.channel_name, words, shared=draft.shared, language=draft.language)
    dates, attendees = (told_days(draft, terms), terms.attendees) if terms else ([], ())
    return Summary(
        terms=terms,
        is_from_questions=draft.source == ASKED,
        roles=[(title_of(terms, seat.id), str(draft.seats.get(seat.id) or "")) for seat in terms.seats]
        if terms
        else (),
        attendees=[
            (place.title, str(draft.attendees[place.id])) for place in attendees if draft.attendees.get(place.id)
        ],
        officers={office: cast("list[str]", draft.officers.get(office) or []) for office in brief.offices},
        outside=cast("Mapping[str, list[list[str]]]", draft.outside),
        names=brief.names,
        by_email=list_invitees(post.person for post in posts(draft, terms)) if terms else (),
        about=[*about, *([stress(words.say("review-public"))] if is_public else [])],
        dates=days_in_words(dates, draft.since.get(ALL), words) if dates or draft.since.get(ALL) else (),
    )


def _check_people(brief: DraftBrief, summary: Summary, words: Words) -> Iterator[str]:
    """Name anyone whose role has gone, and anyone who has a role without a vote as well as another."""
    if brief.terms is None or not summary.roles:
        return
    if unplaced := list_unplaced(brief.draft, brief.terms):
        yield words.say("review-unplaced", who=words.listing(map(summary.name, unplaced[:_MAX_NAMED])))
    roles = [*summary.roles, *summary.attendees]
    counts = Counter(who for _, who in roles if who)
    counts_voting = Counter(who for seat, (_, who) in zip(brief.terms.seats, summary.roles, strict=True) if seat.votes)
    for who in [who for who, count in counts.items() if count > max(1, counts_voting[who])][:MAX_REMARKS]:
        titles = words.listing(own(title, 100) for title, holder in roles if holder == who)
        yield words.say("review-listed-twice", who=summary.name(who), roles=titles)


def _describe_next_step(brief: DraftBrief, summary: Summary, words: Words, *, is_checked: bool) -> str:
    if not brief.asked:
        return words.say("review-not-yours", **body_words(brief.terms))
    if not is_checked:
        return words.say("review-looking")
    if not all(summary.names.get(approver) for approver in brief.asked):
        return words.say("review-ready-unnamed")
    return words.say("review-ready", who=words.listing(map(summary.name, brief.asked), of_choices=True))


def _render_buttons(brief: DraftBrief, words: Words) -> Block:
    draft = brief.draft

    def go_to(step: str, label: str = "") -> Block:
        return button(f"setup.to.{step}", words.say(f"button-setup-{label or step}"), draft.id)

    rules = "blanks" if any(finding.code == "blank-open-asked" for finding in brief.wanting.values()) else "rules"
    change_rules, discard = go_to(rules, "blanks"), button("setup.drop", words.say("button-setup-drop"), draft.id)
    back = button("setup.back", words.say("button-setup-back"), draft.id)
    if draft.body is not None:
        return actions("back", back, change_rules, menu(discard))
    others = menu(go_to("officers"), go_to("days"), go_to("terms"), discard)
    return actions("back", back, change_rules, go_to("people"), others)


def _describe(remark: Remark, terms: Terms | None, words: Words) -> str:
    """Describe a linter remark with its clause. An error also says how to fix it."""
    facts = facts_in_words(remark.facts, terms, words)
    facts |= {name: fact for name, fact in remark.facts.items() if name in AS_THEY_ARE}
    key = f"lint-{remark.kind}"
    cited = words.cited(remark.clause) if any(letter.isdigit() for letter in remark.clause) else ""
    problem = words.say(key, **facts).removesuffix(".")
    fix = f" {words.say(f'{key}.mend', **facts)}" if remark.grade is Grade.ERROR else ""
    return own(f"{problem}{cited}.{fix}", 900)
