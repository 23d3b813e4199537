"""The blocks that every screen about one vote shares: its title, deadline, proposal and buttons."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.parsing.motion_titles import repeats_title
from bot.text import Words, own, own_lines, strong
from bot.views.components.blocks import Block, Message, message, paragraph, quote, rich, section
from bot.views.components.callers import add_capacity
from bot.views.decisions.buttons import offer_papers
from bot.views.decisions.consensus import to_answer
from bot.views.decisions.details import by_when, kept, to_read, warn_of_replacing
from bot.views.decisions.layout import join_facts
from bot.views.decisions.readers import warn_of_uncounted

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.services.read_models.decision import DecisionBrief

MAX_TITLE_LENGTH = 150
MAX_PROPOSAL_LENGTH = 600
MAX_NAME_LENGTH = 80


def render_vote(brief: DecisionBrief, words: Words, *notes: str, live: bool = False) -> list[Block]:
    """Render an open vote in full: title, deadline, `notes`, proposal and two rows of buttons.

    The brief needs neither its outlook nor names. With `live`, Slack writes a near deadline as "today" or "tomorrow".
    """
    status = join_facts(by_when(brief, words, live=live), *list_status_facts(brief, words))
    return [
        section(
            strong(format_title(brief, words)),
            status,
            kept(brief, words),
            *notes,
            warn_of_replacing(brief, words),
            warn_of_uncounted(brief, words),
        ),
        *render_proposal(brief, words),
        *to_answer(brief, words),
    ]


def render_proposal(brief: DecisionBrief, words: Words, ending: str = "card-cut") -> list[Block]:
    """Quote the start of the proposal, with links to its papers. `ending` is the key that says where the rest is."""
    text = own_lines(words.called(brief.decision.text), MAX_PROPOSAL_LENGTH, words.say(ending))
    text = "" if repeats_title(text, format_title(brief, words)) else text
    papers = to_read(brief, words)
    blocks = [rich(quote(text) if text else None, paragraph(papers) if papers else None)] if text or papers else []
    return [*blocks, *offer_papers(brief, words)]


def render_title(brief: DecisionBrief, words: Words) -> list[Block]:
    """Render the title on its own line. A confidential title is never in the first block, which previews show."""
    warning = [section(kept(brief, words))] if brief.decision.confidential is not None else []
    return [*warning, section(strong(format_title(brief, words)))]


def render_notice(
    brief: DecisionBrief, words: Words, lines: Sequence[str], *blocks: Block, summary: Sequence[str] = ()
) -> Message:
    """Render a short message about a decision. The first line is the outcome.

    If the lines are private, give a `summary` for the notification to show instead.
    """
    outcome, *rest = lines
    shown = [*render_title(brief, words), section(strong(outcome), *rest), *blocks]
    return message([summarise(brief, words, *(summary or lines))], shown, footer=brief.decision.ref)


def summarise(brief: DecisionBrief, words: Words, lead: str, *facts: str) -> str:
    """Write a notification: the task or outcome, the title, then the other facts. It omits anything confidential."""
    if brief.decision.confidential is None:
        subject = ", ".join([format_title(brief, words), *_list_cost(brief, words)])
    else:
        subject = brief.decision.ref
    sentences = [words.say("colon", label=lead.rstrip("."), said=subject), *facts]
    return " ".join(text if text.endswith((".", "?", "!", "…")) else f"{text}." for text in sentences if text)


def summarise_proposal(brief: DecisionBrief, words: Words) -> list[str]:
    """Return the proposal and its papers for a notification, or only a notice if they are confidential."""
    if brief.decision.confidential is not None:
        return [kept(brief, words)]
    uploaded = words.say("uploads-count", count=brief.upload_count) if brief.upload_count else ""
    text = own(brief.decision.text, MAX_PROPOSAL_LENGTH)
    return ["" if repeats_title(text, format_title(brief, words)) else text, to_read(brief, words), uploaded]


def format_title(brief: DecisionBrief, words: Words) -> str:
    return (
        words.say("card-confidential-title")
        if brief.withheld
        else words.called(own(brief.decision.title, MAX_TITLE_LENGTH))
    )


def list_status_facts(brief: DecisionBrief, words: Words) -> list[str]:
    """List what follows the deadline on the status line."""
    is_at_meeting = (
        brief.decision.closes_at is None and brief.decision.channel == "meeting" and not brief.is_being_recorded
    )
    return [*([words.say("card-members-present")] if is_at_meeting else []), *_list_cost(brief, words)]


def _list_cost(brief: DecisionBrief, words: Words) -> list[str]:
    words = words.in_currency(brief.terms.currency)
    return [words.money(brief.amount_pence)] if brief.amount_pence else []


def name_proposer(brief: DecisionBrief, words: Words) -> str:
    """Say who made the proposal, and whether they stated that it costs nothing. Empty if their name is not known.

    The person who enters a motion at a meeting has not proposed it.
    """
    is_motion = brief.decision.channel == "meeting"
    name = own(brief.names.get(brief.proposed_by if is_motion else brief.decision.opened_by, ""), MAX_NAME_LENGTH)
    if not name or brief.withheld:
        return ""
    if is_motion:
        return words.say("card-proposed", who=name)
    name = add_capacity(name, brief.opened_for, brief.terms, words)
    is_free = brief.amount_pence == 0 and not brief.terms.classes[brief.decision.judged_as].financial
    key = "card-proposed-free" if is_free else "card-proposed"
    if member := own(brief.names.get(brief.proposed_by, ""), MAX_NAME_LENGTH):
        return words.say(f"{key}.started", who=member, by=name)
    return words.say(key, who=name)


def name_cost_confirmer(brief: DecisionBrief, words: Words) -> str:
    """Say who confirmed a cost that the text puts in doubt. `name_proposer` covers a vote that has no cost."""
    who = own(brief.names.get(brief.decision.cost_confirmed_by or "", ""), MAX_NAME_LENGTH)
    is_reported = brief.decision.judged_as != brief.decision.decision_class
    if not who or brief.withheld or is_reported or (not brief.amount_pence and brief.decision.channel == "remote"):
        return ""
    return words.say("cost-confirmed" if brief.amount_pence else "cost-confirmed.none", who=who)
