"""clear_elr.py BROKERSCOPE JARS: serves scenarios/clear-elr.yaml, and takes the step that its
comment describes."""

import sys
from pathlib import Path

from rig.clusters import Brokerscope, wait_until
from rig.session import Script, Session
from rig.wire import load_apis
from scripts.admin import BROKER, SET, change, metadata


def clear_elr(s: Session) -> None:
    def count_brokers() -> int:
        return len(metadata(s, None)["Brokers"])

    wait_until("broker 2 is down", lambda: count_brokers() == 1)
    change(s, None, "", ("min.insync.replicas", SET, "1"), kind=BROKER)
    wait_until("broker 2 is back", lambda: count_brokers() == 2, 60)


def main() -> None:
    scenario = Path(__file__).parent / "scenarios/clear-elr.yaml"
    with Brokerscope(Path(sys.argv[1]), {}, [scenario, "--speed", "5"]) as cluster:
        session = Session(
            cluster, load_apis(Path(sys.argv[2])), Script("admin-tool", clear_elr, max)
        )
        clear_elr(session)
        topics = metadata(session, None, "own", "plain")["Topics"]
        session.disconnect()
        report = cluster.ask({"end": True})[0]["report"]
    leaders = [topic["Partitions"][0]["LeaderId"] for topic in topics]
    if leaders != [-1, -1] or report["verdict"] != "as-expected":
        sys.exit(f"expected no leaders, found {leaders}; the verdict is {report['verdict']}")


if __name__ == "__main__":
    main()
