"""Starts `brokerscope serve` in a test's own folder."""

import json
import os
import socket
import subprocess
import time
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
EXECUTABLE = os.environ["BROKERSCOPE_EXECUTABLE"]


def contents(folder):
    return {file: file.is_file() and file.read_bytes() for file in Path(folder).rglob("*")}


def send(config, seconds=20):
    """Returns the error, if there is one."""
    from confluent_kafka import Producer

    errors = []
    producer = Producer(config | {"log_level": 0, "message.timeout.ms": seconds * 1000})
    producer.produce("orders", "hello", on_delivery=lambda error, _: errors.append(error))
    producer.flush()
    return errors[0] and errors[0].code()


class RefusedError(Exception):
    def __init__(self, code, output):
        super().__init__(f"exit code {code}: {output}")
        self.code = code


class Server:
    def __init__(self, options, **more):
        ready = Path("ready")
        ready.unlink(missing_ok=True)
        words = ["serve", "--until-eof", "--ready-file", ready, "--control", "control", *options]
        with Path("output").open("w") as output:
            self.process = subprocess.Popen(
                [EXECUTABLE, *words], stdin=subprocess.PIPE, stdout=output, stderr=output, **more
            )
        while not ready.exists():
            if self.process.poll() is not None:
                self.process.stdin.close()
                raise RefusedError(self.process.returncode, self.output())
            time.sleep(0.005)
        self.about = json.loads(ready.read_text())
        self.address = self.about["bootstrap.servers"]
        self.config = {"bootstrap.servers": self.address, "log_level": 0}

    def output(self):
        return Path("output").read_text()

    def ask(self, **command):
        with socket.socket(socket.AF_UNIX) as control:
            control.connect("control")
            control.sendall(json.dumps(command).encode() + b"\n")
            with control.makefile() as lines:
                response = [json.loads(lines.readline()) for _ in range(2)][1]
        assert response["ok"], response
        return response

    def values(self, topic, **more):
        page = {"next": 0}
        values = []
        while "next" in page:
            page = self.ask(read=topic, **more, **{"from": page["next"]})
            values += [record["value"] for record in page["records"]]
        return values

    def peak_megabytes(self):
        status = Path(f"/proc/{self.process.pid}/status").read_text()
        return int(status.split("VmHWM:")[1].split()[0]) / 1024

    def end(self):
        report = self.ask(end=True)["report"]
        self.process.communicate(timeout=60)
        report["checks"] = {row["name"]: row for row in report["checks"]}
        return report

    def kill(self):
        self.process.kill()
        self.process.stdin.close()
        self.process.wait()


@pytest.fixture
def serve(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    servers = []

    def start(*options, **more):
        servers.append(Server(options, **more))
        return servers[-1]

    yield start
    for server in servers:
        server.kill()


@pytest.fixture
def take():
    """Polls for so many values. `consume` can return fewer long before its timeout."""

    def values_from(consumer, count):
        values = []
        deadline = time.monotonic() + 60
        while len(values) < count and time.monotonic() < deadline:
            if (record := consumer.poll(0.1)) is not None:
                assert record.error() is None
                values.append(record.value())
        return values

    return values_from


@pytest.fixture
def run(tmp_path):
    """Runs the command, checks its exit code, and returns all that it has printed."""

    def finish(*words, code=0):
        done = subprocess.run(
            [EXECUTABLE, *words],
            cwd=tmp_path,
            capture_output=True,
            text=True,
            check=False,
            timeout=600,
        )
        assert done.returncode == code, done.stdout + done.stderr
        return done.stdout + done.stderr

    return finish
