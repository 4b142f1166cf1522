"""When the part `programs` reports a problem."""

import unittest

import programs

KAFKA = {"A": "pass", "A/one": "pass", "A/two": "pass", "B": "pass", "C": "fail"}


def problems(failing: set[str], *listed: str) -> list[str]:
    here = {test: "fail" if test in failing else "pass" for test in KAFKA}
    found = programs.judge("s", KAFKA, here, listed) + programs.stale("s", KAFKA, listed)
    return [problem.partition(". See")[0] for problem in found]


class ProgramsTest(unittest.TestCase):
    def test_a_test_must_pass_only_if_it_passes_on_kafka(self) -> None:
        self.assertEqual(problems({"B", "C"}), ["s/B passes on Kafka, but not on Brokerscope"])

    def test_a_test_that_did_not_run_has_not_passed(self) -> None:
        self.assertEqual(len(programs.judge("s", {"A": "pass"}, {}, [])), 1)

    def test_a_listed_subtest_excuses_its_test_but_not_the_other_subtests(self) -> None:
        self.assertEqual(problems({"A", "A/one"}, "s/A/one"), [])
        self.assertEqual(
            problems({"A", "A/one", "A/two"}, "s/A/one"),
            ["s/A/two passes on Kafka, but not on Brokerscope"],
        )

    def test_an_entry_must_still_be_needed(self) -> None:
        self.assertIn("which passes on Brokerscope", problems(set(), "s/B")[0])
        self.assertIn("which does not pass on Kafka", problems({"C"}, "s/C")[0])

    def test_the_documentation_lists_only_tests_that_pass_on_kafka(self) -> None:
        listed = programs.read_listed(programs.PAGE.read_text())
        self.assertIn("tools/features", listed)
        for suite in {pattern.partition("/")[0] for pattern in listed}:
            self.assertEqual(programs.stale(suite, programs.load(suite), listed), [])


if __name__ == "__main__":
    unittest.main()
