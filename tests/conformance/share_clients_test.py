"""Kafka's own share consumer and tools against `serve` and `crash-test`.

Usage: share_clients_test.py BROKERSCOPE [TEST...]"""

import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from rig import releases
from rig.clusters import Brokerscope

PROGRAM = Path(sys.argv.pop(1)).resolve()
RELEASE = "4.4.0"
SOURCE = Path(__file__).resolve().parent / "programs/ShareWorker.java"
SCENARIO = """
scenario: jobs
title: Jobs
cluster:
  version: "4.4"
  config: {group.share.heartbeat.interval.ms: 500, group.share.min.heartbeat.interval.ms: 500}
  topics: {jobs: {}}
  groups: {workers: {share.auto.offset.reset: earliest}}
clients:
  shop: {send: [{topic: jobs, count: 3, value: "job {n}"}, {topic: jobs, value: poison}]}
expect: {}
"""


class WithJava(unittest.TestCase):
    artifact = "kafka-clients"

    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        path = f"{releases.install_artifact(self.artifact, RELEASE)}/*:{self.folder}"
        self.java = ["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", path]
        self.run_here("javac", "-cp", path, "-d", ".", SOURCE)

    def run_here(self, *command, code=0):
        done = subprocess.run(command, cwd=self.folder, capture_output=True, text=True, timeout=500)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout

    def serve(self):
        (self.folder / "jobs.yaml").write_text(SCENARIO)
        arguments = [self.folder / "jobs.yaml", "--trace", self.folder / "run.trace"]
        return Brokerscope(PROGRAM, {}, arguments)

    def end(self, cluster):
        report = cluster.ask({"end": True})[0]["report"]
        self.assertEqual(report["verdict"], "as-expected", json.dumps(report))
        return report

    def crash_test(self, mode, code):
        (self.folder / "jobs.txt").write_text("".join(f"job {n}\n" for n in range(5)))
        return self.run_here(
            *(PROGRAM, "crash-test", "--topic", "jobs", "--set", "cluster.version=4.4"),
            *("--input", "jobs=jobs.txt", "--at-least-once", "cmd:touch done.txt; cat done.txt"),
            *("--", *self.java, "ShareWorker", "{bootstrap}", mode),
            code=code,
        )


class Consumer(WithJava):
    def test_a_poison_record_is_archived_and_the_recording_replays(self):
        with self.serve() as cluster:
            self.run_here(*self.java, "ShareWorker", f"127.0.0.1:{cluster.ports[1]}", "explicit")
            [account] = self.end(cluster)["account"]
        self.assertEqual((self.folder / "done.txt").read_text(), "job 1\njob 2\njob 3\n")
        self.assertEqual((account["archived"], account["redelivered"]), (1, 1))
        self.run_here(PROGRAM, "replay", "run.trace")

    def test_crash_test_finds_an_accept_before_the_work(self):
        self.assertIn("accepted records before", self.crash_test("hand-over", code=1))


class Slow(WithJava):
    artifact = "kafka-tools"

    def test_crash_test_passes_an_accept_after_the_work(self):
        self.crash_test("explicit", code=0)

    def test_the_tools_consume_describe_reset_and_delete(self):
        with self.serve() as cluster:

            def tool(name, arguments):
                server = ("--bootstrap-server", f"127.0.0.1:{cluster.ports[1]}")
                main = f"org.apache.kafka.tools.consumer.{name}"
                return self.run_here(*self.java, main, *server, *arguments.split())

            def groups(arguments):
                return tool("group.ShareGroupCommand", arguments)

            own = "--group workers --topic jobs"
            first = tool("ConsoleShareConsumer", f"{own} --max-messages 4")
            self.assertEqual(sorted(first.splitlines()), ["job 1", "job 2", "job 3", "poison"])
            self.assertIn("workers", groups("--list"))
            self.assertRegex(groups("--describe --group workers"), r"jobs +0 +\d +0\b")
            self.assertIn("Empty", groups("--describe --group workers --state"))
            groups(f"--reset-offsets {own} --to-earliest --execute")
            self.assertRegex(groups("--describe --group workers"), r"jobs +0 +0 +4\b")
            self.assertEqual(tool("ConsoleShareConsumer", f"{own} --max-messages 4"), first)
            self.assertIn("Successful", groups(f"--delete-offsets {own}"))
            groups("--delete --group workers")
            self.assertNotIn("workers", groups("--list"))
            self.end(cluster)
        self.run_here(PROGRAM, "replay", "run.trace")


if __name__ == "__main__":
    unittest.main()
