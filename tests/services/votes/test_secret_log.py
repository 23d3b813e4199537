"""Whoever is given the audit log to check it learns no choice from it; and it still proves each."""

import json

from bot.rules.facts.record import Choice
from bot.services.alternates.mandates import GiveStandingProxy, give_standing_proxy
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.votes.proxies import AnswerProxy, CastForProxy, GiveProxy, answer_proxy, cast_for_proxy, give_proxy
from storage import tables as t
from tests.support.services.votes.recording import takes_down
from tests.support.services.world import PEOPLE, TEAM, Query

TELLING = {
    "slack:ballot:cast": "choice",
    "slack:ballot:recorded": "choice",
    "slack:proxy:given": "instruction",
    "slack:proxy:voted": "choice",
}
"""Every event that is about a choice nobody else is shown, and where the choice stands in it."""


async def voted(world):
    """A decision on which each way of voting was used."""
    decision = await world.opened()
    await world.vote(decision, "gp", Choice.AGAINST)
    await takes_down(world, decision, choice=Choice.AGAINST)
    carried = {"decision": decision, "holder_person": PEOPLE["lead"]}
    await world.do(
        give_proxy, GiveProxy, PEOPLE["ahp"], instruction=Choice.AGAINST, **carried | {"holder_person": PEOPLE["gp"]}
    )
    free = await world.do(give_proxy, GiveProxy, PEOPLE["optometry"], instruction=None, **carried)
    await world.do(answer_proxy, AnswerProxy, PEOPLE["lead"], proxy=free.proxy, accept=True)
    await world.do(cast_for_proxy, CastForProxy, PEOPLE["lead"], proxy=free.proxy, choice=Choice.AGAINST)
    lasting = {"body": world.body, "holder_person": PEOPLE["lead"], "scope": "period", "last": "2027-03-01"}
    await world.do(give_standing_proxy, GiveStandingProxy, PEOPLE["nursing"], instruction=Choice.AGAINST, **lasting)
    return decision


async def test_no_event_of_an_open_vote_has_a_choice_in_clear(either):
    await voted(either)
    log = await either.look(lambda tx: [*tx.audit(either.body)])
    events = [(one.type, json.loads(one.bytes)["data"]) for one in log]
    assert not [kind for kind, data in events if {*Choice} & {str(value) for value in data.values()}]
    told = [(kind, data[TELLING[kind]]) for kind, data in events if kind in TELLING and data[TELLING[kind]]]
    kept = await either.look(lambda tx: [(kind, tx.text_of(one)) for kind, one in told])
    assert {*kept} == {(kind, "against") for kind in TELLING}
    assert len(kept) == len(TELLING) + 1, "a proxy for some time is one event more"


async def test_the_log_still_proves_each_ballot(either):
    decision = await voted(either)
    assert (await either.ask(verify, VerifyQuery, "")).problems == ()
    texts = t.table_of(t.Texts)
    gone = texts.delete().where(texts.c.team == TEAM, texts.c.words == "against")

    def lose(tx, _):
        tx._link.change(gone)

    await either.store.run(lose, Query(act=either.act("U00")))
    problems = (await either.ask(verify, VerifyQuery, "")).problems
    assert len([one for one in problems if one.endswith("is not what the log says")]) == 2, decision
