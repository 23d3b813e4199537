"""The last step of setting up a committee, and the forms in which a second person checks and approves its rules."""

import hashlib
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any, cast

from bot.rules.conduct.actors import find_casting_only
from bot.rules.editing.examples import Attendance, Example, Notice, Tally, list_examples
from bot.rules.lint.remarks import Grade, Remark
from bot.rules.terms.parts import Terms
from bot.services.briefs.setup import DraftBrief
from bot.services.participants.contacts import list_invitees
from bot.services.setup.activation import ANSWERS, MAX_REASON, Difference
from bot.services.setup.drafts import ASKED, NOTHING
from bot.services.setup.people import ALL, invite_signatories, list_unplaced, posts, told_days
from bot.terms.interview.screen import Quote
from bot.terms.interview.terms import Check, Pair
from bot.text import Words, body_words, own, person, plainly, stress, strong, title_of, width
from bot.text.naming import count_titles, facts_in_words, kind_of_meeting
from bot.views.bodies.draft_summary import (
    Summary,
    ask_which_counts,
    channel_lines,
    describe_leavers,
    list_gaps,
    list_main_entries,
    list_other_entries,
    list_unable,
    render_entries,
)
from bot.views.bodies.rules import Entry
from bot.views.bodies.setup import told_days as days_in_words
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
    plain,
    quote,
    rich,
    section,
)
from bot.views.components.form import MAX_FIELDS, Field
from bot.views.meetings.unenforced_rules import render_sentences

EXAMPLES, DIFFERENCES, RULES = "setup.examples", "setup.differences", "setup.approve"
REASON = "setup.reason"
EXAMPLE = "example-"
"""The prefix of an example's block ID. Its position in the list follows."""
OPEN = "-"
CELL, ROWS = 2000, 5
"""The length of a cell, and the number of rows in a two-column section."""
QUESTION = 1000

_ANSWERS = {True: "yes", False: "no"}
_MAX_ROLES = 1500

MAX_REMARKS = 5
_MAX_NAMED = 25
LOOKING = "looking"
"""The block ID that marks a review whose rules are still being checked. Submitting it only refreshes it."""
AS_THEY_ARE = frozenset({"blank", "question", "found", "words", "count", "base", "rule"})
"""Facts of a linter remark that are shown as written. Other names are replaced by their titles."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Progress:
    """How far the approver has got. It is kept in the open form, so that closing the form starts the check afresh."""

    draft: str
    stamp: str
    letters: str = ""
    """For each example, the first letter of its answer, or `OPEN`."""

    def list_answers(self, checks: Sequence[Check]) -> dict[str, str]:
        """Return the answers so far, by the example's key."""
        answers = {answer[0]: answer for answer in ANSWERS}
        given = zip(checks, self.letters, strict=False)
        return {check.key: answers[letter] for check, letter in given if letter in answers}

    def with_answers(self, checks: Sequence[Check], answers: Mapping[str, str]) -> Progress:
        letters = "".join((answers.get(check.key) or OPEN)[0] for check in checks)
        return Progress(draft=self.draft, stamp=self.stamp, letters=letters)


def read_progress(view: Mapping[str, Any]) -> Progress | None:
    """Return the progress that an open form holds, or None if it is not one of these forms."""
    for block in view.get("blocks") or ():
        match str(block.get("block_id")).split(":"):
            case ["approval", stamp, letters]:
                return Progress(draft=str(view.get("private_metadata")), stamp=stamp, letters=letters)
    return None


def render_approver_examples(progress: Progress, checks: Sequence[Check], pairs: Iterable[Pair], words: Words) -> Block:
    """Ask the next examples that have no answer, below the document's sentences. No rule or answer is shown."""
    answered = progress.list_answers(checks)
    waiting = [(index, check) for index, check in enumerate(checks) if check.key not in answered]
    options = [(answer, _name(answer, words), "") for answer in ANSWERS]
    fields = [
        form.picked(Field(name=f"{EXAMPLE}{index}", label=own(check.question, QUESTION)), options)
        for index, check in waiting[:MAX_FIELDS]
    ]
    quotes = dict.fromkeys(sentence for pair in pairs for sentence in pair.quotes)
    sentences = render_sentences([_cite(sentence) for sentence in quotes])
    return _render_form(EXAMPLES, progress, [section(words.say("approval-examples")), *sentences, *fields], words)


def render_differences(
    progress: Progress, differences: Sequence[Difference], pairs: Iterable[Pair], words: Words
) -> Block:
    """Show the answers that differ, with Quorate's answers and the sentences and rules behind them."""
    blocks = [section(strong(words.say("approval-differs", count=len(differences))), words.say("approval-choose"))]
    for difference in differences:
        answers = {"given": _name(difference.given, words), "expected": _name(difference.expected, words)}
        blocks += [rich(quote(own(difference.question, QUESTION))), section(words.say("approval-answers", **answers))]
    blocks += [_render_return(progress, words), divider(), *_render_pairs(pairs, words)]
    return _render_form(DIFFERENCES, progress, blocks, words)


def render_rules(
    progress: Progress, pairs: Iterable[Pair], left: Sequence[str], words: Words, changes: Iterable[Entry] = ()
) -> Block:
    """Show any changes, each rule beside its sentences, and what is left to people. Submitting approves the draft."""
    blocks = [section(words.say("approval-rules")), _render_return(progress, words)]
    if changed := render_entries(changes):
        blocks += [header(words.say("review-changes")), *changed, header(words.say("approval-all-rules"))]
    blocks += _render_pairs(pairs, words)
    if left:
        blocks += [divider(), section(strong(words.say("title-left")), words.say("left-why")), *render_sentences(left)]
    return _render_form(RULES, progress, blocks, words)


def compare_rules(old: Mapping[str, str], new: Mapping[str, str], words: Words) -> list[Entry]:
    """List each rule that was changed, added or removed, as it was and as it will be. Rules are given by title."""
    none = words.say("approval-no-rule")
    return [
        Entry(
            title,
            [
                words.say("approval-old-rule", rule=old.get(title, none)),
                words.say("approval-new-rule", rule=new.get(title, none)),
            ],
        )
        for title in {**new, **old}
        if old.get(title) != new.get(title)
    ]


def render_leavers(progress: Progress, leavers: Iterable[Sequence[str]], words: Words) -> Block:
    """Name the people who lose their role under terms that have no examples. Submitting approves the draft."""
    blocks = [*render_entries([describe_leavers(leavers, words)]), _render_return(progress, words)]
    return _render_form(RULES, progress, blocks, words)


def render_reason(progress: Progress, words: Words) -> Block:
    """Ask why the draft is being sent back."""
    reason = form.typed(form.question("reason", "approval-reason", words, optional=True), lines=True, most=MAX_REASON)
    return _render_form(REASON, progress, [section(words.say("approval-reason-intro")), reason], words)


def describe_difference(row: Sequence[object], words: Words) -> list[Block]:
    """Tell the author about one example. `row` is its question, the approver's answer and the draft's answer."""
    question, given, expected = map(str, row)
    answers = words.say("approval-their-answer", given=_name(given, words), expected=_name(expected, words))
    return [rich(quote(own(question, QUESTION))), context(answers)]


def _name(answer: str, words: Words) -> str:
    return words.say(f"interview-answer.{answer}")


def _render_pairs(pairs: Iterable[Pair], words: Words) -> list[Block]:
    """Render the sentences in the left column, and the rule that was made from them in the right."""
    blocks = []
    for pair in pairs:
        sentences = [own(f"“{_cite(sentence)}”", CELL) for sentence in pair.quotes]
        cells = _fill_cells(sentences or [words.say("approval-own-practice")])
        rules = [own(pair.rule, CELL), *[""] * (len(cells) - 1)]
        fields = [plain(cell, CELL) for row in zip(cells, rules, strict=True) for cell in row]
        blocks.append({**section(strong(own(pair.title, 150))), "fields": fields[: 2 * ROWS]})
        blocks += [
            {"type": "section", "fields": fields[at : at + 2 * ROWS]} for at in range(2 * ROWS, len(fields), 2 * ROWS)
        ]
    return blocks


def _fill_cells(sentences: Iterable[str]) -> list[str]:
    cells: list[str] = []
    for sentence in sentences:
        if cells and width(cells[-1]) + width(sentence) < CELL:
            cells[-1] += f"\n{sentence}"
        else:
            cells.append(sentence)
    return cells


def _cite(sentence: Quote) -> str:
    return f"{sentence.clause} {sentence.text}".strip()


def _render_return(progress: Progress, words: Words) -> Block:
    return actions("return", button("setup.return", words.say("button-return"), progress.draft))


def _render_form(callback: str, progress: Progress, blocks: Sequence[Block], words: Words) -> Block:
    first = {**blocks[0], "block_id": f"approval:{progress.stamp}:{progress.letters}"}
    name = callback.removeprefix("setup.")
    return form.modal(
        callback,
        words.say(f"title-approval-{name}"),
        [first, *blocks[1:]],
        submit=words.say(f"submit-approval-{name}"),
        close=words.say("close-form"),
        about=progress.draft,
        rest=words.say("review-cut"),
    )


def render_author_examples(brief: DraftBrief, words: Words) -> list[Block]:
    answers = [(answer, words.say(f"rules-answer.{answer}"), "") for answer in _ANSWERS.values()]
    fields = [
        form.picked(form.Field(name=name, label=_ask(example, brief.terms, words), optional=True), answers)
        for name, example in _map_examples(brief).items()
        if brief.terms is not None
    ]
    intro = [words.say("rules-examples")]
    if brief.terms is not None and find_casting_only(brief.terms, None) is not None:
        has_votes = any(isinstance(example.situation, Tally) for example in _map_examples(brief).values())
        intro += [words.say("rules-examples.left-out")] if has_votes else []
    return [section(*intro), *fields] if fields else []


def check_answers(brief: DraftBrief, entered: Mapping[str, str], words: Words) -> dict[str, str]:
    """Return an error for each example that was answered differently from the draft's rules."""
    return {
        name: plainly(words.say("rules-examples.differs", outcome=_ANSWERS[example.outcome]))
        for name, example in _map_examples(brief).items()
        if entered.get(name) == _ANSWERS[not example.outcome]
    }


def _map_examples(brief: DraftBrief) -> dict[str, Example]:
    """Each field is named after its facts, so no answer goes stale."""
    if brief.terms is None or brief.draft.is_interviewed or brief.draft.source == ASKED:
        return {}
    examples = list_examples(brief.terms, brief.replaced)
    return {f"example.{hashlib.sha256(repr(row.situation).encode()).hexdigest()[:8]}": row for row in examples}


def _ask(example: Example, terms: Terms, words: Words) -> str:
    words = words.in_currency(terms.currency)
    case = example.situation
    if isinstance(case, Attendance):
        roles = words.listing(count_titles((own(title_of(terms, seat), 100) for seat in case.present), words))
        return words.say("rules-examples.quorum", count=len(case.present), roles=own(roles, _MAX_ROLES))
    if isinstance(case, Notice):
        days = {"held": words.day(case.held), "given": words.day(case.given)}
        return words.say("rules-examples.notice", kind=kind_of_meeting(terms, case.kind, words), **days)
    counts = {"yes": case.in_favour, "no": case.against, "rest": case.rest, "unit": terms.ballots.unit}
    votes = words.say("rules-examples.votes", channel=case.channel.value, **counts)
    key = "spending" if case.pence else "tie" if case.in_favour == case.against else case.channel.value
    return words.say(f"rules-examples.{key}", votes=votes, cost=words.money(case.pence), **body_words(terms))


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
        blocks += render_author_examples(brief, words) if brief.asked else []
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
