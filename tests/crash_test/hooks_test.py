"""The commands around a trial, and the test file that names them."""

import signal
import sys
import time

import pytest

RUN = ("--run", "python3 stage.py orders invoices")
LOG = 'echo "{trial} %s" >>log'


def test_each_hook_runs_once_in_a_trial_and_is_not_faulted(project):
    drive = LOG % "drive" + "; echo 1 | kcat -P -b {bootstrap} -t orders"
    hooks = [f"--{name}={LOG % name}" for name in ("setup", "teardown")]
    hooks += ["--with", LOG % "with" + "; sleep 1000", "--drive", drive, "--topic", "orders"]
    report = project.report(*hooks, *RUN, *project.trial("kill-after", "OffsetCommit"))
    assert (report["verdict"], report["jobs"]) == ("passed", 1)
    assert [one["what"] for one in report["reference"]] == ["topic:invoices"]
    words = (project.folder / "log").read_text().split()
    assert words[1::2] == ["with", "setup", "drive", "teardown"] * (2 + 3)
    assert len(set(words[::2])) == 2 + 3


@pytest.mark.parametrize("hook", ["--setup", "--with", "--drive", "--ready", "--teardown"])
def test_a_failing_hook_is_no_finding(project, hook):
    options = {"--teardown": "touch clean", hook: "echo no database; exit 3"}
    if hook == "--ready":
        options["--start-timeout"] = "2s"
    errors = project.refusal("two.yaml", *(f"{k}={v}" for k, v in options.items()), *RUN)
    assert f"brokerscope: {hook} " in errors
    assert "| no database" in errors
    assert (project.folder / "clean").exists() == (hook != "--teardown")


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGKILL])
def test_the_teardown_runs_after_an_interruption(project, number):
    hooks = ["--setup", "touch dirty; sleep 1000", "--teardown", "sleep 0.3; rm dirty"]
    with project.start(project.executable, "crash-test", *hooks, *RUN) as process:
        while not (project.folder / "dirty").exists():
            assert process.poll() is None
            time.sleep(0.02)
        process.send_signal(number)
        process.communicate()
    assert not (project.folder / "dirty").exists()


def test_values_are_quoted_and_other_braces_stay(project):
    odd = project.folder / """it's a "$(touch hit)" `touch hit` \\ folder"""
    odd.mkdir()
    project.environment["TMPDIR"] = str(odd)
    project.write("app.conf", "{folder} {a} ${host}")
    uses = """{folder} '{folder}' "{folder}" "$(printf %s {folder})" "$F" "$BROKERSCOPE_TRIAL" """
    setup = f"# it's\nprintf '%s\\n' {uses} >seen; cp {{folder}}/app.conf filled; false"
    project.refusal("--setup", setup, "--env", "F={folder}", "--template", "app.conf", *RUN)
    seen = (project.folder / "seen").read_text().splitlines()
    assert seen == [seen[-1]] * 6
    assert (project.folder / "filled").read_text() == seen[-1] + " {a} ${host}"
    assert not (project.folder / "hit").exists()


def test_flags_win_over_a_test_file_whose_paths_start_from_its_folder(command):
    text = "run: x\nenv: {A: file, B: file}\nsetup: echo $A $B $(cat in); false\ninput: {t: in}"
    command.write("sub/in", "here")
    file = command.write("sub/a.yaml", text)
    assert "| flag file here" in command.refusal("--file", file, "--env", "A=flag")
    assert "| other" in command.refusal("--file", file, "--setup", "echo other; false")


def test_pytest_runs_a_test_file_and_its_failure_repeats_anywhere(project, monkeypatch):
    monkeypatch.setattr(sys, "path", [str(project.root / "sim/serve/fixtures/python"), *sys.path])
    for name in ("PATH", "TMPDIR"):
        monkeypatch.setenv(name, project.environment[name])
    monkeypatch.chdir(project.folder)
    from brokerscope import crash_test

    project.write("a.yaml", "run: python3 stage.py orders invoices early\nscenario: two.yaml")
    with pytest.raises(AssertionError, match="1 of 2 lost") as failure:
        crash_test(file="a.yaml")
    repeat = str(failure.value).partition("Repeat:")[2].splitlines()[0]
    assert "1 of 2 lost" in project.run("sh", "-c", f"cd /; {repeat}").stdout


@pytest.mark.parametrize(
    ("line", "message"),
    [
        ("setpu: x", 'a.yaml:2:1: unknown key "setpu", did you mean "setup"?'),
        ("env: {A: {bootstrap}}", "a.yaml:2:10: expected text; put it in quotes"),
        ("setup: [a, b]", 'a.yaml:2:8: "setup" needs one value'),
        ("jobs: many", "a.yaml:2:7: "),
        ("outage: long", "a.yaml:2:9: outage long: expected a duration"),
        ("skip: [outage:Fetch]", "the step must be one of request, Produce"),
        ("proxy: {db: localhost}", "expected NAME=HOST:PORT"),
        ("env: {A: '{proxy:db}'}", "needs --proxy db=HOST:PORT"),
        ("input: {orders: nothing}", "cannot read"),
        ("records: {orders: a.yaml}", "a.yaml:1: expected JSON"),
        ("exactly-once: 'topic:a#id'", "a JSON pointer such as"),
        ("cwd: nowhere", "no such folder"),
        ("port: 9092\njobs: 2", "cannot share --port"),
        ("junit: a.yaml", "is not a JUnit report"),
    ],
)
def test_a_mistake_in_a_test_file_is_named(command, line, message):
    command.write("a.yaml", f"run: x\n{line}\n")
    assert message in command.refusal("--file", "a.yaml")


@pytest.mark.parametrize(
    ("files", "run", "variable"),
    [
        (
            {"package.json": '{"scripts": {"start": ""}}', "src/a.js": "process.env.KAFKA_BROKERS"},
            "npm start",
            "KAFKA_BROKERS",
        ),
        ({"app/__main__.py": "", ".env": "KAFKA_URL=secret"}, "python3 -m app", "KAFKA_URL"),
        (
            {"pom.xml": "spring-boot", "target/a-1.jar": ""},
            "java -jar target/a-1.jar",
            "SPRING_KAFKA_BOOTSTRAP_SERVERS",
        ),
    ],
)
def test_init_reads_the_folder_and_replaces_nothing(command, files, run, variable):
    for name, text in files.items():
        command.write(name, text)
    assert command.search("--init").returncode == 0
    text = (command.folder / "brokerscope.crash.yaml").read_text()
    assert run in text.partition("\nrun: ")[2].splitlines()[0]
    assert "secret" not in text
    assert "already exists" in command.refusal("--init")
    words = ["--file", "brokerscope.crash.yaml", "--setup", f"echo ${variable}; false"]
    assert "| 127.0.0.1:" in command.refusal(*words)
