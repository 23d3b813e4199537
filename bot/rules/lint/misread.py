"""What is read otherwise than whoever wrote it means: a clock without summer time, one title for two seats."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from bot.rules.facts.record import Channel
from bot.rules.lint.remarks import Remark, remark

if TYPE_CHECKING:
    from bot.rules.schema.form import TermsForm

_NO_SUMMER = frozenset({"gmt", "gmt0", "greenwich"})
"""What people write who mean the clock on their wall. Whoever writes UTC means UTC."""


def misread(form: TermsForm) -> Iterator[Remark]:
    """Each of them, where it stands."""
    if form.time_zone.casefold().removeprefix("etc/") in _NO_SUMMER:
        yield remark("no-summer-time", ("time_zone",), zone=form.time_zone)
    if form.channels[Channel.MEETING].allowed and not form.meetings.kinds:
        yield remark("meetings-uncalled", ("channels", Channel.MEETING.value))
    if form.signature is not None and form.signature.veto and not any(one.needs_signature for one in form.classes):
        yield remark("veto-unused", ("signature",))
    fallback = form.quorum.fallback
    sharing = [one.vote.rule for one in form.classes if one.quorum is None]
    if fallback is not None and fallback.vote is not None and any(rule != sharing[0] for rule in sharing):
        yield remark("fallback-for-all", ("quorum", "fallback", "vote"), fallback.clause)
    titles: set[str] = set()
    for at, seat in enumerate(form.seats):
        title = " ".join(str(seat.title).casefold().split())
        if title in titles:
            yield remark("title-twice", ("seats", at, "title"), title=str(seat.title))
        titles.add(title)
