"""What scripts/compare counts as a difference."""

import pathlib
import random
import sys
import unittest
import uuid

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "scripts/compare.d"))
import driver  # noqa: E402
import intended  # noqa: E402
import results_specs  # noqa: E402
import rows  # noqa: E402
import verdicts_app  # noqa: E402
from case import Case, Difference  # noqa: E402
from verdicts_edits import Editor  # noqa: E402
from verdicts_judge import Stage, worse  # noqa: E402

A, B, C = (str(uuid.UUID(int=number)) for number in (1, 2, 3))


def subjects(differences):
    return sorted({item.subject for item in differences})


class Rows(unittest.TestCase):
    def differ(self, former, new):
        return subjects(rows.differences(rows.observe({"t": former}), rows.observe({"t": new})))

    def test_order_ids_and_the_current_time_are_free(self):
        self.assertEqual([], self.differ(
            [{"id": A, "at": "2027-01-01T23:59:59.5Z"}, {"json": '{"a":1,"b":2}'}],
            [{"json": '{"b": 2, "a": 1}'}, {"id": B, "at": "2027-01-02T00:00:00Z"}]))

    def test_fractions_of_a_second_are_free(self):
        self.assertEqual([], self.differ([{"at": "2025-03-01T08:00:00.000001Z"}],
                                         [{"at": "2025-03-01T08:00:00.000002Z"}]))

    def test_values_types_and_frozen_times_are_compared(self):
        for former, new in (1, 2), (1, "1"), ("{}", "[]"), ([1, 2], [2, 1]), \
                ("2025-03-01", "2025-03-02"):
            self.assertEqual(["rows of t"], self.differ([{"v": former}], [{"v": new}]))

    def test_a_lost_or_repeated_row_differs(self):
        for count in 0, 2:
            self.assertEqual(["rows of t"], self.differ([{"v": 1}], [{"v": 1}] * count))

    def test_the_same_rows_must_share_an_id(self):
        def calls(*keys):
            return [{"call": number, "key": key} for number, key in enumerate(keys)]

        self.assertEqual([], self.differ(calls(A, A, B), calls(C, C, A)))
        for new in calls(A, B, C), calls(A, A, A), calls(A, B, B):
            self.assertEqual(["equal ids in t.key and t.key"], self.differ(calls(A, A, B), new))

    def test_a_spec_that_fails_with_both_programs_is_reported(self):
        seen = {"rows": {}, "failed": {"a spec": "error"}}
        self.assertEqual(["a spec"], subjects(results_specs.worse(seen, seen)))


def stage(*verdicts, decisive=False, message=""):
    found = Stage(decisive=decisive)
    for verdict in verdicts:
        found.add("mails", verdict, message)
    return found


class Verdicts(unittest.TestCase):
    def test_only_a_stricter_or_additional_verdict_is_worse(self):
        for mild, strict in (stage("allow"), stage("warn")), (stage("halt"), stage("refuse")), \
                (stage("warn"), stage("warn", "warn")), (stage("warn", "warn"), stage("halt")):
            self.assertEqual(["plan, mails"], subjects(worse({"plan": mild}, {"plan": strict})))
            self.assertEqual([], worse({"plan": strict}, {"plan": mild}))

    def test_wording_is_free(self):
        self.assertEqual([], worse({"plan": stage("warn", message="old")},
                                   {"plan": stage("warn", message="new")}))

    def test_only_another_outcome_ends_the_comparison(self):
        for decisive, expected in (True, []), (False, ["2, mails"]):
            self.assertEqual(expected, subjects(worse(
                {"1": stage("refuse", decisive=decisive), "2": stage()},
                {"1": stage(decisive=decisive), "2": stage("warn")})))

    def test_other_rows_are_reported_once(self):
        former, new = ({name: Stage(rows={"mails": ["a"] * count}) for name in "12"}
                       for count in (1, 2))
        self.assertEqual(["1, mails"], subjects(worse(former, new)))

    def test_a_history_must_not_end_early(self):
        self.assertEqual(["2"], subjects(worse({"1": stage(), "2": stage()}, {"1": stage()})))

    def test_an_edit_keeps_the_release_to_which_a_rollback_returns(self):
        editor = Editor(random.Random(1))
        app = editor.first_release()
        for _ in range(100):
            files = verdicts_app.files(app)
            edited, _ = editor.next_release(app)
            self.assertEqual(files, verdicts_app.files(app))
            app = edited


class Intended(unittest.TestCase):
    def test_a_line_allows_only_its_cases_and_its_difference(self):
        lines = intended.parse("# comment\n\na/* | n[0]: 1 -> 2 | why\nb | m: * | why\n")
        self.assertFalse(intended.allow(lines, "b", Difference("n[0]", 1, 2)))
        self.assertFalse(intended.allow(lines, "a/1", Difference("n[0]", 1, 20)))
        self.assertTrue(intended.allow(lines, "a/1", Difference("n[0]", 1, 2)))
        self.assertEqual([4], [item.line for item in lines if not item.used])

    def test_an_intended_row_hides_no_other_row_of_its_table(self):
        lines = intended.parse("a | t: (x*) 1 -> 0 | why")
        found = rows.differences({"t": ["x1", "y"]}, {"t": ["x2"]})
        self.assertEqual(["t: (x2) 0 -> 1", "t: (y) 1 -> 0"],
                         [str(item) for item in found if not intended.allow(lines, "a", item)])

    def test_a_line_needs_a_reason_and_a_subject(self):
        for line in "a | n: *", "a | n: * | ", "a | *: * -> * | why":
            self.assertRaisesRegex(ValueError, "line 1", intended.parse, line)


class Driver(unittest.TestCase):
    def run_case(self, *observations, real_time=False):
        remaining = list(observations)
        case = Case("a", "sqlite", lambda _: remaining.pop(0), real_time=real_time)
        return driver.Comparison("old", "new", []).run(case)

    def test_each_program_gets_a_turn(self):
        case = Case("a", "sqlite", lambda trial: {"program": trial.program})
        self.assertEqual([Difference("program", "old", "new")],
                         driver.Comparison("old", "new", []).run(case).differences)

    def test_a_case_fails_if_it_observes_nothing_or_raises(self):
        self.assertRegex(self.run_case({}, {}).error, "former program.*observed nothing")
        self.assertRegex(self.run_case({"n": 1}).error, "(?s)new program.*IndexError")

    def test_only_a_difference_in_real_time_must_recur(self):
        differing, equal = [{"n": 1}, {"n": 2}], [{"n": 1}, {"n": 1}]
        self.assertTrue(self.run_case(*differing, *equal).differences)
        self.assertTrue(self.run_case(*differing * driver.RUNS, real_time=True).differences)
        result = self.run_case(*differing, *equal, real_time=True)
        self.assertEqual(([], ["n"]), (result.differences, subjects(result.unconfirmed)))

    def test_a_pattern_selects_whole_segments_and_must_match(self):
        cases = [Case(name, "sqlite", dict) for name in ("a/1/x", "a/10/x", "b/1/y")]
        self.assertEqual(cases[:1], driver.select(cases, ["a/1"]))
        self.assertEqual(cases[:2], driver.select(cases, ["*/x"]))
        self.assertRaises(SystemExit, driver.select, cases, ["a", "c"])
