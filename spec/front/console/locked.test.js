import assert from "node:assert/strict";
import fs from "node:fs";
import { browser, follow, PROGRAM, region, scenario, see } from "./support.js";

const SCRIPT = `return require("moontide").projection "totals" { on = { Sold = function() end } }`;
const PROBLEM = "table outbox is locked by session 7";

/** SQLite has no table locks, so this gives the answer of a server. */
const imitateLock = (page) => page.route(/\/v1\/status/, async (route) => {
  const json = await (await route.fetch()).json();
  await route.fulfill({ status: 503, json: { ...json, detail: PROBLEM, outbox: null, problems: [PROBLEM],
    findings: [{ kind: "table_locked", subject: "outbox", count: 0, error: null }] } });
});

await scenario("a locked table leaves the other figures and screens", async ({ page, folder, start, database }) => {
  fs.mkdirSync(`${folder}/handlers`);
  fs.writeFileSync(`${folder}/handlers/totals.lua`, SCRIPT);
  const { url } = await start(PROGRAM, ["run", "--listen", "127.0.0.1:0", "--database", database]);
  if (database.startsWith("sqlite:")) {
    await imitateLock(page);
  } else {
    await start("psql", [database, "-Xc", "BEGIN; LOCK TABLE outbox", "-c", "\\warn held", "-c", "SELECT pg_sleep(600)"], {}, /held/);
  }

  await page.goto(url);
  await see(region(page, "Problems"), "table outbox is locked by session");
  await see(region(page, "Consumers"), "totals");
  assert.match(await page.locator("main").innerText(), /Outbox pending\s+unknown\s+Jobs pending\s+0/i);
  await follow(page, "Consumers");
  await see(page.locator("main"), "totals");
  await follow(page, "Outbox");
  await see(page.getByRole("alert"), "table outbox is locked by session");
  await page.unrouteAll({ behavior: "ignoreErrors" });
});

await browser.close();
