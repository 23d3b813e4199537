"""The "New decision" chooser, and the form that starts a vote or takes chair's action.

The form shows what the rules make of each choice as it is made.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from zoneinfo import ZoneInfo

from bot.documents.writers.uploads import ENDINGS, MAX_MEGABYTES
from bot.rules.conduct.votes import discussion, open_for
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Channel
from bot.rules.parsing.text import PAPERS_LIMIT
from bot.rules.terms.parts import Terms
from bot.services.agenda.papers import MAX_UPLOADS
from bot.services.briefs.available_actions import DecisionRoutes
from bot.services.briefs.register import FollowedBrief
from bot.services.checks.fields import read_day
from bot.services.decisions.costs import find_default_types, list_types
from bot.services.decisions.form import OFFERED_HOURS, choose_urgent_deadline, list_allowed_hours
from bot.services.decisions.form_data import OpeningBrief
from bot.services.ledger.spending import choose_preset
from bot.services.results.earlier_matters import REPLACES, RESCINDS
from bot.text import Words, body_words, kind_of_meeting, own, plainly, strong
from bot.text.catalogue import choose_urgent_key
from bot.text.readings import is_barred_by_default
from bot.views.components import form, pages
from bot.views.components.blocks import LABEL, Block, actions, button, context, divider, row_button, section
from bot.views.components.fields import WHICH, bank_holiday, twice, which_of
from bot.views.components.form import MAX_FIELDS, MORE, Field, question, render_committee
from bot.views.components.kept_out import ask_who_is_kept_out
from bot.views.components.labels import name_callers
from bot.views.decisions import funding, wording
from bot.views.decisions.majorities import label_class
from bot.views.decisions.same_matter import PRESET, RELATION, SEPARATE, ask_relation
from bot.views.decisions.spending_flags import MONEY, commits
from storage.facts.uploads import Upload

HOURS = "hours"
"""The field's name. A form asks the question if its values have this key, even with no answer."""
CHOSEN_TIME = "chosen"

CHOOSER = "decision.new"
URGENT_VOTE = "decision.urgent-vote"
URGENT_SUFFIX = " urgent"
"""Follows the committee's ID in the metadata of a form that was opened for urgent business."""

FILE, KEPT = "file", "kept"

TITLE, TEXT, REASON, AMOUNT = 150, 2900, 500, 30
FORMS = {
    "opening": ("decision.open", Channel.REMOTE),
    "again": ("decision.again", Channel.REMOTE),
    "urgent": ("decision.urgent", Channel.URGENT),
    "mistake": ("decision.correct", Channel.REMOTE),
    "restart": ("decision.restart", Channel.REMOTE),
}
"""Each form's callback ID, and the channel in which its decision is taken."""
TIME_TO_FILL_IN = timedelta(minutes=30)

Values = Mapping[str, str]


def read_hours(answer: str) -> int:
    """Return the number of hours in an answer, or 0 if it gives none."""
    return next((hours for hours in OFFERED_HOURS if answer == str(hours)), 0)


def ask_hours(brief: OpeningBrief, values: Mapping[str, str], words: Words, *, is_refused: bool) -> list[Block]:
    """Offer the lengths that the terms allow. Ask nothing if there are none, or if the chosen one `is_refused`."""
    if HOURS not in values or (is_refused and read_hours(values[HOURS])):
        return []
    allowed = list_allowed_hours(brief, values.get("class", ""))
    if not allowed:
        return []
    choices = [(str(hours), words.say("open-hours.in", count=hours), "") for hours in allowed]
    choices.append((CHOSEN_TIME, words.say("open-hours.chosen"), ""))
    field = form.question(HOURS, "open-hours", words, action="open.hours")
    return [{**form.picked(field, choices, entered=values[HOURS]), "dispatch_action": True}]


def render_chooser(routes: DecisionRoutes, words: Words, *, is_urgent: bool = False) -> Block:
    """With `is_urgent`, the urgent routes come first, and a member can propose an urgent vote."""
    body = routes.vote.body
    committees = [(committee.id, committee.name) for committee in routes.committees]
    vote = _render_vote(routes, words)
    is_officer = routes.vote.may_open.met or not routes.is_member
    urgent = _render_urgent_vote(routes, words) if is_urgent or is_officer else []
    urgent += _render_urgent_route(routes, words)
    blocks = [
        render_committee(committees, body.id, "new.body", words, in_form=False),
        *_render_missing_deputy(routes, words),
        *(urgent + vote if is_urgent else vote + urgent),
        *_render_extra_meeting(routes, words),
        *_render_next_meeting(routes, words),
    ]
    about = body.id + (URGENT_SUFFIX if is_urgent else "")
    return form.modal(CHOOSER, words.say("button-new-decision"), blocks, close=words.say("close-form"), about=about)


def _render_route(heading: str, lines: list[str], action: Block | None) -> Block:
    return section(strong(heading), " ".join(line for line in lines if line), accessory=action)


def _render_missing_deputy(routes: DecisionRoutes, words: Words) -> list[Block]:
    if not routes.can_propose_deputy:
        return []
    heading = words.say("new-chair-away", **body_words(routes.vote.terms))
    ask = button("deputy.propose", words.say("button-propose-deputy"), routes.vote.body.id)
    return [_render_route(heading, [words.say("deputy-can-be-proposed")], ask)]


def _render_vote(routes: DecisionRoutes, words: Words) -> list[Block]:
    vote, terms = routes.vote, routes.vote.terms
    rule = terms.channels[Channel.REMOTE]
    if not rule.allowed:
        only = "new-meetings-only.default" if is_barred_by_default(terms, rule) else "new-meetings-only"
        return [context(words.say("new-no-votes" if terms.channels[Channel.URGENT].allowed else only))]
    heading = words.say("new-vote")
    lines = [words.say("new-vote.how"), words.say("new-vote.ratified") if rule.needs_ratification else ""]
    if vote.proposes:
        lines.append(words.say("new-vote.proposed", **body_words(terms)))
        return [
            _render_route(heading, lines, row_button("decision.open", "submit-propose", vote.body.id, heading, words))
        ]
    if not vote.may_open.met:
        return [context(words.why(vote.may_open, terms))]
    return [_render_route(heading, lines, row_button("decision.open", "submit-opening", vote.body.id, heading, words))]


def _render_urgent_vote(routes: DecisionRoutes, words: Words) -> list[Block]:
    vote, channels = routes.vote, routes.vote.terms.channels
    has_own_route = routes.can_act_urgently and not channels[Channel.URGENT].alone
    if has_own_route or not (vote.may_open.met or vote.proposes):
        return []
    heading, label = words.say("new-urgent"), "submit-propose" if vote.proposes else "submit-opening"
    lines = [_describe_shortest_vote(vote, words)]
    lines.append(words.say("new-urgent.ratified") if channels[Channel.REMOTE].needs_ratification else "")
    return [_render_route(heading, lines, row_button(URGENT_VOTE, label, vote.body.id, heading, words))]


def _name_period(count: int, unit: str, words: Words) -> str:
    return words.say("length-hours" if unit == "hours" else f"new-period-{unit}", count=count)


def _describe_shortest_vote(vote: OpeningBrief, words: Words) -> str:
    """Give the minimum voting period if one figure holds for every type that goes to a vote, and otherwise a date."""
    terms, kinds = vote.terms, (*list_types(vote.terms, Channel.REMOTE), *vote.terms.bands)
    periods = {
        (period.at_least_hours, "hours") if period.at_least_hours else (period.at_least_days, period.days)
        for period in (open_for(terms, kind, Channel.REMOTE) for kind in kinds if not kind.ratification_only)
    }
    if len(periods) == 1 and not any(discussion(terms, kind, Channel.REMOTE) for kind in kinds):
        ((count, unit),) = periods
        if count:
            return words.say("new-urgent.period", period=_name_period(count, unit, words))
    return words.say("new-urgent.from", moment=words.deadline(vote.earliest, vote.zone))


def _render_urgent_route(routes: DecisionRoutes, words: Words) -> list[Block]:
    if not routes.can_act_urgently:
        return []
    terms = routes.vote.terms
    rule = terms.channels[Channel.URGENT]
    needs_signature = any(kind.needs_signature for kind in (*list_types(terms, Channel.URGENT), *terms.bands))
    heading = words.say(choose_urgent_key("title-urgent", terms) if rule.alone else "new-urgent")
    lines = [
        words.say("urgent-intro" if rule.alone else "new-vote.how"),
        words.say("new-action-signed") if needs_signature else "",
        words.say("new-vote.ratified") if rule.needs_ratification else "",
    ]
    label = "submit-urgent" if rule.alone else "submit-opening"
    return [_render_route(heading, lines, row_button("decision.urgent", label, routes.vote.body.id, heading, words))]


def _render_extra_meeting(routes: DecisionRoutes, words: Words) -> list[Block]:
    terms, kind, body = routes.vote.terms, routes.meeting_kind, routes.vote.body.id
    if not kind:
        return []
    heading = kind_of_meeting(terms, kind, words)
    lines, action = [describe_notice(terms, kind, words)], None
    if routes.calling is not None:
        label = "button-draft-meeting" if routes.calling.asks else "button-set-date"
        action = row_button("meeting.call-extra", label, body, heading, words)
        lines += (
            [words.say("new-meeting.callers", who=name_callers(routes.callers, words))] if routes.calling.asks else []
        )
    else:
        if routes.callers:
            lines.append(words.say("new-meeting.callers", who=name_callers(routes.callers, words)))
        elif terms.meetings.kinds[kind].called_by:
            lines.append(words.say("new-meeting.vacant"))
        if routes.is_member and (routes.can_petition or routes.callers):
            action_id = "petition.ask" if routes.can_petition else "meeting.request"
            label = "submit-petition-ask" if routes.can_petition else "button-ask-callers"
            action = row_button(action_id, label, body, heading, words)
    if routes.earliest and (routes.callers or action):
        lines.append(words.say("new-meeting.earliest", day=words.due(routes.earliest)))
    return [_render_route(heading, lines, action)]


def describe_notice(terms: Terms, kind: str, words: Words) -> str:
    rule = terms.meetings.kinds[kind]
    periods = {
        "clear-working" if terms.meetings.clear_days == "working" else "clear": rule.clear_days,
        "working" if rule.working else "calendar": rule.days,
        "hours": rule.hours,
        **(
            {"clear" if terms.meetings.counts_saturdays else "clear-working": rule.working_days}
            if rule.working_days
            else {}
        ),
    }
    for unit, count in periods.items():
        if count:
            period = _name_period(count, unit, words)
            return words.say("new-meeting", period=period, count=count)
    return words.say("new-meeting.no-notice")


def _render_next_meeting(routes: DecisionRoutes, words: Words) -> list[Block]:
    meeting = routes.next_meeting
    if meeting is None:
        return []
    add = button("agenda.add", words.say("new-wait.button"), meeting.id, words.say("new-wait.accessible"))
    return [divider(), section(words.say("new-wait", day=words.due(meeting.held_at, meeting.zone)), accessory=add)]


@dataclass(frozen=True, slots=True)
class PaperOptions:
    """Whether files can be uploaded here, and the papers of the vote or proposal from which the form was filled in."""

    takes_files: bool = False
    earlier: tuple[Upload, ...] = ()


NO_PAPERS = PaperOptions()


def ask_files(options: PaperOptions, words: Words) -> list[Block]:
    field = question(FILE, "vote-files", words, optional=True, own={"most": str(MAX_MEGABYTES)})
    return [form.file(field, *ENDINGS, most=MAX_UPLOADS)] if options.takes_files else []


def ask_which_to_keep(options: PaperOptions, values: Mapping[str, str], words: Words) -> list[Block]:
    """List the earlier papers, all ticked at first."""
    choices = [(upload.id, plainly(own(upload.title, LABEL)), "") for upload in options.earlier]
    ticked = values[KEPT].split(",") if KEPT in values else [upload.id for upload in options.earlier]
    field = question(KEPT, "vote-papers-kept", words, optional=True)
    return [form.ticked(field, choices, entered=ticked)] if choices else []


def describe_file(upload: Upload, words: Words) -> str:
    megabytes = max(round(upload.size / 2**20, 1), 0.1)
    return words.say("upload-file-facts", type=words.say(f"upload-type-{upload.ending}"), size=f"{megabytes:g}")


def opening(
    bodies: Sequence[OpeningBrief],
    words: Words,
    entered: Mapping[str, str] | None = None,
    errors: Mapping[str, Finding] | None = None,
    *,
    form_of: str = "opening",
    after: str = "",
    proposal: str = "",
    followed: FollowedBrief | None = None,
    papers: PaperOptions = NO_PAPERS,
) -> Block:
    """Render the form with the values `entered` so far, and each error below its field.

    `form_of` is a key of FORMS. `after` is the decision that it reopens or corrects, and `proposal` is the member's
    proposal that it takes up. A value for MORE in `entered` shows the rarely used fields. `followed` describes `after`.
    """
    values, errors = entered or {}, errors or {}
    brief = _choose_committee(bodies, values.get("body", ""))
    words = words.in_currency(brief.terms.currency)
    if len(bodies) == 1 and not brief.may_open.met:
        page = pages.refusal(brief.may_open, brief.terms, words)
        return {**page, "blocks": [*page["blocks"], *_offer_urgent_vote(brief, words)]}
    callback, channel = FORMS[form_of]
    rule = brief.terms.channels[channel]
    if form_of == "urgent" and not rule.alone:
        form_of = "opening"
    elif form_of == "mistake" and rule.amended is not None:
        form_of = "amend"
    blocks = [render_committee([(item.body.id, item.body.name) for item in bodies], brief.body.id, "open.body", words)]
    blocks += _render_intro(brief, form_of, words, is_new=not after)
    blocks += ask_relation(followed if form_of == "again" else None, values.get(RELATION, REPLACES), words)
    blocks += _render_main_fields(brief, channel, values, errors, words, followed=followed)
    room = MAX_FIELDS - sum(block["type"] == "input" for block in blocks)
    is_other_matter = form_of == "again" and values.get(RELATION) in (RESCINDS, SEPARATE)
    blocks += [] if is_other_matter else ask_which_to_keep(papers, values, words)
    blocks += _render_further_fields(brief, channel, values, errors, words, room=room, papers=papers)
    return form.modal(
        callback,
        _choose_title(brief, form_of, values, words),
        [shown for block in blocks for shown in (block, *_render_error(block, brief, values, errors, words))],
        submit=words.say(f"submit-{'opening' if form_of == 'again' else form_of}"),
        close=words.say("close-form"),
        about=f"{brief.body.id} {after} {proposal} {values.get(PRESET, '')}".strip(),
    )


def _render_intro(brief: OpeningBrief, form_of: str, words: Words, *, is_new: bool) -> list[Block]:
    blocks = [] if brief.may_open.met else [context(words.why(brief.may_open, brief.terms))]
    if form_of in ("urgent", "amend", "restart"):
        blocks.append(section(words.say(f"{form_of}-intro")))
    barred = [kind for kind in brief.terms.classes.values() if kind.special and not kind.taken_in(Channel.URGENT)]
    if form_of == "urgent" and barred:
        titles = "; ".join(own(words.called(kind.title), 60) for kind in barred)
        blocks.append(context(words.say("urgent-intro.special", types=titles)))
    return [*blocks, *(_offer_urgent_vote(brief, words) if form_of == "urgent" and is_new else [])]


def _choose_title(brief: OpeningBrief, form_of: str, values: Values, words: Words) -> str:
    if form_of == "opening" and HOURS in values:
        return words.say("new-urgent")
    is_rescinding = form_of == "again" and values.get(RELATION) == RESCINDS
    return words.say("button-rescind" if is_rescinding else choose_urgent_key(f"title-{form_of}", brief.terms))


def _offer_urgent_vote(brief: OpeningBrief, words: Words) -> list[Block]:
    offer = button(URGENT_VOTE, words.say("button-urgent-vote"), brief.body.id)
    return [actions("instead", offer)] if brief.can_vote_instead else []


def _render_further_fields(
    brief: OpeningBrief,
    channel: Channel,
    values: Mapping[str, str],
    errors: Mapping[str, Finding],
    words: Words,
    *,
    room: int,
    papers: PaperOptions,
) -> list[Block]:
    """Render the deadline and the optional fields. Those beyond `room` fields wait behind More options."""
    is_alone = brief.terms.channels[channel].alone
    extras = [*ask_files(papers, words), *_render_extra_fields(brief, channel, values, words)]
    is_urgent = HOURS in values
    if is_urgent:
        room -= 2  # It may need both a date and a time.
    elif not is_alone:
        room -= 1
        extras.insert(0, _render_time(brief, values, words))
    shown = [block for block in extras if block["block_id"] in {"time", FILE, "papers"}][: max(room, 0)]
    hidden = extras[len(shown) :]
    is_open = bool(values.get(MORE)) or any(
        _needs_showing(extra["block_id"], brief, values, errors) for extra in hidden
    )
    if is_alone:
        closing = []
    elif is_urgent:
        closing = _render_urgent_close(brief, values, errors, words)
    else:
        closing = _render_date(brief, values, words, with_time=not (shown or is_open))
    reveal = button("open.more", words.say("open-more"), MORE, words.say("open-more.accessible"))
    return [*closing, *shown, *form.more_options(reveal, hidden, is_open=is_open)]


def _render_urgent_close(
    brief: OpeningBrief, values: Values, errors: Mapping[str, Finding], words: Words
) -> list[Block]:
    hours = ask_hours(brief, values, words, is_refused="date" in errors)
    if hours and values[HOURS] != CHOSEN_TIME:
        return hours
    values = {**preset_earliest_close(brief, values.get("class", "")), **values}
    return [*hours, *_render_date(brief, values, words, with_time=False), _render_time(brief, values, words)]


def preset_earliest_close(brief: OpeningBrief, decision_class: str = "") -> dict[str, str]:
    """Return the date and time for an urgent vote, which must still be allowed once the form is filled in."""
    return choose_urgent_deadline(brief, decision_class, TIME_TO_FILL_IN)


def preset_urgent_close(brief: OpeningBrief) -> dict[str, str]:
    """Return the values that make the form ask when an urgent vote closes."""
    return {HOURS: "", **preset_earliest_close(brief)}


def preset_budget(brief: OpeningBrief, values: Values, *, is_dated_today: bool = False) -> str:
    """Return the preset of the budget field, for the closing date that is entered or preset."""
    usual = brief.today if is_dated_today else (brief.usual or brief.earliest).astimezone(ZoneInfo(brief.zone)).date()
    entered = read_day(values["date"]) if values.get("date") else None
    day = entered if isinstance(entered, date) else usual
    return choose_preset([balance.budget for balance in brief.budgets], day) if day else ""


def get_usual_time(brief: OpeningBrief) -> str:
    """Return the preset closing time as HH:MM, or "" if the rules allow no preset."""
    return "" if brief.usual is None else f"{brief.usual.astimezone(ZoneInfo(brief.zone)):%H:%M}"


def _choose_committee(bodies: Sequence[OpeningBrief], chosen: str) -> OpeningBrief:
    named = next((brief for brief in bodies if brief.body.id == chosen), None)
    return named or next((brief for brief in bodies if brief.may_open.met), bodies[0])


def _render_error(
    block: Block, brief: OpeningBrief, values: Values, errors: Mapping[str, Finding], words: Words
) -> list[Block]:
    """Render what is wrong with a field, or the further question that it raises."""
    name = block.get("block_id", "")
    if name == "amount" and MONEY in errors:
        return [commits(errors[MONEY], words, values.get(MONEY, ""))]
    if name == "time" and twice(errors.get("time")):
        return [which_of(errors["time"], words, values.get(WHICH, ""))]
    return [form.render_error(words.field_error(errors[name], brief.terms))] if name in errors else []


def _render_text(field: Field, values: Values, most: int = REASON, *, lines: bool = False) -> Block:
    return form.typed(field, entered=values.get(field.name, ""), lines=lines, most=most)


def _render_rescinding_fields(
    brief: OpeningBrief, values: Values, errors: Mapping[str, Finding], words: Words
) -> list[Block]:
    """Ask for no type or cost. Slack keeps a field's value while its action ID is unchanged, so these IDs differ."""
    title = question("title", "open-title", words, action="title.rescind")
    text = question("text", "open-proposal", words, action="text.rescind")
    consultation = wording.ask_who_was_consulted(brief.terms, words, values.get("consulted", ""), Channel.REMOTE)
    needs_reason = brief.terms.channels[Channel.REMOTE].needs_reason
    return [
        *([form.render_error(words.field_error(errors["class"], brief.terms))] if "class" in errors else []),
        _render_text(title, values, TITLE),
        _render_text(text, values, TEXT, lines=True),
        *([_render_text(question("reason", "open-reason", words), values, lines=True)] if needs_reason else []),
        *(block for block in consultation if not block["optional"]),
    ]


def _render_main_fields(
    brief: OpeningBrief,
    channel: Channel,
    values: Values,
    errors: Mapping[str, Finding],
    words: Words,
    *,
    followed: FollowedBrief | None,
) -> list[Block]:
    if values.get(RELATION) == RESCINDS:
        return _render_rescinding_fields(brief, values, errors, words)
    rule, kind = brief.terms.channels[channel], brief.terms.classes.get(values.get("class", ""))
    is_whole_cost = followed is not None and followed.has_spending and values.get(RELATION) != SEPARATE
    is_spending = kind is not None and kind.financial
    cost_hint = words.say("open-amount.needed" if is_spending else "open-amount.hint")
    cost_hint = words.say("relation-whole-cost") if is_whole_cost else cost_hint
    cost = Field(name="amount", label=words.say("open-amount"), hint=cost_hint, optional=not is_spending)
    blocks = [
        _render_text(question("title", "open-title", words), values, TITLE),
        _render_text(
            question("text", "urgent-text" if rule.alone else "open-proposal", words), values, TEXT, lines=True
        ),
        _render_text(cost, values, AMOUNT),
    ]
    if len(brief.budgets) == 1 or is_spending or values.get("amount") or values.get("budget"):
        preset = preset_budget(brief, values, is_dated_today=rule.alone or HOURS in values)
        blocks += funding.asked(brief.budgets, words, values, optional=not is_spending, preset=preset)
    blocks += _render_type(brief, channel, values, words, has_error="class" in errors)
    if kind is not None and kind.needs_plan_line:
        blocks.append(_render_text(question("plan_line", "open-plan_line", words), values))
    if rule.needs_reason:
        reason = question("reason", "urgent-reason" if rule.alone else "open-reason", words)
        blocks.append(_render_text(reason, values, lines=True))
    consultation = wording.ask_who_was_consulted(brief.terms, words, values.get("consulted", ""), channel)
    return [*blocks, *(block for block in consultation if not block["optional"])]


def _render_type(
    brief: OpeningBrief, channel: Channel, values: Values, words: Words, *, has_error: bool
) -> list[Block]:
    """Ask for the type, unless the cost decides it and the committee has no others."""
    terms = brief.terms
    kinds, defaults = list_types(terms, channel), find_default_types(terms, channel)
    chosen = terms.classes.get(values.get("class", ""))
    if defaults and len(kinds) == len({kind.id for kind in defaults}) and chosen is None and not has_error:
        return []
    if chosen is not None:
        hint = (
            words.say("open-class-clause", said=own(chosen.words, 500))
            if chosen.words and not (terms.bands and chosen.financial)
            else ""
        )
    else:
        unsettled = "open-class.special" if terms.special else "open-class.hint"
        hint = words.say("open-class.by-cost" if defaults else unsettled)
    field = Field(name="class", label=words.say("open-class"), hint=hint, optional=bool(defaults), action="open.class")
    choices = [(kind.id, label_class(terms, kind, channel, words)) for kind in kinds or terms.classes.values()]
    return [form.chosen(field, choices, entered=values.get("class", ""), at_once=True)]


def _render_date(brief: OpeningBrief, values: Values, words: Words, *, with_time: bool) -> list[Block]:
    """Ask for the closing date. `with_time` puts the preset time in the hint while its own field is hidden."""
    usual = None if brief.usual is None else brief.usual.astimezone(ZoneInfo(brief.zone))
    day = values.get("date", f"{usual:%Y-%m-%d}" if usual else "")
    earliest = words.deadline(brief.earliest_of.get(values.get("class", ""), brief.earliest), brief.zone)
    hint = words.say("open-earliest", moment=earliest)
    if with_time and usual:
        hint = words.say("open-earliest.with-time", time=words.clock(usual, brief.zone), moment=earliest)
    field = Field(name="date", label=words.say("open-date"), hint=hint, action="open.date")
    return [form.day(field, entered=day, at_once=True), *bank_holiday(day, brief.terms, words)]


def _render_time(brief: OpeningBrief, values: Values, words: Words) -> Block:
    field = question("time", "open-time", words, action="open.time")
    return form.clock_time(field, entered=values.get("time", get_usual_time(brief)))


def _render_extra_fields(brief: OpeningBrief, channel: Channel, values: Values, words: Words) -> list[Block]:
    terms, kind = brief.terms, brief.terms.classes.get(values.get("class", ""))
    extras = [
        _render_text(question("papers", "open-papers", words, optional=True), values, PAPERS_LIMIT, lines=True),
        _render_text(question("confidential", "open-confidential", words, optional=True), values),
        *ask_who_is_kept_out(brief.kept_out, words, values),
        *(block for _, block in wording.ask_for_translation(brief, words, values)),
        *(
            block
            for block in wording.ask_who_was_consulted(terms, words, values.get("consulted", ""), channel)
            if block["optional"]
        ),
    ]
    options = [] if values.get(RELATION) == RESCINDS else [kind] if kind else list_types(terms, channel)
    if any(option.financial or option.special for option in options):
        if kind is None or not kind.needs_plan_line:
            extras.append(_render_text(question("plan_line", "open-falls-under", words, optional=True), values))
        extras.append(funding.project(words, values))
    return extras


def _needs_showing(name: str, brief: OpeningBrief, values: Values, errors: Mapping[str, Finding]) -> bool:
    """Return whether a rarely used field has an error, or a value other than its preset."""
    if name == "time":
        usual = get_usual_time(brief)
        return name in errors or not usual or values.get(name, usual) != usual
    return name in errors or bool(values.get(name))
