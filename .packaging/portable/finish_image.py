"""finish_image.py LAYOUT NAME:TAG: adds what Docker needs in an image, and umoci cannot write."""

import hashlib
import json
import sys
from pathlib import Path
from typing import Any

SECOND = 10**9


def path_of(blob: dict[str, Any]) -> str:
    return "blobs/" + str(blob["digest"]).replace(":", "/")


def replace(layout: Path, blob: dict[str, Any], content: dict[str, Any]) -> None:
    data = json.dumps(content).encode()
    blob.update(digest="sha256:" + hashlib.sha256(data).hexdigest(), size=len(data))
    (layout / path_of(blob)).write_bytes(data)


def finish(layout: Path, name: str) -> None:
    index = json.loads((layout / "index.json").read_text())
    entry = index["manifests"][0]
    manifest = json.loads((layout / path_of(entry)).read_text())
    config = json.loads((layout / path_of(manifest["config"])).read_text())
    # OCI reserves this key for Docker. The start period leaves time to inspect a large folder.
    config["config"]["Healthcheck"] = {
        "Test": ["CMD", "/usr/bin/brokerscope", "health"],
        "Interval": 2 * SECOND,
        "StartPeriod": 300 * SECOND,
    }
    replace(layout, manifest["config"], config)
    replace(layout, entry, manifest)
    # Docker's containerd store takes the name from here, and its older store from manifest.json.
    entry["annotations"]["io.containerd.image.name"] = f"docker.io/library/{name}"
    (layout / "index.json").write_text(json.dumps(index))
    layers = [path_of(layer) for layer in manifest["layers"]]
    listed = {"Config": path_of(manifest["config"]), "RepoTags": [name], "Layers": layers}
    (layout / "manifest.json").write_text(json.dumps([listed]))


if __name__ == "__main__":
    finish(Path(sys.argv[1]), sys.argv[2])
