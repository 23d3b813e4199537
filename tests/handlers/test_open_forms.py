"""A form that is redrawn while it is filled in: the latest choice is answered, in whatever order Slack takes the answers."""

import pytest
from slack_sdk.errors import SlackApiError

from bot.handlers.core.context import HandlerContext
from bot.handlers.core.interactions import Interaction
from storage.facts import Act


class Form:
    """An open form as Slack keeps it: whoever names an old state of it is refused."""

    def __init__(self):
        self.hash = "h0"
        self.shown = None

    async def views_update(self, *, view_id, hash, view):  # noqa: A002  Slack's own word
        assert view_id == "V1"
        if hash is not None and hash != self.hash:
            raise SlackApiError("no", {"error": "hash_conflict"})
        self.hash, self.shown = f"{self.hash}+", view["said"]
        return {"view": {"hash": self.hash}}


def choice(at):
    """A choice made in the form as it was when it was opened."""
    act = Act(team="T1", person="U1", request=at, via="button", action_ts=at)
    return Interaction(act=act, name="open.date", view={"id": "V1", "hash": "h0"})


@pytest.mark.parametrize(("order", "shown"), [(("1.1", "1.2"), "1.2"), (("1.2", "1.1"), "1.2")])
async def test_of_two_quick_choices_the_later_is_answered(order, shown):
    form = Form()
    context = HandlerContext(store=None, client=form)
    for at in order:
        await context.update_modal(choice(at), {"said": at})
    assert form.shown == shown


def submit(context, form):
    act = Act(team="T1", person="U1", request="submission", via="form")
    tap = Interaction(act=act, name="open", view={"id": "V1", "hash": form.hash})
    context.note_answer(tap, {"response_action": "update", "view": {}})
    form.hash, form.shown = "next", "the next step"


async def test_a_choice_that_arrives_after_the_submission_is_not_answered():
    form = Form()
    context = HandlerContext(store=None, client=form)
    submit(context, form)
    assert not await context.update_modal(choice("1.1"), {"said": "1.1"})
    assert form.shown == "the next step"


async def test_a_retry_that_is_overtaken_by_a_submission_does_not_undo_it():
    class Slow(Form):
        calls = 0

        async def views_update(self, **asked):
            self.calls += 1
            if self.calls == 3:
                submit(context, self)
            return await super().views_update(**asked)

    form = Slow()
    context = HandlerContext(store=None, client=form)
    for at in ("1.1", "1.2"):
        await context.update_modal(choice(at), {"said": at})
    assert form.shown == "the next step"


async def test_a_later_choice_is_answered_after_another_process_answered_the_first():
    form = Form()
    for at in ("1.1", "1.2"):
        await HandlerContext(store=None, client=form).update_modal(choice(at), {"said": at})
    assert form.shown == "1.2"


async def test_a_form_that_was_closed_meanwhile_is_left_alone():
    class Closed:
        async def views_update(self, **_asked):
            raise SlackApiError("no", {"error": "not_found"})

    await HandlerContext(store=None, client=Closed()).update_modal(choice("1.1"), {"said": ""})
