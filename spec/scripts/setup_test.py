"""Setting up on a machine without dpkg and apt, with Oracle's client, or with an old JDK."""

import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]


class OtherMachine(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.bin = pathlib.Path(folder.name)
        for name in ("sort", "cmake", "cc", "ninja", "pkg-config", "luajit", "sqlite3"):
            self.program(name, f'PATH="{os.environ["PATH"]}" exec {name} "$@"')

    def program(self, name, text):
        (self.bin / name).write_text(f"#!/bin/sh\n{text}\n")
        (self.bin / name).chmod(0o755)

    def setup(self, group, **env):
        return subprocess.run([shutil.which("bash"), ROOT / "scripts/setup", group], text=True,
                              env={**os.environ, "PATH": str(self.bin), "CC": "cc", **env},
                              capture_output=True, check=False)

    def test_accepts_what_is_present(self):
        done = self.setup("demo")
        self.assertEqual((0, ""), (done.returncode, done.stderr))

    def test_names_only_what_is_missing(self):
        self.program("pkg-config", 'test "$2" != libuv')
        done = self.setup("demo", CHART_JS_DIR=str(self.bin))
        self.assertEqual(1, done.returncode)
        self.assertEqual(["libjs-chart.js", "libuv1-dev"],
                         [line.split()[0] for line in done.stderr.splitlines()[1:]])
        self.assertIn("the library libuv", done.stderr)

    def test_accepts_the_client_library_of_oracle(self):
        self.program("pkg-config", 'test "$2" != libmariadb')
        done = self.setup("demo")
        self.assertEqual((0, ""), (done.returncode, done.stderr))
        self.program("pkg-config", 'test "$2" != libmariadb -a "$2" != mysqlclient')
        self.assertIn("the library libmariadb or mysqlclient", self.setup("demo").stderr)

    def test_removes_no_package(self):
        """This apt-get has a conflict. The programs that would change the machine do nothing."""
        self.program("pkg-config", 'test "$2" != libuv')
        self.program("apt-get", f"""case "$*" in *--no-remove*) exit 100 ;;
                                    install*) : >{self.bin}/removed ;; esac""")
        self.program("id", "echo 0")
        self.program("env", 'shift; exec "$@"')
        for name in ("tee", "chmod", "rm", "grep"):
            self.program(name, "while read -r _; do :; done" if name in ("tee", "grep") else "")
        done = self.setup("demo")
        self.assertFalse((self.bin / "removed").exists())
        self.assertEqual(1, done.returncode)
        self.assertIn("would have removed a package", done.stderr)

    def test_refuses_an_unknown_group(self):
        self.assertEqual(64, self.setup("biuld").returncode)

    def test_omits_the_bridge_with_an_old_jdk(self):
        self.program("javac", "echo 'error: release version 17 not supported' >&2; exit 2")
        printed = subprocess.check_output(
            ["cmake", "-GNinja", "-S", ROOT, "-B", self.bin / "build", "-DJAR=/bin/true",
             f"-DJAVAC={self.bin}/javac"], text=True)
        self.assertIn("it needs JDK 17", printed)
        self.assertNotIn("jdbc.jar", (self.bin / "build/build.ninja").read_text())
