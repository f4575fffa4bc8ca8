"""The record from which `scripts/test --full` resumes."""

import pathlib
import subprocess
import sys
import tempfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "scripts/test.d"))
from job import Job  # noqa: E402
from outcome import Outcome  # noqa: E402
from record import Record  # noqa: E402


class Resuming(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.root = pathlib.Path(folder.name)
        (self.root / ".gitignore").write_text("/build\n")
        self.commit()
        self.record = Record(self.root, True)
        self.finish("good", Outcome(3))

    def commit(self):
        subprocess.run("git init -q && git add . && git -c user.name=spec -c user.email=spec"
                       " -c commit.gpgsign=false commit -qnm spec",
                       shell=True, cwd=self.root, check=True)

    def finish(self, name, outcome):
        self.record.recording(Job("step", name, lambda _: outcome)).run(None)

    def passed(self):
        return Record(self.root, True).passed

    def test_keeps_only_the_jobs_that_passed(self):
        self.finish("bad", Outcome(2, 1))
        self.assertEqual({"step good": Outcome(3)}, self.passed())

    def test_does_not_apply_to_other_tiers_edits_or_commits(self):
        self.assertEqual({}, Record(self.root, False).passed)
        (self.root / "new").touch()
        self.assertEqual({}, self.passed())
        self.commit()
        self.assertEqual({}, self.passed())

    def test_stops_recording_after_an_edit(self):
        (self.root / "new").touch()
        self.finish("during", Outcome(1))
        (self.root / "new").unlink()
        self.finish("after", Outcome(1))
        self.assertEqual(["step good"], list(self.passed()))
