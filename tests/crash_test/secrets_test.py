"""A secret in anything that a command reads is in nothing that it prints or saves."""

import re
import shutil

import pytest

PLANTED = re.compile(rb"hunter2\w*")
# It prints what it was given, as a careless service does.
SERVICE = """#!/bin/sh
env; cat app.conf .env; echo "$@"; echo "connecting with $DB_PASSWORD"
cp app.conf copy.conf; echo one > result
exec python3 send.py
"""
OPTIONS = {
    "--env": "DB_PASSWORD=hunter2env it's",
    "--run": "./service.sh postgres://app:hunter2url@db/x --api-key hunter2option",
    "--template": "app.conf",
    "--with": "TOKEN=hunter2with sleep 600",
    "--setup": "echo curl -u app:hunter2setup; echo mysql -phunter2mysql",
    "--ready": "echo Authorization: Bearer hunter2ready",
    "--teardown": "echo redis-cli -a hunter2teardown; echo sqlcmd -U sa -P hunter2sqlcmd",
    "--at-least-once": "cmd:PGPASSWORD=hunter2result touch result; cat result",
    "--exactly-once": "topic:orders",
}


@pytest.fixture
def planted(command):
    samples = command.root / "tests/compat/9b65f67/crash-test"
    for name in ("one.yaml", "send.py", "kill-after-produce-orders-1/trial.json"):
        shutil.copy(samples / name, command.folder)
    command.write("service.sh", SERVICE)
    command.write(
        "app.conf",
        'broker={bootstrap}\npassword: hunter2yaml\n{"client_secret": "hunter2json"}\n'
        'sasl.jaas.config=Plain required username="app" password="hunter2jaas";\n'
        '<property name="password" value="hunter2xml"/>\ntoken: >-\n  hunter2block\n'
        "url=jdbc:oracle:thin:scott/hunter2oracle@db\nurl=postgres://u:a/b@hunter2slash@db/x\n"
        "dsn=https://hunter2dsn@example.test/1\nwebhook=https://example.test/hunter2hook\n"
        "db:5432:shop:app:hunter2pgpass\n",
    )
    command.write(".env", "STRIPE_KEY=hunter2dotenv0\n")
    command.environment["CI_JOB_TOKEN"] = "hunter2inherited"
    (command.folder / "out").mkdir()
    return command


def assert_clean(command, *runs):
    texts = {" ".join(map(str, one.args)): (one.stdout + one.stderr).encode() for one in runs}
    for folder in (command.folder / "out", command.temporary):
        texts |= {file: file.read_bytes() for file in folder.rglob("*") if file.is_file()}
    leaks = {name: set(PLANTED.findall(text)) for name, text in texts.items()}
    assert not {name: found for name, found in leaks.items() if found}


def crash_test(command, options, *more):
    words = [word for pair in options.items() for word in pair]
    start = [command.executable, "crash-test", "one.yaml", "--only", "trial.json"]
    return command.run(*start, "--junit", "out/r.xml", "--save", "out", *words, *more)


def test_a_failed_trial(planted):
    runs = [crash_test(planted, OPTIONS, "-v"), crash_test(planted, OPTIONS, "--json")]
    assert [one.returncode for one in runs] == [1, 1], runs[0].stderr
    assert "connecting with (hidden)" in runs[0].stdout
    [recording] = (planted.folder / "out").rglob("recording.trace")
    assert not list(recording.parent.rglob("app.conf"))
    runs += [planted.run(planted.executable, "explain", recording)]
    runs += [planted.run(planted.executable, "export", recording, "--to", "html")]
    assert_clean(planted, *runs)


@pytest.mark.parametrize("option", ["--run", "--setup", "--at-least-once"])
def test_a_command_that_fails(planted, option):
    done = crash_test(planted, OPTIONS | {option: OPTIONS[option].replace("./", "") + "; exit 9"})
    assert done.returncode == 2
    assert_clean(planted, done)


def test_a_test_file_and_a_mistake(planted):
    planted.write("t.yaml", "run: 'echo $A_TOKEN; exit 1'\nenv: [A_TOKEN=hunter2file]\n")
    runs = [
        planted.run(planted.executable, "crash-test", *words)
        for words in (
            ["--file", "t.yaml", "--junit", "out/r.xml"],
            ["--proxy", "db=pg://app:hunter2proxy@db", "--", "true"],
            ["--passwrd", "x", "--password=hunter2typo", "--", "true"],
        )
    ]
    assert [one.returncode for one in runs] == [2, 2, 2]
    assert_clean(planted, *runs)


def test_the_settings_of_a_scenario(planted):
    planted.write(
        "client.properties",
        "acks=1\nssl.key.password=hunter2included\nschema.registry.url=https://a:hunter2reg@h\n",
    )
    planted.write(
        "s.yaml",
        "scenario: s\ntitle: S\ncluster: {topics: {orders: {}}}\nexpect: {acked: 7}\nclients:\n"
        "  shop: {producer: {include: client.properties, ssl.keystore.password: hunter2own},"
        " send: {topic: orders}}\n",
    )
    scenario = ["s.yaml", "--set", 'clients.shop.producer."sasl.jaas.config"=hunter2set']
    faults = ["--faults", "network", "--save", "out/saved", "--html", "out/s.html"]
    audit = ["client.properties", "--define", "DB_PASSWORD=hunter2define", "--runs", "2", "-v"]
    runs = [
        planted.run(planted.executable, *words)
        for words in (
            ["show", *scenario],
            ["run", *scenario, "--trace", "out/t", "--account", "out/a"],
            ["explain", *scenario, "--json"],
            ["export", *scenario, "--to", "html"],
            ["shrink", *scenario, "--out", "out/small"],
            ["sweep", *scenario, "--seeds", "1..2", "--out", "out/s", "--junit", "out/j", *faults],
            ["serve", *scenario, "--user", "a:hunter2user", "--for", "1s", "--trace", "out/r"],
            ["serve", *scenario, "--user", "a:hunter2user", "--for", "1s", "--data", "out/data"],
            ["audit", *audit, "--html", "out/h", "--sarif", "out/sarif", "--save", "out/found"],
        )
    ]
    assert [one.stderr for one in runs if one.returncode > 1] == []
    assert_clean(planted, *runs)
