"""The buttons and menus that a reader has for a decision, while it is open and after it has closed."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.findings import Result
from bot.rules.parsing.motion_titles import get_full_title
from bot.rules.terms.supporting import STOP
from bot.text import Words, own
from bot.views.components.blocks import Block, Message, actions, button, more_menu, note
from bot.views.components.files import file_button
from bot.views.decisions import buttons
from bot.views.decisions.comments import offer_comment
from bot.views.decisions.consensus import awaits_confirmation, can_start_again, move_on, to_next_agenda
from bot.views.decisions.hindrances import in_dispute
from bot.views.decisions.in_error import render_ask_button
from bot.views.decisions.money import keyed, may_say, may_take_back
from bot.views.decisions.rescinding import offer_rescinding
from bot.views.decisions.ties import CASTING_ANSWERS
from bot.views.votes.chairs_actions import list_correction_buttons
from bot.views.votes.committed import render_amount_button
from bot.views.votes.recorded_interests import can_record_interest
from bot.views.votes.recorded_votes import can_object, stand_by, withdrawable
from bot.views.votes.stand_ins import is_standing_back, offer_naming
from bot.views.votes.steps import casting

if TYPE_CHECKING:
    from bot.rules.facts.findings import Finding
    from bot.services.read_models.decision import DecisionBrief
    from bot.services.read_models.readers import ReaderBrief
    from storage.facts import Decision, RecordedVote

TITLE, MAX_DECISIONS = 50, 10
MAX_TOOL_BUTTONS = 2


def acts(brief: DecisionBrief, words: Words) -> list[Block]:
    """Render the reader's tools for an open vote: two buttons at most, and the rest in a menu."""
    reader = brief.reader
    if reader is None:
        return []
    presides, has_begun = brief.presiding == reader.person.id, brief.periods.discussed_until is None
    main = [_make_button(brief, "vote.remind", "button-remind-now", words)] if reader.reminds else []
    if has_begun and brief.consenting and presides:
        main.append(move_on(brief, words))  # It stays a button, because a menu option cannot ask for confirmation.
    if reader.withdraws or (reader.withdraws is None and _is_chair_or_opener(brief, reader)):
        main.append(_make_button(brief, "decision.withdraw", "title-withdraw", words))
    main += offer_naming(brief, words) if is_standing_back(brief) else []
    main += offer_comment(brief, words)
    options = main[MAX_TOOL_BUTTONS:]
    if has_begun and reader.is_secretariat and not brief.consenting:
        options.append(_make_button(brief, "vote.record", "title-record", words))
    if can_record_interest(brief):
        options.append(_make_button(brief, "conflict.record", "title-record-interest", words))
    if reader.extends or reader.corrects or reader.edits_title or reader.adds_papers:
        options.append(_make_button(brief, "decision.change", "title-change", words))
    is_unruled = any(
        entry.declaration.declared_by == reader.person.id and entry.declaration.ruling is None
        for entry in brief.conflicts
    )
    if presides and not is_unruled and not brief.consenting and brief.terms.conflicts.can_chair_rule:
        options.append(_make_button(brief, "abstain.ask", "title-abstain", words))
    options += _offer_disclosure(brief, reader, words)
    if reader.seats or reader.acting_for:
        options += [buttons.declare(brief, words), *([] if brief.needs_no_vote else [buttons.away(brief, words)])]
        options += _offer_in_error(brief, reader, words)
    options += [_make_button(brief, action, key, words) for action, key in _list_statements(brief, reader)]
    if not options:
        return [actions("acts", *main)] if main else []
    return [actions("acts", *main[:MAX_TOOL_BUTTONS], more_menu(words.say("details-more"), *options))]


def acts_after(brief: DecisionBrief, words: Words) -> list[Block]:
    """Render the reader's buttons for a closed decision, such as casting vote, confirm, reopen and download."""
    reader = brief.reader
    if reader is None:
        return []
    controls = list_correction_buttons(brief, words)
    if brief.casting_voter == reader.person.id and not brief.casting.is_on_hold:
        controls += [casting(brief, choice, words) for choice in CASTING_ANSWERS]
    is_confirmed = any(step.kind == "confirmed" for step in brief.steps)
    if brief.presiding == reader.person.id and awaits_confirmation(brief) and not is_confirmed:
        controls.append(_make_button(brief, "result.confirm", "title-confirm-result", words))
    if brief.outcome is not None and brief.outcome.result is Result.CARRIED and brief.decision.channel == "meeting":
        seats = set() if reader.has_no_role else {*reader.seats, *reader.acting_for}
        controls += [_make_button(brief, action, key, words) for action, key in may_need_approval(brief, seats)]
    if any(vote.person == reader.person.id and withdrawable(brief, vote) for vote in brief.recording.votes):
        controls.append(stand_by(brief, words))
    elif words.is_away and (_can_answer_on_count(brief, reader) or _list_disputable(brief, reader)):
        controls.append(_make_button(brief, "vote.object", "title-object", words))  # Slack has a command for it.
    controls += [element for row in to_next_agenda(brief, words) for element in row["elements"]]
    if can_start_again(brief) and ended_in_vain(brief):
        controls.append(_make_button(brief, "decision.again", "button-again", words))
    if brief.spending is not None and brief.spending.needs_amount and _keeps_budgets(brief, reader):
        controls.append(render_amount_button(brief, words))
    controls += offer_rescinding(brief, words)
    controls += _offer_title(brief, reader, words)
    controls += [*_offer_disclosure(brief, reader, words), file_button("notice", brief.decision.id, words)]
    return [actions("acts", *controls)]


def _offer_in_error(brief: DecisionBrief, reader: ReaderBrief, words: Words) -> list[Block]:
    """Offer to withdraw the reader's interest. If they have several, open the register, where they choose which."""
    own = (entry for entry in brief.conflicts if entry.declaration.declared_by == reader.person.id)
    withdrawable = [
        entry.declaration.id
        for entry in own
        if entry.declaration.raised_by is None and entry.declaration.in_error is None
    ]
    if len(withdrawable) > 1:
        return [button("interests.show", words.say("button-in-error"), brief.body.id)]
    return [render_ask_button(conflict, words) for conflict in withdrawable]


def _keeps_budgets(brief: DecisionBrief, reader: ReaderBrief) -> bool:
    return reader.is_chair or reader.is_secretariat or not set(reader.seats).isdisjoint(brief.terms.may_preside)


def _is_chair_or_opener(brief: DecisionBrief, reader: ReaderBrief) -> bool:
    return reader.is_chair or (reader.person.id == brief.decision.opened_by and not reader.is_former_opener)


def _offer_title(brief: DecisionBrief, reader: ReaderBrief, words: Words) -> list[Block]:
    return [_make_button(brief, "decision.title", "title-edit-title", words)] if reader.edits_title else []


def _offer_disclosure(brief: DecisionBrief, reader: ReaderBrief, words: Words) -> list[Block]:
    """Return the button that ends a decision's confidentiality, for a chair or opener who can read it."""
    can_disclose = brief.decision.confidential is not None and not brief.withheld and _is_chair_or_opener(brief, reader)
    return [_make_button(brief, "decision.disclose", "button-disclose", words)] if can_disclose else []


def ended_in_vain(brief: DecisionBrief) -> bool:
    """Return whether a decision was withdrawn, was not carried or is disputed."""
    if brief.decision.current_state == "withdrawn" or in_dispute(brief):
        return True
    return brief.outcome is not None and brief.outcome.result is not Result.CARRIED


def _list_statements(brief: DecisionBrief, reader: ReaderBrief) -> list[tuple[str, str]]:
    """List (action ID, label key) for each statement or request that the reader can make besides voting."""
    seats = {*reader.seats, *reader.acting_for}
    to_leave = reader.recused and any(
        conflict.declaration.seat in seats and conflict.declaration.ruling == "withdraw" for conflict in brief.conflicts
    )
    if not seats or to_leave:
        return []
    options = [("money.say", keyed(brief, "option-spending"))] if may_say(brief, reader) else []
    options += [("money.back", "button-money-back")] if may_take_back(brief) else []
    options.append(("view.share", "button-views"))
    if STOP in brief.terms.supports and brief.decision.channel == "remote" and reader.seats:
        options.append(("petition.stop", "button-petition-stop"))
    if brief.terms.absence is not None and any(brief.terms.seat(seat).organisations for seat in seats):
        options.append(("position.state", "button-position"))
    options += may_need_approval(brief, seats)
    if brief.terms.deferral is not None and seats & brief.terms.voters:
        lacks = any(statement.kind == "lacks-authority" and statement.seat in seats for statement in brief.statements)
        given, lacking = ("authority.given", "button-authority-given"), ("authority.lack", "option-lack-authority")
        options.append(given if lacks else lacking)
    return options


def may_need_approval(brief: DecisionBrief, seats: set[str]) -> list[tuple[str, str]]:
    """Return (action ID, label key) for saying that a member's organisation must still approve.

    Return nothing if the terms do not provide for that, or if one of `seats` has already said so.
    """
    has_stated = any(statement.kind == "lacks-authority" and statement.seat in seats for statement in brief.statements)
    is_offered = brief.terms.approval is not None and bool(seats) and not has_stated
    return [("approval.need", "button-need-approval")] if is_offered else []


def _make_button(brief: DecisionBrief, action: str, key: str, words: Words) -> Block:
    return buttons.about(brief, action, words.say(key), words)


def which(why: Finding, verb: str, several: tuple[Decision, ...], words: Words) -> Message:
    """Ask which decision a command refers to, with a button for each candidate.

    If the command needs a closed decision and there are only open ones, the buttons open their Details. If there are no
    candidates, link to the decision log.
    """
    text = words.say("pair", first=words.finding(why, None), second=words.bare(why, None, "next"))
    if not several:
        return note([text], actions("register", button("home.decisions", words.say("title-page-decisions"), "all")))
    if why.code in {"which-decision", "decision-elsewhere"}:
        text = words.say("choose-decision")
    rows = [
        actions(f"which.{decision.id}", _render_choice(why, verb, decision, words))
        for decision in several[:MAX_DECISIONS]
    ]
    return note([text], *rows)


def _render_choice(why: Finding, verb: str, decision: Decision, words: Words) -> Block:
    if why.code == "nothing-closed-here":
        return button("decision.needed", _name_decision(decision, words), decision.id)
    return button("decision.chosen", _name_decision(decision, words), f"{verb} {decision.ref}")


def _name_decision(decision: Decision, words: Words) -> str:
    return words.say("colon", label=decision.ref, said=own(get_full_title(decision.title), TITLE))


def _can_answer_on_count(brief: DecisionBrief, reader: ReaderBrief) -> bool:
    has_objected = brief.dispute is not None and any(row.person == reader.person.id for row in brief.dispute.denials)
    return reader.counted is not None and (has_objected or not reader.counted.is_final)


def _list_disputable(brief: DecisionBrief, reader: ReaderBrief) -> list[RecordedVote]:
    return [
        vote for vote in brief.recording.votes if vote.can_be_disputed_by(reader.person.id) and can_object(brief, vote)
    ]
