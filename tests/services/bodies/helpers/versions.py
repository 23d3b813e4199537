from bot.services.checks.fields import FieldErrors
from bot.services.setup.activation import AnswerDraft, SubmitDraft, answer_draft, submit_draft
from bot.services.setup.drafts import ChooseTerms, FillBlanks, StartDraft, choose_terms, fill_blanks, start_draft
from tests.support.services.world import PEOPLE, SECRETARY, terms_data


def smaller():
    """The cluster's terms without the seat for dental, and with one that is new."""
    data = terms_data()
    seats = [seat for seat in data["seats"] if seat["id"] != "dental"]
    return {**data, "seats": [*seats, {"id": "carers", "title": "Carers"}], "titles": {}}


async def change(world, day, *, terms=None, values=None):
    """A change that the secretariat submits and the chair activates."""
    draft = (await world.do(start_draft, StartDraft, SECRETARY, body=world.body)).draft
    about = {"holds_from": day, "agreed": "The meeting of 10 December, minute 4"}
    source = "own" if terms else "kept"
    await world.do(choose_terms, ChooseTerms, SECRETARY, draft=draft, source=source, terms=terms or {}, **about)
    if values:
        await world.do(fill_blanks, FillBlanks, SECRETARY, draft=draft, values=values)
    answer = await world.do(submit_draft, SubmitDraft, SECRETARY, draft=draft)
    if isinstance(answer, FieldErrors):
        return answer
    return await world.do(answer_draft, AnswerDraft, PEOPLE["lead"], draft=draft, activate=True)
