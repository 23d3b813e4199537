"""What a person's one message about a confidential vote says. It has neither the proposal nor how they voted."""

from bot.services.briefs.decision import DecisionBrief
from bot.text import Words
from bot.views.components.message_parts import Data
from bot.views.decisions.buttons import name_reading
from bot.views.decisions.layout import join_facts, sitting
from bot.views.decisions.next_steps import NextSteps
from bot.views.decisions.own_vote import can_cast_proxy, can_vote, has_answered, is_absent, list_free_proxies
from bot.views.decisions.status import get_headline
from bot.views.decisions.wording import by_when, closing_time, name_reason, running, withdrawn
from bot.views.votes.reminders import list_notes


def describe_standing(brief: DecisionBrief, data: Data, words: Words) -> list[str]:
    """Say what the reader has to do or has done, or how the vote ended. The public reason and reference follow."""
    lead, *notes = _describe_open(brief, data, words) if running(brief) else _describe_ended(brief, words)
    return [lead, join_facts(name_reason(brief, words), brief.decision.ref), *filter(None, notes)]


def name_button(brief: DecisionBrief, words: Words, *, is_for_proxy: bool = False) -> str:
    """Label the button that opens Details. It speaks of voting only while the reader has a vote or proxy to cast.

    A message about a proxy vote says nothing of the reader's own, which has a message of its own.
    """
    uncast = (proxy for proxy in list_free_proxies(brief) if proxy.id not in brief.chosen)
    has_vote = (_is_asked(brief) and not is_for_proxy) or any(can_cast_proxy(brief, proxy) for proxy in uncast)
    return name_reading(brief, words) if has_vote else words.say("button-read-confidential")


def _is_asked(brief: DecisionBrief) -> bool:
    return running(brief) and brief.reader is not None and brief.reader.owes


def _describe_open(brief: DecisionBrief, data: Data, words: Words) -> list[str]:
    reader = brief.reader
    if brief.needs_no_vote or brief.periods.discussed_until:
        return [by_when(brief, words)]
    if has_answered(brief):
        return [words.say("request-responded" if brief.consenting else "request-voted")]
    if reader is not None and reader.not_yet is not None:
        return [words.why(reader.not_yet, brief.terms)]
    if is_absent(brief):
        return [words.say("card-members-present")]
    if reader is None or not reader.owes:
        return [by_when(brief, words) if can_vote(brief) else words.say("request-settled")]
    seats = () if reader.seats else reader.acting_for
    notes = [words.say("request-as-deputy", seat=sitting(brief, seat, words)) for seat in seats]
    return [_ask(brief, words), *dict.fromkeys([*notes, *list_notes(brief, data, words)])]


def _ask(brief: DecisionBrief, words: Words) -> str:
    if brief.periods.is_urgent:
        return by_when(brief, words)
    if brief.decision.closes_at is None:
        return words.say("request-response" if brief.consenting else "request-vote")
    key = "request-response-by" if brief.consenting else "request-vote-by"
    return words.say(key, moment=closing_time(brief, words))


def _describe_ended(brief: DecisionBrief, words: Words) -> list[str]:
    if brief.outcome is None or brief.decision.current_state == "withdrawn":
        return [withdrawn(brief, words)]
    instruction = NextSteps(brief, brief.outcome, words).get_payment_instruction()
    return [get_headline(brief, brief.outcome, words).text, instruction]
