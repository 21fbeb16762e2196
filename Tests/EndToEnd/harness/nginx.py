"""Runs the packaged nginx.conf with local addresses and a self-signed certificate."""

import subprocess
from pathlib import Path

from .binary import REPOSITORY, require
from .expect import equal, wait_for
from .ports import is_listening, new_port
from .sandbox import Sandbox

MAIN_CONFIG = """
daemon off; master_process off; pid nginx.pid;
events {}
http {
    access_log off;
    client_body_temp_path nginx; proxy_temp_path nginx; fastcgi_temp_path nginx;
    uwsgi_temp_path nginx; scgi_temp_path nginx;
    include site.conf;
}
"""


def self_sign(directory: Path, ip: str = "127.0.0.1") -> None:
    """Writes tls.pem and tls.key."""
    command = (
        "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout tls.key "
        f"-out tls.pem -subj /CN=node -addext subjectAltName=IP:{ip}"
    )
    subprocess.run(command.split(), cwd=directory, check=True, capture_output=True)


def replacing(site: str, replacements: dict[str, str]) -> str:
    for example, local in replacements.items():
        equal((example, site.count(example)), (example, 1))
        site = site.replace(example, local)
    return site


def start_nginx(sandbox: Sandbox, name: str, *upstreams: str) -> tuple[int, int]:
    site = replacing(
        (REPOSITORY / "Tools/packaging/nginx.conf").read_text(),
        {
            "server 10.0.0.11:7070;": "".join(f"server {host};" for host in upstreams),
            "server 10.0.0.12:7070;": "",
            "server_name api.example.org": f"server_name {name}",
        },
    )
    return serve(sandbox, site, "api.example.org")


def serve(sandbox: Sandbox, site: str, certificate: str) -> tuple[int, int]:
    """Returns the HTTPS port, and a port on which the same site has no TLS."""
    require("nginx-light", "openssl")
    directory, secure, plain = sandbox.directory, new_port(), new_port()
    self_sign(directory)
    site = replacing(
        site,
        {
            "listen 443 ssl http2;": f"listen 127.0.0.1:{secure} ssl http2;",
            "listen [::]:443 ssl http2;": f"listen 127.0.0.1:{plain};",
            f"/etc/ssl/certs/{certificate}.pem": "tls.pem",
            f"/etc/ssl/private/{certificate}.key": "tls.key",
        },
    )
    (directory / "site.conf").write_text(site)
    (directory / "nginx.conf").write_text(MAIN_CONFIG)
    sandbox.spawn("nginx", ["/usr/sbin/nginx", "-p", directory, "-c", "nginx.conf", "-e", "stderr"])
    wait_for("nginx", lambda: is_listening(secure) and is_listening(plain))
    return secure, plain
