"""A proposal's form and papers, the request to those who can start its vote, and their answer."""

from collections.abc import Collection, Mapping, Sequence
from datetime import datetime
from typing import Any
from zoneinfo import ZoneInfo

from bot.rules.facts.record import Channel
from bot.rules.parsing.money import STERLING
from bot.services.briefs.papers import ItemPaper, VotePapers
from bot.services.checks.fields import parse_amount
from bot.services.decisions.costs import NONE, find_default_types, list_types
from bot.services.decisions.form_data import OpeningBrief
from bot.text import HOME_ZONE, Words, own, own_lines, person, strong
from bot.views.components import form
from bot.views.components.blocks import (
    Block,
    Message,
    actions,
    asking_first,
    button,
    context,
    header,
    message,
    primary,
    quote,
    rich,
    row_button,
    section,
)
from bot.views.components.form import Field, question
from bot.views.components.kept_out import ask_who_is_kept_out
from bot.views.components.message_parts import Data, renders, text_of
from bot.views.decisions import funding, wording
from bot.views.decisions.layout import MAX_TITLE, join_facts
from bot.views.decisions.majorities import label_class
from bot.views.decisions.opening import NO_PAPERS, URGENT_SUFFIX, PaperOptions, ask_files, describe_file, preset_budget

TITLE, TEXT, AMOUNT, REASON = 150, 2900, 30, 500


def offer_proposal_papers(data: Data, words: Words) -> list[Block]:
    """Render a row with the button for a proposal's papers, if it has any. `data` is that of its message."""
    papers = button("proposal.papers", words.say("title-page-papers"), text_of(data, "proposal") or "-")
    return [actions("papers", papers)] if data.get("has_papers") else []


def render_vote_papers(vote: VotePapers, words: Words, outcome: str = "") -> Block:
    """Render each paper with its buttons. `outcome` says what the last one did."""
    blocks = [section(strong(words.called(own(vote.title, MAX_TITLE)))), *([section(outcome)] if outcome else [])]
    blocks += [block for paper in vote.papers for block in _render_paper(vote, paper, words)]
    blocks += [] if vote.papers else [context(words.say("uploads-none"))]
    blocks += [context(vote.ref)] if vote.ref else []
    title, close = words.say("title-page-papers"), words.say("close-page")
    return form.modal("page.vote-papers", title, blocks, close=close, about=vote.subject)


def _render_paper(vote: VotePapers, paper: ItemPaper, words: Words) -> list[Block]:
    upload = paper.upload
    title, value = own(upload.title, MAX_TITLE), f"{vote.subject} {upload.id}"
    is_later = vote.opened_at is not None and upload.added_at > vote.opened_at
    added = words.say("vote-paper-later" if is_later else "upload-added", day=words.past(upload.added_at, vote.zone))
    lines = [title, join_facts(describe_file(upload, words), added)]
    lines += [] if paper.is_open else [words.say("upload-confidential")]
    download = row_button("vote-papers.get", "button-file", value, title, words)
    if not vote.can_remove:
        return [section(*lines, accessory=download)]
    label, question = "button-remove-paper", "vote-paper-remove-sure" if vote.ref else "proposal-paper-remove-sure"
    remove = row_button("vote-papers.remove", label, value, title, words)
    remove = asking_first(remove, *map(words.say, (label, question, label, "close-form")))
    return [section(*lines), actions(f"paper.{upload.id}", download, remove)]


def render_waiting(view: Mapping[str, Any], words: Words) -> Block:
    """Render a submitted form so that it can't be sent twice. Its fields stay, or Slack would forget their files."""
    fields = [
        {name: value for name, value in block.items() if name != "dispatch_action"}
        for block in form.list_filled_blocks(view)
        if block["type"] == "input"
    ]
    notice = section(strong(words.say("upload-working")))
    close = {"type": "plain_text", "text": words.say("close-page")}
    return {**form.replace_blocks(view, [notice, *fields]), "callback_id": "vote-papers.wait", "close": close}


def proposing(
    about: OpeningBrief,
    words: Words,
    entered: Mapping[str, str] | None = None,
    *,
    is_urgent: bool = False,
    needed: Collection[str] = (),
    papers: PaperOptions = NO_PAPERS,
) -> Block:
    """Render the form that proposes a vote for someone else to start. `needed` names further questions to ask."""
    words = words.in_currency(about.terms.currency)
    values, secrecy = entered or {}, question("confidential", "open-confidential", words, optional=True)
    kept_out = ask_who_is_kept_out(about.kept_out, words, values)
    who_decides = words.bare(about.may_open, about.terms, "proposal") or words.why(about.may_open, about.terms)
    blocks = [
        context(own(about.body.name, 100)),
        section(who_decides[:1].upper() + who_decides[1:]),
        form.typed(question("title", "open-title", words), entered=values.get("title", ""), most=TITLE),
        form.typed(
            Field(name="text", label=words.say("open-proposal")), entered=values.get("text", ""), lines=True, most=TEXT
        ),
        form.typed(
            question("amount", "open-amount", words, optional=True), entered=values.get("amount", ""), most=AMOUNT
        ),
        *funding.asked(about.budgets, words, values, optional=True, preset=preset_budget(about, {})),
        *_render_questions(about, values, {*needed, *values}, words),
        *_render_deadline(about, values, words, is_urgent=is_urgent),
        *ask_files(papers, words),
        *([{**header(words.say("open-more")), "block_id": form.MORE}] if kept_out else []),
        form.typed(secrecy, entered=values.get("confidential", ""), most=REASON),
        *kept_out,
    ]
    name, suffix = ("propose-urgent", URGENT_SUFFIX) if is_urgent else ("propose", "")
    return form.sheet("decision.propose", name, blocks, words, about=about.body.id + suffix)


def _render_questions(about: OpeningBrief, values: Mapping[str, str], needed: set[str], words: Words) -> list[Block]:
    terms, blocks = about.terms, []
    if "class" in needed or find_default_types(terms, Channel.REMOTE) is None:
        kinds = [
            (kind.id, label_class(terms, kind, Channel.REMOTE, words)) for kind in list_types(terms, Channel.REMOTE)
        ]
        field = Field(name="class", label=words.say("open-class"))
        blocks += [form.chosen(field, kinds, entered=values.get("class", ""))] if kinds else []
    if "plan_line" in needed:
        field = question("plan_line", "open-plan_line", words)
        blocks.append(form.typed(field, entered=values.get("plan_line", ""), most=TITLE))
    if terms.channels[Channel.REMOTE].needs_reason:
        field = question("reason", "open-reason", words)
        blocks.append(form.typed(field, entered=values.get("reason", ""), lines=True, most=REASON))
    consultation = wording.ask_who_was_consulted(terms, words, values.get("consulted", ""), Channel.REMOTE)
    return [*blocks, *(block for block in consultation if "consulted" in needed or not block["optional"])]


def _render_deadline(about: OpeningBrief, values: Mapping[str, str], words: Words, *, is_urgent: bool) -> list[Block]:
    """An urgent vote needs no deadline, because the earliest one depends on when it is started."""
    usual = None if is_urgent or about.usual is None else about.usual.astimezone(ZoneInfo(about.zone))
    hint = words.say("open-earliest", moment=words.deadline(about.earliest, about.zone))
    hint = words.say("proposal-closes.urgent-hint") if is_urgent else hint
    day = Field(name="date", label=words.say("open-date"), hint=hint, optional=is_urgent)
    time = Field(name="time", label=words.say("open-time"), optional=is_urgent)
    return [
        form.day(day, entered=values.get("date", f"{usual:%Y-%m-%d}" if usual else "")),
        form.clock_time(time, entered=values.get("time", f"{usual:%H:%M}" if usual else "")),
    ]


def add_lead(view: Block, *lines: str, questions: Sequence[Block] = ()) -> Block:
    """Return a form with lines at the top that say why it has opened, followed by any further questions."""
    return {**view, "blocks": [section(strong(lines[0]), *lines[1:]), *questions, *view["blocks"]]}


def _describe_terms(data: Data, words: Words) -> list[str]:
    """Return what else the vote would start with, because it is started without a form."""
    lines = (
        [words.say("proposal-no-spending")] if text_of(data, "money") == NONE and not text_of(data, "amount") else []
    )
    answers = (
        (name, own(text_of(data, name), REASON)) for name in ("secrecy", "type", "plan_line", "why", "consulted")
    )
    lines += [words.say(f"proposal-{name}", answer=answer) for name, answer in answers if answer]
    if closes_at := text_of(data, "closes_at"):
        moment = words.deadline(datetime.fromisoformat(closes_at), text_of(data, "zone") or HOME_ZONE)
        return [*lines, words.say("proposal-closes", moment=moment)]
    return [*lines, words.say("proposal-closes.urgent")] if data.get("urgent") else lines


def _list_public(data: Data, *lines: str) -> tuple[str, ...]:
    """Return these lines for a notification, unless the proposal is confidential."""
    return () if data.get("confidential") else lines


def _choose_outcome(data: Data) -> str:
    if data.get("withdrawn"):
        return "proposal-withdrawn"
    if text_of(data, "ref"):
        return "proposal-taken-up"
    return "proposal-declined" if text_of(data, "reason") else "proposal-declined.no-reason"


@renders("proposal-made")
def made(_brief: object, data: Data, words: Words) -> Message:
    """Ask those who can start a vote to do so or decline. Once answered, the outcome replaces the question."""
    words = words.in_currency(text_of(data, "currency") or STERLING)
    facts, text = _read_facts(data, words), own_lines(text_of(data, "text"), TEXT)
    pence = parse_amount(typed := text_of(data, "amount"), words.currency)
    amount = words.money(pence) if typed and isinstance(pence, int) else own(typed, AMOUNT)
    cost = words.say("proposal-amount", amount=amount) if amount else ""
    source = words.say("proposal-made.footer", **facts)  # Small print cannot show a mention.
    proposal = [section(strong(facts["title"]), cost, source), rich(quote(text)), *offer_proposal_papers(data, words)]
    if text_of(data, "by") or data.get("moved"):
        outcome = words.say("handover-moved" if data.get("moved") else _choose_outcome(data), **facts)
        return message([outcome, *_list_public(data, facts["title"]), source], [section(outcome), *proposal])
    question = words.say("proposal-made.urgent" if data.get("urgent") else "proposal-made")
    proposal_id = text_of(data, "proposal") or "-"
    row = actions(
        "proposal",
        primary(button("proposal.take", words.say("submit-opening"), proposal_id)),
        button("proposal.edit", words.say("button-edit-draft"), proposal_id),
        button("proposal.decline", words.say("submit-proposal-decline"), proposal_id),
    )
    details = _describe_terms(data, words)
    blocks = [header(question), section(strong(facts["title"]), cost, *details, source), rich(quote(text))]
    blocks += [*offer_proposal_papers(data, words), row]
    return message(
        [question, *_list_public(data, facts["title"], cost, *details), source, *_list_public(data, text)], blocks
    )


@renders("proposal-sent")
def render_receipt(_brief: object, data: Data, words: Words) -> Message:
    """Give the proposer a copy of their proposal, and say who has it. The answer follows as a message of its own."""
    facts, text = _read_facts(data, words), own_lines(text_of(data, "text"), TEXT)
    openers = [person(opener, words.say("somebody")) for opener in text_of(data, "asked").split()]
    key = ("proposal-waits" if len(openers) == 1 else "proposal-waits-for-all") if data.get("away") else "proposal-sent"
    outcome = words.say(key, who=words.listing(openers))
    if data.get("can_name_deputy"):
        outcome = f"{outcome} {words.say('deputy-can-be-proposed.by-secretary')}"
    if data.get("withdrawn"):
        outcome = words.say("proposal-withdrawn", **facts)
    withdraw = button("proposal.withdraw", words.say("submit-withdraw"), text_of(data, "proposal") or "-")
    blocks = [section(strong(facts["title"]), outcome), rich(quote(text)), *offer_proposal_papers(data, words)]
    blocks += [] if text_of(data, "by") else [actions("proposal", withdraw)]
    return message([outcome, *_list_public(data, facts["title"])], blocks, footer=facts["body"])


@renders("proposal-answered")
def answered(_brief: object, data: Data, words: Words) -> Message:
    """Tell the proposer whether the vote has started."""
    facts = _read_facts(data, words)
    outcome = words.say(_choose_outcome(data), **facts)
    return message([outcome, *_list_public(data, facts["title"])], [section(strong(facts["title"]), outcome)])


def declining(ident: str, words: Words) -> Block:
    """Render the form that asks why a member's proposal is being declined."""
    fields = [form.typed(question("reason", "proposal-reason", words), lines=True, most=REASON)]
    return form.sheet("proposal.decline", "proposal-decline", fields, words, about=ident)


def _read_facts(data: Data, words: Words) -> dict[str, str]:
    return {
        "who": person(text_of(data, "person"), words.say("somebody")),
        "by": person(text_of(data, "by"), words.say("somebody")),
        "title": own(text_of(data, "title"), TITLE),
        "body": own(text_of(data, "body"), 100),
        "ref": own(text_of(data, "ref"), 60),
        "reason": own(text_of(data, "reason"), REASON),
    }
