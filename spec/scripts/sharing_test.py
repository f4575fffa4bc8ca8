"""How parallel jobs share the cores and the loopback ports."""

import contextlib
import pathlib
import socket
import sys
import tempfile
import unittest
from unittest import mock

SCRIPTS = pathlib.Path(__file__).resolve().parents[2] / "scripts"
sys.path[:0] = [str(SCRIPTS / "test.d"), str(SCRIPTS / "lib")]
import order  # noqa: E402
import plan  # noqa: E402
import ports  # noqa: E402
from job import Job  # noqa: E402
from proxy import Proxy  # noqa: E402
from schedule import Schedule  # noqa: E402


def rounds(steps, lanes, cores, until=lambda _: 100):
    """The steps that run together, if the jobs that run at one time end together."""
    started = []

    def finish(running, **_):
        started.append([job.step for job in running.values()])
        return list(running), []

    schedule = Schedule([mock.Mock() for _ in range(lanes)])
    with mock.patch("os.sched_getaffinity", return_value=range(cores)), \
            mock.patch("concurrent.futures.wait", finish), mock.patch.object(schedule, "run_job"), \
            mock.patch("time.monotonic", lambda: len(started)), contextlib.closing(schedule):
        schedule.run([Job(step, "", None, alone=step.isupper()) for step in steps], until)
    return started


class Lanes(unittest.TestCase):
    def test_a_campaign_takes_the_lanes_of_one_core(self):
        self.assertEqual([["faults"] * 2, ["faults"] + ["specs"] * 3, ["specs"] * 6],
                         rounds(["faults"] * 3 + ["specs"] * 9, lanes=6, cores=2))

    def test_a_campaign_takes_a_lane_if_there_are_more_cores_than_lanes(self):
        self.assertEqual([["faults"], ["specs"]], rounds(["faults", "specs"], lanes=1, cores=8))

    def test_no_job_starts_after_the_time_limit(self):
        self.assertEqual([["a", "b"], ["c", "d"]],
                         rounds("abcdef", lanes=2, cores=2, until=lambda _: 2))

    def test_a_job_that_runs_alone_keeps_its_turn(self):
        self.assertEqual([["a"], ["B"], ["c", "d"]], rounds("aBcd", lanes=2, cores=2))

    def test_the_planted_bugs_run_last_and_their_campaigns_alone(self):
        bugs = list(plan.mutant_jobs())
        alone = [bug.name for bug in bugs if bug.alone]
        self.assertTrue(alone)
        self.assertEqual([bug.name for bug in bugs if not bug.alone] + alone,
                         [job.name for job in order.in_groups(list(plan.jobs()))[-len(bugs):]])


class Ports(unittest.TestCase):
    def test_a_port_in_use_is_not_offered(self):
        with socket.create_server(("127.0.0.1", 0)) as taken, \
                mock.patch("ports.CANDIDATES", [taken.getsockname()[1]] * 100):
            self.assertRaisesRegex(OSError, "no free port", ports.free_port)

    def test_a_port_is_not_offered_again_before_its_server_starts(self):
        port = ports.free_port()
        with tempfile.TemporaryDirectory() as folder, \
                mock.patch("ports.OFFERED", pathlib.Path(folder, "ports")), \
                mock.patch("ports.CANDIDATES", [port] * 100):
            self.assertEqual(port, ports.free_port())
            self.assertRaisesRegex(OSError, "no free port", ports.free_port)

    def test_a_closed_proxy_stops_accepting(self):
        with socket.create_server(("127.0.0.1", 0)) as server:
            proxy = Proxy("postgres", server.getsockname())
            with socket.create_connection(("127.0.0.1", proxy.port)), server.accept()[0]:
                proxy.close()
        self.assertFalse(proxy.acceptor.is_alive())
