"""Samples of the screens for a secretary's own file of minutes, with `own` wherever someone types."""

from dataclasses import replace

from bot.services.briefs.stored_minutes import FileBrief
from bot.services.documents.minutes import Contents
from bot.services.minutes.minutes import CheckWords
from bot.views.minutes import minutes, own_minutes
from storage.facts import MinutesState
from storage.facts.uploads import Upload
from tests.support.views.meetings.meeting_briefs import closed

OPEN = Contents(items=(), decisions=(), interests=(), confidential=(), withheld=(), unnamed=())
PRIVATE = replace(OPEN, confidential=("I1",), withheld=(("X1", "U0DENTAL"),), unnamed=("U0DEVELOPMENTMANAGER",))
CROWDED = replace(PRIVATE, unnamed=("U0DEVELOPMENTMANAGER",) * 300)


def with_file(own, state=MinutesState.DRAFT, **facts):
    brief = closed(own, state)
    upload = Upload(
        team="T1", id="F1", body=brief.body.id, meeting=brief.meeting.id, item="", title=own, mark="", ending="pdf",
        size=90_000, pages=4, added_at=brief.now,
    )  # fmt: skip
    return replace(brief, file=FileBrief(upload=upload, sha256="0" * 64, **facts))


def views(own, words):
    draft, approved = with_file(own, is_note_changed=True), with_file(own, MinutesState.APPROVED, has_public_copy=True)
    yield "own minutes", own_minutes.render_upload_form(closed(own), OPEN, words)
    yield "own minutes, replaced", own_minutes.render_upload_form(draft, PRIVATE, words)
    yield "own minutes, corrected", own_minutes.render_upload_form(draft, OPEN, words, "C1")
    yield "own minutes, no uploads", own_minutes.render_no_uploads(words)
    yield "keep the file", own_minutes.render_keep_form(draft, PRIVATE, words)
    yield "public copy", own_minutes.render_public_copy_form(approved, CROWDED, words, reads_files=True)
    yield "public copy, no uploads", own_minutes.render_public_copy_form(approved, PRIVATE, words, reads_files=False)
    around = replace(draft.around, check=CheckWords(words="amber-kite-nine-road", noted=False))
    yield "verification code", minutes.render_verification_code(replace(draft, around=around), words)
    yield "minutes with a file", minutes.minutes(draft, words)
    yield "approved minutes with a file", minutes.minutes(approved, words)


def messages(own, words):
    for doubt in ("is_note_changed", "is_suspended"):
        yield (
            f"minutes-file-question ({doubt})",
            own_minutes.render_question(with_file(own, **{doubt: True}), {}, words),
        )
    yield "minutes-file-question (replaced)", own_minutes.render_question(with_file(own), {"is_replaced": True}, words)
    yield "minutes-draft (file)", minutes.draft(with_file(own), {}, words)
    yield "minutes-ready (file)", minutes.ready(with_file(own), {}, words)
