"""The "Details" modal, which is an open vote's only window, and a reader's buttons and menus for any decision."""

from collections.abc import Sequence

from bot.rules.conduct.votes import discussion
from bot.rules.decision.quorum_questions import find_votes_needed
from bot.rules.facts.findings import Finding, Result
from bot.rules.parsing.text import get_full_title
from bot.rules.terms.building import STOP
from bot.services.briefs.decision import DecisionBrief
from bot.services.briefs.readers import ReaderBrief
from bot.text import Words, body_words, holder_of, own, own_lines, strong
from bot.views.components.blocks import (
    PIECE,
    Block,
    Message,
    actions,
    button,
    context,
    header,
    more_menu,
    note,
    paragraph,
    quote,
    rich,
    row_button,
    section,
    select_menu,
    spaced,
)
from bot.views.components.cover import proxy_choices
from bot.views.components.documents import file_button
from bot.views.components.form import modal
from bot.views.decisions import buttons
from bot.views.decisions.card import (
    format_title,
    list_cost,
    list_public_votes,
    list_quorum_risks,
    list_voting_rules,
    name_cost_confirmer,
    name_office,
    name_proposer,
    offer_comment,
    render_comments,
)
from bot.views.decisions.consensus import (
    awaits_confirmation,
    can_start_again,
    concerns,
    deadline_words,
    move_on,
    own_lines_for,
    render_choices,
    rows,
    to_next_agenda,
)
from bot.views.decisions.interests import (
    describe_matches,
    list_interest_rulings,
    many_recused,
    render_ask_button,
)
from bot.views.decisions.layout import by_names, join_facts, listed
from bot.views.decisions.majorities import describe_majority, must
from bot.views.decisions.own_vote import (
    by_proxy,
    can_cast_proxy,
    can_change_vote,
    can_vote,
    describe_deputising,
    describe_free_proxy,
    describe_held_reserve,
    explain_no_proxy_vote,
    is_absent,
    list_free_proxies,
    list_own_position,
    may_fall,
    name_giver,
    needs_vote_buttons,
    proxy_quorum,
)
from bot.views.decisions.same_matter import offer_rescinding
from bot.views.decisions.spending_flags import keyed, may_say, may_take_back
from bot.views.decisions.status import in_dispute
from bot.views.decisions.tallies import CASTING_ANSWERS
from bot.views.decisions.turnout import lacking, list_outstanding, no_way, prospects, rulings, silent
from bot.views.decisions.wording import (
    by_when,
    clause_of,
    closing_time,
    describe_last_wait,
    kept,
    list_background,
    list_early_close,
    list_extensions,
    name_reason,
    render_withheld,
    to_read,
    warn_of_replacing,
)
from bot.views.votes.chairs_action import list_correction_buttons
from bot.views.votes.objections import can_object, stand_by, withdrawable
from bot.views.votes.rulings import can_record_interest, list_change_buttons
from bot.views.votes.signature import render_amount_button
from bot.views.votes.stage_messages import casting
from bot.views.votes.stand_ins import is_standing_back, offer_naming
from storage.facts import Decision, LodgedProxy, RecordedVote

TITLE, MAX_DECISIONS = 50, 10
MAX_TOOL_BUTTONS = 2

CALLBACK_ID = "page.needed"
MAX_PROPOSAL_LENGTH = 20_000
_SUMMARISED = frozenset({"inquorate", "recusals", "many-recused", "quorum-heads", "quorum-office"})
"""Findings that the Quorum and Interests sections give in their own words."""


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
    personal = _offer_interest_and_cover(brief, reader, words)
    if not main:  # An officer's tools come first, and then these go in the menu.
        main, personal = personal, []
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
    options += _offer_confidentiality(brief, reader, words)
    options += personal
    options += _offer_in_error(brief, reader, words) if reader.seats or reader.acting_for else []
    options += [_make_button(brief, action, key, words) for action, key in _list_statements(brief, reader)]
    if not options:
        return [actions("acts", *main)] if main else []
    return [actions("acts", *main[:MAX_TOOL_BUTTONS], more_menu(words.say("details-more"), *options))]


def _offer_interest_and_cover(brief: DecisionBrief, reader: ReaderBrief, words: Words) -> list[Block]:
    if not (reader.seats or reader.acting_for):
        return []
    cover = [] if brief.needs_no_vote else [buttons.offer_cover(brief, words) or buttons.away(brief, words)]
    return [buttons.declare(brief, words), *cover]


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
    controls += [_make_button(brief, "decision.title", "title-edit-title", words)] if reader.edits_title else []
    controls += [*_offer_confidentiality(brief, reader, words), file_button("notice", brief.decision.id, words)]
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


def _offer_confidentiality(brief: DecisionBrief, reader: ReaderBrief, words: Words) -> list[Block]:
    """Return the button that marks a decision confidential, or those that change who can read one that is."""
    if reader.marks_confidential:
        return [_make_button(brief, "decision.confidential", "button-confidential", words)]
    can_disclose = brief.decision.confidential is not None and not brief.withheld and _is_chair_or_opener(brief, reader)
    keep = [_make_button(brief, "decision.kept-from", "title-kept-from", words)] if reader.changes_kept_out else []
    return keep + ([_make_button(brief, "decision.disclose", "button-disclose", words)] if can_disclose else [])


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


def render_details(brief: DecisionBrief, words: Words, *, changing: bool = False, outcome: str = "") -> Block:
    """Render the proposal, then the reader's own vote and proxies, then their tools and everything else.

    `changing` shows the vote buttons to someone who has voted, and `outcome` goes first.
    """
    words = words.in_currency(brief.terms.currency)
    words, title, close = words.naming(brief.held), words.say("title-vote-details"), words.say("close-page")
    if brief.withheld:
        withheld = render_withheld(brief, by_when(brief, words), words)
        return modal(CALLBACK_ID, title, [*withheld, *acts(brief, words)], close=close, about=brief.decision.id)
    labelled = {
        "details-consensus": [*deadline_words(brief, words), *concerns(brief, words)] if brief.consenting else [],
        "details-majority-label": _describe_majority(brief, words),
        "details-quorum": _describe_quorum(brief, words),
        "details-votes": list_public_votes(brief, words),
        "details-yet-to-respond" if brief.consenting else "details-yet-to-vote": _list_waiting(brief, words),
        "result-declared": [*list_interest_rulings(brief, words), *rulings(brief, words), many_recused(brief, words)],
        "document-acting": _list_cover(brief, words),
        "details-if-carried": _describe_next_steps(brief, words),
        "rule-voting": _list_unusual_rules(brief, words),
    }
    controls = {"result-declared": _offer_ruling_change(brief, words)}
    matches = describe_matches(brief.reader.register_matches, words) if brief.reader else ""
    given_above = (kept(brief, words), warn_of_replacing(brief, words), to_read(brief, words))
    background = [line for line in list_background(brief, words) if line not in given_above]
    proxies = (_render_proxy(brief, proxy, words, changing=changing) for proxy in list_free_proxies(brief))
    blocks = [
        header(format_title(brief, words)),
        *([section(strong(outcome))] if outcome else []),
        section(*_list_status(brief, words), warn_of_replacing(brief, words)),
        *_render_proposal(brief, words),
        *_render_own_vote(brief, words, changing=changing),
        *(block for blocks in proxies for block in blocks),
        *acts(brief, words),
        *([section(matches)] if matches else []),
        *(
            section(strong(words.say(key)), *listed(lines, words), accessory=controls.get(key))
            for key, lines in labelled.items()
            if any(lines)
        ),
        *(block for label, text in rows(brief, words) for block in _render_long(label, text.split("\n"))),
        *_render_long(words.say("details-background"), background),
        *render_comments(brief, words),
        context(join_facts(name_proposer(brief, words), name_cost_confirmer(brief, words), brief.decision.ref)),
    ]
    return modal(CALLBACK_ID, title, blocks, close=close, about=brief.decision.id)


def _list_status(brief: DecisionBrief, words: Words) -> list[str]:
    """Give any reason for confidentiality, the cost and the deadline on one line, then any early close."""
    if brief.needs_no_vote:
        deadline = by_when(brief, words)
    elif brief.periods.is_closing:
        deadline = describe_last_wait(brief, words)
    elif brief.decision.closes_at:
        key = "card-urgent-closes" if brief.periods.is_urgent else "details-closes"
        deadline = words.say(key, moment=closing_time(brief, words))
    else:
        deadline = words.say("card-being-recorded" if brief.is_being_recorded else "card-members-present")
    early = [] if brief.needs_no_vote or brief.periods.is_closing else list_early_close(brief, words)
    return [join_facts(name_reason(brief, words), *list_cost(brief, words), deadline), *early]


def _render_own_vote(brief: DecisionBrief, words: Words, *, changing: bool) -> list[Block]:
    if brief.needs_no_vote:
        return [section(must(brief, words)), *(render_choices(brief, words) if can_vote(brief) else [])]
    reader = brief.reader
    if reader is None:
        return []
    first, *lines = list_own_position(brief, words)
    if reader.my_ballot is not None:
        for seat in [reader.voted_for] if reader.voted_for else reader.seats[:1]:
            lines += [*own_lines_for(brief, seat, words), may_fall(brief, seat, words)]
    elif can_vote(brief) and not reader.seats:
        lines += [line for seat in reader.acting_for for line in describe_deputising(brief, seat, words)]
    if brief.periods.discussed_until:
        rule = discussion(brief.terms, brief.terms.classes[brief.decision.decision_class], brief.decision.channel)
        lines.append(by_when(brief, words) + words.cited(rule.clause if rule else ""))
    can_change = can_change_vote(brief)
    is_late = is_absent(brief) and bool(reader.seats or reader.acting_for) and needs_vote_buttons(brief)
    if (changing and can_change) or can_vote(brief) or is_late:
        return [section(strong(first), *lines), *render_choices(brief, words)]
    return [section(strong(first), *lines, accessory=buttons.change(brief, words) if can_change else None)]


def _render_proxy(brief: DecisionBrief, proxy: LodgedProxy, words: Words, *, changing: bool) -> list[Block]:
    """Render a proxy for which the reader chooses the vote, with its buttons or the reason why it has none."""
    status = strong(describe_free_proxy(brief, proxy, words))
    if not can_cast_proxy(brief, proxy):
        why = "" if brief.needs_no_vote else explain_no_proxy_vote(brief, proxy)
        return [section(status, words.say(why, **body_words(brief.terms)) if why else "")]
    member = name_giver(brief, proxy, words)
    if proxy.id in brief.chosen and not changing:
        change = row_button("vote.change", "button-change-proxy-vote", brief.decision.id, member, words)
        return [section(status, accessory=change if brief.terms.ballots.may_change else None)]
    choices = proxy_choices(proxy.id, brief.decision.ref, words, member)
    return [section(status, describe_held_reserve(brief, proxy.id, words)), actions(f"proxyvote.{proxy.id}", *choices)]


def _describe_majority(brief: DecisionBrief, words: Words) -> list[str]:
    rule = describe_majority(brief, words)
    if brief.needs_no_vote or brief.consenting:
        return [words.say("details-if-vote"), rule]
    return [rule, *prospects(brief, words)]


def _describe_quorum(brief: DecisionBrief, words: Words) -> list[str]:
    outlook = brief.outlook
    if brief.needs_no_vote or outlook is None:
        return []
    findings = [finding for finding in outlook.findings if finding.code in {"quorum-heads", "quorum-office"}]
    lines = []
    if outlook.quorum is not None:
        offices = [str(finding.facts["office"]) for finding in findings if finding.met and "office" in finding.facts]
        names = words.listing(name_office(brief, office, words) for office in dict.fromkeys(offices))
        stage = "meeting" if brief.room is not None else "consensus" if brief.consenting else "vote"
        count = words.say("details-quorum-count", count=outlook.present, stage=stage)
        if any(seat.proxied for seat in brief.seats) and proxy_quorum(brief) == "proxy-not-in-quorum":
            count = count if stage == "meeting" else words.say("details-quorum-in-person", count=count)
        deciding = [finding for finding in findings if finding.facts.get("needed") == outlook.quorum]
        facts = {
            "count": words.say("rule-including", rule=count, who=names) if offices else count,
            "needed": outlook.quorum,
            "cited": words.cited(next((finding.clause for finding in reversed(deciding)), "")),
        }
        if outlook.quorate is not None or find_votes_needed(outlook.findings) is None:
            lines.append(words.say("details-quorum-met" if outlook.quorate else "details-quorum-not-met", **facts))
    elif outlook.quorate is False:
        lines.append(words.say("card-quorum-other"))
    other_rules = [
        words.finding(finding, brief.terms) for finding in outlook.findings if finding.code not in _SUMMARISED
    ]
    officers = list_quorum_risks(brief, words, offices_only=True)
    return [*lines, *officers, *other_rules, *lacking(brief, words), no_way(brief, words)]


def _list_waiting(brief: DecisionBrief, words: Words) -> list[str]:
    """Name the person who is to cast each outstanding vote, whether the member or their deputy, then the proxies."""
    there, waiting = brief.room.there if brief.room else {}, silent(brief)
    covered = by_proxy(brief) if brief.room is None and not brief.consenting else frozenset()
    covered -= {s.seat for s in waiting if s.by_deputy}
    uncast = [holder_of(brief.terms, s.seat, words) for s in waiting if s.seat in covered]
    people = (there.get(s.seat) or s.voter for s in waiting if s.seat not in covered)
    names = listed([by_names(brief, [person], words) for person in people], words)
    proxies = [words.say("card-proxies-outstanding", seats=words.listing(uncast))] if uncast else []
    return [", ".join(names), *proxies, *list_outstanding(brief, words)]


def _offer_ruling_change(brief: DecisionBrief, words: Words) -> Block | None:
    changeable = brief.reader.rulings_to_change if brief.reader else ()
    names = {
        row.declaration.id: by_names(brief, [row.declaration.declared_by], words)
        for row in brief.conflicts
        if row.declaration.id in changeable
    }
    choices = list_change_buttons(names, words)
    return select_menu(words.say("title-change-ruling"), *choices) if len(choices) > 1 else next(iter(choices), None)


def _list_cover(brief: DecisionBrief, words: Words) -> list[str]:
    """List the deputies, and the proxies for members who have not voted themselves."""
    unused = by_proxy(brief) - {seat.seat for seat in brief.seats if seat.answered}
    proxies = [proxy for proxy in brief.proxies if proxy.state == "accepted" and proxy.grantor in unused]
    deputised = (seat for seat in brief.seats if seat.alternate)
    cover = [
        ("details-deputy-over-limit" if s.over_limit else "details-deputy", s.alternate or "", s.seat)
        for s in deputised
    ]
    cover += [("details-proxy", proxy.holder_person, proxy.grantor) for proxy in proxies if proxy.holder_person]
    own_words = body_words(brief.terms)
    lines = [
        words.say(key, who=by_names(brief, [person], words), seat=holder_of(brief.terms, seat, words), **own_words)
        for key, person, seat in cover
    ]
    return [*lines, words.say(proxy_quorum(brief))] if proxies else lines


def _describe_next_steps(brief: DecisionBrief, words: Words) -> list[str]:
    required = {
        "signature": brief.needs_signature,
        "ratification": brief.terms.channels[brief.decision.channel].needs_ratification,
    }
    steps = [step for step, is_required in required.items() if is_required]
    if not steps:
        return []
    clauses = list(dict.fromkeys(filter(None, (clause_of(brief, step) for step in steps))))
    cited = words.say("details-clauses", clauses=", ".join(clauses)) if clauses[1:] else words.cited("".join(clauses))
    return [words.say("details-needs", steps="both" if steps[1:] else steps[0], cited=cited)]


def _list_unusual_rules(brief: DecisionBrief, words: Words) -> list[str]:
    ballots = brief.terms.ballots
    is_usual = ballots.may_change and ballots.shown == "after-the-close"
    return [*([] if is_usual else list_voting_rules(brief, words)), *list_extensions(brief, words)]


def _render_long(label: str, lines: Sequence[str]) -> list[Block]:
    """Render lines that contain user text or links as rich text, because a section would cut or flatten them."""
    return [section(strong(label)), rich(*map(paragraph, spaced(lines)))] if lines else []


def _render_proposal(brief: DecisionBrief, words: Words) -> list[Block]:
    text = own_lines(brief.decision.text, MAX_PROPOSAL_LENGTH)
    pieces = [rich(quote(text[start : start + PIECE])) for start in range(0, len(text), PIECE)]
    links = [rich(paragraph(papers))] if (papers := to_read(brief, words)) else []
    return [*pieces, *links, *buttons.offer_papers(brief, words)]
