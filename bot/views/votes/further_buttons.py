"""The tools that one reader has for a decision, while it is open and after it has closed."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.findings import Result
from bot.rules.terms.supporting import STOP
from bot.text import Words, own
from bot.views.components.blocks import Block, Message, actions, button, menu, note, select_menu
from bot.views.components.files import file_button
from bot.views.decisions import buttons
from bot.views.decisions.consensus import awaits_confirmation, move_on, to_next_agenda
from bot.views.decisions.hindrances import in_dispute
from bot.views.decisions.money import keyed, may_say, may_take_back
from bot.views.decisions.ties import CASTING_ANSWERS
from bot.views.votes.recorded_votes import stand_by, withdrawable
from bot.views.votes.steps import casting

if TYPE_CHECKING:
    from bot.rules.facts.findings import Finding
    from bot.services.read_models.decision import DecisionBrief
    from bot.services.read_models.readers import ReaderBrief
    from storage.facts import Decision

TITLE, MAX_DECISIONS = 50, 10
MAX_TOOL_BUTTONS, MAX_OVERFLOW_OPTIONS = 2, 5


def acts(brief: DecisionBrief, words: Words) -> list[Block]:
    """Render the reader's tools for an open vote: two buttons at most, and the rest in a menu."""
    reader = brief.reader
    if reader is None:
        return []
    presides, has_begun = brief.presiding == reader.person.id, brief.periods.discussed_until is None
    main = [_about(brief, "vote.remind", "button-remind-now", words)] if reader.reminds else []
    if has_begun and brief.consenting and presides:
        main.append(move_on(brief, words))  # It stays a button, because a menu option cannot ask for confirmation.
    if reader.withdraws or (reader.withdraws is None and (reader.is_chair or reader.person.id == brief.opened_by)):
        main.append(_about(brief, "decision.withdraw", "title-withdraw", words))
    options = main[MAX_TOOL_BUTTONS:]
    if has_begun and reader.is_secretariat and not brief.consenting:
        options.append(_about(brief, "vote.record", "title-record", words))
    if reader.corrects:
        amends = brief.terms.channels[brief.channel].amended is not None
        options.append(_about(brief, "decision.correct", "title-amend" if amends else "title-mistake", words))
    if presides and not brief.consenting and not brief.terms.conflicts.members_decide:
        options.append(_about(brief, "abstain.ask", "title-abstain", words))
    options += _disclosing(brief, reader, words)
    if reader.seats or reader.acting_for:
        options += [buttons.declare(brief, words), *([] if brief.needs_no_vote else [buttons.away(brief, words)])]
    options += [_about(brief, action, key, words) for action, key in _sayings(brief, reader)]
    if not options:
        return [actions("acts", *main)] if main else []
    fits_overflow = main and len(options) <= MAX_OVERFLOW_OPTIONS
    more = menu(*options) if fits_overflow else select_menu(words.say("details-more"), *options)
    return [actions("acts", *main[:MAX_TOOL_BUTTONS], more)]


def acts_after(brief: DecisionBrief, words: Words) -> list[Block]:
    """After its end: the casting vote, the chair's word, withdrawing an objection, and opening the matter again."""
    reader = brief.reader
    if reader is None:
        return []
    found: list[Block] = []
    if brief.casting_voter == reader.person.id:
        found += [casting(brief, choice, words) for choice in CASTING_ANSWERS]
    is_confirmed = any(step.kind == "confirmed" for step in brief.steps)
    if brief.presiding == reader.person.id and awaits_confirmation(brief) and not is_confirmed:
        found.append(_about(brief, "result.confirm", "title-confirm-result", words))
    if brief.outcome is not None and brief.outcome.result is Result.CARRIED and brief.channel == "meeting":
        seats = {*reader.seats, *reader.acting_for}
        found += [_about(brief, action, key, words) for action, key in may_need_approval(brief, seats)]
    if any(vote.person == reader.person.id and withdrawable(brief, vote) for vote in brief.recorded):
        found.append(stand_by(brief, words))
    found += [one for row in to_next_agenda(brief, words) for one in row["elements"]]
    if (reader.is_chair or reader.person.id == brief.opened_by) and ended_in_vain(brief):
        found.append(_about(brief, "decision.again", "button-again", words))
    found += [*_disclosing(brief, reader, words), file_button("notice", brief.id, words)]
    return [actions("acts", *found)]


def _disclosing(brief: DecisionBrief, reader: ReaderBrief, words: Words) -> list[Block]:
    """For whoever marked a decision confidential, or the chair: it is so no more."""
    may = brief.confidential is not None and (reader.is_chair or reader.person.id == brief.opened_by)
    return [_about(brief, "decision.disclose", "button-disclose", words)] if may else []


def ended_in_vain(brief: DecisionBrief) -> bool:
    """Whether it was withdrawn, or closed without being carried, or is disputed."""
    if brief.state == "withdrawn" or in_dispute(brief):
        return True
    return brief.outcome is not None and brief.outcome.result is not Result.CARRIED


def _sayings(brief: DecisionBrief, reader: ReaderBrief) -> list[tuple[str, str]]:
    seats = {*reader.seats, *reader.acting_for}
    to_leave = reader.recused and any(one.seat in seats and one.ruling == "withdraw" for one in brief.conflicts)
    if not seats or to_leave:
        return []
    found = [("money.say", keyed(brief, "option-spending"))] if may_say(brief, reader) else []
    found += [("money.back", "button-money-back")] if may_take_back(brief) else []
    found.append(("view.share", "button-views"))
    if STOP in brief.terms.supports and brief.channel == "remote":
        found.append(("petition.stop", "button-petition-stop"))
    if brief.terms.absence is not None and any(brief.terms.seat(seat).organisations for seat in seats):
        found.append(("position.state", "button-position"))
    found += may_need_approval(brief, seats)
    if brief.terms.deferral is not None and seats & brief.terms.voters:
        lacks = any(one.kind == "lacks-authority" and one.seat in seats for one in brief.statements)
        given, lacking = ("authority.given", "button-authority-given"), ("authority.lack", "option-lack-authority")
        found.append(given if lacks else lacking)
    return found


def may_need_approval(brief: DecisionBrief, seats: set[str]) -> list[tuple[str, str]]:
    """Where the terms know it, a member can say that their organisation must still agree; once is enough."""
    said = any(one.kind == "lacks-authority" and one.seat in seats for one in brief.statements)
    wanted = brief.terms.approval is not None and bool(seats) and not said
    return [("approval.need", "button-need-approval")] if wanted else []


def _about(brief: DecisionBrief, action: str, key: str, words: Words) -> Block:
    return buttons.about(brief, action, words.say(key), words)


def reopening(said: str, brief: DecisionBrief | None, words: Words) -> Message:
    """Why the deadline is not moved, with the button that opens the matter again as a new decision."""
    if brief is None:
        return note([said])
    return note([said], actions("again", _about(brief, "decision.again", "button-again", words)))


def which(why: Finding, verb: str, several: tuple[Decision, ...], words: Words) -> Message:
    """Which decision is meant, or that there is none of that kind: with a button for each that there is.

    What is still open is shown as it stands; where nothing is open at all, the way leads to the register.
    """
    said = words.say("pair", first=words.finding(why, None), second=words.bare(why, None, "next"))
    if not several:
        return note([said], actions("register", button("home.decisions", words.say("title-page-decisions"), "all")))
    if why.code in {"which-decision", "decision-elsewhere"}:
        said = words.say("choose-decision")
    rows = [actions(f"which.{one.id}", _chosen(why, verb, one, words)) for one in several[:MAX_DECISIONS]]
    return note([said], *rows)


def _chosen(why: Finding, verb: str, one: Decision, words: Words) -> Block:
    if why.code == "nothing-closed-here":
        return button("decision.needed", _named(one, words), one.id)
    return button("decision.chosen", _named(one, words), f"{verb} {one.ref}")


def _named(decision: Decision, words: Words) -> str:
    return words.say("colon", label=decision.ref, said=own(decision.title, TITLE))
