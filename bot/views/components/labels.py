"""Short labels that several screens share: who may call a meeting, who gave a ruling, and imported records."""

from bot.rules.terms.parts import Terms
from bot.services.briefs.meeting import MeetingBrief
from bot.text import Words, body_words, holder_of, own

MAX_NAMES = 4


def name_callers(callers: tuple[str, ...], words: Words) -> str:
    """Join the names with "or". Some terms let every member call a meeting, so a long list is cut short."""
    names = [own(name, 60) for name in callers[:MAX_NAMES]]
    if len(callers) > MAX_NAMES:
        names.append(words.say("task-people-more", count=len(callers) - MAX_NAMES))
    return words.listing(names, of_choices=True)


def add_capacity(name: str, officer: str, terms: Terms, words: Words) -> str:
    """Say whose deputy someone was, if they acted for an absent officer. `officer` is a name as it is stored."""
    if not officer:
        return name
    return words.say("correct-deputy-for", who=name, member=own(officer, 100), **body_words(terms))


def name_awaited(brief: MeetingBrief, seat: str, words: Words) -> str:
    """Name who is to agree an agenda or a cancellation for a seat: its holder, or an absent officer's deputy."""
    if deputy := brief.names.get(brief.officers_deputies.get(seat, "")):
        return add_capacity(own(deputy, 100), brief.held.get(seat, ""), brief.terms, words)
    return holder_of(brief.terms, seat, words)


def name_directors(recorder: str, words: Words) -> str:
    """Return the subject of a sentence about their ruling. `recorder` is empty if the sentence need not name one."""
    return words.say("directors-name.recorded", who=recorder) if recorder else words.say("directors-name")


def marked(said: str, earlier: object, words: Words) -> str:
    """Return the text `said`, labelled as recorded before Quorate if `earlier` is true."""
    return words.say("recorded-before", said=said) if earlier else said
