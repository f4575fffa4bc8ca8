"""Runs a NATS server that accepts only the user of an account that its operator has signed.

Writes user.creds, and forged.creds with another seed. Prints a port that refuses connections
and the server's port.
"""
import base64
import binascii
import json
import os
import socket
import subprocess
from pathlib import Path

# The first five bits of an NKey's text say what it is.
OPERATOR, ACCOUNT, USER, SEED = 14, 0, 20, 18
PKCS8_ED25519 = bytes.fromhex("302e020100300506032b657004220420")
FREE_PORT = ["python3", Path(__file__).resolve().parents[3] / "scripts/lib/ports.py"]
UNLIMITED = {"subs": -1, "data": -1, "payload": -1}


def nkey(data):
    checksum = binascii.crc_hqx(data, 0).to_bytes(2, "little")
    return base64.b32encode(data + checksum).decode().rstrip("=")


def base64url(data):
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


def openssl(*words):
    return subprocess.run(["openssl", *words], check=True, capture_output=True).stdout


class Key:
    def __init__(self, kind):
        secret = os.urandom(32)
        self.file = secret[:4].hex() + ".der"
        Path(self.file).write_bytes(PKCS8_ED25519 + secret)
        public = openssl("pkey", "-inform", "DER", "-in", self.file, "-pubout", "-outform", "DER")
        self.public = nkey(bytes([kind << 3]) + public[-32:])
        self.seed = nkey((SEED << 11 | kind << 6).to_bytes(2, "big") + secret)

    def issue(self, subject, **claims):
        parts = [{"typ": "JWT", "alg": "ed25519-nkey"},
                 {"iss": self.public, "sub": subject.public, "nats": {"version": 2, **claims}}]
        signed = ".".join(base64url(json.dumps(part).encode()) for part in parts)
        Path("claims").write_text(signed)
        return signed + "." + base64url(openssl("pkeyutl", "-sign", "-rawin", "-in", "claims",
                                                "-keyform", "DER", "-inkey", self.file))


def main():
    operator, account, user = Key(OPERATOR), Key(ACCOUNT), Key(USER)
    jwt = account.issue(user, type="user", **UNLIMITED)
    for name, key in ("user", user), ("forged", Key(USER)):
        Path(name + ".creds").write_text(
            f"-----BEGIN NATS USER JWT-----\n{jwt}\n------END NATS USER JWT------\n\nA note.\n"
            f"-----BEGIN USER NKEY SEED-----\n{key.seed}\n------END USER NKEY SEED------\n")
    refusing = socket.socket()
    refusing.bind(("127.0.0.1", 0))
    refusing.set_inheritable(True)
    port = int(subprocess.check_output(FREE_PORT))
    limits = {"conn": -1, "wildcards": True, **UNLIMITED}
    Path("operator.conf").write_text(json.dumps({
        "listen": f"127.0.0.1:{port}", "operator": operator.issue(operator, type="operator"),
        "authorization": {"timeout": 30}, "resolver": "MEMORY", "resolver_preload": {
            account.public: operator.issue(account, type="account", limits=limits)}}, indent=1))
    print(refusing.getsockname()[1], port, flush=True)
    os.execv("/usr/sbin/nats-server", ["nats-server", "-c", "operator.conf"])


if __name__ == "__main__":
    main()
