from slack_sdk.errors import SlackApiError
from slack_sdk.web.async_slack_response import AsyncSlackResponse

CHANNEL = "C0CLUSTER"


class Slack:
    """A channel as its methods know it. `says`: what a method answers instead of doing it, once."""

    def __init__(self, *members):
        self.members = set(members)
        self.says = {}
        self.calls = []

    def _do(self, method, done):
        self.calls.append(method)
        said = self.says.pop(method, None)
        if said != "lost":
            if said is not None:
                raise _error(said, done=False)
            done()
            return {"ok": True}
        done()
        raise _error("internal_error", done=True)

    async def conversations_members(self, **_):
        return {"members": sorted(self.members)}

    async def conversations_invite(self, *, channel, users):
        assert channel == CHANNEL
        if users in self.members:
            raise _error("already_in_channel", done=False)
        return self._do("invite", lambda: self.members.add(users))

    async def conversations_kick(self, *, channel, user):
        assert channel == CHANNEL
        if user not in self.members:
            raise _error("not_in_channel", done=False)
        return self._do("kick", lambda: self.members.discard(user))


def _error(code, *, done):
    answer = AsyncSlackResponse(
        client=None, http_verb="POST", api_url="", req_args={}, data={"ok": False, "error": code}, headers={}, status_code=500 if done else 200,
    )  # fmt: skip
    return SlackApiError(code, answer)
