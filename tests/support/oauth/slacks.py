"""Several simulated workspaces behind one API URL. Calls are routed by token, and installing issues a token."""

import itertools
from dataclasses import dataclass, field, replace

import aiohttp
from aiohttp import web
from yarl import URL

from bot.demo.simulator import SlackSimulator
from tests.bench import SECRET
from tests.support.simulated import hand_in


@dataclass
class Slacks:
    """A stand-in for Slack that serves several workspaces. `codes` maps OAuth codes to installation details."""

    workspaces: dict[str, SlackSimulator] = field(default_factory=dict)
    codes: dict[str, dict] = field(default_factory=dict)
    refreshes: list[str] = field(default_factory=list)
    url: str = ""
    lives: int | None = None
    renewal_error: str = ""
    """The error that a token refresh returns, such as `bad_client_secret`."""
    dead_token_error: str = "invalid_auth"
    listings: list[str] = field(default_factory=list)
    """The `team_id` of each call of `users.list`, or "" if it had none."""
    _renewed: dict[str, str] = field(default_factory=dict)
    """The token that replaced each renewed one. Slack accepts both until the next renewal."""
    _numbers: itertools.count = field(default_factory=itertools.count)

    async def start(self, *teams: str) -> None:
        for team in teams:
            simulator = SlackSimulator(signing_secret=SECRET)
            for person in simulator.world.people.values():
                person.team = team if person.team == simulator.world.team_id else person.team
            simulator.world.team_id = team
            await simulator.start()
            self.workspaces[team] = simulator
        site = web.Application()
        site.router.add_route("*", "/api/{method}", self._forward)
        site.router.add_get("/files/{team}/{path:.*}", self._download)
        self._runner = web.AppRunner(site)
        await self._runner.setup()
        listener = web.TCPSite(self._runner, "127.0.0.1", 0)
        await listener.start()
        port = self._runner.addresses[0][1]
        self.url = f"http://127.0.0.1:{port}/api/"
        self._session = aiohttp.ClientSession()

    async def stop(self) -> None:
        await self._session.close()
        await self._runner.cleanup()
        for simulator in self.workspaces.values():
            await simulator.stop()

    def remove_app(self, team: str) -> None:
        """Revoke a workspace's token without telling the app."""
        world = self.workspaces[team].world
        world.app = replace(world.app, bot_token=f"xoxb-revoked-{team}")

    def hand_in(self, team: str, name: str, data: bytes) -> dict:
        """Return a file that someone put into a form. Its address is on the same host as the API."""
        file = hand_in(self.workspaces[team], name, data)
        return file | {"url_private_download": self.url.replace("/api/", f"/files/{team}/{file['id']}/{name}")}

    async def _download(self, request: web.Request) -> web.Response:
        url = f"{self.workspaces[request.match_info['team']].url}/files/{request.match_info['path']}"
        async with self._session.get(url, headers={"Authorization": request.headers["Authorization"]}) as answer:
            return web.Response(body=await answer.read(), status=answer.status, content_type=answer.content_type)

    def _new_tokens(self, team: str) -> dict:
        """Issue new tokens for a workspace, which invalidates its old bot token."""
        number = next(self._numbers)
        token = f"xoxb-{team.lower()}-{number}"
        world = self.workspaces[team].world
        world.app = replace(world.app, bot_token=token)
        response = {"ok": True, "access_token": token, "token_type": "bot", "scope": "chat:write,files:read"}
        return response | ({"refresh_token": f"xoxe-{team}-{number}", "expires_in": self.lives} if self.lives else {})

    async def _forward(self, request: web.Request) -> web.Response:
        method = request.match_info["method"]
        if method == "oauth.v2.access":
            return web.json_response(self._installed(await request.post()))
        token = request.headers.get("Authorization", "").removeprefix("Bearer ")
        token = self._renewed.get(token, token)
        matches = [simulator for simulator in self.workspaces.values() if simulator.world.app.bot_token == token]
        if method == "users.list":
            self.listings.append(request.query.get("team_id", ""))
        if not matches:
            return web.json_response({"ok": False, "error": self.dead_token_error})
        headers = {name: value for name, value in request.headers.items() if name == "Content-Type"}
        headers["Authorization"] = f"Bearer {token}"
        url = URL(matches[0].api_url + method).with_query(request.query).without_query_params("team_id")
        async with self._session.request(request.method, url, data=await request.read(), headers=headers) as answer:
            body = await answer.read()
        if token in self._renewed and b'"invalid_auth"' in body:  # It was renewed while this call was on its way.
            return await self._forward(request)
        return web.Response(body=body, status=answer.status, content_type="application/json")

    def _installed(self, given) -> dict:
        if given.get("grant_type") == "refresh_token":
            self.refreshes.append(given["refresh_token"])
            if self.renewal_error:
                return {"ok": False, "error": self.renewal_error}
            team = given["refresh_token"].split("-")[1]
            old_token = self.workspaces[team].world.app.bot_token
            tokens = self._new_tokens(team)
            self._renewed[old_token] = tokens["access_token"]
            return tokens
        installation = self.codes.pop(given.get("code"), None)
        if installation is None:
            return {"ok": False, "error": "invalid_code"}
        team = installation["team"]["id"] if installation.get("team") else installation["opens"]
        identity = {
            "bot_user_id": self.workspaces[team].world.app.bot_user,
            "app_id": "A1",
            "authed_user": {"id": "U0LEAD"},
        }
        return self._new_tokens(team) | identity | installation
