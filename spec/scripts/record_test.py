"""The record from which `scripts/test --full` resumes."""

import contextlib
import io
import pathlib
import subprocess
import sys
import tempfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "scripts/test.d"))
import inputs  # noqa: E402
import plan  # noqa: E402
from job import Job  # noqa: E402
from outcome import Outcome  # noqa: E402
from record import Record  # noqa: E402

FILES = {".gitignore": "/build\n", "host/a.c": "", "docs/page.md": "", "spec/support/kit.lua": "",
         "spec/run/a_spec.lua": "", "spec/run/b_spec.lua": 'read "docs/page.md"',
         "spec/proof/model/main.py": "", "scripts/image.d/check": ""}
JOBS = {"a": ("spec/run/a_spec.lua",), "b": ("spec/run/b_spec.lua",), "model": (), "check": ()}


def job(step, failed=0):
    return Job(step, "", lambda _: Outcome(3, failed), files=JOBS[step])


class Resuming(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.root = pathlib.Path(folder.name)
        for name, text in FILES.items():
            (self.root / name).parent.mkdir(parents=True, exist_ok=True)
            (self.root / name).write_text(text)
        subprocess.run(["git", "init", "-q"], cwd=self.root, check=True)
        self.record = Record(self.root, True)

    def finish(self, *steps):
        for step in steps:
            self.record.recording(job(step)).run(None)

    def left(self, enabled=True):
        record = Record(self.root, enabled)
        return " ".join(step for step in JOBS if record.passed(job(step)) != Outcome(3))

    def test_keeps_only_the_jobs_that_passed_and_only_for_full(self):
        self.finish("a", "check")
        self.record.recording(job("b", failed=1)).run(None)
        self.assertEqual("b model", self.left())
        self.assertEqual("a b model check", self.left(enabled=False))

    def test_a_commit_repeats_nothing(self):
        self.finish(*JOBS)
        subprocess.run("git add . && git -c user.name=spec -c user.email=spec"
                       " -c commit.gpgsign=false commit -qnm spec",
                       shell=True, cwd=self.root, check=True)
        self.assertEqual("", self.left())

    def test_an_edit_repeats_the_jobs_that_depend_on_it_until_it_is_undone(self):
        self.finish(*JOBS)
        for name, left in {"spec/run/a_spec.lua": "a check", "docs/page.md": "b check",
                           "spec/proof/model/main.py": "model check", "host/a.c": "a b model check",
                           "scripts/image.d/check": "check",
                           "spec/support/kit.lua": "a b model check"}.items():
            (self.root / name).write_text("edited")
            self.assertEqual(left, self.left(), name)
            (self.root / name).write_text(FILES[name])
            self.assertEqual("", self.left())

    def test_an_unknown_file_repeats_everything(self):
        self.finish(*JOBS)
        (self.root / "new").touch()
        self.assertEqual("a b model check", self.left())

    def test_stops_recording_the_jobs_whose_inputs_were_edited_during_the_run(self):
        (self.root / "docs/new.md").touch()
        with contextlib.redirect_stdout(io.StringIO()) as printed:
            self.finish("a", "check")
        self.assertEqual(1, printed.getvalue().count("docs/new.md changed during this run"))
        (self.root / "docs/new.md").unlink()
        self.finish("b", "model")
        self.assertEqual("b check", self.left())


class Inputs(unittest.TestCase):
    def test_each_test_file_is_an_input_of_a_job_and_each_pattern_finds_a_file(self):
        used = set()
        for pattern in {pattern for job in plan.jobs() for pattern in job.files}:
            found = set(plan.ROOT.glob(pattern))
            self.assertTrue(found, pattern)
            used |= found
        self.assertEqual([], [path for path in plan.ROOT.glob("spec/**/*") if path not in used
                              and inputs.TEST_FILE.fullmatch(str(path.relative_to(plan.ROOT)))])

    def test_each_planted_bug_depends_on_its_test(self):
        for bug in plan.mutant_jobs():
            self.assertGreater(len(inputs.areas_of(bug, plan.ROOT)), 2, bug.name)
