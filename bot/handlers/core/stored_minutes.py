"""The services that store minutes, joined to the renderer that they need."""

from __future__ import annotations

from functools import partial

from bot.services.corrections.drafts import save_corrections
from bot.services.corrections.late_entries import backdate_interest
from bot.services.corrections.late_proxies import disown_and_withdraw, lodge_and_recount
from bot.services.corrections.sending_answers import answer_sending_and_release
from bot.services.corrections.settling import count_doubts, settle_doubt
from bot.services.corrections.waiting import answer_corrections, drop_correction
from bot.services.minutes.action_drafts import Redrafter
from bot.services.minutes.actions import add_action, change_action, remove_action, reopen_action, tick_actions
from bot.services.minutes.corrections import amend_notes, answer_correction
from bot.services.minutes.minutes import approve_minutes, send_minutes
from bot.services.minutes.write_up_answers import answer_write_up
from bot.services.own_minutes import use_own_minutes
from bot.services.read_models.storing_minutes import store_minutes
from bot.views.minutes.actions import describe_correction
from bot.views.minutes.corrections import describe_deputy_correction
from bot.views.papers.minutes_renderer import MinutesRenderer

_RENDERER = MinutesRenderer()
_store_copies = partial(store_minutes, renderer=_RENDERER)
_REDRAFTER = Redrafter(_store_copies, describe_correction, describe_deputy_correction)
add_action_and_store = partial(add_action, redrafter=_REDRAFTER)
change_action_and_store = partial(change_action, redrafter=_REDRAFTER)
remove_action_and_store = partial(remove_action, redrafter=_REDRAFTER)
reopen_action_and_store = partial(reopen_action, redrafter=_REDRAFTER)
tick_actions_and_store = partial(tick_actions, redrafter=_REDRAFTER)
send_and_store = partial(send_minutes, store_copies=_store_copies)
use_own_and_store = partial(use_own_minutes, renderer=_RENDERER)
amend_and_store = partial(amend_notes, store_copies=_store_copies)
answer_and_store = partial(answer_correction, store_copies=_store_copies)
confirm_and_store = partial(answer_write_up, store_copies=_store_copies)
answer_sending_and_store = partial(answer_sending_and_release, redrafter=_REDRAFTER)
save_corrections_and_store = partial(save_corrections, store_copies=_store_copies)
answer_corrections_and_store = partial(answer_corrections, store_copies=_store_copies)
drop_correction_and_store = partial(drop_correction, store_copies=_store_copies)
backdate_interest_and_store = partial(backdate_interest, store_copies=_store_copies)
lodge_and_store = partial(lodge_and_recount, store_copies=_store_copies)
disown_and_store = partial(disown_and_withdraw, store_copies=_store_copies)
settle_and_store = partial(settle_doubt, store_copies=_store_copies)
approve_and_store = partial(approve_minutes, store_copies=_store_copies, count_doubts=count_doubts)
