"""What `serve` shows of a stored data folder, asked over the control protocol and Kafka's own."""

import base64
import contextlib
import hashlib
import hmac
import json
import re
import socket
import struct
import subprocess

from samples import executable, kept, keys, read, within


@contextlib.contextmanager
def served(args):
    """Yields a function that sends a control command, and the brokers' ports."""
    server = subprocess.Popen(
        [executable(), "serve", *args, "--control-stdio"],
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        text=True,
    )

    def ask(command):
        print(json.dumps(command), file=server.stdin, flush=True)
        return json.loads(server.stdout.readline())

    try:
        greeting = server.stdout.readline()
        assert greeting, f"serve did not start: {server.stderr.read()[-300:]}"
        yield (
            ask,
            [
                int(one.rpartition(":")[2])
                for one in json.loads(greeting)["bootstrap.servers"].split(",")
            ],
        )
    finally:
        server.communicate(timeout=120)


def string(text):
    return struct.pack(">h", len(text)) + text.encode()


def request(connection, key, version, body):
    frame = struct.pack(">hhi", key, version, 1) + string("compat") + body
    connection.sendall(struct.pack(">i", len(frame)) + frame)
    return connection.recv(
        struct.unpack(">i", connection.recv(4, socket.MSG_WAITALL))[0], socket.MSG_WAITALL
    )[4:]


def logged_in(port, user, password, bits):
    """SCRAM, which proves both stored keys."""
    connection, digest = socket.create_connection(("127.0.0.1", port)), f"sha{bits}"

    def step(token):
        error, size = struct.unpack_from(
            ">hh",
            reply := request(connection, 36, 0, struct.pack(">i", len(token)) + token.encode()),
        )
        assert error == 0, f"{user} cannot log in with SCRAM-SHA-{bits}"
        return reply[8 + max(size, 0) :].decode()

    request(connection, 17, 1, string(f"SCRAM-SHA-{bits}"))
    challenge = step(f"n,,n={user},r=compat")
    fields = dict(one.split("=", 1) for one in challenge.split(","))
    salted = hashlib.pbkdf2_hmac(
        digest, password.encode(), base64.b64decode(fields["s"]), int(fields["i"])
    )
    key, final = hmac.digest(salted, b"Client Key", digest), f"c=biws,r={fields['r']}"
    said = f"n={user},r=compat,{challenge},{final}".encode()
    client_signature = hmac.digest(hashlib.new(digest, key).digest(), said, digest)
    proof = bytes(a ^ b for a, b in zip(key, client_signature, strict=True))
    signature = step(f"{final},p={base64.b64encode(proof).decode()}")
    assert base64.b64decode(signature[2:]) == hmac.digest(
        hmac.digest(salted, b"Server Key", digest), said, digest
    )
    return connection


def observe(entry):
    """What a server shows of a data folder: control responses, logins, ACLs and settings."""
    with served(entry["serve"]) as (ask, ports):
        seen = {"control": [ask(command) for command in entry["commands"]]}
        for user, password, bits, topic in entry["logins"]:
            with logged_in(ports[0], user, password, bits) as connection:
                reply = request(connection, 3, 4, struct.pack(">i", 1) + string(topic) + b"\0")
                seen[f"{user} describes {topic}"] = struct.unpack_from(
                    ">h", reply, reply.rindex(string(topic)) - 2
                )[0]
                if user == "admin":
                    acls = request(connection, 29, 1, b"\1\xff\xff\1\xff\xff\xff\xff\1\1")
                    seen["acls"] = sorted(
                        one.decode() for one in re.findall(rb"[A-Za-z:-]{4,}", acls)
                    )
                    body = (
                        struct.pack(">ib", 1, 2)
                        + string(topic)
                        + struct.pack(">i", 1)
                        + string("max.message.bytes")
                        + b"\0"
                    )
                    seen["max.message.bytes"] = re.findall(
                        rb"\d{4,}", request(connection, 32, 1, body)
                    )[0].decode()
        if "share" in entry:
            seen["share"] = share_offsets(ask, ports, *entry["share"])
        return seen


def share_offsets(ask, ports, group, topic_id):
    """A leader loads a share partition at its first ShareFetch."""
    body = b"\0" + b"".join(
        bytes([len(one) + 1]) + one.encode() for one in (group, "AAAAAAAAAAAAAAAAAAAAAg")
    )
    body += (
        struct.pack(">6i", 0, 500, 1, 1 << 20, 10, 10)
        + b"\2"
        + base64.urlsafe_b64decode(topic_id + "==")
    )
    for port in ports:
        with logged_in(port, "admin", "sample-admin", 512) as connection:
            request(connection, 78, 1, body + b"\2\0\0\0\0\1\0\0\1\0")
    return ask({"offsets": group})["offsets"]


def data_folder(entry):
    old, new = json.loads(read(entry["expected"])), observe(entry)
    for name in old:
        for one, other in (
            zip(old[name], new[name], strict=True)
            if name == "control"
            else [(old[name], new[name])]
        ):
            assert within(one, other), f"{name}: {one} is now {other}"


def control_stdio():
    old = json.loads(read("json/control-stdio.json"))
    with served(old["serve"]) as (ask, _):
        for command, names in zip(old["commands"], old["keys"], strict=True):
            reply = ask(command)
            assert reply["ok"], reply
            kept(names, keys(reply))
