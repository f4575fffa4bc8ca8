"""What scripts/compare counts as a higher cost."""

import pathlib
import shutil
import signal
import sys
import tempfile
import unittest
from unittest import mock

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT / "scripts/compare.d"), str(ROOT / "scripts/lib")]
import costs  # noqa: E402
import costs_ctx  # noqa: E402
import costs_http  # noqa: E402
from case import CannotRun, Killed  # noqa: E402
from costs_host import Host  # noqa: E402
from costs_meter import OPENED, SENT, TRIPS  # noqa: E402


def differs(former, new, may_fail=False):
    return bool(costs.worse({"read": former}, {"read": new}, may_fail))


class Costs(unittest.TestCase):
    def test_a_rise_of_a_fifth_differs(self):
        for measure, former, new in (TRIPS, 5, 6), (OPENED, 0, 1), (SENT, 2000, 2400):
            self.assertTrue(differs({measure: former}, {measure: new}))
            self.assertFalse(differs({measure: former}, {measure: new - 1}))
            self.assertFalse(differs({measure: new}, {measure: former}))

    def test_a_few_bytes_do_not_differ(self):
        self.assertFalse(differs({SENT: 100}, {SENT: 300}))
        self.assertTrue(differs({SENT: 100}, {SENT: 301}))

    def test_a_new_failure_differs_and_a_new_success_does_not(self):
        self.assertTrue(differs({TRIPS: 5}, "status 503", may_fail=True))
        self.assertFalse(differs("status 404", {TRIPS: 5}))

    def test_only_an_obstacle_may_fail_both_programs(self):
        self.assertTrue(differs("status 503", "status 503"))
        self.assertFalse(differs("status 503", "status 503", may_fail=True))

    def test_a_cheap_request_does_not_hide_a_failed_one(self):
        self.assertEqual("no answer", costs_http.least([{TRIPS: 1}, "no answer"]))

    def test_each_member_of_ctx_needs_a_case(self):
        costs_ctx.check_members()
        with tempfile.TemporaryDirectory() as folder:
            root = pathlib.Path(folder)
            source = shutil.copytree(ROOT / "host/script/call", root / "host/script/call") / "ctx.c"
            source.write_text(source.read_text().replace('"upsert"', '"merge"'))
            with mock.patch.object(costs_ctx, "ROOT", root):
                self.assertRaisesRegex(CannotRun, "ctx.merge has no case", costs_ctx.check_members)


class Harness(unittest.TestCase):
    def failure(self, script, spend):
        """Runs a shell script in place of the program. The clock and the meter are doubles."""
        with tempfile.TemporaryDirectory() as name:
            folder = pathlib.Path(name)
            program = folder / "program"
            program.write_text(f"#!/bin/sh\n{script}\n")
            program.chmod(0o755)
            host = Host.__new__(Host)
            host.trial = mock.Mock(program=program, folder=folder)
            host.clock, host.meter = mock.Mock(variables={}), mock.Mock(counts=dict)
            host.url, host.variables, host.log = "none", {}, folder / "log"
            host.spend = lambda *_: spend(host.process)
            with self.assertRaises(CannotRun) as raised:
                costs_ctx.run_until_idle(host, None, "start")
            return type(raised.exception), host.process.returncode

    def test_a_run_that_only_seems_idle_is_killed_and_may_be_repeated(self):
        self.assertEqual((Killed, -signal.SIGKILL),
                         self.failure("exec sleep 3600", lambda _: False))

    def test_a_run_that_dies_by_itself_is_not_repeated(self):
        self.assertEqual((CannotRun, -signal.SIGKILL),
                         self.failure("kill -9 $$", lambda process: process.wait() is None))
