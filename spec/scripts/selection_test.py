"""Which jobs each tier selects, and in which order."""

import collections
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest
from unittest import mock

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "scripts/test.d"))
import commit  # noqa: E402
import main  # noqa: E402
import order  # noqa: E402
import specs  # noqa: E402
from job import Job, Tier  # noqa: E402
from outcome import Outcome  # noqa: E402

JOBS = {job.name: job for job in main.plan.jobs()}
ROTATION = [job for job in JOBS.values() if job.tier == Tier.ROTATION]
SAGAS = "spec/model/saga/saga_steps_spec.lua"


def selected(words):
    with mock.patch("sys.argv", ["test", *words.split()]), \
            mock.patch("main.WITHOUT_CONDA", False), mock.patch("plan.jobs", JOBS.values):
        return [job.name for job in main.select(main.parse())]


def rotation(*changed, seed=1):
    return order.in_rotation(ROTATION, set(changed), seed)


class Tiers(unittest.TestCase):
    def test_ci_reaches_every_spec_on_the_three_databases(self):
        names = {*selected(""), *selected("--wide")}
        wanted = {f"{kind}-{suffix} {file}" for kind in ("specs", "slow") for file in specs.files()
                  for suffix in ("release", "postgres", "mysql")}
        self.assertEqual(set(), wanted - names)

    def test_the_fixed_part_has_the_central_specs_on_both_servers(self):
        files = ("engine/batch", "engine/recovery", "engine/policy", "model/saga/saga",
                 "model/projection")
        for name in ("check", "compare results", "model-short asan",
                     *(f"specs-{server} spec/{file}_spec.lua"
                       for server in ("postgres", "mysql") for file in files)):
            self.assertEqual(Tier.ALWAYS, JOBS[name].tier, name)

    def test_each_tier_adds_to_the_one_before(self):
        ci, full = {*selected(""), *selected("--wide")}, set(selected("--full"))
        self.assertLess(ci, full)
        self.assertEqual(set(JOBS), set(selected("--exhaustive")))
        self.assertFalse([name for name in full if re.match("mutants |platforms", name)])

    def test_only_the_release_check_repeats_the_quick_tier_with_other_libraries(self):
        repeated = {job.files for job in JOBS.values() if job.step == "libraries-quick"}
        self.assertLessEqual({JOBS[name].files for name in selected("")}, repeated)
        others = {name for name, job in JOBS.items() if job.preset == "libraries"}
        self.assertLess(others, set(selected("--full")))
        self.assertFalse(others & {*selected(""), *selected("--wide"), *selected(SAGAS)})

    def test_the_parts_are_disjoint_and_even_shares_of_the_release_check(self):
        parts = [selected(f"--full --part {part}/6") for part in range(1, 7)]
        self.assertEqual(sorted(selected("--full")), sorted(sum(parts, [])))
        counts = [collections.Counter(JOBS[name].step for name in part) for part in parts]
        for step in sum(counts, collections.Counter()):
            self.assertLessEqual(max(c[step] for c in counts) - min(c[step] for c in counts), 1)

    def test_refuses_a_part_that_does_not_exist(self):
        for words in ("--full --part 0/6", "--full --part 7/6", "--full --part 2", "--part 1/2"):
            with self.assertRaises(SystemExit), mock.patch("sys.stderr"):
                selected(words)


class Rotation(unittest.TestCase):
    def test_comes_after_the_fixed_part(self):
        jobs = order.for_ci([JOBS[name] for name in selected("--wide")], {SAGAS}, 1)
        self.assertEqual(sorted(job.tier for job in jobs), [job.tier for job in jobs])

    def test_takes_changed_tests_first_and_then_the_tests_of_changed_folders(self):
        jobs = rotation("host/feature/jobs/lock.c", "host/engine/batch/batch.c", SAGAS)
        ranks = [0 if SAGAS in job.files
                 else 1 if re.search("/(jobs|engine|model/saga)/", " ".join(job.files)) else 2
                 for job in jobs]
        self.assertEqual(sorted(ranks), ranks)
        self.assertEqual({0, 1, 2}, set(ranks))

    def test_takes_a_tool_first_after_a_change_of_its_own_files(self):
        self.assertEqual({"faults"},
                         {job.step for job in rotation("scripts/faults.d/sagas.py")[:4]})

    def test_repeats_for_one_commit_and_gives_each_job_a_turn_in_others(self):
        self.assertEqual(rotation(seed=7), rotation(seed=7))
        reached = {job.name for seed in range(60)
                   for job in rotation(seed=seed)[:len(ROTATION) // 4]}
        self.assertEqual({job.name for job in ROTATION}, reached)

    def test_follows_from_commits_and_not_from_edits(self):
        with tempfile.TemporaryDirectory() as folder:
            root = pathlib.Path(folder)
            self.assertEqual(set(), commit.changed_files(None, root))
            subprocess.run('git init -q && for f in a "b \u00e9"; do echo >"$f" && git add . &&'
                           " git -c user.name=spec -c user.email=spec -c commit.gpgsign=false"
                           " commit -qnm spec; done; echo edited >a", shell=True, cwd=root,
                           check=True)
            self.assertEqual({"a", "b \u00e9"}, commit.changed_files(None, root))
            self.assertEqual({"b \u00e9"}, commit.changed_files("HEAD~1", root))
            self.assertTrue(commit.git(root, "rev-parse", "HEAD").startswith(
                f"{commit.seed(root):07x}"))


class ServerOnly(unittest.TestCase):
    JOB = JOBS[f"specs-postgres {SAGAS}"]
    SHARED, OWN = "on postgres a is shared", "on postgres b (50%) waits for a lock"

    def words(self, job: Job, passed=1):
        with mock.patch("specs.busted") as busted, \
                mock.patch("specs.count_tap", return_value=Outcome(passed)):
            outcome = job.run(mock.MagicMock())
        return [word for word in busted.call_args.args[3] if "filter" in word], outcome.failed

    def test_a_spec_that_sqlite_lacks_always_runs_and_only_once(self):
        always, rest = specs.split_server_only(self.JOB, [self.SHARED, self.OWN],
                                               ["on sqlite a is shared"])
        pattern = "^on postgres b %(50%%%) waits for a lock$"
        self.assertEqual((Tier.ALWAYS, Tier.ROTATION), (always.tier, rest.tier))
        self.assertEqual(([f"--filter={pattern}"], 0), self.words(always))
        self.assertEqual(([f"--filter-out={pattern}", "--filter=on postgres "], 0),
                         self.words(rest))

    def test_a_file_of_one_kind_keeps_one_job(self):
        self.assertEqual([self.JOB], specs.split_server_only(self.JOB, [self.SHARED],
                                                             ["on sqlite a is shared"]))
        self.assertEqual([Tier.ALWAYS],
                         [job.tier for job in specs.split_server_only(self.JOB, [self.OWN], [])])

    def test_fails_if_a_listed_spec_does_not_run(self):
        always, = specs.split_server_only(self.JOB, [self.SHARED, self.OWN], [])
        self.assertEqual(1, self.words(always, passed=1)[1])
