#!/usr/bin/env python3
"""A real client against `brokerscope serve`. All stories go side by side, each with a server of its
own. A client that is not installed is a failure. Exit code 77: Node is too old for the client.
"""

from __future__ import annotations

import argparse
import os
import shutil
import subprocess
import sys
import tempfile
import time
import traceback
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

import stories
from server import Server

HERE = Path(__file__).parent
PEERS = HERE / "peers"


class NotThere(Exception):
    """What has to be installed."""


# --- How each peer is called.

def kcat(_: Path) -> list[str]:
    if not shutil.which("kcat"):
        raise NotThere("Debian's package kcat")
    return [sys.executable, str(PEERS / "kcat.py")]


def compiled(program: Path, compiler: list[str], sources: list[str],
             missing: dict[str, str]) -> list[str]:
    """`missing`: what a compiler says, and what is to be installed then. Others may be running the
    program of before."""
    aside = program.with_name(f"{program.name}.{os.getpid()}")
    made = subprocess.run([*compiler, "-o", str(aside), *sources], capture_output=True, text=True)
    for said, package in missing.items():
        if said in made.stderr:
            raise NotThere(package)
    if made.returncode != 0:
        raise RuntimeError(made.stderr)
    aside.replace(program)
    return [str(program)]


def librdkafka(folder: Path) -> list[str]:
    """CPATH, LIBRARY_PATH and LD_LIBRARY_PATH choose another one than that of the system."""
    compiler = ["cc", "-std=gnu11", "-O1", "-Wall", "-Werror"]
    return compiled(folder / "librdkafka", compiler, [str(PEERS / "librdkafka.c"), "-lrdkafka"],
                    {"librdkafka/rdkafka.h: No such file": "Debian's package librdkafka-dev"})


def on_go(name: str, package: str, folder: Path) -> list[str]:
    # Debian's packages are sources in one tree, without modules.
    compiler = ["env", "GO111MODULE=off", "GOPATH=/usr/share/gocode", "GOFLAGS=", "go", "build"]
    sources = [str(PEERS / f"{name}.go"), str(PEERS / "contract.go")]
    return compiled(folder / name, compiler, sources,
                    {"cannot find package": f"Debian's package {package}"})


def installed(path: Path) -> Path:
    if not path.exists():
        raise NotThere(f"{path}, which the test compat.clients.install.* creates")
    return path


def on_debian_python(library: str, package: str, _: Path) -> list[str]:
    python = "/usr/bin/python3"
    if subprocess.run([python, "-c", f"import {library}"], capture_output=True).returncode != 0:
        raise NotThere(package)
    return [python, "-B", str(PEERS / f"python_{library}.py")]


def on_pinned_python(library: str, _: Path) -> list[str]:
    """With the packages of tests/requirements.txt."""
    return [sys.executable, "-B", str(PEERS / f"python_{library}.py")]


def on_node(program: str, folder: Path) -> list[str]:
    """With the packages of package.json."""
    os.environ["NODE_PACKAGES"] = str(installed(folder / "node"))
    return ["node", str(PEERS / program)]


def java(group_protocol: str, folder: Path) -> list[str]:
    """With the jars of pom.xml."""
    classes = folder / f"classes-{group_protocol}"
    path = ":".join(map(str, [classes, *sorted(installed(folder / "java").glob("*.jar"))]))
    made = subprocess.run(["javac", "-Xlint:all,-classfile,-path", "-Werror", "-proc:none", "-cp",
                           path, "-d", classes, PEERS / "KafkaClients.java"],
                          capture_output=True, text=True)
    if made.returncode != 0:
        raise RuntimeError(made.stderr)
    # Many of them start, and none lives long.
    return ["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC",
            f"-Dgroup.protocol={group_protocol}",
            "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn", "-cp", path, "KafkaClients"]


COMMANDS: dict[str, Callable[[Path], list[str]]] = {
    "kcat": kcat,
    "librdkafka": librdkafka,
    "python-kafka": partial(on_pinned_python, "kafka"),
    "python-kafka-2.0": partial(on_debian_python, "kafka", "Debian's package python3-kafka"),
    "confluent-kafka": partial(on_pinned_python, "confluent_kafka"),
    "aiokafka": partial(on_pinned_python, "aiokafka"),
    "sarama": partial(on_go, "sarama", "golang-github-shopify-sarama-dev"),
    "kafkajs": partial(on_node, "kafkajs.mjs"),
    "java": partial(java, "classic"),
    "java-kip848": partial(java, "consumer"),
    "platformatic": partial(on_node, "platformatic.mjs"),
}


# --- Running stories.

def play(brokerscope: str, command: list[str], name: str) -> str:
    """What went wrong, or nothing."""
    folder = Path(tempfile.mkdtemp(prefix="clients-"))
    began = time.monotonic()
    server = stage = None
    try:
        server = Server(brokerscope, folder, HERE / "cluster.yaml")
        stage = stories.Stage(server, command, folder)
        stories.STORIES[name](stage)
    except Exception:
        return f"{name}: {traceback.format_exc()}What it left lies in {folder}"
    finally:
        if stage:
            stage.clear()
        if server:
            server.stop()
    shutil.rmtree(folder)
    print(f"{name}: {time.monotonic() - began:.1f} s", flush=True)
    return ""


def main() -> int:
    options = argparse.ArgumentParser(description=__doc__)
    options.add_argument("brokerscope")
    options.add_argument("peer", choices=COMMANDS)
    options.add_argument("folder", type=Path, help="keeps what is compiled or installed for it")
    options.add_argument("--rounds", type=int, default=1)
    options.add_argument("stories", nargs="*", help="all: " + ", ".join(stories.STORIES))
    asked = options.parse_args()
    asked.folder.mkdir(parents=True, exist_ok=True)
    try:
        command = COMMANDS[asked.peer](asked.folder.resolve())
    except NotThere as missing:
        print(f"{asked.peer} needs {missing}. Run ./dev test --rest to install it.")
        return 1
    names = (asked.stories or list(stories.STORIES)) * asked.rounds
    with ThreadPoolExecutor(4) as pool:
        outcomes = pool.map(partial(play, asked.brokerscope, command), names)
        mistakes = [one for one in outcomes if one]
    print("\n\n".join(mistakes))
    return 1 if mistakes else 0


if __name__ == "__main__":
    sys.exit(main())
