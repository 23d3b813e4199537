"""Chooses the HTTP proxy for an outgoing request.

The Slack SDK reads HTTPS_PROXY but ignores NO_PROXY, and aiohttp reads neither, so it is chosen here for each URL.

aiohttp's option to read the environment stays off, because it would also read .netrc.
"""

import os
from ipaddress import ip_address
from urllib.parse import urlsplit
from urllib.request import proxy_bypass

import aiohttp
from yarl import URL

_VARIABLES = ("HTTPS_PROXY", "https_proxy", "HTTP_PROXY", "http_proxy")
"""In the order in which the Slack SDK reads them."""


def open_session(timeout: aiohttp.ClientTimeout) -> aiohttp.ClientSession:
    """Open a session that chooses the proxy for each request and redirect, overriding the one that the SDK passes."""
    return aiohttp.ClientSession(timeout=timeout, middlewares=(_choose_proxy,))


async def _choose_proxy(request: aiohttp.ClientRequest, send: aiohttp.ClientHandlerType) -> aiohttp.ClientResponse:
    proxy = proxy_for(str(request.url))
    request.update_proxy(URL(proxy) if proxy else None, None, None)
    return await send(request)


def proxy_for(url: str) -> str | None:
    """Return the proxy from the environment, or None if there is none or the host is loopback or in NO_PROXY."""
    proxy = next(filter(None, (os.environ.get(name, "").strip() for name in _VARIABLES)), None)
    parts = urlsplit(url)
    if proxy is None or _is_loopback(parts.hostname or "") or proxy_bypass(parts.netloc):
        return None
    return proxy if "://" in proxy else f"http://{proxy}"


def _is_loopback(host: str) -> bool:
    try:
        return ip_address(host).is_loopback
    except ValueError:
        return host == "localhost"
