"""The financial log, from a stored meeting to the form that the Chair confirms and the text that members read."""

from datetime import timedelta

import pytest

from bot.documents.model import Table
from bot.documents.model.kept import said_in
from bot.handlers.core.meeting_answers import send_and_store
from bot.rules.facts.record import Channel
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.checks.visibility import Readers
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.minutes.minutes import SendMinutes
from bot.services.registers.financial_log import financial_log
from bot.services.registers.scope import Asked
from bot.text import words
from bot.views.meetings.closing import money_lines
from bot.views.papers import financial_log as log_views
from bot.views.papers.downloads import drawn
from tests.services.decisions.helpers.rescinding import rescind
from tests.support.services import planning
from tests.support.services.bodies import boards
from tests.support.services.bodies.budgets import enters
from tests.support.services.bodies.late_departures import resign
from tests.support.services.deciding import PARTNERS, partners
from tests.support.services.decisions.spending import answer, begin_meeting, carry
from tests.support.services.meeting_world import HELD, LEAD, called, close, look, matters, put
from tests.support.services.meetings.following import ratifies, signs
from tests.support.services.registers.a_year import rows
from tests.support.services.secrecy.months import accepted
from tests.support.services.votes.recording import objects, takes_down
from tests.support.services.world import ATTENDING, SEATS, SECRETARY

MODELS = ("cluster", "pcpg", "pmg", "council", "school", "charity", "company")
LONG_MOTION = "That the roof is repaired. " + " ".join(
    f"Point {number} is agreed as in the report." for number in range(9)
)


async def read_paper(world, meeting, language="en", **asked):
    brief = await world.ask(document, DocumentQuery, SECRETARY, document=Document.MINUTES, about=meeting, **asked)
    return drawn(brief, words(language))


async def read_text(world, meeting, **asked):
    return said_in(await read_paper(world, meeting, **asked)).replace("\xa0", " ")


async def read_log(world, meeting, **asked):
    """Return the rows of the minutes' tables of spending, each as its decision, amount and result."""
    parts = (await read_paper(world, meeting, **asked)).parts
    tables = (part for part in parts if isinstance(part, Table) and "Amount" in part.columns)
    rows = (row[1:] for table in tables for row in table.rows)
    return [["".join(run.words for run in cell).replace("\xa0", " ") for cell in row] for row in rows]


async def finish(world, meeting):
    accepted(await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True))
    world.now += timedelta(hours=1)
    return meeting


async def start_on_model(world, model, *, has_budget=True):
    if model in boards.ROLES:
        await boards.make_board(world, model)
    elif model == "cluster":
        await world.adopt(meetings=())
    elif model == "pmg":
        await partners(world)
    else:
        await planning.call_planning_meeting(world)
    if has_budget:
        accepted(await enters(world))
    caller = {"pmg": PARTNERS["chief-operating-officer"], "pcpg": planning.CHAIR}.get(model, boards.ANN)
    return await boards.start(world, date="2027-01-14", by=caller)


async def carry_spending(world, meeting, item, amount, **facts):
    terms = (await look(world, meeting)).terms
    kind = "financial" if "financial" in terms.classes else "ordinary"
    seats = await boards.read_seats(world)
    facts |= {"decision_class": kind, "amount": amount, "if_asked": "different"}
    facts |= {"supported_by": tuple(seats.values())[:2]}
    motion = accepted(await put(world, meeting, SECRETARY, item.id, **facts)).decision
    for person in seats.values():
        await world.vote(motion, person)
    assert (await close(world, motion, SECRETARY)).result == "carried"


@pytest.mark.parametrize("model", MODELS)
async def test_a_committee_with_a_budget_has_the_table_in_each_part_and_no_balance(world, model):
    meeting = await start_on_model(world, model)
    *_, first, second = await matters(world, meeting)
    accepted(await world.do(keep_confidential, KeepConfidential, SECRETARY, item=second.id, reason="A tender"))
    await carry_spending(world, meeting, first, "5000", title="", text=LONG_MOTION)
    await carry_spending(world, meeting, second, "777", title="Legal advice", text="That we take advice.")
    await finish(world, meeting)
    accepted(await world.do(send_and_store, SendMinutes, SECRETARY, meeting=meeting))

    ((cited, amount, _),) = await read_log(world, meeting)
    assert (cited.endswith(first.title), amount) == (True, "£5,000")
    part_one, whole = await read_text(world, meeting), await read_text(world, meeting, part_two=True)
    assert part_one.count("Point 8 is agreed") == 1
    assert "777" not in part_one + await read_text(world, meeting, readers=Readers.OUTSIDE)
    assert [row[:2] for row in await read_log(world, meeting, part_two=True)][1:] == [["Legal advice", "£777"]]
    assert not [balance for balance in ("15,000", "14,223", "20,000", "balance") if balance in whole]


@pytest.mark.parametrize(("model", "count"), [("cluster", 1), ("council", 0)])
async def test_without_a_budget_there_is_a_table_only_if_the_rules_ask_for_one(world, model, count):
    meeting = await start_on_model(world, model, has_budget=False)
    await carry_spending(world, meeting, (await matters(world, meeting))[-1], "5000")
    await finish(world, meeting)
    accepted(await enters(world))
    assert len(await read_log(world, meeting)) == count


@pytest.mark.parametrize(("length", "is_cited"), [(149, False), (150, False), (151, True)])
async def test_a_motion_of_over_150_characters_is_cited_by_its_item(world, length, is_cited):
    meeting, text = (
        await start_on_model(world, "council"),
        ("That we repair the roof" + " again" * 30)[: length - 1] + "x",
    )
    await carry_spending(world, meeting, (await matters(world, meeting))[-1], "5000", title="", text=text)
    ((name, _, _),) = await read_log(world, await finish(world, meeting))
    assert name.endswith("Flu clinics") if is_cited else name == text


async def sign_and_rescind(world, **facts):
    """Carry and sign £6,000 between meetings, and then rescind it, all before the first meeting."""
    await enters(world)
    decision = await carry(world, 6000, date="2026-11-27", **facts)
    await signs(world, decision)
    await rescind(world, decision, date="2026-12-03", **facts)
    return decision


async def start_next(world, date):
    return await boards.start(world, date=date, by=LEAD)


async def confirm(world, meeting):
    """Return the log as the Chair confirms it, and close the meeting."""
    log = "\n".join(money_lines(await look(world, meeting, LEAD), words()))
    await finish(world, meeting)
    return log


async def test_money_that_was_spent_under_a_rescinded_vote_is_reported_to_the_next_meeting_only(either):
    accepted(await answer(either, await sign_and_rescind(either), "1200"))
    meeting = await begin_meeting(either)
    log = await confirm(either, meeting)
    assert "“Wound clinic at the hub” (cluster-2026-1). Amount: £6,000." in log
    assert "Already committed: £1,200." in log
    assert "£18,800 left" in log
    accepted(await either.do(send_and_store, SendMinutes, SECRETARY, meeting=meeting))
    ((title, amount, result),) = await read_log(either, meeting)
    assert (title, amount) == ("Wound clinic at the hub", "£6,000")
    assert result.startswith("Rescinded")
    assert result.endswith("Already committed: £1,200.")
    assert "£1,200" in await read_text(either, meeting, language="cy")

    following = await start_next(either, "2027-02-11")
    assert "Nothing to record." in await confirm(either, following)
    assert await read_log(either, following) == []


@pytest.mark.parametrize("amount", ["0", "1200"])
async def test_an_amount_that_is_given_after_a_meeting_goes_to_the_next_and_leaves_its_draft_alone(world, amount):
    decision = await sign_and_rescind(world)
    meeting = await begin_meeting(world)
    assert "The amount already committed has not been recorded." in await confirm(world, meeting)
    accepted(await world.do(send_and_store, SendMinutes, SECRETARY, meeting=meeting))
    sent = await read_log(world, meeting)
    accepted(await answer(world, decision, amount))
    following = await start_next(world, "2027-02-11")
    expected = f"Already committed: £{int(amount):,}."
    assert expected in await confirm(world, following)
    assert (await read_log(world, following))[0][2].endswith(expected)
    assert await read_log(world, meeting) == sent
    assert sent[0][2].endswith("has not been recorded.")


async def test_a_confirmed_amount_stays_in_unsent_minutes_when_it_is_changed_later(world):
    decision = await sign_and_rescind(world)
    accepted(await answer(world, decision, "1200"))
    meeting = await begin_meeting(world)
    await confirm(world, meeting)
    accepted(await answer(world, decision, "1400"))
    assert (await read_log(world, meeting))[0][2].endswith("Already committed: £1,200.")


async def read_download(world):
    def build(tx):
        body = tx.body(world.body)
        asked = Asked(body=body, terms=tx.terms(body.terms), now=world.now)
        return log_views.financial_log(financial_log(tx, asked), words())

    return await world.look(build)


async def test_the_download_says_which_meeting_heard_of_money_under_a_rescinded_vote(world):
    accepted(await answer(world, await sign_and_rescind(world), "1200"))
    await confirm(world, await begin_meeting(world))
    heard = "For cluster-2026-1, only the money already committed was reported, in a meeting’s log."
    meetings = rows(await read_download(world), "meetings")
    assert [(row["amount"], row["note"]) for row in meetings] == [
        (0, "Also reported, but not counted here: money already committed under cluster-2026-1."),
        (120_000, f"Not reported to a meeting this year. {heard}"),
    ]


async def test_a_rescinded_vote_under_which_nothing_was_spent_is_left_out(world):
    accepted(await answer(world, await sign_and_rescind(world), "0"))
    meeting = await begin_meeting(world)
    assert "Nothing to record." in await confirm(world, meeting)
    assert await read_log(world, meeting) == []


async def test_spending_that_the_meeting_refuses_to_ratify_is_listed_once(world):
    await enters(world)
    decision = await carry(world, 6000)
    await signs(world, decision)
    meeting = await begin_meeting(world)
    await ratifies(world, decision, ratified=False, against=SEATS)
    accepted(await answer(world, decision, "1200"))
    assert (await confirm(world, meeting)).count("£1,200") == 1
    assert len(await read_log(world, meeting)) == 1


async def test_a_late_write_up_leaves_out_what_stopped_after_the_meeting(world):
    await enters(world)
    decision = await carry(world, 6000)
    await signs(world, decision)
    meeting = await begin_meeting(world)
    await ratifies(world, decision)
    await finish(world, meeting)
    late = await start_next(world, "2027-02-11")
    await rescind(world, decision)
    assert "Nothing to record." in await confirm(world, late)
    assert "has not been recorded" in await confirm(world, await start_next(world, "2027-03-25"))


@pytest.mark.parametrize("is_sent", [False, True])
async def test_confidential_spending_that_stopped_has_a_part_two_even_without_a_confidential_item(world, is_sent):
    decision = await sign_and_rescind(world, confidential="A tender")
    first = await begin_meeting(world)
    rescission = next(entry.about for entry in (await look(world, first, LEAD)).items if entry.about)
    await ratifies(world, rescission.id)
    await finish(world, first)
    accepted(await answer(world, decision, "1200"))
    meeting = await start_next(world, "2027-02-11")
    assert not (await look(world, meeting, LEAD)).part_two
    assert "1,200" not in str(money_lines(await look(world, meeting, next(iter(ATTENDING.values()))), words()))
    assert "£1,200" in await confirm(world, meeting)
    if is_sent:
        accepted(await world.do(send_and_store, SendMinutes, SECRETARY, meeting=meeting))

    for asked in ({}, {"readers": Readers.OUTSIDE}):
        text = await read_text(world, meeting, **asked)
        assert not [secret for secret in ("1,200", "6,000", "Wound", "Part II") if secret in text]
    whole = await world.ask(document, DocumentQuery, SECRETARY, document=Document.MINUTES, about=meeting, part_two=True)
    assert whole.is_confidential
    assert (
        "Already committed: £1,200."
        in (await read_text(world, meeting, part_two=True)).partition("Part II financial log")[2]
    )


@pytest.mark.parametrize(
    ("cause", "result", "sentence"),
    [
        ("", "Carried, not yet final", ""),
        ("departure", "Result disputed", "someone who was counted is now recorded as having left by then"),
        ("objection", "Result disputed", "Members have since disputed this record"),
    ],
)
async def test_spending_that_is_left_to_be_ratified_is_in_both_logs_and_its_item_gives_any_dispute(
    world, cause, result, sentence
):
    decision = await world.opened(amount="1800")
    await world.votes(decision, [seat for seat in SEATS if seat != "dental"][:8])
    accepted(await takes_down(world, decision, "dental"))
    await world.close(decision)
    if cause == "departure":
        await resign(world)
    elif cause == "objection":
        accepted(await objects(world, decision, "dental"))
    meeting = await begin_meeting(world)
    log = await confirm(world, meeting)
    assert log.startswith(f"{result}: “Wound clinic at the hub” (cluster-2026-1). Amount: £1,800.")
    ((title, amount, minuted),) = await read_log(world, meeting)
    lasting = result if cause else "Carried, subject to signature and ratification"
    assert (title, amount, minuted.partition(".")[0]) == ("Wound clinic at the hub", "£1,800", lasting)
    item = (await read_text(world, meeting)).partition("it still awaited ratification.")[2].partition("\n")[0]
    assert sentence in item
    assert ("No action may be taken until the dispute is settled." in item) is bool(cause)
    assert ("Ni chaniateir gweithredu dim" in await read_text(world, meeting, language="cy")) is bool(cause)


async def test_a_disputed_chairs_action_is_in_both_logs_and_its_item_gives_the_dispute(world):
    await world.opened(channel=Channel.URGENT, reason="The freezer has failed.", date="", time="", amount="1800")
    meeting = await called(world)
    world.now += timedelta(days=1)
    await resign(world, place="seat:lead")
    world.now = HELD
    accepted(await world.do(begin, Begin, SECRETARY, meeting=meeting))
    assert "Amount: £1,800." in "".join(money_lines(await look(world, meeting, SECRETARY), words()))
    await finish(world, meeting)
    assert [row[1:] for row in await read_log(world, meeting)] == [["£1,800", "Result disputed"]]
    assert "No action may be taken until the dispute is settled." in await read_text(world, meeting)
