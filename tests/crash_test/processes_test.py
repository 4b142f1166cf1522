"""No process of the program outlives the command, however that ends."""

import os
import signal
import time
from pathlib import Path

import pytest


def wait_until(holds):
    deadline = time.monotonic() + 60
    while not holds():
        assert time.monotonic() < deadline
        time.sleep(0.02)


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGKILL])
@pytest.mark.parametrize("send", [os.kill, os.killpg])
def test_detached_children_end_too(command, number, send):
    ids = command.folder / "ids"
    ids.touch()
    script = """(setsid sh -c 'trap "" TERM; echo $$ >>"$0"; sleep 1000' "$0" &); sleep 1000"""
    words = [command.executable, "crash-test", "client-orders", "--", "sh", "-c", script, ids]
    with command.start(*words, start_new_session=True) as process:
        wait_until(lambda: len(ids.read_text().split()) == 2)
        send(process.pid, number)
        process.communicate()

    def have_ended():
        return not any(Path("/proc", one).exists() for one in ids.read_text().split())

    if number == signal.SIGINT:
        assert process.returncode == 130
        assert have_ended()
        assert not list(command.temporary.iterdir())
    wait_until(have_ended)
