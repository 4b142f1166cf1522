"""Prints the module messages.js, which translates the web page's own messages.

The page shows some of them before the engine has loaded, so it cannot ask the engine.
"""

import json
from pathlib import Path

import polib  # type: ignore[import-untyped,import-not-found,unused-ignore]

CATALOGS = Path(__file__).resolve().parents[2] / "sim/language"


def main() -> None:
    catalogs: dict[str, object] = {"en": {"name": "English", "messages": {}}}
    for path in sorted(CATALOGS.glob("*.po")):
        entries = polib.pofile(str(path)).translated_entries()
        names = [entry.msgstr for entry in entries if entry.msgctxt == "the name of this language"]
        catalogs[path.stem] = {
            "name": names[0] if names else path.stem,
            "messages": {
                entry.msgid: entry.msgstr
                for entry in entries
                if any(file.startswith("gui/web/") for file, _ in entry.occurrences)
            },
        }
    print(f"export const catalogs = {json.dumps(catalogs)}")


if __name__ == "__main__":
    main()
