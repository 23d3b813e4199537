from bot.services.briefs.documents import DocumentQuery, document
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.text import words
from bot.views.papers.downloads import drawn
from tests.model.product import SECRETARY
from tests.support.views.papers.reading import lines

EN = words("en")


def load(life, kind, about="", **facts):
    tx = life.database.read(SECRETARY)
    body = tx.decision(next(iter(life.ids.values()))).body
    return document(tx, DocumentQuery(act=tx.act, document=kind, body=body, about=about, **facts))


def read(life, kind, meeting, **facts):
    return "\n".join(lines(drawn(load(life, kind, meeting, **facts), EN))).replace("\u00a0", " ")


def close(life):
    meeting = life.meeting_id
    life.run(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True)
    return meeting
