"""The comparison of outcomes must notice defects, edits and words that it cannot play."""

import copy
import subprocess
import sys
import unittest
from pathlib import Path

from outcomes import part, stored, table
from outcomes.agreement import Grade, compare_with_range
from outcomes.playable import reason_not_playable
from outcomes.scenarios import Program, Scenario
from outcomes.units import expand, kafka_settings
from rig.differences import Listed

BROKERSCOPE = Path(sys.argv.pop(1))
RESULTS = stored.load(part.RECORDED)


def load(name: str, *changes: str) -> Scenario:
    scenario, _, variant = name.partition(":")
    source = [scenario, *(["--variant", variant] if variant else [])]
    return Program(BROKERSCOPE).load(name, source + [f"--set={change}" for change in changes])


def report(*arguments: str) -> str:
    return subprocess.run([BROKERSCOPE, "run", *arguments], capture_output=True, text=True).stdout


def status(scenario: Scenario, *defects: str) -> table.Status:
    return part.statuses_of(Program(BROKERSCOPE, defects), [scenario], RESULTS)[scenario.name]


class OutcomesTest(unittest.TestCase):
    def assert_noticed(self, name: str, fix: str, field: str) -> None:
        """Brokerscope runs without a fix that Kafka has."""
        scenario = load(name)
        self.assertEqual(status(scenario).text, table.CONFIRMED)
        defective = {name: status(scenario, f"cluster.without=[{fix}]")}
        self.assertIn(f"{name}: {field}", "\n".join(part.judge(defective, [], True)))

    def test_a_defect_in_the_broker_fails(self) -> None:
        self.assert_noticed("offsets-expired:today", "KIP-211", "processed by billing")

    def test_a_defect_in_the_client_fails(self) -> None:
        self.assert_noticed("repl-kip320-consumer-skips:today", "KIP-320", "polled by billing")

    def test_a_listed_difference_passes_only_while_it_exists(self) -> None:
        scenario = load(name := "repl-kip320-consumer-skips:today")
        listed = [Listed("", (name,), ("* by billing*",))]
        defective = {name: status(scenario, "cluster.without=[KIP-320]")}
        self.assertEqual(part.judge(defective, listed, True), [])
        self.assertIn("no longer exists", part.judge({name: status(scenario)}, listed, True)[0])

    def test_only_an_edit_that_matters_ends_a_confirmation(self) -> None:
        for change in ("title=Other", "expect={}"):
            self.assertEqual(status(load("dup-lost-response", change)).text, table.CONFIRMED)
        for change in (
            "clients.shop.send.value=other",
            'clients.shop.producer."retry.backoff.ms"=90',
            'cluster.config."replica.lag.time.max.ms"=20s',
            "faults.0.when.nth=2",
        ):
            self.assertEqual(status(load("dup-lost-response", change)).text, table.CHANGED, change)
            self.assertNotIn("Confirmed", report("dup-lost-response", f"--set={change}"))

    def test_the_report_and_the_listing_name_the_version_of_kafka(self) -> None:
        version = RESULTS["dup-lost-response"].version
        confirmed = f"Confirmed on Apache Kafka {version} (sent, stored and consumed records).\n"
        self.assertIn(confirmed, report("dup-lost-response"))
        self.assertIn(confirmed, report("dup-lost-response", "--set=title=Other"))
        for other in ("--seed=2", "--until=20ms"):
            self.assertNotIn("Confirmed", report("dup-lost-response", other))
        self.assertNotIn("Confirmed", report("disk-bitrot"))
        listing = subprocess.check_output([BROKERSCOPE, "list"], text=True)
        listed = f"sent, stored and consumed records confirmed on Apache Kafka {version}\n"
        self.assertRegex(listing, rf"dup-lost-response .*\n +variants: .*\n +{listed}")

    def test_an_unknown_word_is_not_playable(self) -> None:
        plan = load("dup-lost-response").plan
        self.assertIsNone(reason_not_playable(plan))
        for path in (
            (),
            ("cluster",),
            ("cluster", "topics", "orders"),
            ("clients", "shop"),
            ("clients", "shop", "send", 0),
            ("clients", "billing", "process"),
            ("faults", 0),
            ("faults", 0, "when", "message.sent"),
        ):
            place = extended = copy.deepcopy(plan)
            for key in path:
                place = place[key]
            place["new"] = 1
            self.assertEqual(reason_not_playable(extended), "`new`", path)

    def test_a_value_may_vary_only_as_it_does_in_brokerscope(self) -> None:
        runs = [{"count of acked": n, "acked": f"a/1-{n}", "log": "a/1-5"} for n in ("3", "5")]
        self.assertEqual(
            compare_with_range("s", runs[0] | {"count of acked": "4"}, runs).grade, Grade.IN_RANGE
        )
        for other in ({"count of acked": "6"}, {"acked": "a/2-4"}, {"log": ""}, {"more": "a/1"}):
            (difference,) = compare_with_range("s", runs[0] | other, runs).differences
            self.assertIn(difference.field, other)

    def test_kafka_gets_the_scenarios_values(self) -> None:
        self.assertEqual(expand("{{c}}-{2 - n % 2}-{n / 2}", 5), "{c}-1-2")
        self.assertEqual(expand('{"a": {"id": {n}}}', 5), '{"a": {"id": 5}}')
        settings = {"a.ms": "1.5s", "b.minutes": "2h", "c.bytes": "2KiB", "d": False}
        self.assertEqual(list(kafka_settings(settings).values()), ["1500", "120", "2048", "false"])


if __name__ == "__main__":
    unittest.main()
