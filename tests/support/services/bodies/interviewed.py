"""A draft whose rules come from an interview. `do` runs a service, like `World.do`."""

from functools import cache

from bot.services.setup.activation import DraftSubmitted, SubmitDraft, keep_role_ids, submit_draft
from bot.services.setup.drafts import ChooseTerms, StartDraft, choose_terms, digest_of, start_draft
from bot.services.setup.people import NameOfficers, SeatPeople, name_officers, seat_people
from bot.terms.interview.terms import build_terms
from storage.facts import Draft
from tests.support.interview.secretary import DOCUMENT, EN, PLAIN, begin, finish
from tests.support.services.world import Query

LEFT = "2.5 No vote may be taken after ten o'clock at night."


@cache
def hall(**answers):
    """Twelve voting members, a quorum of five and a simple majority of the votes cast. Clause 2.5 is left to people."""
    return finish(begin(DOCUMENT), PLAIN | {"papers": "5 working days"} | answers)


async def store_interview(do, secretary, draft, interview, *, is_finished=True):
    """Store an interview in a draft, with its terms if it is finished, as versions 0.2.0 and 0.3.0 did."""
    dumped, built = interview.model_dump(mode="json"), build_terms(interview, EN) if is_finished else None

    def store(tx, _):
        tx.update(Draft, draft, interview=dumped, interview_digest=None)
        if built:
            body = tx.get(Draft, draft).body
            terms = keep_role_ids(built, tx.terms(tx.body(body).terms)) if body else built
            tx.update(Draft, draft, terms=terms, fill={}, interview_digest=digest_of(dumped, terms))

    await do(store, Query, secretary)


async def send(do, secretary, draft, interview):
    """Store a finished interview in a draft, and submit the draft."""
    await store_interview(do, secretary, draft, interview)
    return await do(submit_draft, SubmitDraft, secretary, draft=draft)


async def submit_hall(do, secretary, seats, channel, interview=None):
    """Submit a new committee, and return the draft's ID."""
    interview = interview or hall()
    draft = (await do(start_draft, StartDraft, secretary)).draft
    about = {"key": "hall", "name": "Hall Committee", "channel": channel}
    await do(choose_terms, ChooseTerms, secretary, draft=draft, source="document", terms={}, **about)
    await store_interview(do, secretary, draft, interview)
    await do(seat_people, SeatPeople, secretary, draft=draft, seats=seats, attendees={})
    await do(name_officers, NameOfficers, secretary, draft=draft, officers={"secretariat": (secretary,)}, outside={})
    submitted = await do(submit_draft, SubmitDraft, secretary, draft=draft)
    assert isinstance(submitted, DraftSubmitted), submitted
    return draft
