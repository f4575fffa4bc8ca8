"""The jobs with H2 and HSQLDB are rare, so this finds an untranslated statement earlier."""

import pathlib
import sys
import unittest

SQL = pathlib.Path(__file__).resolve().parents[2] / "sql"
sys.path.insert(0, str(SQL))

import embed  # noqa: E402


class StandardSqlTest(unittest.TestCase):
    def test_only_side_by_side_rebuilds_lack_statements(self):
        sources = embed.Sources(SQL)
        dialects = {dialect.name: dialect for dialect in sources.dialects}
        for engine in "h2", "hsqldb":
            lacking = {name.split("_")[0] for name in sources.statements
                       if "UNPORTED" in (sources.statement(dialects[engine], name) or "")}
            self.assertEqual({"swap"}, lacking, engine)
