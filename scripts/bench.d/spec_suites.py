"""The specs case of scripts/bench: `moontide test` on a server against the same on SQLite."""

import argparse
import shutil
import statistics
from typing import Any

GOAL = 2.0
SIZES = {"specs": 17, "specs-100": 100}

SUITE = """
local moontide = require "moontide"
local testing = require "moontide.testing"

describe("an account", function()
  local host
  before_each(function() host = testing.host { database = testing.database() } end)
  after_each(function() host:close() end)

  for amount = 1, %d do
    it("holds " .. amount, function()
      host:append("bank.account", "A-1", {
        moontide.event("account.Opened", { iban = "DE01" }),
        moontide.event("account.Deposited", { amount = amount }),
      })
      host:run()
      assert.equal(amount, host:read("account-summary", "A-1").balance)
      assert.same({ { cents = amount } }, host:query "SELECT cents FROM daily_turnover")
    end)
  end
end)
"""


def suites(bench: Any, options: argparse.Namespace, db: Any) -> list[dict[str, Any]]:
    if db.name == "sqlite":
        return []
    folder = bench.WORK / "app-specs"
    shutil.rmtree(folder, ignore_errors=True)
    shutil.copytree(bench.BANK, folder, ignore=shutil.ignore_patterns("*_spec.lua"))
    command = [bench.MOONTIDE, "--config", folder / "moontide.conf.lua", "test", "--database"]
    reports = []
    db.create("specs")
    for name, size in SIZES.items():
        (folder / "spec/account_spec.lua").write_text(SUITE % size)
        pairs = [[bench.measured([*command, url]).seconds
                  for url in (db.url("specs"), "sqlite::memory:")]
                 for _ in range(options.rounds)]
        ratios = [server / sqlite for server, sqlite in pairs]
        server, sqlite = (statistics.median(times) for times in zip(*pairs, strict=True))
        ratio = statistics.median(ratios)
        reports.append({
            "name": name, "ratio": ratio, "goal": GOAL, "reached": ratio <= GOAL,
            "text": f"{size} specs take {server:.2f} s, and {sqlite:.2f} s on SQLite: ratio "
                    f"{ratio:.2f} [{min(ratios):.2f}..{max(ratios):.2f}]; goal at most {GOAL:.0f}"})
    db.drop("specs")
    return reports
