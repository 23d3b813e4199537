"""Sentences that messages about a decision share: its name, type, deadline, proposal and people."""

from collections.abc import Mapping
from dataclasses import replace
from datetime import datetime

from bot.rules.conduct.actors import to_consult
from bot.rules.decision.quorum_questions import find_votes_needed
from bot.rules.facts.findings import Outcome, Result
from bot.rules.facts.record import Channel, Choice
from bot.rules.parsing.text import PAPERS_LIMIT
from bot.rules.schema.basics import GuidanceForm
from bot.rules.terms.parts import Terms
from bot.rules.terms.titles import elsewhere_of
from bot.services.briefs.decision import DecisionBrief
from bot.services.decisions.form_data import OpeningBrief
from bot.services.results.withdrawals import Withdrawal
from bot.text import Words, body_words, holder_of, linked, own, own_lines, person, stress, strong, title_of, tongues
from bot.views.components import form
from bot.views.components.blocks import Block, context, section
from bot.views.components.form import Field, question
from bot.views.decisions.funding import paid_from
from bot.views.decisions.layout import by_names
from bot.views.decisions.next_steps import NextSteps
from bot.views.decisions.status import discussed, in_dispute
from bot.views.decisions.turnout import needs_in_person

TITLE = 150
REASON = 500

MAX_GUIDANCE_TITLE, SAID = 150, 500

MAX_TRANSLATED_TITLE, TEXT = 150, 2900
BOTH = "both"

NAME = 100


def named(brief: DecisionBrief, words: Words) -> str:
    """Return a decision's reference and quoted title: cluster-2026-3, “Wound clinic”."""
    return words.say("named", ref=brief.decision.ref, title=own(brief.decision.title, TITLE))


def kind(brief: DecisionBrief, words: Words) -> str:
    """Describe a decision's type, channel and cost, such as "Financial decision, taken remotely: £12,500".

    A cost of 0 in a non-financial class means that the proposer was asked and stated that there is no spending.
    """
    words = words.in_currency(brief.terms.currency)
    channel = words.say(f"channel-{brief.decision.channel}", **body_words(brief.terms))
    facts = {"class": own(brief.class_title, 80), "channel": channel}
    if brief.decision.rescinds:
        return words.say("card-kind-rescinds", channel=channel)
    if brief.amount_pence == 0 and not brief.terms.classes[brief.decision.judged_as].financial:
        return words.say("card-kind-none", who=by_names(brief, [brief.decision.opened_by], words), **facts)
    if not brief.amount_pence:
        return words.say("card-kind", **facts)
    return words.say("card-kind-money", amount=words.money(brief.amount_pence), **facts)


def reason_kept(reason: str) -> str:
    """Prepare the reason for confidentiality for use in a sentence: truncated, with no final full stop."""
    return own(reason.rstrip(". "), REASON)


def until(brief: DecisionBrief, words: Words) -> str:
    """Format a decision's deadline for a screen, such as "Tue 1 Dec, 5pm", or say that it has none."""
    if brief.decision.closes_at is None:
        return words.say("meeting-deadline" if brief.decision.channel == "meeting" else "no-deadline")
    return words.deadline(brief.decision.closes_at, brief.decision.zone)


def when_closed(brief: DecisionBrief, words: Words) -> str:
    """Say when the vote closed and, if it closed early, which rule allowed that. Return "" if it is open."""
    if brief.decision.closed_at is None:
        return ""
    moment = describe_decision_time(brief, brief.decision.closed_at, words)
    rule = brief.terms.channels[brief.decision.channel].early_close
    if rule is None or brief.decision.closes_at is None or brief.decision.closed_at >= brief.decision.closes_at:
        return words.say("card-closed", moment=moment)
    return words.say("card-closed-early", moment=moment, why=rule.when, cited=words.cited(rule.clause))


def describe_decision_time(brief: DecisionBrief, closed_at: datetime, words: Words) -> str:
    """Give the date and time of the close. A motion entered on a later day has only the date of its meeting."""
    if brief.dated_at is None or brief.dated_at == closed_at:
        return words.date_and_clock(closed_at, brief.decision.zone)
    return words.date(brief.dated_at, brief.decision.zone)


def secrecy(brief: DecisionBrief) -> str:
    """Return the message key that says when members' votes become visible."""
    return f"card-shown-{brief.terms.ballots.shown}"


def seat_title(brief: DecisionBrief, seat: str) -> str:
    """Return a seat's title from the terms that applied when the decision was opened."""
    return title_of(brief.terms, seat)


def who_with_seat(brief: DecisionBrief, who: str, seat: str, words: Words) -> str:
    """Follow a person's name or mention with their seat's title: @Huw (Dental Collaborative Lead)."""
    return words.say("seat-of", person=who, seat=seat_title(brief, seat))


def quorum_so_far(brief: DecisionBrief, words: Words) -> str:
    """Say whether the vote is quorate so far and what is missing, starting with any recused officers.

    Return "" if the terms require no quorum.
    """
    outlook = brief.outlook
    if brief.needs_no_vote or outlook is None or (outlook.quorum is None and not outlook.findings):
        return ""
    if outlook.quorate:
        return words.say("quorum-reached")
    if outlook.quorate is None and (votes := find_votes_needed(outlook.findings)) is not None:
        return words.say("full-stop", sentence=words.say("card-quorum-votes", count=votes.facts["needed"]))
    by_state, own_words = _group_missing_offices(brief, outlook.missing_offices, words), body_words(brief.terms)
    barred = by_state.pop("-out", [])
    missing = words.listing(
        words.say(f"quorum-short-office{how}", offices=words.listing(who), **own_words) for how, who in by_state.items()
    )
    can_stand_in = brief.stand_in is not None and outlook.missing_offices == ("chair",)
    key = "quorum-short-stand-in" if can_stand_in else "quorum-short-office-out"
    sentences = [words.say(key, offices=words.listing(barred), **own_words)] if barred else []
    if outlook.missing_heads > sum(map(len, by_state.values())):
        heads = words.say(f"quorum-short-heads{'' if brief.room is None else '-there'}", heads=outlook.missing_heads)
        missing = words.say("quorum-short-among", heads=heads, offices=missing) if by_state else heads
    if by_state or outlook.missing_heads > len(barred):
        sentences.append(words.say("quorum-short", missing=missing))
    return " ".join(sentences) or words.say("quorum-not-yet")


def _group_missing_offices(brief: DecisionBrief, offices: tuple[str, ...], words: Words) -> dict[str, list[str]]:
    """Name the holders of the offices that the quorum lacks, grouped by message key suffix.

    The suffix is "-in-person" if no one can act for them, "-out" if they are recused, "-sent" if an alternate can act
    instead, and otherwise "".
    """
    states = {seat.seat: "-out" for seat in brief.seats if seat.recused}
    states |= {
        seat.seat: "-sent" for seat in brief.seats if seat.awaits_alternate or (seat.by_deputy and not seat.recused)
    }
    by_state: dict[str, list[str]] = {}
    for office in offices:
        seats = list_office_seats(brief, office)
        suffixes = {states.get(seat, "") for seat in seats}
        holders = words.listing((holder_of(brief.terms, seat, words) for seat in seats), of_choices=True)
        suffix = "-in-person" if needs_in_person(brief, seats) else suffixes.pop() if len(suffixes) == 1 else ""
        by_state.setdefault(suffix, []).append(holders)
    return by_state


def list_office_seats(brief: DecisionBrief, office: str) -> tuple[str, ...]:
    """Return the seats that hold an office, or the office's own name if no seat has been assigned to it."""
    return next((seats for name, seats in brief.terms.offices.items() if name == office), ()) or (office,)


def following(brief: DecisionBrief, outcome: Outcome, words: Words) -> tuple[str, ...]:
    """List what happens next, for a document or the command line."""
    sentences = NextSteps(brief, outcome, words, in_document=True).list_sentences()
    if brief.status.steps or brief.approvals or in_dispute(brief) or brief.decision.rescinds:
        return tuple(sentences)
    if outcome.result is Result.CARRIED:
        return (*sentences, words.say("next-nothing-carried"))
    is_stopped = outcome.result in (Result.NOT_RATIFIED, Result.VETOED)
    return tuple(sentences) if is_stopped else (words.say("next-nothing-authorised"), *sentences)


def headings(brief: DecisionBrief, words: Words) -> str:
    """Return a decision's reference and title as a heading: "cluster-2026-3: Wound clinic"."""
    return words.say("heading", ref=brief.decision.ref, title=own(brief.decision.title, TITLE))


def instruction(choice: Choice | None, words: Words) -> str:
    """Return the emphasised label for a proxy's instruction. None means that the holder chooses."""
    return stress(words.say("proxy-instruction-free" if choice is None else f"choice-{choice}"))


def withdrawn(brief: DecisionBrief, words: Words) -> str:
    """Say that a decision was withdrawn, or give the reference of the corrected one that replaced it."""
    if brief.withdrawal is not None:
        return describe_withdrawn_action(brief.withdrawal, brief.decision.corrected_as, brief.decision.zone, words)
    if brief.decision.corrected_as:
        return words.say("card-corrected", ref=brief.decision.corrected_as)
    return words.say("card-withdrawn")


def describe_withdrawn_action(withdrawal: Withdrawal, corrected_as: str | None, zone: str, words: Words) -> str:
    key = "action-withdrawn-unsigned" if withdrawal.is_unsigned else "action-withdrawn-on"
    sentence = words.say(key, date=words.past(withdrawal.at, zone))
    return f"{sentence} {words.say('action-replaced-by', ref=corrected_as)}" if corrected_as else sentence


def running(brief: DecisionBrief) -> bool:
    """Return whether a decision is still open for votes."""
    return brief.decision.current_state == "open" and brief.outcome is None


def what_follows(brief: DecisionBrief, words: Words) -> str:
    """Say what happens next, as one paragraph for a screen."""
    return "" if brief.outcome is None else " ".join(NextSteps(brief, brief.outcome, words).list_sentences())


def clause_of(brief: DecisionBrief, rule: str) -> str:
    """Return the clause number of a section of the terms, such as `conflicts` or `signature`, or ""."""
    return getattr(getattr(brief.terms, rule, None), "clause", "")


def ask_who_was_consulted(terms: Terms, words: Words, entered: str = "", way: Channel = Channel.MEETING) -> list[Block]:
    """Render the "who was consulted" field of a proposal form, if the terms or their principles need it."""
    rules = [to_consult(terms, name, way) for name in terms.classes]
    if any(rules):
        whom = dict.fromkeys(own(rule.whom, MAX_GUIDANCE_TITLE) + words.cited(rule.clause) for rule in rules if rule)
        hint = words.say("consult-hint" if all(rules) else "consult-hint-some", whom=words.listing(whom))
        field = Field(name="consulted", label=words.say("consult-label"), hint=hint, optional=not all(rules))
        return [form.typed(field, entered=entered, most=SAID)]
    guidance = _find_guidance(terms)
    if guidance is None:
        return []
    label = words.say("open-consulted", title=own(guidance.title, MAX_GUIDANCE_TITLE))
    hint = words.say("open-consulted-hint", cited=words.cited(guidance.clause))
    return [form.typed(Field(name="consulted", label=label, hint=hint, optional=True), entered=entered, most=SAID)]


def consulted(brief: DecisionBrief, words: Words) -> str:
    """Say who was consulted and under which principles. Return "" if no one was named."""
    guidance = _find_guidance(brief.terms)
    if not brief.decision.consulted or guidance is None:
        return who_was(brief.decision.consulted, words)
    facts = {"title": own(guidance.title, MAX_GUIDANCE_TITLE), "cited": words.cited(guidance.clause)}
    return words.say("card-consulted", who=own(brief.decision.consulted, SAID), **facts)


def who_was(said: str | None, words: Words) -> str:
    """Return a sentence saying who was consulted, or "" if `said` is empty."""
    return words.say("consulted", who=own(said.rstrip(". "), SAID)) if said else ""


def _find_guidance(terms: Terms) -> GuidanceForm | None:
    return next((guidance for guidance in terms.guidance if guidance.consulted), None)


def list_background(brief: DecisionBrief, words: Words) -> list[str]:
    """List what was submitted with the proposal, such as its papers, its budget and who was consulted."""
    words = words.in_currency(brief.terms.currency)
    lines = [
        kept(brief, words),
        *(words.say("details-earlier-title", title=own(title, 150)) for title in brief.decision.titles[:-1]),
        in_place_of(brief, words),
        falls_under(brief, words) if brief.decision.plan_line else "",
        consulted(brief, words),
        to_read(brief, words),
        *paid_from(brief.funding, brief.amount_pence, words),
        words.say("card-reason", reason=own(brief.decision.reason, 500)) if brief.decision.reason else "",
    ]
    return [line for line in lines if line]


def to_read(brief: DecisionBrief, words: Words) -> str:
    """List the decision's supporting papers, one per line and with clickable links. Return "" if it has none."""
    return (
        words.say("item-papers", papers=linked(own_lines(brief.decision.papers, PAPERS_LIMIT)))
        if brief.decision.papers
        else ""
    )


def kept(brief: DecisionBrief, words: Words) -> str:
    """Return the notice that a decision is confidential, with the reason, or "" if it is not."""
    if brief.decision.confidential is None:
        return ""
    key = "card-withheld" if brief.withheld else "card-confidential"
    return words.say(key, reason=reason_kept(brief.decision.confidential))


def name_reason(brief: DecisionBrief, words: Words) -> str:
    """Give the public reason for a decision's confidentiality as a label, or "" if it is not confidential."""
    if brief.decision.confidential is None:
        return ""
    return words.say("colon", label=words.say("title-confidential"), said=reason_kept(brief.decision.confidential))


def render_withheld(brief: DecisionBrief, status: str, words: Words) -> list[Block]:
    """Render all that an outsider may know of a confidential decision: its status, the reason and the reference."""
    return [
        section(strong(own(brief.decision.title))),
        section(status, kept(brief, words)),
        context(brief.decision.ref),
    ]


def falls_under(brief: DecisionBrief, words: Words) -> str:
    """Name the plan line or instruction that covers the decision's spending."""
    planned = brief.terms.classes[brief.decision.decision_class].needs_plan_line
    return words.say("card-plan" if planned else "card-falls-under", plan=own(brief.decision.plan_line, 500))


def in_place_of(brief: DecisionBrief, words: Words) -> str:
    """Say which earlier decision this one reopens and how that one is affected, or return "" if none."""
    earlier = brief.in_place_of
    if earlier is None or brief.decision.current_state == "withdrawn":
        return ""
    if brief.decision.rescinds:
        outcome = brief.outcome
        key = "card-rescinds" if earlier.halted else "card-did-not-rescind"
        if outcome is None or (outcome.waiting_for and earlier.in_force):
            key = "card-would-rescind"
        elif outcome.result is not Result.CARRIED:
            key = "card-did-not-rescind"
        return words.say(key, ref=earlier.ref, title=own(earlier.title, 150))
    key = "card-ends-dispute" if earlier.disputed else "card-again"
    line = words.say(key, ref=earlier.ref, title=own(earlier.title, 150))
    if earlier.others:
        line = f"{line} {words.say('card-again-others', refs=words.listing(earlier.others))}"
    if earlier.committed:
        line = f"{line} {words.say('card-again-committed')}"
    if earlier.in_force:
        is_over = brief.outcome is not None and not brief.outcome.waiting_for
        return f"{line} {words.say('card-again-unchanged' if is_over else 'card-again-in-force')}"
    is_decided = brief.outcome is not None and brief.outcome.result in (Result.CARRIED, Result.NOT_RATIFIED)
    return f"{line} {words.say('card-again-ended' if is_decided else 'card-again-halted')}" if earlier.halted else line


def name_replaced(brief: DecisionBrief, words: Words) -> str:
    """Say which decisions a carried one has replaced, so that its cost does not read as extra money."""
    earlier, is_carried = brief.in_place_of, brief.outcome is not None and brief.outcome.result is Result.CARRIED
    if earlier is None or not earlier.halted or not is_carried or brief.decision.rescinds or brief.withheld:
        return ""
    key = "signature-replaces" if brief.amount_pence else "result-replaces"
    return words.say(key, ref=words.listing([earlier.ref, *earlier.others]))


def warn_of_replacing(brief: DecisionBrief, words: Words) -> str:
    """Tell a voter which decision this one would end, or return "" if it would end none."""
    earlier = brief.in_place_of
    is_at_stake = earlier is not None and (earlier.in_force or earlier.halted)
    return in_place_of(brief, words) if is_at_stake and not brief.withheld else ""


def by_when(brief: DecisionBrief, words: Words, *, live: bool = False) -> str:
    """Say what to do and by when. With `live`, Slack writes a near deadline as "today" or "tomorrow"."""
    moment = closing_time(brief, words, live=live)
    if brief.needs_no_vote:
        return words.say("card-urgent-call-vote" if brief.periods.is_urgent else "card-call-vote-by", moment=moment)
    if brief.periods.discussed_until:
        return discussed(brief, words)
    if brief.is_being_recorded:
        return words.say("card-being-recorded")
    if brief.decision.closes_at is None:
        return words.say("card-respond-now" if brief.consenting else "task-vote-now")
    if brief.periods.is_urgent:
        return words.say("card-urgent-consent" if brief.consenting else "card-urgent-vote", moment=moment)
    return words.say("card-answer-by-text" if brief.consenting else "told-appointed-vote", moment=moment)


def get_wait_minutes(brief: DecisionBrief) -> int:
    """Return how long the vote stays open after everyone has voted, if it closes early."""
    rule = brief.terms.channels[brief.decision.channel].early_close
    return rule.wait_minutes if rule else 0


def list_early_close(brief: DecisionBrief, words: Words) -> list[str]:
    """Say that the vote can close before its deadline, if it can. This doesn't change as others vote."""
    is_shown = brief.periods.closes_early and not brief.periods.discussed_until
    return [words.say("closes-when-all-agree" if brief.consenting else "closes-when-all-vote")] if is_shown else []


def describe_last_wait(brief: DecisionBrief, words: Words) -> str:
    """Say when a vote closes now that everyone has voted. A time would show when someone changed their vote."""
    return words.say("closing-after-wait", minutes=get_wait_minutes(brief))


def list_extensions(brief: DecisionBrief, words: Words) -> list[str]:
    """Say who extended the deadline, and whether the terms did."""
    who = brief.periods.extended_by
    lines = [words.say("card-extended-by", who=by_names(brief, [who], words))] if who else []
    return [*lines, words.say("card-extended")] if brief.periods.extended else lines


def closing_time(brief: DecisionBrief, words: Words, *, live: bool = False) -> str:
    if brief.decision.closes_at is None:
        return until(brief, words)
    return (words.live_deadline if live else words.deadline)(brief.decision.closes_at, brief.decision.zone)


def ask_for_translation(body: OpeningBrief, words: Words, typed: Mapping[str, str]) -> list[tuple[str, Block]]:
    """Return (name, block) pairs for the optional translated title and text, if the channel is bilingual."""
    if body.body.language != BOTH:
        return []
    known = [code.language for code in tongues(BOTH)]
    candidates = [code for code in known if code != words.language]
    language = next((code for code in known if f"title_{code}" in typed or f"text_{code}" in typed), candidates[0])
    fields = (("title", MAX_TRANSLATED_TITLE, False), ("text", TEXT, True))
    return [
        (
            name,
            form.typed(
                question(name, f"open-{part}-{language}", words, optional=True),
                entered=typed.get(name, ""),
                lines=lines,
                most=most,
            ),
        )
        for part, most, lines in fields
        for name in [f"{part}_{language}"]
    ]


def entered(about: DecisionBrief) -> dict[str, str]:
    """Return a decision's translated title and text as form values, to prefill a form."""
    translations = {"title": elsewhere_of(about.decision.title), "text": elsewhere_of(about.decision.text)}
    return {
        f"{name}_{language}": text for name, versions in translations.items() for language, text in versions.items()
    }


def read_in[B](about: B, words: Words) -> B:
    """Return a decision brief in the reader's language, if it was translated. Return anything else unchanged."""
    if not isinstance(about, DecisionBrief):
        return about
    title, text = about.decision.title, about.decision.text
    if not (elsewhere_of(title) or elsewhere_of(text)):
        return about
    return replace(about, decision=replace(about.decision, title=words.called(title), text=words.called(text)))


def by_name(brief: DecisionBrief, who: str) -> str:
    """Return a person's name as plain text, so that they are not notified. Mention them if it is unknown."""
    return own(brief.names.get(who, ""), NAME) or person(who)


def speaker(brief: DecisionBrief, who: str, seat: str, words: Words) -> str:
    """Return the speaker's name or mention `who`, adding the seat's title if they do not hold that seat."""
    sitting = next((holder.person for holder in brief.seats if holder.seat == seat), None)
    if sitting is not None and who in (person(sitting), by_name(brief, sitting)):
        return who
    return words.say("seat-of", person=who, seat=seat_title(brief, seat))


def member(brief: DecisionBrief, seat: str, words: Words) -> str:
    """Return the name of a seat's holder, or the seat's title if the name is unknown."""
    return holder_of(brief.terms, seat, words.naming(brief.held))


def quote_reason(reason: str) -> str:
    """Return the reason for a chair's action, ready to go inside a sentence."""
    return own(reason, REASON).removesuffix(".")
