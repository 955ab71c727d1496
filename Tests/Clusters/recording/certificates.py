"""Throwaway certificates for the connections between servers."""

from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Literal

from recording.installation import run

Certificate = Literal["valid", "expired", "foreign"]

AUTHORITY = """[ca]
default_ca = authority
[authority]
database = index.txt
new_certs_dir = .
rand_serial = yes
unique_subject = no
default_md = sha256
policy = policy
[policy]
commonName = supplied
[server]
extendedKeyUsage = serverAuth, clientAuth
subjectAltName = {names}
"""


def create_certificates(folder: Path, addresses: list[str]) -> None:
    """Writes ca.pem, and key.pem with valid.pem, expired.pem and foreign.pem, which another authority has signed."""
    folder.mkdir()
    names = ["DNS:server.global.nomad", "DNS:server.dc1.consul", "IP:127.0.0.1", *(f"IP:{address}" for address in addresses)]
    (folder / "ca.conf").write_text(AUTHORITY.format(names=", ".join(names)))
    (folder / "index.txt").touch()

    def openssl(arguments: str) -> None:
        run("openssl", *arguments.split(), cwd=folder)

    def day(offset: int) -> str:
        return f"{datetime.now(UTC) + timedelta(days=offset):%Y%m%d%H%M%SZ}"

    new_key = "-newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes"
    for authority in ["ca", "other-ca"]:
        openssl(f"req -x509 {new_key} -subj /CN={authority} -keyout {authority}.key -out {authority}.pem")
    openssl(f"req {new_key} -subj /CN=server -keyout key.pem -out request.pem")
    for name, authority, last_day in [("valid", "ca", 7), ("expired", "ca", -1), ("foreign", "other-ca", 7)]:
        openssl(
            f"ca -batch -notext -config ca.conf -extensions server -cert {authority}.pem -keyfile {authority}.key "
            f"-startdate {day(-30)} -enddate {day(last_day)} -in request.pem -out {name}.pem"
        )
