// The timeline of a read model.
import assert from "node:assert/strict";
import fs from "node:fs";
import { browser, follow, PROGRAM, region, scenario, see, violations } from "./support.js";

const SCRIPT = `local moontide = require "moontide"
return moontide.projection "tickets" { retry = { attempts = 1 }, on_error = "dead_letter", on = {
  Noted = function(state, event) for name, value in pairs(event.payload) do state[name] = value end end,
  Broken = function() error "no such agent" end,
  Purged = function() return moontide.delete end } }`;

await scenario("a key's history is a timeline that leads to earlier states", async ({ page, folder, start, database }) => {
  fs.mkdirSync(`${folder}/handlers`);
  fs.writeFileSync(`${folder}/handlers/tickets.lua`, SCRIPT);
  fs.writeFileSync(`${folder}/moontide.conf.lua`, `return { database = "${database}" }`);
  const { url } = await start(PROGRAM, ["run", "--listen", "127.0.0.1:0"]);
  const events = [["Noted", { agent: "ann", title: "<b>No sound</b>" }], ["Noted", { agent: "bob" }], ["Broken", {}],
    ["Purged", {}], ["Noted", { agent: "eve", tags: ["audio"] }]];
  await fetch(`${url}/v1/events`, {
    method: "POST", headers: { "Content-Type": "application/json" },
    body: JSON.stringify(events.map(([type, payload]) => ({ aggregate_type: "ticket", aggregate_id: "T/1", type, payload }))),
  });
  await fetch(`${url}/v1/projections/tickets/wait?position=5&past_dead_letters=true&timeout=60s`);

  await page.goto(`${url}/#/read-models`);
  await follow(page, "History");
  const timeline = region(page, "Timeline"), items = timeline.getByRole("listitem");
  await see(timeline, "no such agent");
  assert.deepEqual(await timeline.locator(".badge").allTextContents(), ["created", "deleted", "dead letter", "changed", "created"]);
  assert.equal(await items.nth(3).locator("dl").textContent(), 'agent"ann"→"bob"');
  await see(timeline, "<b>No sound</b>");
  for (const colorScheme of ["light", "dark"]) {
    await page.emulateMedia({ colorScheme });
    assert.deepEqual(await violations(page), []);
  }

  await follow(items.nth(3), "State here");
  await see(region(page, "State"), '"bob"');
  await page.goto(`${url}/#/read-models?projection=tickets&history=T%2F1&limit=1`);
  await follow(page, "Older events");
  await see(region(page, "State"), "No read model");
  await page.getByLabel("at", { exact: true }).fill("soon");
  await page.keyboard.press("Enter");
  await see(page, "takes a position");
});

await browser.close();
