from bot.rules.facts.record import Choice
from bot.services.meetings.motions import record_count
from bot.services.votes.show_of_hands import MISSING_FIELD, HandsQuery, RecordCount, find_count_form, find_show_of_hands
from bot.views.papers.minute_results import list_results
from tests.support.services.meeting_world import look, matters, put
from tests.support.services.meetings.to_be_confirmed import (
    ENGLISH,
)
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SECRETARY


async def put_motion(world, meeting, **motion):
    item = (await matters(world, meeting))[0]
    return accepted(await put(world, meeting, SECRETARY, item.id, text="That we hold flu clinics.", **motion)).decision


async def find_form(world, decision, by=SECRETARY):
    listed = await world.ask(find_show_of_hands, HandsQuery, by, decision=decision)
    return await world.look(lambda tx: find_count_form(tx, listed))


async def count(world, decision, *figures, form=None, by=SECRETARY, closes=True, is_complete=False, **more):
    """`is_complete` ticks the box that says that the others who were present did not vote."""
    form = form or await find_form(world, decision)
    entered = {form.name_field(choice): str(figure) for choice, figure in zip(Choice, (*figures, "", ""), strict=False)}
    if is_complete:
        entered[MISSING_FIELD + "-".join(figure or "0" for figure in entered.values())] = "yes"
    return await world.do(
        record_count, RecordCount, by, decision=decision, entered=entered, closes_for_chair=closes, **more
    )


def get_errors(response):
    return {field.rpartition(".")[2]: finding.code for field, finding in response.errors.items()}


async def get_minute(world, meeting):
    brief = await look(world, meeting)
    parts = list_results(next(item for item in brief.items if item.put), brief, ENGLISH)
    return "\n".join("".join(run.words for run in part.runs) for part in parts)
