"""Debian's nginx on loopback, with the manual's server block and the shipped configuration."""

import asyncio
import os
import shutil
import socket
import ssl
from contextlib import asynccontextmanager
from datetime import UTC, datetime, timedelta
from ipaddress import ip_address

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

from tests.support.commands import ROOT
from tests.support.faults.bot_process import free_port
from tests.support.waiting import TIMEOUT_SECONDS, until

SHIPPED = ROOT / "deploy/nginx.conf"
MAIN = """
daemon off;
master_process off;
pid {folder}/pid;
events {{}}
http {{
    client_body_temp_path {folder}/body;
    proxy_temp_path {folder}/proxy;
    fastcgi_temp_path {folder}/fastcgi;
    uwsgi_temp_path {folder}/uwsgi;
    scgi_temp_path {folder}/scgi;
    access_log {folder}/access.log;
    gzip on;
    add_header Referrer-Policy no-referrer always;
    {site}
}}
"""
"""Like Debian's own file, with a common piece of hardening that must not reach Quorate's pages."""


class Nginx:
    """Without nginx, creating this skips the test, or fails it in CI. `trust` accepts its certificate."""

    def __init__(self, folder) -> None:
        self.program = shutil.which("nginx") or shutil.which("/usr/sbin/nginx")
        if self.program is None:
            (pytest.fail if os.environ.get("CI") else pytest.skip)("nginx is not installed.")
        self.folder, self.port = folder / "nginx", free_port()
        self.url = f"https://127.0.0.1:{self.port}"
        self.folder.mkdir()
        _write_certificate(self.folder)
        self.trust = ssl.create_default_context(cafile=self.folder / "fullchain.pem")

    @asynccontextmanager
    async def serve(self, upstream: str, included=SHIPPED):
        main, errors = self.folder / "nginx.conf", self.folder / "error.log"
        main.write_text(MAIN.format(folder=self.folder, site=self._read_site(upstream, included)))
        process = await asyncio.create_subprocess_exec(self.program, "-p", self.folder, "-e", errors, "-c", main)
        try:
            await until(lambda: process.returncode is not None or self._is_listening(), "nginx to start")
            assert process.returncode is None, errors.read_text()
            yield
        finally:
            if process.returncode is None:
                process.kill()
            await asyncio.wait_for(process.wait(), TIMEOUT_SECONDS)

    def read_logs(self) -> str:
        return "".join(log.read_text() for log in self.folder.glob("*.log"))

    def _is_listening(self) -> bool:
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", self.port)) == 0

    def _read_site(self, upstream: str, included) -> str:
        """Return the manual's server block, changing only its addresses and where its files are."""
        site = (ROOT / "docs/administration/https.md").read_text("utf-8").split("```nginx\n")[1].split("```")[0]
        for old, new in {
            "127.0.0.1:3000": upstream.removeprefix("http://"),
            "listen 443 ssl;": f"listen 127.0.0.1:{self.port} ssl;",
            "listen [::]:443 ssl;": "",
            "/etc/letsencrypt/live/quorate.example.org": str(self.folder),
            "/etc/nginx/snippets/quorate.conf": str(included),
        }.items():
            assert old in site
            site = site.replace(old, new)
        assert site.count("listen ") == 1
        return site


def _write_certificate(folder) -> None:
    key, now = ec.generate_private_key(ec.SECP256R1()), datetime.now(UTC)
    name = x509.Name.from_rfc4514_string("CN=Quorate test")
    certificate = (
        x509.CertificateBuilder(name, name, key.public_key(), 1, now - timedelta(days=1), now + timedelta(days=1))
        .add_extension(x509.SubjectAlternativeName([x509.IPAddress(ip_address("127.0.0.1"))]), critical=False)
        .sign(key, hashes.SHA256())
    )
    pem = serialization.Encoding.PEM
    (folder / "fullchain.pem").write_bytes(certificate.public_bytes(pem))
    (folder / "privkey.pem").write_bytes(
        key.private_bytes(pem, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    )
