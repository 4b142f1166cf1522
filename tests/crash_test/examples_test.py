"""Each example service of the guide fails with its bug and passes with its fix."""

import os
import shutil
import socket
import subprocess
import tempfile
import time
from pathlib import Path

import pytest


@pytest.fixture
def postgres(command):
    """Starts a server on loopback, and returns the option that leads to it."""
    programs = max(Path("/usr/lib/postgresql").glob("*/bin"))
    with socket.create_server(("127.0.0.1", 0)) as probe:
        port = str(probe.getsockname()[1])
    command.environment |= {"PGHOST": "127.0.0.1", "PGPORT": port, "PGUSER": "test"}
    command.environment["PATH"] = f"{programs}:{command.environment['PATH']}"
    with tempfile.TemporaryDirectory(dir="/tmp") as folder:
        # PostgreSQL refuses to run as root.
        owner = {"user": "nobody" if os.getuid() == 0 else None, "cwd": folder}
        if owner["user"]:
            shutil.chown(folder, owner["user"])
        create = [programs / "initdb", "--no-sync", "--no-locale", "-EUTF8", "-Utest", "data"]
        subprocess.run(create, check=True, **owner)
        serve = [programs / "postgres", "-F", "-Ddata", "-h127.0.0.1", "-p", port, "-k", folder]
        with subprocess.Popen(serve, **owner) as server:
            try:
                while command.run("pg_isready").returncode != 0:
                    assert server.poll() is None
                    time.sleep(0.1)
                yield ["--proxy", f"db=127.0.0.1:{port}"]
                left = "select datname from pg_database where datname ~ '_'"
                assert command.run("psql", "postgres", "-Atc", left).stdout == ""
            finally:
                server.terminate()


def copy(command, name):
    return shutil.copytree(command.root / "docs/examples/services" / name, command.folder / name)


def install(command, kind, manifest):
    link = command.folder / "packages"
    subprocess.run([command.root / ".ci/install", kind, manifest, link], check=True)
    return link


def failure_that_the_fix_removes(command, folder, *options):
    words = ["--file", folder / "brokerscope.crash.yaml", *options]
    failure = command.failure(*words)
    report = command.report(*words, "--env", "FIXED=1")
    assert report["verdict"] == "passed", command.summary(report)
    tried = {one["fault"] for one in report["trials"] if one["proxy"]}
    assert tried >= {"lose-request", "kill-before", "kill-after", "lose-response", "outage"}
    return failure


def test_python_outbox(command, postgres):
    folder = copy(command, "python-outbox")
    packages = install(command, "python", folder / "requirements.txt")
    command.environment["PATH"] = f"{packages}/bin:{command.environment['PATH']}"
    failure = failure_that_the_fix_removes(command, folder, *postgres, "--outage", "3s")
    assert (failure["proxy"], len(failure["differences"][0]["missing"])) == ("db", 1)
    assert "one transaction" in failure["fix"]


def test_node_redis(command):
    folder = copy(command, "node-redis")
    packages = install(command, "node", folder / "package.json")
    (folder / "node_modules").symlink_to(packages / "node_modules")
    failure = failure_that_the_fix_removes(command, folder)
    assert failure["proxy"] == "redis"
    assert "two writes" in failure["explanation"]


def test_spring_postgres(command, postgres):
    folder = copy(command, "spring-postgres")
    subprocess.run(["mvn", "--quiet", "--batch-mode", "package"], cwd=folder, check=True)
    failure = failure_that_the_fix_removes(command, folder, *postgres)
    assert failure["differences"][0]["duplicated"]
    assert "unique key" in failure["fix"]
