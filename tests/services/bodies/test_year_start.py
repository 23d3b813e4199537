"""A committee says when its financial year starts, and its financial log follows."""

from datetime import UTC, datetime

import pytest

from bot.rules.editing.edit import Written, edit_rule
from bot.rules.terms.reading import TermsError, read_terms
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.documents.downloads import OfferQuery, offered
from bot.text import words
from bot.views.papers.downloads import drawn
from tests.support.services.deciding import adopt
from tests.support.services.world import FILL, SECRETARY, terms_data


@pytest.mark.parametrize(
    ("month", "now", "name", "period"),
    [
        (6, datetime(2027, 5, 31, 22, 59, tzinfo=UTC), "2026-27", "1 June 2026 to 31 May 2027"),
        (6, datetime(2027, 5, 31, 23, tzinfo=UTC), "2027-28", "1 June 2027 to "),
        (1, datetime(2027, 2, 1, tzinfo=UTC), "2027", "1 January 2027 to "),
    ],
)
async def test_the_log_covers_the_committees_own_year(world, month, now, name, period):
    await adopt(world, {**terms_data(), "year_start_month": month})
    world.now = now
    log = await world.ask(document, DocumentQuery, SECRETARY, document=Document.LOG, body=world.body, about="")
    assert log.day == name
    assert period in drawn(log, words()).sheets[0].said.replace("\xa0", " ")
    offers = await world.ask(offered, OfferQuery, SECRETARY)
    offer = next(offer for offer in offers if offer.document == "log" and offer.body.id == world.body)
    assert (offer.years[0], offer.current_year, offer.year_start_month) == (int(name[:4]), int(name[:4]), month)


def test_april_is_left_out_of_the_terms_and_only_a_month_is_accepted():
    june = edit_rule(Written(data=terms_data(), fill=FILL), "place", {"year_start_month": "6"})
    assert june.data["year_start_month"] == 6
    assert edit_rule(june, "place", {"currency": "EUR"}).data["year_start_month"] == 6
    assert "year_start_month" not in edit_rule(june, "place", {"year_start_month": "4"}).data
    for month in (0, 13):
        with pytest.raises(TermsError):
            read_terms({**terms_data(), "year_start_month": month}, FILL)
