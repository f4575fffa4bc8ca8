"""How parallel jobs share the cores and the loopback ports."""

import concurrent.futures
import pathlib
import queue
import socket
import sys
import unittest
from unittest import mock

SCRIPTS = pathlib.Path(__file__).resolve().parents[2] / "scripts"
sys.path[:0] = [str(SCRIPTS / "test.d"), str(SCRIPTS / "lib")]
import main  # noqa: E402
import ports  # noqa: E402
from job import Job  # noqa: E402
from proxy import Proxy  # noqa: E402


def rounds(steps, lanes, cores, until=100):
    """The steps that run together, if all jobs take equally long."""
    free, started = queue.SimpleQueue(), []
    for lane in range(lanes):
        free.put(lane)

    def finish(running, **_):
        started.append([job.step for job in running.values()])
        return list(running), []

    with mock.patch("os.sched_getaffinity", return_value=range(cores)), \
            mock.patch("concurrent.futures.wait", finish), mock.patch("main.run_job"), \
            mock.patch("time.monotonic", lambda: len(started)), \
            concurrent.futures.ThreadPoolExecutor() as pool:
        main.run_together(pool, free, [Job(step, "", None) for step in steps], until)
    return started


class Lanes(unittest.TestCase):
    def test_a_campaign_takes_the_lanes_of_one_core(self):
        self.assertEqual([["faults"] * 2, ["faults"] + ["specs"] * 3, ["specs"] * 6],
                         rounds(["faults"] * 3 + ["specs"] * 9, lanes=6, cores=2))

    def test_a_campaign_takes_a_lane_if_there_are_more_cores_than_lanes(self):
        self.assertEqual([["faults"], ["specs"]], rounds(["faults", "specs"], lanes=1, cores=8))

    def test_no_job_starts_after_the_time_limit(self):
        self.assertEqual([["a", "b"], ["c", "d"]], rounds("abcdef", lanes=2, cores=2, until=2))

    def test_the_planted_bugs_run_last_and_their_campaigns_alone(self):
        bugs = list(main.plan.mutant_jobs())
        expected = [[bug.name for bug in bugs if not bug.alone],
                    *([bug.name] for bug in bugs if bug.alone)]
        groups = main.in_order(list(main.plan.jobs(full=True)))
        self.assertGreater(len(expected), 1)
        self.assertEqual(expected,
                         [[job.name for job in group] for group in groups[-len(expected):]])


class Ports(unittest.TestCase):
    def test_a_port_in_use_is_not_offered(self):
        with socket.create_server(("127.0.0.1", 0)) as taken, \
                mock.patch("ports.CANDIDATES", [taken.getsockname()[1]] * 100):
            self.assertRaisesRegex(OSError, "no free port", ports.free_port)

    def test_a_closed_proxy_stops_accepting(self):
        with socket.create_server(("127.0.0.1", 0)) as server:
            proxy = Proxy("postgres", server.getsockname())
            with socket.create_connection(("127.0.0.1", proxy.port)), server.accept()[0]:
                proxy.close()
        self.assertFalse(proxy.acceptor.is_alive())
