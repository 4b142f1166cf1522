"""Walks the help of every command, so that a new option cannot forget the rules for files."""

import os
import re
import resource
import subprocess

import pytest

EXECUTABLE = os.environ["BROKERSCOPE_EXECUTABLE"]
SCENARIO = """scenario: small
title: One order
cluster: {brokers: 1, topics: {orders: {}}}
clients: {shop: {send: {topic: orders, count: 1}}}
expect: {acked: 1}
"""
FAULTS = "--faults network --seeds 1"
# What each command needs besides the option.
COMMANDS = {
    "run": "a.yaml",
    "audit": "producer.properties --faults network --runs 1",
    "crash-test": "a.yaml --run false",
    "serve": "a.yaml --for 1ms",
    "sweep": f"a.yaml {FAULTS}",
    "shrink": "dup-lost-response --check dup-log",
    "merge": "sweep.json",
    "lesson marks": "answers.json",
    "export": "a.yaml --to jsonl",
}
INPUTS = {"--baseline", "--command-config", "--file", "--only", "--roster", "--template", "--users"}
# Nothing connects to it, because the file is rejected first.
LIVE = dict.fromkeys(("--snapshot", "--command-config"), "--bootstrap-server 127.0.0.1:1")


def help_of(command):
    words = [EXECUTABLE, *command.split(), "--help"]
    return subprocess.run(words, capture_output=True, text=True, check=True).stdout


def file_options(command=""):
    text = help_of(command)
    yield from ((command, option) for option in re.findall(r"^  (--[\w-]+) FILE", text, re.M))
    listed = text.partition("Subcommands:")[2].partition("Examples:")[0]
    for name in set(re.findall(r"^  ([a-z-]+) ", listed, re.M)) - {"gui"}:
        yield from file_options(f"{command} {name}".strip())


OPTIONS = sorted(file_options())
OUTPUTS = [(command, option) for command, option in OPTIONS if option not in INPUTS]
EXPORTS = re.search(r"--to FORMAT:{(.*?)}", help_of("export"))[1].split(",")


@pytest.fixture
def run(tmp_path):
    (tmp_path / "a.yaml").write_text(SCENARIO)
    (tmp_path / "producer.properties").write_text("acks=1\n")
    (tmp_path / "answers.json").write_text('{"version": 2, "lessons": {}}')

    def finish(line, **environment):
        return subprocess.run(
            [EXECUTABLE, *line.split()],
            cwd=tmp_path,
            env=os.environ | environment,
            capture_output=True,
            text=True,
            check=False,
            preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_AS, (3 << 29, 3 << 29)),
        )

    finish(f"sweep a.yaml {FAULTS} --out sweep.json")
    return finish


def line_for(command, option):
    return f"{command} {COMMANDS[command]} {LIVE.get(option, '')} {option}"


LINES = [line_for(*one) for one in OUTPUTS]
LINES += [f"export a.yaml --record shop/1 --to {to} --out" for to in EXPORTS]


def test_the_walk_finds_the_options():
    assert {("lesson marks", "--gradescope"), ("serve", "--ready-file")} <= set(OUTPUTS)


@pytest.mark.parametrize("line", [*LINES, "serve --for 1ms --data"])
def test_an_option_is_not_taken_for_a_missing_value(run, tmp_path, line):
    before = sorted(tmp_path.iterdir())
    done = run(f"{line} --json")
    assert (done.returncode, sorted(tmp_path.iterdir())) == (2, before)
    assert "needs a value, but the option --json follows it" in done.stderr


@pytest.mark.parametrize("line", LINES)
def test_an_output_replaces_only_its_own_kind(run, tmp_path, line):
    mine = tmp_path / "mine"
    for text in (
        SCENARIO,
        '{"version": 2}',
        "<!DOCTYPE html><p>Hello",
        '<?xml version="1.0"?><a/>',
    ):
        mine.write_text(text)
        before = sorted(tmp_path.iterdir())
        done = run(f"{line} mine")
        assert (done.returncode, done.stdout, mine.read_text()) == (2, "", text)
        assert "mine exists" in done.stderr
        assert sorted(tmp_path.iterdir()) == before
    if "--snapshot" in line:
        return
    mine.write_text("")
    for _ in range(2):
        assert "mine exists" not in run(f"{line} mine").stderr
        assert "--ready-file" in line or mine.stat().st_size > 0


@pytest.mark.parametrize(
    "line",
    [line_for(*one) for one in OPTIONS if one[1] in INPUTS]
    + [
        "run",
        "audit",
        "replay",
        "explain",
        "trace",
        "merge",
        "dump",
        "lesson marks",
        "lesson test",
    ],
)
def test_a_huge_wrong_file_is_not_read(run, tmp_path, line):
    with (tmp_path / "huge").open("wb") as file:
        file.truncate(3 << 30)
    done = run(f"{line} huge")
    assert done.returncode == 2
    assert "huge" in done.stderr
    assert "out of memory" not in done.stderr


def test_an_edited_scenario_is_kept(run, tmp_path):
    line = "audit producer.properties --faults one-broker --runs 10 --save out"
    run(line)
    names = sorted((tmp_path / "out").iterdir())
    run(line)
    assert sorted((tmp_path / "out").iterdir()) == names
    edited = names[0].read_text().replace("title: ", "title: My ")
    names[0].write_text(edited)
    run(line)
    assert names[0].read_text() == edited
    assert names[0].with_suffix(".2.yaml").exists()


@pytest.mark.parametrize("recorded", ["--recorded", ""])
def test_a_site_replaces_no_other_page(run, tmp_path, recorded):
    (tmp_path / "app").mkdir()
    (tmp_path / "app/engine.bin").write_text("engine")
    (tmp_path / "app/index.html").write_text("<!doctype html><title>Brokerscope</title>")
    (tmp_path / "www").mkdir()
    (tmp_path / "www/index.html").write_text("<!doctype html><title>My course</title>")
    line = f"lesson site www why-a-queue {recorded}"
    assert run(line, BROKERSCOPE_WEB="app").returncode == 2
    assert [file.name for file in (tmp_path / "www").iterdir()] == ["index.html"]
    (tmp_path / "www/index.html").unlink()
    assert [run(line, BROKERSCOPE_WEB="app").returncode for _ in range(2)] == [0, 0]


def test_a_mistyped_web_app_is_an_error(run, tmp_path):
    done = run("lesson site www why-a-queue", BROKERSCOPE_WEB="/nope")
    assert done.returncode == 2
    assert "BROKERSCOPE_WEB" in done.stderr
    assert not (tmp_path / "www").exists()


def test_only_a_pass_exits_with_0(run):
    audit = "audit producer.properties --faults one-broker --runs 10"
    assert [run(audit).returncode, run(f"{audit} --report-only").returncode] == [1, 0]
    assert run("run a.yaml --until 1ms").returncode == 1
    assert run("sweep a.yaml --seeds 1..2 --shard 3/4").returncode == 2
