from bot.services.console.commands import SetProgress, change_progress
from bot.services.console.steps import Stage
from bot.services.meetings.running import SettleItem, settle_item
from storage.facts import ItemState
from tests.services.agenda.helpers.unfinished import AGAINST, FOR, call_ordinary, finish, list_business, start
from tests.services.duties.owing import named, owed
from tests.services.meetings.helpers.meeting_others import CHIEF, COUNCIL, FINANCE, partners
from tests.support.services.meeting_world import HELD, add, close, put
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import MEETING

AGREE, SPLIT, REFUSE = (FOR, FOR), (FOR, AGAINST), (AGAINST, AGAINST)


class Partnership:
    """Takes the item "Winter schemes" through successive meetings. A motion is named by its subject."""

    def __init__(self, world):
        self.world = world
        self.ids = {}

    async def begin(self):
        self.meetings = await partners(self.world)
        self.meetings.append(await call_ordinary(self.world, "2027-02-03"))
        self.times = [MEETING, MEETING.replace(year=2027, month=2, day=3)]
        self.item = (await add(self.world, self.meetings[0], CHIEF, title="Winter schemes")).item
        await start(self.world, self.meetings[0], HELD)

    async def submit(self, subject, **form):
        if (await self.world.look(lambda tx: tx.item(self.item))).state is not ItemState.ACCEPTED:
            accepted(await self.world.do(change_progress, SetProgress, CHIEF, item=self.item, stage=Stage.DISCUSSION))
        form = {"title": subject, "text": f"That we provide {subject}.", "can_ask": True} | form
        return await put(self.world, self.meetings[0], by=CHIEF, item=self.item, **form)

    async def answer(self, subject, replaces="", **form):
        response = await self.submit(subject, **form)
        if questions := getattr(response, "errors", None):
            answer = self.ids[replaces] if replaces else "different"
            return await self.submit(subject, same_matter={name.removeprefix("same."): answer for name in questions})
        assert not replaces, "The form did not ask."
        return response

    async def vote(self, subject, votes, replaces="", **form):
        return await self.count(subject, await self.answer(subject, replaces, **form), votes)

    async def count(self, subject, response, votes):
        self.ids[subject] = response.decision
        for person, choice in zip((COUNCIL, FINANCE), votes, strict=True):
            await self.world.vote(response.decision, person, choice)
        return (await close(self.world, response.decision, CHIEF)).result

    async def mark_done(self):
        accepted(await self.world.do(settle_item, SettleItem, CHIEF, item=self.item, outcome=ItemState.DONE))

    async def comes_back(self):
        """Close the meeting. If the item is on the next agenda, start that meeting."""
        await finish(self.world, self.meetings.pop(0))
        items = await list_business(self.world, self.meetings[0])
        if items:
            (self.item,) = (item.id for item in items)
            await start(self.world, self.meetings[0], self.times.pop(0))
        return bool(items)

    async def list_disputes(self):
        in_dispute = {task.decision for task in named(await owed(self.world), "dispute-notice")}
        return [subject for subject, decision in self.ids.items() if decision in in_dispute]
