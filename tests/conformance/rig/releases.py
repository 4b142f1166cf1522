"""The releases of Kafka to compare with. pom.xml names the default one."""

from __future__ import annotations

import subprocess
from pathlib import Path

from .clusters import ClusterError

POM = Path(__file__).resolve().parents[1] / "pom.xml"
ROOT = POM.parents[2]
DEFAULT = "4.1.2"


def numbers(release: str) -> tuple[int, ...]:
    return tuple(map(int, release.split(".")))


def line_of(release: str) -> str:
    """`4.4` for `4.4.0`."""
    return ".".join(release.split(".")[:2])


def install(release: str, only_schemas: bool) -> Path:
    """Returns the folder with its jars. The message schemas are in kafka-clients."""
    return install_artifact("kafka-clients" if only_schemas else "kafka_2.13", release)


def install_artifact(artifact: str, release: str) -> Path:
    folder = ROOT / f"build/tools/{artifact}-{release}"
    folder.parent.mkdir(parents=True, exist_ok=True)
    pom = folder.parent / f"{folder.name}.xml"
    pom.write_text(POM.read_text().replace(DEFAULT, release).replace("kafka_2.13", artifact))
    if subprocess.run([ROOT / ".ci/install", "java", pom, folder], check=False).returncode:
        raise ClusterError(f"could not download Kafka {release}")
    return folder
