"""The second person's answer to a draft. Rules from an interview are first checked against worked examples."""

import asyncio
from collections.abc import Callable, Collection
from dataclasses import dataclass, replace

from bot.handlers.bodies import setup
from bot.handlers.bodies.setup import put
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.terms.parts import Terms
from bot.services.bodies.profiles import LanguageQuery, language_of
from bot.services.briefs.setup import (
    ApprovalQuery,
    DraftQuery,
    Replaced,
    find_draft_to_approve,
    find_draft_to_return,
    find_replaced,
)
from bot.services.setup.activation import (
    AnswerDraft,
    Approval,
    Difference,
    RecordAttempt,
    answer_draft,
    check_reason,
    list_differing,
    record_attempt,
    stamp_of,
    terms_of,
)
from bot.terms.interview.example_steps import NO, YES
from bot.terms.interview.state import Interview
from bot.terms.interview.terms import Check, Pair, build_cases, list_checks, list_left_to_people, list_pairs
from bot.terms.interview.topics import TOPIC_OF_RULE
from bot.text import Words, own
from bot.text import words as words_in
from bot.upgrades.drafts import convert_returned_draft
from bot.views.bodies import activation
from bot.views.bodies.activation import Progress, read_progress
from bot.views.bodies.draft_summary import describe_leavers
from bot.views.bodies.rules import Entry, state_rules
from bot.views.components import pages
from bot.views.components.blocks import Block, note
from bot.views.components.form import MAX_FIELDS
from storage.facts import Draft


@dataclass(frozen=True, slots=True)
class _Review:
    """An interviewed draft in one language. Building it is slow, so it is done in a thread."""

    draft: Draft
    checks: tuple[Check, ...]
    pairs: tuple[Pair, ...]
    words: Words

    @classmethod
    def build(cls, draft: Draft, words: Words) -> _Review:
        interview = Interview.model_validate(draft.interview)
        return cls(draft, list_checks(interview, words), list_pairs(interview, words), words)

    def list_differences(self, progress: Progress) -> dict[str, Difference]:
        answers = progress.list_answers(self.checks)
        differing = answers.keys() & list_differing(self.draft, answers)
        return {
            check.key: Difference(
                question=check.question, given=answers[check.key], expected=YES if check.outcome else NO
            )
            for check in self.checks
            if check.key in differing
        }

    def render(self, progress: Progress, replaced: Replaced) -> Block:
        """Render the examples that are open, or else the answers that differ, or else the rules to approve."""
        answers = progress.list_answers(self.checks)
        if waiting := [check.key for check in self.checks if check.key not in answers][:MAX_FIELDS]:
            return activation.render_approver_examples(progress, self.checks, self._select_pairs(waiting), self.words)
        if differences := self.list_differences(progress):
            pairs = self._select_pairs(differences)
            return activation.render_differences(progress, list(differences.values()), pairs, self.words)
        terms = terms_of(self.draft)
        changes = [describe_leavers(replaced.leavers, self.words), *self._compare_rules(replaced, terms)]
        left = list_left_to_people(terms) if terms else ()
        return activation.render_rules(progress, self.pairs, left, self.words, changes)

    def _compare_rules(self, replaced: Replaced, terms: Terms | None) -> list[Entry]:
        """Compare the two interviews' rules or, if the current terms came from elsewhere, the two lists of rules."""
        if replaced.terms is None or terms is None:
            return []
        if replaced.interview:
            versions = (list_pairs(Interview.model_validate(replaced.interview), self.words), self.pairs)
            old, new = ({pair.title: own(pair.rule, activation.CELL) for pair in pairs} for pairs in versions)
        else:
            old, new = state_rules(replaced.terms, self.words), state_rules(terms, self.words)
        return activation.compare_rules(old, new, self.words)

    def _select_pairs(self, keys: Collection[str]) -> list[Pair]:
        """Return the rules that decide these examples."""
        topics = {TOPIC_OF_RULE[check.rule] for check in self.checks if check.key in keys}
        if "quorum" in topics and Interview.model_validate(self.draft.interview).answers.get("quorum_deputy"):
            topics.add("deputies")
        return [pair for pair in self.pairs if pair.step in topics]


async def activate(context: HandlerContext, interaction: Interaction) -> Answer:
    """Handle "Approve": check rules from an interview, or name anyone who loses a role, or else activate the draft."""
    draft = await context.read(find_draft_to_approve, ApprovalQuery(act=interaction.act, draft=interaction.value))
    replaced = await context.read(find_replaced, DraftQuery(act=interaction.act, draft=interaction.value))
    if isinstance(draft, Finding) or not (draft.is_interviewed or replaced.leavers):
        return await setup.answer(context, interaction)
    words, progress = await context.words(interaction), Progress(draft=draft.id, stamp=stamp_of(draft))
    if draft.is_interviewed:
        await put(
            context,
            interaction,
            await asyncio.to_thread(lambda: _Review.build(draft, words).render(progress, replaced)),
        )
    else:
        await put(context, interaction, activation.render_leavers(progress, replaced.leavers, words))
    return None


async def submit_examples(context: HandlerContext, interaction: Interaction) -> Answer:
    def add_answers(review: _Review, progress: Progress) -> dict[str, str]:
        entered = {
            check.key: interaction.entered(f"{activation.EXAMPLE}{index}") for index, check in enumerate(review.checks)
        }
        return entered | progress.list_answers(review.checks)

    return await _show_next(context, interaction, add_answers)


async def answer_again(context: HandlerContext, interaction: Interaction) -> Answer:
    """Ask again the examples whose answers differed."""

    def drop_differing(review: _Review, progress: Progress) -> dict[str, str]:
        return progress.list_answers(review.checks) | dict.fromkeys(review.list_differences(progress), "")

    return await _show_next(context, interaction, drop_differing)


async def _show_next(
    context: HandlerContext, interaction: Interaction, find_answers: Callable[[_Review, Progress], dict[str, str]]
) -> Answer:
    (draft, progress), words = await _resume(context, interaction), await context.words(interaction)
    if isinstance(draft, Finding):
        return _show_refusal(draft, words)
    review = await asyncio.to_thread(_Review.build, draft, words)
    progress = progress.with_answers(review.checks, await asyncio.to_thread(find_answers, review, progress))
    if activation.OPEN not in progress.letters and interaction.act.person not in draft.first_attempts:
        # The attempt is committed before Quorate's answers are shown, so that closing the form cannot hide it.
        differences = await _word_for_author(context, interaction, draft, progress)
        command = RecordAttempt(act=interaction.act, draft=draft.id, stamp=progress.stamp, differences=differences)
        if isinstance(result := await context.run(record_attempt, command), Refusal):
            return _show_refusal(result.finding, words)
    replaced = await context.read(find_replaced, DraftQuery(act=interaction.act, draft=draft.id))
    return {"response_action": "update", "view": await asyncio.to_thread(review.render, progress, replaced)}


async def approve(context: HandlerContext, interaction: Interaction) -> Answer:
    """Activate the draft with the answers in the form. The service checks them again."""
    (draft, progress), words = await _resume(context, interaction), await context.words(interaction)
    if isinstance(draft, Finding) or not draft.is_interviewed:
        # After a finding the service refuses too, unless Slack has sent this form twice. It then repeats its result.
        answers = Approval(stamp=progress.stamp)
    else:
        answers = await asyncio.to_thread(
            _build_approval, draft, progress, await _get_authors_words(context, interaction, draft)
        )
    result = await context.run(
        answer_draft, AnswerDraft(act=interaction.act, draft=interaction.value, activate=True, approval=answers)
    )
    if isinstance(result, Refusal):
        return _show_refusal(result.finding, words)
    return await context.confirm(interaction, note([words.say("approval-given")]))


def _build_approval(draft: Draft, progress: Progress, words: Words) -> Approval:
    interview = Interview.model_validate(draft.interview)
    answers = progress.list_answers(list_checks(interview, words))
    return Approval(stamp=progress.stamp, answers=answers, cases=build_cases(interview, words))


async def ask_reason(context: HandlerContext, interaction: Interaction) -> Answer:
    """Handle "Ask for changes". The form carries over any answers to the examples."""
    draft = await context.read(find_draft_to_return, ApprovalQuery(act=interaction.act, draft=interaction.value))
    words = await context.words(interaction)
    if isinstance(draft, Finding):
        await put(context, interaction, pages.refusal(draft, None, words))
    else:
        progress = read_progress(interaction.view) or Progress(draft=draft.id, stamp=stamp_of(draft))
        await put(context, interaction, activation.render_reason(progress, words))
    return None


async def send_back(context: HandlerContext, interaction: Interaction) -> Answer:
    """Send the draft back, and tell its author the reason and which examples differed."""
    (draft, progress), words, reason = (
        await _resume(context, interaction),
        await context.words(interaction),
        interaction.entered("reason"),
    )
    if (error := check_reason(reason)) is not None:
        return {"response_action": "errors", "errors": {"reason": words.field_error(error, None)}}
    command = AnswerDraft(
        act=interaction.act,
        draft=interaction.value,
        activate=False,
        approval=Approval(stamp=progress.stamp),
        reason=reason,
    )
    if progress.letters and not isinstance(draft, Finding):
        command = replace(command, differences=await _word_for_author(context, interaction, draft, progress))
    result = await context.run(answer_draft, command)
    if isinstance(result, Refusal):
        return _show_refusal(result.finding, words)
    await convert_returned_draft(context.store, interaction.act.team, interaction.value)
    key = "approval-returned-reason" if reason.strip() else "approval-returned"
    return await context.confirm(interaction, note([words.say(key, count=len(command.differences))]))


async def _word_for_author(
    context: HandlerContext, interaction: Interaction, draft: Draft, progress: Progress
) -> tuple[Difference, ...]:
    """Return the examples whose answers differ, in the author's language."""
    words = await _get_authors_words(context, interaction, draft)
    return await asyncio.to_thread(lambda: tuple(_Review.build(draft, words).list_differences(progress).values()))


async def _resume(context: HandlerContext, interaction: Interaction) -> tuple[Draft | Finding, Progress]:
    """Return the draft that an open form is about, or why it can no longer be approved, and the form's progress."""
    progress = read_progress(interaction.view) or Progress(draft=interaction.value, stamp="")
    query = ApprovalQuery(act=interaction.act, draft=interaction.value, stamp=progress.stamp)
    return await context.read(find_draft_to_approve, query), progress


async def _get_authors_words(context: HandlerContext, interaction: Interaction, draft: Draft) -> Words:
    author = replace(interaction.act, person=draft.submitted_by or draft.started_by)
    return words_in(await context.read(language_of, LanguageQuery(act=author)))


def _show_refusal(finding: Finding, words: Words) -> Answer:
    return {"response_action": "update", "view": pages.refusal(finding, None, words)}


ACTIONS = {"setup.activate": activate, "setup.return": ask_reason}
VIEWS = {
    "setup.examples": submit_examples,
    "setup.differences": answer_again,
    "setup.approve": approve,
    "setup.reason": send_back,
}
