"""The requests to confirm a result that someone else recorded, or a rule that Quorate can't check."""

from collections.abc import Callable, Iterable, Sequence
from datetime import datetime

from bot.rules.editing.procedure import is_agreement_rule
from bot.rules.facts.findings import Outcome
from bot.rules.parsing.text import repeats_title
from bot.rules.schema.counting import UncheckedForm
from bot.rules.terms.parts import Terms
from bot.services.briefs.decision import DecisionBrief
from bot.services.checks.fields import clean_text
from bot.services.decisions.costs import pounds_named
from bot.services.shared_writes.confirmations import AGREEMENT, OTHERS, HeldResult, OwnProxy, WaitingEntry, select_part
from bot.text import Words, own, own_lines, person, strong
from bot.views.components import form
from bot.views.components.blocks import Block, Message, actions, asking_first, button, paragraph, primary, rich, section
from bot.views.components.form import question
from bot.views.components.message_parts import Data, renders, text_of
from bot.views.decisions import buttons
from bot.views.decisions.funding import paid_from
from bot.views.decisions.interests import InterestNotes, describe_interest_notes, render_interest_notes
from bot.views.decisions.layout import (
    MAX_NAME,
    MAX_TITLE,
    Heading,
    Part,
    Quote,
    by_names,
    compose,
    compose_about,
    join_facts,
)
from bot.views.decisions.same_matter import describe_denied_links
from bot.views.decisions.tallies import describe_agreement
from storage.facts import Decision
from storage.facts.stating import RuleAnswer, Verdict

MAX_TEXT = 1900

MET, NOT_APPLICABLE, NOT_MET = "rule.met", "rule.not-applicable", "rule.not-met"
_ANSWERS = (MET, NOT_APPLICABLE, NOT_MET)
MAX_RULE, MAX_REASON, MAX_OPTION = 1000, 500, 75


def render_entry_request(brief: DecisionBrief, words: Words) -> Message:
    """Show each waiting result as it was recorded. The button confirms exactly those that are shown."""
    entries = brief.confirming.to_confirm
    day = words.past(brief.dated_at or brief.decision.opened_at, brief.decision.zone)
    intro = words.say(
        "entry-intro", who=by_names(brief, brief.confirming.entered_by, words), date=day, count=len(entries)
    )
    if is_about_cost(brief):
        return _render_action_request(brief, entries[0], words)
    if brief.room is None:
        key = "entry-intro-departure" if brief.confirming.has_late_departure else "entry-intro-vote"
        intro = words.say(key, who=by_names(brief, brief.confirming.entered_by, words))
    value = " ".join(entry.decision.id for entry in entries)
    confirm = primary(button("entry.confirm", words.say("button-entry-confirm", count=len(entries)), value))
    lead = Heading(words.say("entry-asked", count=len(entries)))
    notice = describe_outside_notice(entries[0].notice_at, brief.decision.zone, words)
    if len(entries) == 1:
        warning = "entry-refuse-sure" if brief.room else "entry-refuse-vote-sure"
        row = actions("entry", confirm, render_refusal(entries[0].decision.id, "refuse", words, warning))
        facts = _describe(entries[0], words)
        return compose_about(
            brief,
            words,
            lead,
            _quote(entries[0], words),
            facts,
            *_list_cautions(entries[0], words),
            render_interest_notes(brief.interest_notes, brief.decision.id, words),
            *describe_own_proxy(entries[0].own_proxy, words),
            intro,
            notice,
            row,
        )
    parts: list[Part] = [intro, notice, *list_motion_parts(entries, words, brief.interest_notes)]
    shown = compose(lead, own(brief.body.name, MAX_NAME), *parts, actions("entry", confirm))
    return Message(compose(lead, own(brief.body.name, MAX_NAME), intro).text, shown.blocks)


def is_about_cost(brief: DecisionBrief) -> bool:
    """Return whether only a cost is to be confirmed, because one person took the decision."""
    return brief.terms.channels[brief.decision.channel].alone


def choose_refusal_key(brief: DecisionBrief) -> str:
    """Return the key of the message that says what follows from a refused entry."""
    if brief.room is not None:
        return "next-not-confirmed"
    if brief.confirming.has_late_departure:
        return "next-departure-not-confirmed"
    return "next-cost-refused" if is_about_cost(brief) else "next-vote-not-confirmed"


def _render_action_request(brief: DecisionBrief, entry: WaitingEntry, words: Words) -> Message:
    confirm = primary(button("entry.confirm", words.say("button-cost-confirm"), brief.decision.id))
    row = actions("entry", confirm, render_refusal(brief.decision.id, "refuse", words, "cost-refuse-sure"))
    intro = words.say("cost-entry-intro", who=by_names(brief, brief.confirming.entered_by, words))
    lead, reason = Heading(words.say("cost-entry-asked")), own(brief.decision.reason, MAX_TEXT)
    why = words.say("cost-entry-reason", reason=reason) if reason else ""
    cost = describe_cost(entry.decision, words)
    notes: tuple[Part, ...] = (
        render_interest_notes(brief.interest_notes, brief.decision.id, words),
        *describe_denied_links(brief, words),
    )
    return compose_about(brief, words, lead, _quote(entry, words), why, cost, *notes, intro, row)


def describe_cost(decision: Decision, words: Words) -> str:
    """Give the cost and, if it was questioned, the amount that it was said not to be."""
    cost = words.money(decision.amount_pence) if decision.amount_pence else ""
    if decision.cost_confirmed_by is None:
        return words.say("cost-not-stated") if decision.lacks_cost else cost
    stated = words.say("cost-entry", cost=cost) if cost else words.say("cost-entry.none")
    return _add_named_sum(stated, decision, words)


def describe_cost_answer(decision: Decision, who: str, words: Words) -> str:
    """Say who answered the question about a decision's cost, and what amount prompted it."""
    stated = words.say("cost-confirmed" if decision.amount_pence else "cost-confirmed.none", who=who)
    return _add_named_sum(stated, decision, words)


def _add_named_sum(stated: str, decision: Decision, words: Words) -> str:
    """Add the sum that prompted the question. It can come from the agenda item, or from an earlier proposal."""
    if decision.named_pence is None:
        return stated
    own_words = clean_text(f"{decision.stored_title}\n{decision.text}\n{decision.reason}", lines=True)
    is_own = decision.named_pence in pounds_named(own_words, words.currency).values()
    key = "cost-entry.named" if is_own else "cost-entry.earlier"
    return words.say(key, stated=stated, named=words.money(decision.named_pence))


def describe_outside_notice(given_at: datetime | None, zone: str, words: Words) -> str:
    """Say when notice is said to have been given, because confirming a result also vouches for that."""
    return words.say("entry-outside-notice", date=words.past(given_at, zone)) if given_at else ""


def list_motion_parts(entries: Iterable[WaitingEntry], words: Words, notes: InterestNotes | None = None) -> list[Part]:
    parts: list[Part] = []
    for entry in entries:
        title, refuse = words.called(own(entry.decision.title, MAX_TITLE)), entry.decision.id
        lines = [strong(title), _describe(entry, words), *_list_cautions(entry, words)]
        lines += describe_interest_notes(notes or {}, entry.decision.id, words)
        parts += [section(*lines, accessory=render_refusal(refuse, "refuse", words))]
        parts += [_quote(entry, words), *describe_own_proxy(entry.own_proxy, words)]
    return parts


def describe_own_proxy(proxy: OwnProxy | None, words: Words) -> list[Block]:
    """Tell an absent member what they are confirming. No notification shows this kind of block."""
    if proxy is None:
        return []
    key = "lodged" if proxy.choice else "free"
    if proxy.is_set_aside:
        key = "set-aside"
    elif proxy.is_assumed:
        key = "assumed"
    elif proxy.is_withdrawn:
        key = "withdrawn"
    choice = words.say(f"choice-{proxy.choice}") if proxy.choice else ""
    return [rich(paragraph(words.say(f"entry-proxy-{key}", choice=choice)))]


def _quote(entry: WaitingEntry, words: Words) -> Quote:
    text = own_lines(entry.decision.text, MAX_TEXT, words.say("cut-here-closed"))
    return Quote("" if repeats_title(text, own(entry.decision.title, MAX_TITLE)) else text)


def _describe(entry: WaitingEntry, words: Words) -> str:
    outcome = entry.outcome
    counts = {"for": outcome.votes_for, "against": outcome.votes_against, "abstain": outcome.abstentions}
    figures = words.say("figures-consensus", count=outcome.present) if entry.agreed else ""
    if entry.was_agreed:
        figures = describe_agreement(outcome, words)
    result = words.say("outcome-is-disputed" if entry.is_disputed else f"ended-{outcome.result}")
    return join_facts(
        own(entry.item_title, MAX_NAME),
        describe_cost(entry.decision, words),
        figures or words.say("figures-votes", **counts),
        words.say("entry-casting", choice=words.say(f"choice-{entry.casting}")) if entry.casting else "",
        words.say("entry-newcomers", who=words.listing(map(person, entry.newcomers))) if entry.newcomers else "",
        words.say("entry-leavers", who=words.listing(map(person, entry.leavers))) if entry.leavers else "",
        words.say("entry-replaces", ref=entry.replaces) if entry.replaces else "",
        "" if entry.is_being_corrected else words.say("entry-result", result=result),
    )


def _list_cautions(entry: WaitingEntry, words: Words) -> list[str]:
    """Say what the confirmer can't tell from the result: what came before it, who it binds, and who disputes it."""
    lines = [words.say("entry-being-corrected") if entry.is_being_corrected else ""]
    lines += [words.say("entry-reopened") if entry.is_after_reopening else "", _describe_earlier(entry.earlier, words)]
    lines += paid_from(entry.overspending, entry.decision.amount_pence, words)[:1]
    lines.append(describe_present(entry.present, words))
    for kind in dict.fromkeys(kind for _, kind in entry.objections):
        who = words.listing(person(objector) for objector, said in entry.objections if said == kind)
        lines.append(words.say("entry-objection", who=who, kind=kind))
    return [line for line in lines if line]


def _describe_earlier(outcome: Outcome | None, words: Words) -> str:
    if outcome is None:
        return ""
    if outcome.is_refused_entry:
        return words.say("entry-earlier-refused")
    counts = {"for": outcome.votes_for, "against": outcome.votes_against, "abstain": outcome.abstentions}
    figures = words.say("figures-votes", **counts) if any(counts.values()) else ""
    return join_facts(words.say("entry-earlier", result=words.say(f"ended-{outcome.result}")), figures)


def describe_present(people: Sequence[str], words: Words) -> str:
    return words.say("entry-present", who=words.listing(map(person, people))) if people else ""


def render_refusal(entry: str, verb: str, words: Words, warning: str = "entry-refuse-sure") -> Block:
    label = words.say(f"button-entry-{verb}")
    control, question = button("entry.refuse", label, entry), words.say(warning)
    return asking_first(control, words.say("entry-refuse-title"), question, label, words.say("close-form"))


def list_entry_buttons(brief: DecisionBrief, words: Words) -> list[Block]:
    """Return the button with which the reader can withdraw a result that they recorded, until it is confirmed."""
    reader, answer = brief.reader, brief.confirming.waiting_answer
    if reader is not None and not reader.has_no_role and answer is not None and answer.recorded_by == reader.person.id:
        return [render_refusal(answer.id, "withdraw", words, "write-up-refuse-sure")]
    if reader is None or reader.has_no_role or not brief.confirming.can_withdraw_entry:
        return []
    return [render_refusal(brief.decision.id, "withdraw", words)]


@renders("entry-refused")
def render_entry_refused(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Tell the person who recorded a result that it was not confirmed."""
    lead = words.say("cost-refused" if is_about_cost(brief) else "entry-refused", who=person(text_of(data, "by")))
    effect = words.say(
        "entry-refused-casting" if brief.room and brief.confirming.entry is None else choose_refusal_key(brief)
    )
    return compose_about(brief, words, lead, effect, actions("explain", buttons.how_decided(brief, words)))


def render_rule_request(brief: DecisionBrief, words: Words) -> Message:
    """Show each waiting result with its rules. A button answers for exactly the results that are shown with it."""
    held = brief.unchecked.to_confirm
    lead = Heading(words.say("rules-asked", count=len(held)))
    if len(held) == 1:
        return compose_about(brief, words, lead, *_list_parts(brief, held[0], words))
    parts: list[Part] = []
    for result in held:
        parts += [strong(words.called(own(result.decision.title, MAX_TITLE))), *_list_parts(brief, result, words)]
    everything = primary(button(MET, words.say("button-rules-all-met"), " ".join(row.decision.id for row in held)))
    body = own(brief.body.name, MAX_NAME)
    return Message(
        compose(lead, body).text, compose(lead, body, *parts, actions("rules", _ask_first(everything, words))).blocks
    )


def render_own_rules(brief: DecisionBrief, words: Words) -> list[Block]:
    """Render the rules on this decision that wait for the reader, with their buttons."""
    held = (row for row in brief.unchecked.to_confirm if row.decision.id == brief.decision.id)
    return [block for row in held for block in _render_question(row, words)]


def _list_parts(brief: DecisionBrief, held: HeldResult, words: Words) -> list[Part]:
    decision, outcome = held.decision, held.outcome
    counts = {"for": outcome.votes_for, "against": outcome.votes_against, "abstain": outcome.abstentions}
    figures = words.say("figures-votes", **counts) if outcome.votes_for else ""
    if held.was_agreed:
        figures = describe_agreement(outcome, words)
    return [
        Quote(own_lines(decision.text, MAX_RULE, words.say("cut-here-closed"))),
        join_facts(words.money(decision.amount_pence) if decision.amount_pence else "", figures),
        render_interest_notes(brief.interest_notes, decision.id, words),
        *_render_question(held, words),
    ]


def _render_question(held: HeldResult, words: Words) -> list[Block]:
    """Ask for the reader's own agreement apart from any other rules, so that one answer can't stand for both."""
    parts = [part for part in (AGREEMENT, OTHERS) if select_part(held.rules, part)]
    return [block for part in (parts if len(parts) > 1 else [""]) for block in _render_part(held, part, words)]


def _name_part(decision: str, part: str) -> str:
    return f"{decision}~{part}" if part else decision


def read_part(value: str) -> tuple[str, str]:
    """Split the value of a button or form into what it is about and the part of the request that it answers."""
    about, _, part = value.partition("~")
    return about, part


def _render_part(held: HeldResult, part: str, words: Words) -> list[Block]:
    decision, rules = held.decision, select_part(held.rules, part)
    value, count = _name_part(decision.id, part), len(rules)
    labels = {action: words.say(f"button-{action.replace('.', '-')}", count=count) for action in _ANSWERS}
    if is_agreement := all(is_agreement_rule(rule) for rule in rules):
        labels |= {MET: words.say("button-rules-agree"), NOT_MET: words.say("button-rules-disagree")}
    met, not_applicable, not_met = (
        button(action, label, value, f"{label}: {decision.ref}") for action, label in labels.items()
    )
    return [
        section(words.say("rules-agreement"))
        if is_agreement
        else section(words.say("rules-unchecked", count=count), *(quote_rule(rule, words) for rule in rules)),
        actions(
            f"rules.{value}",
            _ask_first(primary(met), words),
            None if is_agreement else _ask_first(not_applicable, words),
            not_met,
        ),
    ]


def _ask_first(answer: Block, words: Words) -> Block:
    label = answer["text"]["text"]
    return asking_first(answer, label, words.say("rule-met-effect"), label, words.say("close-form"))


def quote_rule(rule: UncheckedForm, words: Words) -> str:
    return words.say("quoted", text=own(rule.words, MAX_RULE).removesuffix(".")) + words.cited(rule.clause)


def render_reason_form(brief: DecisionBrief, rules: tuple[UncheckedForm, ...], words: Words, part: str = "") -> Block:
    rules, about = select_part(rules, part), _name_part(brief.decision.id, part)
    if all(map(is_agreement_rule, rules)):
        reason = form.typed(question("reason", "rule-disagree-reason", words), lines=True, most=MAX_REASON)
        lead = section(strong(words.called(own(brief.decision.title, MAX_TITLE))), words.say("rule-not-met-effect"))
        return form.sheet(NOT_MET, "rule-disagree", [lead, reason], words, about=about)
    choices = [(rule.id, own(rule.words, MAX_OPTION)) for rule in rules]
    which = form.chosen(question("rule", "rule-which", words), choices)
    blocks = [
        section(strong(words.called(own(brief.decision.title, MAX_TITLE))), words.say("rule-not-met-effect")),
        which if len(rules) > 1 else section(quote_rule(rules[0], words)),
        form.typed(question("reason", "rule-reason", words), lines=True, most=MAX_REASON),
    ]
    return form.sheet(NOT_MET, "rule-not-met", blocks, words, about=about)


def describe_answers(
    answers: Iterable[RuleAnswer], terms: Terms, name: Callable[[str], str], words: Words
) -> list[str]:
    """Say who confirmed what. `name` gives a person's name or mention."""
    rules = {rule.id: rule for rule in terms.unchecked}
    sentences = []
    for answer in answers:
        rule = quote_rule(rules[answer.rule], words)
        agreement = "disagreed" if answer.verdict is Verdict.NOT_MET else "agreed"
        verdict = agreement if is_agreement_rule(rules[answer.rule]) else answer.verdict
        sentences.append(words.say(f"rule-answer-{verdict}", who=name(answer.person), rule=rule))
        if answer.verdict is Verdict.NOT_MET and answer.reason:
            sentences.append(words.say("rule-answer-reason", reason=own(answer.reason, MAX_REASON).removesuffix(".")))
    return sentences
