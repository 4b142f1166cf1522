"""The lint gate, run on a small repository with planted findings."""

import json
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
CLEAN = "int* clean() { return nullptr; }\n"
FINDING = "int* planted() { return 0; }\n"
FILLER = "".join(f"int filler{i}() {{ return {i}; }}\n" for i in range(10))


class LintGate(unittest.TestCase):
    def setUp(self):
        self.folder = Path(tempfile.mkdtemp(prefix="lint-"))
        self.addCleanup(shutil.rmtree, self.folder)
        shutil.copy(ROOT / ".clang-tidy", self.folder)
        self.write(".gitignore", "build/\n")
        self.write("build/dev/compile_commands.json", json.dumps([{"command": "c++"}]))
        self.write("core/old.cpp", "int* old() { return 0; }\n" + FILLER)
        self.git("init", "-q")
        self.git("add", ".")
        self.git("-c", "user.name=t", "-c", "user.email=t@example.invalid", "commit", "-qm", "base")

    def write(self, name, text):
        (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
        with (self.folder / name).open("a") as file:
            file.write(text)

    def git(self, *arguments):
        subprocess.run(["git", *arguments], cwd=self.folder, check=True)

    def expect(self, code, text, *options):
        command = [sys.executable, "-B", ROOT / ".ci/lint/lint.py", "HEAD", "--cache=build/cache"]
        done = subprocess.run([*command, *options], cwd=self.folder, capture_output=True, text=True)
        output = done.stdout + done.stderr
        self.assertEqual(done.returncode, code, output)
        self.assertIn(text, output)
        return output

    def test_a_finding_in_a_new_file_fails_also_from_the_cache(self):
        self.write("core/a.cpp", CLEAN)
        self.write("core/b.cpp", "\n" + FINDING)
        self.expect(1, "core/b.cpp:2:25: use nullptr")
        self.assertIn("2 of them cached", self.expect(1, "core/b.cpp:2:25: use nullptr"))

    def test_new_headers_and_tests_are_checked(self):
        self.write("core/a.h", "#pragma once\ninline " + FINDING)
        self.write("tests/core/a_test.cpp", FINDING)
        self.assertIn("tests/core/a_test.cpp:1:", self.expect(1, "core/a.h:2:"))

    def test_only_the_changed_lines_of_a_moved_file_count(self):
        self.git("mv", "core/old.cpp", "core/moved.cpp")
        self.write("core/moved.cpp", CLEAN)
        self.expect(0, "no findings")
        self.write("core/moved.cpp", FINDING)
        self.assertNotIn("moved.cpp:1:", self.expect(1, "core/moved.cpp:13:"))

    def test_a_changed_header_invalidates_the_cache(self):
        self.write("core/a.h", "#pragma once\n")
        self.write("core/a.cpp", '#include "core/a.h"\nint f() { return 1; }\n')
        self.expect(0, "no findings")
        self.write("core/a.h", "int* f();\n")
        self.expect(1, "core/a.cpp:2:")

    def test_files_that_clash_in_a_batch_are_checked_apart(self):
        self.write("core/a.cpp", CLEAN)
        self.write("core/b.cpp", CLEAN + FINDING)
        self.assertNotIn("[clang-diagnostic-error]\ncore", self.expect(1, "core/b.cpp:2:25: use"))

    def test_precompiled_library_headers_hide_no_finding(self):
        self.write("core/a.h", "#pragma once\n#include <vector>\ninline " + FINDING)
        for name in "abc":  # one private name, so three batches
            private = "namespace {\nbool f(std::vector<int>& v) { return v.size() == 0; }\n}\n"
            self.write(f"core/{name}.cpp", '#include "core/a.h"\n' + private)
        self.assertEqual(self.expect(1, "core/a.h:3:").count("container-size-empty"), 3)

    def test_a_new_definition_invalidates_only_the_files_that_name_it(self):
        self.write("core/a.cpp", CLEAN)
        self.write("core/b.cpp", f"#ifdef BROKERSCOPE_NEW\n{FINDING}#endif\n")
        self.expect(0, "no findings")
        commands = json.dumps([{"command": "c++ -DBROKERSCOPE_NEW"}])
        (self.folder / "build/dev/compile_commands.json").write_text(commands)
        self.assertIn("1 of them cached", self.expect(1, "core/b.cpp:2:"))

    def test_checkouts_in_different_places_share_the_cache(self):
        self.write("core/a.cpp", CLEAN)
        outside = Path(tempfile.mkdtemp(prefix="lint-"))
        self.addCleanup(shutil.rmtree, outside)
        for name, cached in (("a", 0), ("z", 1)):  # before and after the library, by name
            self.folder = Path(shutil.copytree(self.folder, outside / name))
            command = f"c++ -isystem {outside}/library -isystem {self.folder}/build/generated"
            commands = json.dumps([{"command": command}])
            (self.folder / "build/dev/compile_commands.json").write_text(commands)
            self.expect(0, f"{cached} of them cached")

    def test_running_out_of_time_fails(self):
        self.write("core/a.cpp", CLEAN)
        self.expect(1, "ran out of time", "--seconds=0")

    def test_python_is_linted_and_only_source_is_type_checked(self):
        self.write("tests/a.py", "def untyped(x):\n    return x\n")
        self.expect(0, "no findings")
        self.write("sim/b.py", "def untyped(x):\n    return x\n")
        self.expect(1, "findings of mypy")
        self.write("tests/a.py", "\n\nprint(undefined)\n")
        self.expect(1, "findings of ruff, mypy")

    def test_java_is_linted_and_type_checked(self):
        self.write("sim/A.java", "class A {\n    int count = 1;\n}\n")
        self.expect(0, "no findings")
        self.write("sim/B.java", 'import java.util.Map;\nclass B {\n    int count = "";\n}\n')
        self.expect(1, "findings of java, javac")

    def test_javascript_is_linted_and_type_checked(self):
        self.write("sim/a.mjs", "export const count = 1\n")
        self.expect(0, "no findings")
        self.write("sim/b.mjs", "const unused = 1\nexport const count = Math.abs('one')\n")
        self.expect(1, "findings of eslint, tsc")


if __name__ == "__main__":
    unittest.main()
