"""The consensus stage before a vote, and the statements that members make apart from their votes."""

from bot.rules.facts.findings import Finding, Result
from bot.rules.facts.record import Channel
from bot.rules.schema.basics import Actor
from bot.services.briefs.decision import DecisionBrief
from bot.text import Words, holder_of, own, title_of
from bot.text.readings import is_silent_on_quorum
from bot.views.components.blocks import Block, Message, actions, asking_first, menu, note, row_button
from bot.views.decisions import buttons
from bot.views.decisions.layout import by_names, name_actor
from bot.views.decisions.spending_flags import by_money, keyed, money_label, money_said
from bot.views.decisions.status import in_dispute
from bot.views.decisions.tallies import describe_show_of_hands
from bot.views.decisions.wording import clause_of, named, seat_title
from storage.facts import Said, Statement, Step

MAX_TEXT_LENGTH = 1000
IN_THE_WAY = ("concern", "block")
IN_VAIN = frozenset({Result.NO_CONSENSUS, Result.LOST, Result.TIED, Result.INQUORATE})
"""The results after which the proposal can be put to a vote again."""
Row = tuple[str, str]


def answering(brief: DecisionBrief, words: Words, *others: Block) -> Block:
    """Render the row with Agree, Raise a concern and, where the rules allow it, Block."""
    title = buttons.name_for_screen_reader(brief, words)
    return actions("consensus", *consenting(brief.decision.id, title, words, block=knows_block(brief)), *others)


def to_answer(brief: DecisionBrief, words: Words) -> list[Block]:
    """Render an open vote's two rows of buttons. The first is left out until voting opens.

    A private copy offers only what its reader can do. A deputy who can't vote yet keeps the buttons, which say why.
    The channel can't read a confidential proposal, so its one button leads to Details.
    """
    if brief.reader is None and brief.decision.confidential is not None:
        return [actions("read", buttons.about(brief, "decision.needed", buttons.name_reading(brief, words), words))]
    reader, details = brief.reader, buttons.needed(brief, words)
    seats = {*reader.seats, *reader.acting_for} if reader is not None and reader.not_yet is None else None
    if seats is not None and brief.terms.voters.isdisjoint(seats):
        return [actions("besides", buttons.declare(brief, words) if seats else None, details)]
    can_miss = not (brief.needs_no_vote or brief.is_being_recorded)
    cover = buttons.offer_cover(brief, words) if can_miss else None
    options = [buttons.away(brief, words)] if can_miss and cover is None else []
    if not brief.withheld and not isinstance(by_money(brief), Finding):
        options.append(buttons.about(brief, "money.say", words.say(keyed(brief, "option-spending")), words))
    if brief.terms.deferral is not None and not brief.needs_no_vote:
        options.append(buttons.about(brief, "authority.lack", words.say("option-lack-authority"), words))
    others = actions("besides", buttons.declare(brief, words), cover, details, menu(*options))
    return [*render_choices(brief, words), others]


def render_choices(brief: DecisionBrief, words: Words) -> list[Block]:
    """Render the row that votes or responds, or nothing during the discussion period or after the meeting."""
    if (brief.periods.discussed_until or brief.is_being_recorded) and not brief.needs_no_vote:
        return []
    return [answering(brief, words) if brief.consenting else buttons.voting(brief, words)]


def consenting(decision: str, ref: str, words: Words, *, block: bool = False) -> list[Block]:
    """Return the buttons of the consensus stage. `ref` is what a screen reader calls the decision."""
    keys = {"agree": "button-agree", "concern": "button-concern", "block": "button-block"}
    return [
        row_button(f"consensus.{answer}", key, decision, ref, words)
        for answer, key in keys.items()
        if block or answer != "block"
    ]


def knows_block(brief: DecisionBrief) -> bool:
    """Return whether the terms let a member block a consensus."""
    return brief.terms.consensus is not None and brief.terms.consensus.block


def move_on(brief: DecisionBrief, words: Words) -> Block:
    """Return the chair's button that ends the consensus stage and starts the vote.

    It asks for confirmation, because the step cannot be undone.
    """
    label = words.say("button-move-on")
    question = words.say("move-on-sure", decision=named(brief, words))
    step_button = buttons.about(brief, "consensus.vote", label, words)
    return asking_first(step_button, words.say("move-on-title"), question, label, words.say("close-form"))


def render_move_on_prompt(brief: DecisionBrief, words: Words) -> Message:
    return note([words.say("move-on-title"), brief.decision.ref], actions("move-on", move_on(brief, words)))


def answers_so_far(brief: DecisionBrief, words: Words) -> str:
    count = sum(statement.kind == "agree" for statement in brief.statements)
    return words.say("card-agreed", agree=count)


def concerns(brief: DecisionBrief, words: Words) -> list[str]:
    """Say how many members agree, then who does not and why."""
    raised = (said(statement, brief, words) for statement in brief.statements if statement.kind in IN_THE_WAY)
    return [answers_so_far(brief, words), *raised]


def rows(brief: DecisionBrief, words: Words) -> list[Row]:
    """List the rarer facts about an open vote for Details, each with its label."""
    labelled = [(money_label(brief, words), money_said(brief, words))]
    statements = {kind: [statement for statement in brief.statements if statement.kind == kind] for kind in Said}
    if lacking := [name_actor(entry.seat, entry.person, brief, words) for entry in statements[Said.LACKS_AUTHORITY]]:
        rule = "deferral" if brief.terms.deferral is not None else "approval"
        facts = {"seats": words.listing(lacking), "cited": words.cited(clause_of(brief, rule))}
        labelled.append((words.say(f"card-{rule}-label"), words.say(f"card-{rule}", **facts)))
    if positions := [said(statement, brief, words) for statement in statements[Said.POSITION]]:
        cited = words.cited(clause_of(brief, "absence"), is_reading=is_silent_on_quorum(brief.terms.absence))
        caveat = words.say("card-positions-none", cited=cited)
        labelled.append((words.say("card-positions-label"), "\n".join([*positions, caveat])))
    views = "\n".join(said(statement, brief, words) for statement in statements[Said.VIEW])
    recorded = "\n".join(
        f"{words.called(holder_of(brief.terms, vote.seat, words))} ({words.say(f'received-{vote.received}')})"
        for vote in brief.recording.votes
        if vote.ballot in brief.recording.taken_down and not vote.by_show_of_hands
    )
    labelled += [(words.say("card-views-label"), views), (words.say("card-recorded-label"), recorded)]
    labelled.append((words.say("hands-heading"), describe_show_of_hands(brief, words)))
    return [(label.rstrip(":"), text) for label, text in labelled if text]


def all_said(brief: DecisionBrief, words: Words) -> list[str]:
    """Describe every statement that members have made apart from their votes, in order."""
    return [said(statement, brief, words) for statement in brief.statements]


def said(one: Statement, brief: DecisionBrief, words: Words, most: int = MAX_TEXT_LENGTH) -> str:
    """Describe a member's statement, naming the speaker and quoting up to `most` characters."""
    facts = {"seat": speaker(one, brief, words), "words": own(one.words, most)}
    if one.kind == "position":
        facts["seat"] = seat_title(brief, one.seat)
        facts["organisation"] = title_of(brief.terms, one.organisation)
        facts["choice"] = words.say(f"choice-{one.choice}")
    key = "said-position-words" if one.kind == "position" and one.words else f"said-{one.kind}"
    return words.say(key, **facts)


def speaker(one: Statement, brief: DecisionBrief, words: Words) -> str:
    """Name the holder of the seat for which a statement was made, noting if the seat is recused."""
    who = holder_of(brief.terms, one.seat, words)
    return words.say("seat-recused", seat=who) if recused(one, brief) else who


def recused(one: Statement, brief: DecisionBrief) -> bool:
    """Return whether the seat for which a statement was made is recused from the decision."""
    return any(seat.seat == one.seat and seat.recused for seat in brief.seats)


def steps_taken(brief: DecisionBrief, words: Words) -> list[str]:
    """List the casting vote and the chair's confirmation of the vote, or say that confirmation is due."""
    lines = [
        _describe_step(step, brief, words)
        for step in brief.steps
        if step.kind in {"casting", "casting-declined", "confirmed"}
    ]
    confirmed = any(step.kind == "confirmed" for step in brief.steps)
    if awaits_confirmation(brief) and not confirmed:
        lines.append(words.say("card-to-confirm", cited=words.cited(clause_of(brief, "confirmation"))))
    return lines


def awaits_confirmation(brief: DecisionBrief) -> bool:
    """Return whether the terms require the chair to confirm that this vote was properly taken."""
    was_voted = brief.decision.outcome is not None and brief.decision.outcome.present is not None
    return brief.terms.confirmation is not None and was_voted and brief.confirming.entry is None


def _describe_step(step: Step, brief: DecisionBrief, words: Words) -> str:
    facts: dict[str, object] = {
        "who": by_names(brief, [step.person], words),
        "date": words.date(step.at, brief.decision.zone),
    }
    if step.kind == "casting":
        return words.say("card-casting", choice=words.say(f"choice-{step.choice}"), **facts)
    if step.kind == "casting-declined":
        return words.say("card-casting-declined", **facts)
    if step.words:
        return words.say("card-confirmed-noting", noted=own(step.words, MAX_TEXT_LENGTH), **facts)
    return words.say("card-confirmed", **facts)


def own_lines_for(brief: DecisionBrief, seat: str, words: Words) -> list[str]:
    """Explain how a seat's vote counts when each organisation has one vote. Otherwise return no lines."""
    seat_rule = brief.terms.seat_by_id.get(seat)
    if brief.terms.ballots.unit != "organisation" or seat_rule is None:
        return []
    if seat_rule.organisation is None:
        return [words.say("own-organisation-none")]
    organisation = title_of(brief.terms, seat_rule.organisation)
    lead = brief.terms.leads.get(seat_rule.organisation)
    colleagues = [
        voter for voter in brief.terms.voters if brief.terms.seat(voter).organisation == seat_rule.organisation
    ]
    if lead == seat or len(colleagues) == 1:
        return [words.say("own-organisation", organisation=organisation)]
    if lead is None:
        return [words.say("own-organisation-shared", organisation=organisation)]
    return [words.say("own-organisation-lead", organisation=organisation, lead=seat_title(brief, lead))]


def deadline_words(brief: DecisionBrief, words: Words) -> list[str]:
    """Explain the consensus stage."""
    cited = words.cited(clause_of(brief, "consensus"))
    return [words.say("card-consensus-first", cited=cited), words.say("card-consensus-silence")]


def can_start_again(brief: DecisionBrief) -> bool:
    """Return whether the reader can start a new vote on a decision. Having put it at a meeting is not enough."""
    reader = brief.reader
    if reader is None or not brief.terms.channels[Channel.REMOTE].allowed:
        return False
    is_opener = reader.person.id == brief.decision.opened_by and not reader.is_former_opener
    return reader.is_chair or reader.starts_for_chair or (is_opener and brief.decision.channel == "remote")


def to_open_again(brief: DecisionBrief, words: Words) -> list[Block]:
    """Return the button that reopens a disputed or failed decision, if the reader may do that.

    The reader must be the chair or have started the original vote between meetings. After downtime it is offered
    whatever the result, and also to a secretary who may start votes. If a rescission was not ratified, the new vote is
    on the decision that it stopped.
    """
    reader, outcome = brief.reader, brief.outcome
    rule, was_down = brief.terms.channels[Channel.REMOTE], brief.periods.downtime_minutes and not brief.ratification
    secretary_may = was_down and Actor.SECRETARIAT in rule.opened_by
    is_secretary = reader is not None and reader.is_secretariat
    if outcome is None or not (can_start_again(brief) or (rule.allowed and secretary_may and is_secretary)):
        return []
    if brief.dispute is not None and brief.dispute.again:
        return []
    again = buttons.about(brief, "decision.again", words.say("button-again"), words)
    if outcome.result is Result.NOT_RATIFIED and brief.decision.rescinds and (original := brief.in_place_of):
        return [] if original.is_put_again else [actions("again", {**again, "value": original.id})]
    if not (was_down or in_dispute(brief)) and (outcome.waiting_for or outcome.result not in IN_VAIN):
        return []
    return [actions("again", again)]


def to_next_agenda(brief: DecisionBrief, words: Words) -> list[Block]:
    """Return the button that adds a proposal to the next agenda, if it was not carried or had no quorum.

    Everyone sees it in the channel. A private message has it only if the reader may add an agenda item.
    """
    outcome, reader = brief.outcome, brief.reader
    results = (Result.LOST, Result.TIED, *((Result.INQUORATE,) if brief.decision.channel == "remote" else ()))
    is_over = outcome is not None and outcome.result in results and not outcome.waiting_for
    if not is_over or brief.periods.sent_above or brief.approvals or in_dispute(brief):
        return []
    offices = reader is not None and (reader.is_chair or reader.is_secretariat or reader.attendee is not None)
    if reader is not None and (
        reader.has_no_role or not (offices or reader.seats or reader.acting_for or reader.starts_for_chair)
    ):
        return []
    return [actions("next-agenda", buttons.about(brief, "agenda.bring", words.say("button-next-agenda"), words))]
