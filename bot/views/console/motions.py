"""The steps of "Run meeting" that take a motion from discussion to its result."""

from collections.abc import Iterator, Mapping
from dataclasses import replace

from bot.rules.facts.findings import Finding, Result, Waiting
from bot.rules.facts.record import Channel, Choice
from bot.rules.parsing.text import PAPERS_LIMIT
from bot.rules.terms.parts import Terms
from bot.services.agenda.line_matching import is_about_decision
from bot.services.briefs.items import ItemBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.services.checks.fields import clean_text, parse_amount
from bot.services.console.screen import Console
from bot.services.console.steps import Stage, list_ways
from bot.services.decisions.costs import (
    fit_type_to_cost,
    infer_type,
    is_not_stated,
    is_type_decided_by_cost,
    is_type_settled,
    money_named,
)
from bot.services.matters.headings import list_parts
from bot.services.meetings.motions import AGREED, COVERS, PutDecision
from bot.services.meetings.running import LACKS_AUTHORITY, is_split
from bot.services.results.disputes import mentions_rescinding
from bot.services.results.earlier_matters import FIELD_PREFIX
from bot.services.results.status import State
from bot.services.votes.show_of_hands import CountForm
from bot.text import Words, holder_of, own, plainly, strong
from bot.views.components import form
from bot.views.components.blocks import Block, actions, button, section
from bot.views.components.form import Field, question
from bot.views.console.parts import (
    Entered,
    Middle,
    Mode,
    ask,
    get_item,
    get_motion,
    list_choices,
    name_person,
    render_details,
    render_quote,
)
from bot.views.decisions import funding, wording
from bot.views.decisions.confirming import render_own_rules
from bot.views.decisions.consensus import to_next_agenda
from bot.views.decisions.layout import join_facts
from bot.views.decisions.next_steps import NextSteps
from bot.views.decisions.result import list_notes
from bot.views.decisions.same_matter import render_question
from bot.views.decisions.spending_flags import MONEY, commits
from bot.views.decisions.status import get_headline
from bot.views.decisions.tallies import describe_figures
from bot.views.meetings.forms import (
    AMOUNT,
    TEXT,
    TITLE,
    ask_replaces,
    ask_supporters,
    ask_who_lacks_authority,
    before_putting,
    dispute_line,
    hint_at_ways,
    list_classes,
    list_way_choices,
    needs_supporters,
    propose_text,
)
from bot.views.meetings.items import declared_on, numbered_title
from bot.views.meetings.proxy_votes import ask_different_question
from bot.views.meetings.show_of_hands import has_count_fields, render_count_form, render_show_of_hands
from storage.facts.stating import Said

MAX_CHECKBOXES = 10

PUT, NOTE, DEFER = "put", "note", "deferred"
AGREED_CHOICE, HANDS, SLACK = "agreed", "hands", "vote"
HANDS_FORM, NAMES, NUMBERS = "hands-form", "names", "numbers"
"""The entered value that asks for one form of a show of hands, and its two choices."""
MOTION_TYPING = "console.motion"
"""The action ID under which Slack reports typing in the motion, its cost or its count."""
DETAILS = "papers"
"""The entered value that shows a motion's rarely needed fields. It is the name of one of them."""
NO_CASTING_VOTE = "none"
WAITING_FOR = "waiting-for"
"""The ID of the block that names those who have not voted. Closing the vote confirms that they were asked."""
TURNOUT, VOTE_BUTTONS = "turnout", "vote"
MAX_WAITING, MAX_EVIDENCE = 6, 500


def ask_covered(heading: str, brief: MeetingBrief, words: Words) -> Block:
    """Render the question with every part chosen. The motion may cover none of them."""
    parts = {part.id for part in list_parts((entry.item for entry in brief.items), heading)}
    names = {
        entry.item.id: numbered_title(entry, brief, words, is_alone=True)
        for entry in brief.items
        if entry.item.id in parts
    }
    field = form.Field(
        name=COVERS, label=words.say("motion-covers"), hint=words.say("motion-covers.hint"), optional=True
    )
    if len(names) > MAX_CHECKBOXES:
        return form.several(field, names.items(), all_=True)
    interests = {entry.item.id: declared_on(entry, brief, words) for entry in brief.items if entry.item.id in parts}
    return form.ticked(field, ((part, name, interests[part]) for part, name in names.items()), entered=parts)


def render_discussion(console: Console, entered: Entered, words: Words) -> Middle:
    item, values = get_item(console), entered.values
    text = item.item.motion_text or ("" if item.decided else propose_text(item))
    text, cost = console.motion_draft or (text, item.item.motion_cost or "")
    choice = values.get("next") or _suggest_next(console, entered, text)
    blocks = [ask("next", words.say("console-next"), _list_next_steps(console, words), choice)]
    details = [dispute_line(item, console.meeting.terms, words)]
    if item.returning:
        details.append(words.say("item-returns", refs=words.listing(list(item.returning))))
    if choice == DEFER:
        blocks.append(
            form.day(question("until", "console-until", words, optional=True), entered=values.get("until", ""))
        )
        blocks += ask_who_lacks_authority(item, console.meeting, words, values.get(LACKS_AUTHORITY, ""))
    if choice in (NOTE, DEFER):
        return Middle(blocks=blocks, submit="console-next-item", details=details)
    fields = (_ask_text(values.get("text", text), words), _ask_cost(values.get("amount", cost), words))
    blocks += [form.report_typing(field, MOTION_TYPING) for field in fields]
    submit = "console-record-outcome" if choice == AGREED_CHOICE else "submit-put"
    return Middle(blocks=blocks, submit=submit, details=details)


def _suggest_next(console: Console, entered: Entered, text: str) -> str:
    """Preset agreement in a write-up, unless one tap could carry wording that was left there for another reason."""
    item = get_item(console)
    if not text and _heads_only_decisions(console):
        return NOTE
    if not console.meeting.is_recorded_afterwards or AGREED_CHOICE not in _list_shortcuts(console):
        return PUT
    is_summary = text == item.item.words and not (item.put or item.item.motion_text or item.returning)
    return AGREED_CHOICE if not text or (is_summary and entered.position.mode is Mode.ITEM) else PUT


def _heads_only_decisions(console: Console) -> bool:
    """Return whether the item has had no motion, and all its parts ratify or note decisions in steps of their own."""
    heading = get_item(console)
    parts = list_parts((entry.item for entry in console.meeting.items), heading.item.id)
    return bool(parts) and not heading.put and all(map(is_about_decision, parts))


def _list_next_steps(console: Console, words: Words) -> list[tuple[str, str, str]]:
    is_decided = get_item(console).decided
    put = (PUT, words.say("console-next-put"), words.say("console-next-put.again") if is_decided else "")
    others = (*_list_shortcuts(console), NOTE, *([] if is_decided else [DEFER]))
    return [put, *list_choices("console-next", others, words)]


def _list_shortcuts(console: Console) -> list[str]:
    """Return the ways of deciding that can be chosen with the wording. A write-up knows in advance of a count."""
    ways = list_ways(console.meeting.terms, has_dispersed=console.has_dispersed)
    return [way for way in ways if way == AGREED_CHOICE or (way == HANDS and console.has_dispersed)]


def _ask_text(text: str, words: Words) -> Block:
    return form.typed(Field(name="text", label=words.say("put-text")), entered=text, lines=True, most=TEXT)


def _ask_cost(cost: str, words: Words) -> Block:
    field = Field(name="amount", label=words.say("open-amount"), hint=words.say("motion-cost-hint"), optional=True)
    return form.typed(field, entered=cost, most=AMOUNT)


def render_motion(console: Console, _entered: Entered, words: Words) -> Middle:
    """Render the step that asks how a motion is being decided, and for anything else that the rules need."""
    brief, item = console.meeting, get_item(console)
    terms, cost = brief.terms, item.item.motion_cost or ""
    choices, values = list_way_choices(brief, words, has_proxy_votes=bool(item.instructed)), _entered.values
    how = Field(name="how", label=words.say("consensus-asked"), hint=hint_at_ways(terms, words))
    blocks = [render_quote(item.item.motion_text or "")]
    if cost and isinstance(pence := parse_amount(cost, terms.currency), int):
        blocks.append(section(words.say("console-cost", amount=words.money(pence))))
    elif is_not_stated(cost):
        blocks.append(section(words.say("cost-not-stated")))
    blocks.append(form.picked(how, choices, entered=choices[0][0] if len(choices) == 1 else values.get("how", "")))
    type_field = _ask_type(terms, cost, values.get("class", ""), words)
    is_type_implied = _is_type_implied(terms, cost, values.get("class", ""))
    blocks += [] if is_type_implied else type_field
    has_sum = bool(cost) and not is_not_stated(cost)
    has_supporters = needs_supporters(brief) or "proposed_by" in values or _names_proposers(console)
    blocks += [*_ask_about_earlier(console, words), *(ask_supporters(brief, words) if has_supporters else ())]
    if has_sum:
        blocks += funding.asked(item.budgets, words, values, optional=True, preset=item.preset_budget)
        blocks += render_details(_describe_unconfirmed_spending(console, words))
    blocks += [block for block in wording.ask_who_was_consulted(terms, words) if not block["optional"]]
    blocks += [*ask_different_question(item, brief, words), *_render_warnings(console, words)]
    change = button("console.discuss", words.say("console-change-motion"), console.step.key)
    add = [] if has_supporters else [button("console.supporters", words.say("console-add-proposer"), brief.meeting.id)]
    reveal = button("console.details", words.say("console-add-details"), brief.meeting.id)
    if DETAILS in values:
        details = [*(type_field if is_type_implied else []), *ask_details(item, terms, words)]
        if console.replacing:  # That question has no answer that rescinds.
            details += ask_replaces(item, words, only_rescinds=True)
        blocks += form.more_options(reveal, details, is_open=True)
    else:
        add.append(reveal)
    last = item.put[-1].outcome if item.put else None
    if last is not None and Waiting.CASTING_VOTE in last.waiting_for:  # Its wording can't change while the tie waits.
        change = button("console.slack", words.say("console-back-to-tie"), console.step.key)
    return Middle(blocks=blocks, submit="console-continue", buttons=[change], menu=add)


def _describe_unconfirmed_spending(console: Console, words: Words) -> Iterator[str]:
    """Say what this meeting's public motions may yet take from each budget, once their results are known."""
    waiting = [
        (put.funding.budget, put.decision)
        for item in console.meeting.items
        for put in item.put
        if put.funding is not None and put.decision.confidential is None
        if put.status.state in (State.CONFIRMATION, State.MEMBER, State.RULING)
    ]
    for balance in get_item(console).budgets:
        counted = {decision.id for decision in balance.used}
        motions = (motion for budget, motion in waiting if budget == balance.budget.id and motion.id not in counted)
        if pence := sum(motion.amount_pence or 0 for motion in motions):
            name = own(balance.budget.name, funding.NAME)
            yield words.say("budget-unconfirmed", budget=name, amount=words.money(pence))


def _ask_about_earlier(console: Console, words: Words) -> list[Block]:
    """Ask what the motion replaces. The field is optional unless the motion raises the question."""
    if not console.replacing:
        return ask_replaces(get_item(console), words)
    return [block for name, finding in console.replacing.items() for block in render_question(name, finding, words)]


def _ask_type(terms: Terms, cost: str, entered: str, words: Words) -> list[Block]:
    if len(terms.classes) == 1 or is_type_settled(terms):
        return []
    hint = words.say("open-class.special") if terms.special else ""
    field = Field(name="class", label=words.say("open-class"), hint=hint)
    kinds = list_classes(terms, words)
    fitted = {name: fit_type_to_cost(terms, Channel.MEETING, name, cost) for name, _ in kinds}
    chosen = fitted.get(entered) or suggest_class(terms, has_cost=bool(cost))
    return [form.chosen(field, [kind for kind in kinds if fitted[kind[0]] == kind[0]], entered=chosen)]


def _is_type_implied(terms: Terms, cost: str, entered: str) -> bool:
    """Return whether the cost decides the type, and gives the one that its field would show."""
    shown = entered or suggest_class(terms, has_cost=bool(cost))
    is_decided = is_type_decided_by_cost(terms, Channel.MEETING, is_free=not cost)
    return is_decided and shown == infer_type(terms, Channel.MEETING, cost)


def ask_details(item: ItemBrief, terms: Terms, words: Words) -> list[Block]:
    """Render the fields that a motion rarely needs. Its item supplies the papers, and its wording the title."""
    papers = question(DETAILS, "open-papers", words, optional=True)
    return [
        form.typed(question("title", "motion-title", words, optional=True), most=TITLE),
        form.typed(papers, entered=item.item.papers, lines=True, most=PAPERS_LIMIT),
        form.typed(question("plan_line", "open-falls-under", words, optional=True), most=TITLE),
        funding.project(words, {}),
        *(block for block in wording.ask_who_was_consulted(terms, words) if block["optional"]),
        form.typed(question("looked_at", "put-looked-at", words, optional=True), most=MAX_EVIDENCE),
    ]


def _render_warnings(console: Console, words: Words) -> list[Block]:
    item = get_item(console)
    cost = parse_amount(item.item.motion_cost, console.meeting.terms.currency) if item.item.motion_cost else 0
    return before_putting(item, console.meeting.terms, words, cost_pence=cost if isinstance(cost, int) else None)


def _names_proposers(console: Console) -> bool:
    """Return whether an earlier motion at this meeting had a proposer, so that the next probably has one too."""
    return any(put.supported_by for item in console.meeting.items for put in item.put)


def find_default_answers(console: Console, how: str, words: Words) -> dict[str, str] | None:
    """Return the answers that put the waiting motion in this way, or None if its step has more to ask or to say."""
    words = words.in_currency(console.meeting.terms.currency)
    brief, item = console.meeting, get_item(console)
    terms, has_cost = brief.terms, bool(item.item.motion_cost)
    decision_class = suggest_class(terms, has_cost=has_cost) if len(terms.classes) > 1 else next(iter(terms.classes))
    fields = (block for block in render_motion(console, Entered(), words).blocks if block["type"] == "input")
    others = {field["block_id"] for field in fields} - {"how", "class", "proposed_by", "seconded_by"}
    if _is_further_motion(item):
        others.discard("replaces")  # The question has another name when it needs an answer.
    # Neither earlier motions nor the numbers needed for other types of decision are a reason for another screen.
    other_types = terms.classes.keys() - {decision_class, *(band.id for band in terms.bands)}
    shortfalls = tuple(short for short in item.out_of_reach if short.decision_class not in other_types)
    relevant = replace(console, item=replace(item, put=(), out_of_reach=shortfalls))
    if others or not decision_class or _render_warnings(relevant, words):
        return None
    return {"how": how, "class": decision_class}


def _is_further_motion(item: ItemBrief) -> bool:
    """Return whether all that the motion could replace was decided under this item, and it doesn't say "rescind"."""
    own = {motion.decision.id for motion in item.put}
    return all(row.id in own for row in item.replaceable) and not mentions_rescinding(item.item.motion_text or "")


def suggest_class(terms: Terms, *, has_cost: bool) -> str:
    """Return the only type of decision that is voted on and fits the cost, or "" if there is a real choice."""
    voted = (kind for kind in terms.classes.values() if not kind.ratification_only and kind.cost is None)
    fitting = [kind.id for kind in voted if kind.financial == has_cost]
    return fitting[0] if len(fitting) == 1 and not terms.special else ""


def foresee_errors(console: Console) -> dict[str, Finding]:
    """Return the question that putting the waiting motion would raise, if it names an amount and has no cost."""
    item = get_item(console).item
    named = "" if item.motion_cost else money_named(item.motion_text or "", console.meeting.terms.currency)
    return {MONEY: Finding(code="money-unsaid", met=False, reading="entry", facts={"named": named})} if named else {}


def ask_further(console: Console, errors: Mapping[str, Finding], words: Words) -> Iterator[Block]:
    """Yield a field to fix each of a motion's validation errors, which the screen did not ask about at first."""
    words = words.in_currency(console.meeting.terms.currency)
    item, terms = get_item(console), console.meeting.terms
    budget = funding.asked(item.budgets, words, {}, optional=True, preset=item.preset_budget)
    optional = [*ask_details(item, terms, words), *budget, *_ask_type(terms, item.item.motion_cost or "", "", words)]
    fields = {block["block_id"]: block for block in optional if block["type"] == "input"} | {
        "text": _ask_text(item.item.motion_text or "", words),
        "amount": _ask_cost(item.item.motion_cost or "", words),
    }
    for name, finding in errors.items():
        if name.startswith(FIELD_PREFIX):
            yield from render_question(name, finding, words)
        elif name == COVERS:
            yield ask_covered(item.item.id, console.meeting, words)
        elif name == MONEY:
            yield commits(finding, words)
            if not item.item.motion_cost and "amount" not in errors:  # The answer may be that it has a cost.
                yield fields["amount"]
        elif name in fields:
            yield fields[name]
            yield form.render_error(words.field_error(finding, terms), name)


def render_hands(console: Console, entered: Entered, words: Words) -> Middle:
    motion = get_motion(console)
    blocks = [render_quote(motion.decision.text)]
    label = words.say("console-votes-so-far" if console.has_dispersed else "console-how-vote")
    switch = [button("console.slack", label, console.step.key)]
    if console.hands is None:
        blocks.append(section(strong(words.say("console-waiting-hands"))))
        return Middle(blocks=blocks, submit="console-save-notes", menu=switch)
    if (draft := console.hands_draft) is not None and not entered.values:
        entered = replace(entered, values=draft.numbers, hands=draft.names)
    if console.count_form is not None and _shows_numbers(console.count_form, entered):
        fields = render_count_form(console.count_form, entered.values, words)
        blocks += [form.report_typing(block, MOTION_TYPING) if block["type"] == "input" else block for block in fields]
        buttons = [button("console.names", words.say("count-record-names"), console.step.key)]
    else:
        blocks += render_show_of_hands(console.hands, entered.hands, words)
        buttons = (
            [button("console.numbers", words.say("count-record-numbers"), console.step.key)]
            if console.count_form
            else []
        )
    details = _describe_reach(console, words)
    return Middle(blocks=blocks, submit="console-record-votes", buttons=buttons, menu=switch, details=details)


def _shows_numbers(listed: CountForm, entered: Entered) -> bool:
    """Keep to the form that was asked for or is on the screen. At first, that is the one likely to be enough."""
    if HANDS_FORM in entered.values:
        return entered.values[HANDS_FORM] == NUMBERS
    return has_count_fields(entered.values) or not (entered.hands.fingerprint or listed.has_shared_votes)


def render_vote(console: Console, _entered: Entered, words: Words) -> Middle:
    motion, terms, key = get_motion(console), console.meeting.terms, console.step.key
    awaited = [seat for seat in console.outstanding if seat not in console.not_awaited]
    unrecorded = [seat for seat in console.outstanding if seat in console.not_awaited]
    statements = console.decision.statements if console.decision else ()
    lacking = {entry.seat: entry.person for entry in statements if entry.kind is Said.LACKS_AUTHORITY}
    # The web page can't follow the votes, nor can a screen that was drawn before a restart.
    drawn_at = words.clock(console.meeting.now, console.meeting.meeting.zone)
    lead = section(
        words.say("console-as-of", turnout=strong(_describe_turnout(console, words)), time=drawn_at),
        _describe_count(console.counted, words) if console.counted else "",
        _name_voters(console, "console-waiting-for", [seat for seat in awaited if seat not in lacking], words),
        *(
            words.say("statement-shared-lacks-authority", who=name_person(console, lacking[seat], words))
            for seat in awaited
            if seat in lacking
        ),
        _name_voters(console, "console-no-vote", unrecorded, words),
    )
    blocks = [
        render_quote(motion.decision.text),
        {**lead, "block_id": WAITING_FOR if console.outstanding else TURNOUT},
    ]
    refresh = button("meeting.run", words.say("button-look-again"), console.meeting.meeting.id)
    menu = [button("console.hands", words.say("console-how-hands"), key)] if console.hands else []
    people = {entry.seat: entry.person for entry in console.meeting.presences if entry.state in ("present", "acting")}
    if can_vote := any(people.get(seat) == console.reader for seat in awaited):
        votes = (button(f"vote.{choice}", words.say(f"choice-{choice}"), motion.decision.id) for choice in Choice)
        blocks.append(actions(VOTE_BUTTONS, *votes))
    details, submit = (
        _describe_reach(console, words),
        "console-close-anyway" if awaited or (unrecorded and not motion.voted) else "title-close-vote",
    )
    if console.is_waiting:
        details.append(words.say("console-waiting-vote", who=name_person(console, console.step.actor, words)))
        submit = "console-save-notes"
    elif console.unheard is not None and console.unheard.money:
        taken_back = console.unheard.findings[-1]
        label = words.say("money-others-plan" if taken_back.facts.get("planned") else "money-others")
        field = Field(name=MONEY, label=label, hint=words.why(taken_back, terms))
        blocks.append(form.picked(field, [(console.unheard.money, words.say("money-others-none"), "")]))
    if console.outstanding and not console.is_waiting:
        details.append(words.say("console-close-anyway.hint"))
    buttons, menu = ([], [refresh, *menu]) if can_vote else ([refresh], menu)
    if console.counted is not None:
        buttons.append(button("console.recount", words.say("console-recount"), motion.decision.id))
    return Middle(blocks=blocks, submit=submit, buttons=buttons, menu=menu, details=details)


def _describe_turnout(console: Console, words: Words) -> str:
    voted = get_motion(console).voted
    total = voted + len(console.outstanding)
    if console.counted and console.decision is not None and console.decision.recording.counted_by:
        voted, total = console.counted.total(), sum(seat.in_count for seat in console.decision.seats)
    return words.say("card-voted", unit="seat", voted=voted, all=max(voted, total))


def _describe_count(count: Mapping[Choice, int], words: Words) -> str:
    figures = {choice.value: count.get(choice, 0) for choice in Choice}
    return words.say("console-counted", figures=words.say("figures-votes", **figures))


def _name_voters(console: Console, key: str, seats: list[str], words: Words) -> str:
    brief = console.meeting
    present = {entry.seat: entry.person for entry in brief.presences if entry.state in ("present", "acting")}
    names = [
        name_person(console, present[seat], words)
        if seat in present
        else words.say("console-proxy-of", member=holder_of(brief.terms, seat, words))
        for seat in seats
    ]
    if len(names) > MAX_WAITING:
        names[MAX_WAITING - 1 :] = [words.say("console-others", count=len(names) - MAX_WAITING + 1)]
    return words.say(key, names=words.listing(names)) if names else ""


def _describe_reach(console: Console, words: Words) -> list[str]:
    short = get_motion(console).too_few
    return [words.say("vote-too-few", votes=short.votes, needed=short.needed)] if short else []


def render_tie(console: Console, _entered: Entered, words: Words) -> Middle:
    motion = get_motion(console)
    votes = motion.outcome.votes_for if motion.outcome else 0
    against = motion.outcome.votes_against if motion.outcome else 0
    allowed = (Choice.AGAINST,) if console.is_tie_in_doubt else (Choice.FOR, Choice.AGAINST)
    choices = [(choice.value, words.say(f"choice-{choice}"), "") for choice in allowed]
    choices.append((NO_CASTING_VOTE, words.say("button-casting-decline"), words.say("console-falls")))
    suffix, who = "-of" if console.records_casting else "", name_person(console, console.step.actor, words)
    hint = words.say("console-casting-confirmed" if console.records_casting else "console-final")
    field = Field(name="casting", label=words.say(f"console-casting{suffix}"), hint=hint)
    lead, buttons = [strong(words.say(f"console-tied{suffix}", ayes=votes, noes=against, who=who))], []
    if motion.outcome and Waiting.MEMBER in motion.outcome.waiting_for:
        lead.append(words.say("casting-unconfirmed"))
    if console.is_tie_in_doubt:
        lead.append(words.say("console-tie-in-doubt"))
        buttons.append(button("console.discuss", words.say("console-put-again"), console.step.key))
    reminder = _remind_of_election(console, words)
    blocks = [render_quote(motion.decision.text), section(*lead), *reminder, form.picked(field, choices)]
    return Middle(blocks=blocks, submit="console-confirm", buttons=buttons)


def _remind_of_election(console: Console, words: Words) -> list[Block]:
    if (election := console.unrecorded_election) is None:
        return []
    text = section(words.say("office-unrecorded", ref=election.ref))
    return (
        [text, actions("appoint", _offer_appointment(console, election.id, words))] if console.can_appoint else [text]
    )


def _offer_appointment(console: Console, decision: str, words: Words) -> Block:
    return button("members.appoint", words.say("console-appoint"), f"{console.meeting.body.id}:{decision}")


def describe_result(console: Console, words: Words) -> tuple[list[Block], list[str]]:
    """Return the decision's text and result, and what happens next. A reader who must confirm it is asked here."""
    brief = console.decision
    if brief is None or brief.outcome is None:
        raise LookupError(console.step.decision)
    outcome, question = brief.outcome, render_own_rules(brief, words)
    steps, figures = NextSteps(brief, outcome, words), describe_figures(brief, outcome, words)
    cost = words.money(brief.amount_pence) if brief.amount_pence else ""
    lines = [strong(get_headline(brief, outcome, words).text), join_facts(cost, figures) if cost else figures]
    lines.append(funding.describe_balance(console.overspending, words))
    lines += [*list_notes(brief, outcome, words), steps.get_instruction() if question else ""]
    return [render_quote(brief.decision.text), section(*lines), *question], [] if question else steps.list_lines()


def render_result(console: Console, _entered: Entered, words: Words) -> Middle:
    item, (blocks, details) = get_item(console), describe_result(console, words)
    outcome = console.decision.outcome if console.decision else None
    if outcome is None:
        raise LookupError(console.step.decision)
    appoint = _offer_appointment(console, console.step.decision, words)
    if console.offers_appointment:
        blocks.append(actions("appoint", appoint))
    if console.decision is not None and console.decision.reached.was_agreed:
        blocks += to_next_agenda(console.decision, words)
    if console.is_waiting:
        blocks.append(section(describe_wait(console, words)))
        return Middle(blocks=blocks, submit="console-save-notes", buttons=[finish_button(item, words)])
    if outcome.result is Result.INQUORATE:
        details = [words.say("console-moves-on")]
    submit, label = "console-next-item", "console-put-again" if item.is_disputed else "console-another-motion"
    if console.step.stage is Stage.CONFIRMATION:
        submit, label, details = "console-confirm-result", "console-confirm-and-stay", [words.say("confirmation-how")]
    can_put = item.item.state == "accepted" or is_split(item.item, [put.outcome for put in item.put])
    buttons = [button("console.discuss", words.say(label), console.step.key)] if can_put else []
    may_carry = outcome.result is Result.CARRIED or Waiting.CONFIRMATION in outcome.waiting_for
    menu = [appoint] if may_carry and console.can_appoint and not console.offers_appointment else []
    return Middle(blocks=blocks, submit=submit, buttons=buttons, menu=menu, details=details)


def describe_wait(console: Console, words: Words) -> str:
    """Say who the meeting is waiting for at the current step."""
    who = name_person(console, console.step.actor, words)
    return words.say("console-waiting", step=console.step.stage.value, who=who)


def finish_button(item: ItemBrief, words: Words) -> Block:
    return button("meeting.settle", words.say("button-settle"), item.item.id)


def write_overtaken_note(motion: PutDecision, how: str, currency: str, words: Words, ref: str, *, is_lost: bool) -> str:
    """It says only what was entered, so a show of hands has no result."""
    wording = ": ".join(filter(None, (clean_text(motion.title), clean_text(motion.text, lines=True))))
    label = words.say("overtaken-note.agreed" if how == AGREED else "overtaken-note.put")
    lines = [f"{label} {wording}"]
    if cost := clean_text(motion.amount):
        pence = parse_amount(cost, currency)
        amount = words.in_currency(currency).money(pence) if isinstance(pence, int) else cost
        lines.append(words.say("overtaken-note.cost", amount=amount))
    if is_lost:
        lines.append(words.say("overtaken-note.lost"))
    lines.append(words.say("overtaken-note", ref=ref))
    return plainly("\n".join(lines))
