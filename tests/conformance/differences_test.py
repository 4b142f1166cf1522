"""The comparison must fail for every difference that is not listed, and for every stale entry."""

import contextlib
import io
import unittest
from typing import Any

from raw_requests import judge
from rig.differences import Listed
from rig.session import Case


def problems(kafka: Any, here: Any, *listed: Listed) -> list[str]:
    with contextlib.redirect_stdout(io.StringIO()):
        return judge(
            {"s/a": Case("Fetch", 4, kafka)}, {"s/a": Case("Fetch", 4, here)}, listed, listed
        )


class DifferencesTest(unittest.TestCase):
    def test_any_other_value_is_a_difference(self) -> None:
        kafka = {"Topics": [{"Name": "t", "Replicas": [1, 2], "Rack": None}]}
        self.assertEqual(problems(kafka, kafka), [])
        others: list[Any] = [
            "connection closed",
            {},
            {"Topics": []},
            {**kafka, "ErrorCode": 3},
            {"Topics": kafka["Topics"] * 2},
            {"Topics": [{"Name": "u", "Replicas": [1, 2], "Rack": None}]},
            {"Topics": [{"Name": "t", "Replicas": [2, 1], "Rack": None}]},
            {"Topics": [{"Name": "t", "Replicas": [1, 2]}]},
        ]
        for here in others:
            self.assertTrue(problems(kafka, here), here)

    def test_a_message_must_be_there_but_may_have_other_words(self) -> None:
        self.assertEqual(problems({"ErrorMessage": "a"}, {"ErrorMessage": "b"}), [])
        self.assertEqual(len(problems({"ErrorMessage": "a"}, {"ErrorMessage": None})), 1)
        self.assertEqual(len(problems({}, {"ErrorMessage": "b"})), 1)

    def test_an_entry_covers_only_its_cases_and_fields(self) -> None:
        row = Listed("Known defects", ("s/*",), ("Fetch.A",))
        self.assertEqual(problems({"A": 1}, {"A": 2}, row), [])
        self.assertEqual(len(problems({"A": 1, "B": 1}, {"A": 2, "B": 2}, row)), 1)
        other = Listed("Known defects", ("t/*",), ("Fetch.A",))
        self.assertIn("s/a: Fetch.A", problems({"A": 1}, {"A": 2}, other)[0])

    def test_an_entry_without_a_difference_fails(self) -> None:
        row = Listed("Known defects", ("s/a",), ("Fetch.A", "Fetch.B"))
        (problem,) = problems({"A": 1}, {"A": 2}, row)
        self.assertIn("no longer exists", problem)
        self.assertIn("Fetch.B", problem)

    def test_a_case_that_only_one_side_has_is_a_difference(self) -> None:
        cases = {"s/a": Case("Fetch", 4, {})}
        with contextlib.redirect_stdout(io.StringIO()):
            self.assertEqual(len(judge(cases, {}, [], [])), 1)
            self.assertEqual(len(judge({}, cases, [], [])), 1)


if __name__ == "__main__":
    unittest.main()
