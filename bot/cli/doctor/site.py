"""Checks the public URL as its users meet it: the sign-in page, calendar and file links, and requests from Slack."""

import json
import re
from http import HTTPStatus

import aiohttp
from slack_sdk.signature import SignatureVerifier
from yarl import URL

from bot.cli.doctor.remarks import Remark, note, trouble, well
from bot.cli.doctor.workspace import uses_oauth
from bot.runtime.clock import Clock
from bot.runtime.settings import Settings
from bot.views.components.page_links import PROBE_COOKIE, can_serve_pages, get_home_path

TIMEOUT_SECONDS = 10.0
_CHALLENGE = "quorate-doctor"
_ANY_TEAM = "T0"
"""With a single token, the sign-in page is served under any workspace ID."""
_MISSING_LINKS = {"/calendar/": "doctor/doctor.ics", "/file/": "T0/doctor/doctor/doctor/doctor"}
_START_ADVICE = "Start `quorate serve` and the proxy, and point the proxy at QUORATE_HOST and QUORATE_PORT."
_RESTART_ADVICE = "Restart Quorate if you changed QUORATE_URL."
_PATHS_ADVICE = (
    "The proxy must pass /me/, /calendar/, /file/, /slack/ and /healthz, with no prefix and no login of its own. "
    "See docs/administration/https.md."
)


async def look_at_site(settings: Settings, team: str = "") -> list[Remark]:
    """Check the public URL, the sign-in page of `team` and, in HTTP mode, request signing. Quorate must be running."""
    by_http = not settings.socket_mode
    if not settings.quorate_url:
        if by_http:
            advice = "Set QUORATE_URL to the address in the app's settings, without /slack/events."
            return [note("QUORATE_URL is not set, so Slack's route to Quorate was not checked.", advice)]
        return [note("QUORATE_URL is not set, so calendar links are off.", "Set it only if you want them.")]
    url = settings.quorate_url
    async with aiohttp.ClientSession(timeout=aiohttp.ClientTimeout(total=TIMEOUT_SECONDS)) as session:
        try:
            if (problem := await _check_health(session, url)) is not None:
                return [problem]
            remarks = [well(f"{url} reaches Quorate."), await _check_links(session, url)]
            if can_serve_pages(url) and (team or not uses_oauth(settings)):
                remarks.append(await _check_sign_in(session, url + get_home_path(team or _ANY_TEAM)))
        except aiohttp.ClientConnectorCertificateError as error:
            reason = getattr(error.certificate_error, "verify_message", "it is not valid").rstrip(".")
            advice = "Give the proxy a current certificate for this name, with its full chain."
            return [trouble(f"The certificate of {url} was refused: {reason}.", advice)]
        except aiohttp.ClientConnectorSSLError:
            advice = "Check the scheme and port in QUORATE_URL. https:// needs a proxy with a certificate on that port."
            return [trouble(f"{url} answers, but not with HTTPS.", f"{advice} See docs/administration/https.md.")]
        except (aiohttp.ClientError, TimeoutError) as error:
            return [trouble(f"{url} cannot be reached: {type(error).__name__}.", _START_ADVICE)]
        if by_http and settings.slack_signing_secret is not None:
            remarks.append(await _check_signing(session, settings, settings.slack_signing_secret.get_secret_value()))
        return remarks


async def _check_health(session: aiohttp.ClientSession, url: str) -> Remark | None:
    """Request the health endpoint, and return the problem if it fails."""
    async with session.get(f"{url}/healthz") as response:
        if response.status == HTTPStatus.OK:
            return None
        is_down = response.status >= HTTPStatus.INTERNAL_SERVER_ERROR
        return trouble(f"{url}/healthz answers {response.status}.", _START_ADVICE if is_down else _PATHS_ADVICE)


async def _check_links(session: aiohttp.ClientSession, url: str) -> Remark:
    """Ask for a calendar and a file that don't exist. The refusal must be Quorate's own, not the proxy's."""
    blocked = []
    for prefix, rest in _MISSING_LINKS.items():
        async with session.get(url + prefix + rest) as response:
            if b"at this address" not in await response.read():
                blocked.append(prefix)
    if blocked:
        return trouble(f"Links that start with {' or '.join(blocked)} don't reach Quorate.", _PATHS_ADVICE)
    return well("Calendar and download links reach Quorate.")


async def _check_sign_in(session: aiohttp.ClientSession, page: str) -> Remark:
    """Fetch the sign-in page, then post an empty form to it, which sends no code and stores nothing."""
    async with session.get(page, headers={"Cookie": f"{PROBE_COOKIE}=1"}) as response:
        title = re.search(r"<title>(.*?)</title>", await response.text(errors="replace"))
        if response.status != HTTPStatus.OK or not title or not title[1].endswith("– Quorate"):
            problem = f"{page} does not show Quorate's sign-in page ({response.status})."
            return trouble(problem, f"{_RESTART_ADVICE} {_PATHS_ADVICE}")
        if (fault := _check_headers(response)) is not None:
            return fault
    headers = {"Origin": str(URL(page).origin()), "Content-Type": "application/x-www-form-urlencoded"}
    async with session.post(page, headers=headers) as response:
        if response.status != HTTPStatus.OK:
            advice = f"{_RESTART_ADVICE} The proxy must pass POST requests and their Origin."
            return trouble(f"The sign-in page refuses its own form ({response.status}).", advice)
    return well("The members' sign-in page opens, and accepts its form.")


def _check_headers(response: aiohttp.ClientResponse) -> Remark | None:
    """Return what a proxy has done to the sign-in page's headers that would stop it working in a browser."""
    advice = "Remove that header for /me/. Quorate sets its own."
    policies = ",".join(response.headers.getall("Referrer-Policy", ()))
    if policies.rpartition(",")[2].strip().lower() == "no-referrer":  # Browsers obey the last one.
        return trouble(
            "The proxy adds Referrer-Policy: no-referrer, so members with older browsers can't sign in.", advice
        )
    if len(response.headers.getall("Content-Security-Policy", ())) > 1:
        return trouble("The proxy adds a Content-Security-Policy, which can block the page's styles.", advice)
    if PROBE_COOKIE not in response.cookies:
        advice = (
            "Make the proxy pass Cookie and Set-Cookie, and cache nothing. Restart Quorate if you have upgraded it."
        )
        return trouble("Cookies don't get through the proxy, so no one can sign in.", advice)
    return None


async def _check_signing(session: aiohttp.ClientSession, settings: Settings, secret: str) -> Remark:
    """Send a signed `url_verification` request, as Slack does, and check that the challenge comes back."""
    body = json.dumps({"type": "url_verification", "challenge": _CHALLENGE})
    at = str(int(Clock().now().timestamp()))
    signature = SignatureVerifier(secret).generate_signature(timestamp=at, body=body)
    headers = {
        "Content-Type": "application/json",
        "X-Slack-Request-Timestamp": at,
        "X-Slack-Signature": signature or "",
    }
    url = f"{settings.quorate_url}/slack/events"
    try:
        async with session.post(url, data=body, headers=headers) as response:
            text, status = await response.text(), response.status
    except (aiohttp.ClientError, TimeoutError) as error:
        return trouble(f"{url} cannot be reached: {type(error).__name__}.", "Make the proxy forward POST requests.")
    if _CHALLENGE in text:
        return well("Signed requests are accepted. Socket Mode must be off in the app's settings.")
    advice = "Give the running server the same SLACK_SIGNING_SECRET. The proxy must not alter bodies or headers."
    return trouble(f"A correctly signed request was refused ({status}).", advice)
