"""Mistakes, and programs that do not work even without faults."""

import pytest


def assert_refused(done, *phrases):
    assert (done.returncode, done.stdout) == (2, "")
    for phrase in phrases:
        assert phrase in done.stderr


@pytest.mark.parametrize(
    ("words", "phrase"),
    [
        ([], "name the program after --"),
        (["--at-least-once", "invoices", "--", "true"], "expected topic:NAME or cmd:COMMAND"),
        (["--budget", "soon", "--", "true"], "expected a duration"),
        (["--only", "/dev/null", "--", "true"], "not the trial.json"),
        (["--save", "/dev/null/x", "--", "true"], "cannot write"),
        (["--", "./no-such-program"], "No such file or directory"),
    ],
)
def test_a_mistake_is_named(command, words, phrase):
    assert_refused(command.crash_test(*words), phrase)


def test_a_program_that_exits_shows_its_output_and_gets_its_arguments_unchanged(command):
    (command.folder / "settings").touch()
    script = r'printf "\033[2J%s|" "$@" >&2; exit 3'
    done = command.crash_test("--", "sh", "-c", script, "sh", "[a,b]", "run", "--json", "settings")
    assert_refused(done, "exits with code 3 before it connects", "[a,b]|", "run|", "--json|")
    assert f"{command.folder}/settings|" in done.stderr
    assert "\033" not in done.stderr


def test_a_program_that_never_connects(command):
    done = command.crash_test("--patience", "500ms", "--", "sh", "-c", "echo retrying; sleep 1000")
    assert_refused(done, "never connects", "KAFKA_BOOTSTRAP_SERVERS", "| retrying")


@pytest.mark.parametrize(
    ("options", "phrase"),
    [
        (["--at-least-once", "cmd:echo $BROKERSCOPE_TRIAL"], "two runs without faults differ"),
        (["--at-least-once", "topic:invoice"], "The program wrote to invoices"),
        (["--at-least-once", "topic:orders"], "does not write to topic:orders"),
        (["--at-least-once", "cmd:cat nothing"], "cat: nothing: No such file"),
        (["--count", "21"], "20 items instead of 21"),
    ],
)
def test_a_reference_that_proves_nothing(command, options, phrase):
    assert_refused(command.crash_test(*options, "--", *command.billing, "correct"), phrase)
