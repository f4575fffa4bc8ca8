import assert from "node:assert/strict";
import fs from "node:fs";
import { browser, PROGRAM, region, scenario, see } from "./support.js";

const SCRIPT = `local moontide = require "moontide"
return moontide.projection "totals" { on = { Sold = function() error(moontide.permanent "no price") end } }`;

await scenario("a held mark ranks below a halted consumer", async ({ page, folder, start, database }) => {
  fs.mkdirSync(`${folder}/handlers`);
  fs.writeFileSync(`${folder}/handlers/totals.lua`, SCRIPT);
  const { url } = await start(PROGRAM, ["run", "--listen", "127.0.0.1:0", "--database", database]);
  await page.request.post(`${url}/v1/events`, { data: { aggregate_type: "shop", aggregate_id: "S-1", type: "Sold", payload: {} } });
  // No writer can hold the mark on SQLite, so the test adds the finding where the host would: before those of consumers.
  await page.route(/\/v1\/status/, async (route) => {
    const json = await (await route.fetch()).json();
    json.problems.unshift("the high-water mark waits for a writer");
    json.findings.unshift({ kind: "topic_held", subject: "event-store", count: 0, error: null });
    await route.fulfill({ json });
  });

  await page.goto(url);
  await see(region(page, "Problems"), "is halted");
  const rows = await region(page, "Problems").getByRole("listitem").allInnerTexts();
  await page.unrouteAll({ behavior: "wait" });
  assert.match(rows[0], /totals is halted/);
  assert.match(rows[1], /the high-water mark waits/);
});

await browser.close();
