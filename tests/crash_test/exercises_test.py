"""The graders fail each skeleton and pass a solution, and the README's example works."""

import json
import re

import pytest

COMMIT = "    consumer.commit(message=message, asynchronous=False)\n"
SHIP = '    ship(message.value() or b"")\n'
SOLUTIONS = {
    "lose_nothing.py": (COMMIT + SHIP, SHIP + COMMIT),
    "outbox_relay.py": (
        'invoice)\n    mark_sent(invoice)\n',
        "invoice, on_delivery=lambda error, _: error or mark_sent(invoice))\n",
    ),
}


@pytest.mark.parametrize("name", SOLUTIONS)
def test_the_grader(command, name):
    page = (command.root / "docs/guides/crash-test.md").read_text()
    grader = re.search(rf"^    (brokerscope .* {name})$", page, re.M)[1]
    grader = grader.replace(" -- ", " --budget 15s -- ")
    skeleton = (command.root / "docs/exercises" / name).read_text()
    (command.folder / name).write_text(skeleton)
    done = command.run("sh", "-c", grader)
    assert (done.returncode, " lost in " in done.stdout) == (1, True), done.stdout + done.stderr

    (command.folder / name).write_text(skeleton.replace(*SOLUTIONS[name]))
    done = command.run("sh", "-c", grader)
    assert done.returncode == 0, done.stdout + done.stderr


def test_the_autograder_scores_a_solution_a_skeleton_and_a_missing_file(command):
    exercises = command.root / "docs/exercises"
    solved = (exercises / "lose_nothing.py").read_text().replace(*SOLUTIONS["lose_nothing.py"])
    (command.folder / "lose_nothing.py").write_text(solved)
    (command.folder / "charge_once.py").write_text((exercises / "charge_once.py").read_text())
    done = command.run("python3", str(exercises / "autograder/grade.py"), ".", "results.json")
    assert done.returncode == 0, done.stderr
    tests = json.loads((command.folder / "results.json").read_text())["tests"]
    assert [test["score"] for test in tests] == [1, 0, 0], tests
    assert "verdict: failed" in tests[1]["output"]
    assert "has no outbox_relay.py" in tests[2]["output"]


def test_the_readme_solves_the_second_one(command):
    readme = (command.root / "README.md").read_text()
    lines = re.search(r"```text\n(\$ cp .*?)```", readme, re.S)[1].splitlines()
    typed = [one[2:] for one in lines if one.startswith("$ ")]
    assert len(typed) <= 5
    done = command.run("sh", "-c", "\n".join(typed))
    # A real program's timing decides the steps, the paths and every number.
    varies = re.compile(r"\$ |Ran |Not covered| +([\d.]+ s |Files|Recording|Repeat)")
    shown = [re.escape(one) for one in lines if one and not varies.match(one)]
    pattern = ".*".join(re.sub(r"\d+", r"\\d+", one) for one in shown)
    assert re.search(pattern, done.stdout, re.S), done.stdout + done.stderr
