// The action that forgets a subject.
import assert from "node:assert/strict";
import fs from "node:fs";
import { browser, press, PROGRAM, region, scenario, see, violations } from "./support.js";

const SCRIPT = `local moontide = require "moontide"
return moontide.event_type "Named" { personal = { subject = "customer", erase = { name = "(erased)" } } }`;

await scenario("an erasure shows a preview, and needs the subject twice", async ({ page, folder, start, database }) => {
  fs.mkdirSync(`${folder}/handlers`);
  fs.writeFileSync(`${folder}/handlers/named.lua`, SCRIPT);
  fs.writeFileSync(`${folder}/moontide.conf.lua`, `return { database = "${database}" }`);
  const { url } = await start(PROGRAM, ["run", "--listen", "127.0.0.1:0"]);
  await fetch(`${url}/v1/events`, {
    method: "POST", headers: { "Content-Type": "application/json" },
    body: JSON.stringify([{ aggregate_type: "c", aggregate_id: "C-1", type: "Named", payload: { customer: "C-1", name: "Ann" } }]),
  });

  async function erase(repeated) {
    await press(page, "Forget a subject");
    await page.getByLabel("Subject", { exact: true }).fill("customer=C-1");
    await press(page, "Preview erasure");
    await see(region(page, "Will be erased"), "event-store");
    assert.deepEqual(await violations(page), []);
    await page.getByLabel("Type the subject again").fill(repeated);
    await press(page, "Erase");
  }

  await page.goto(`${url}/#/events`);
  await erase("customer=C-2");
  await see(page, "Erasure failed");
  await press(page, "Close");
  await see(region(page, "event-store"), "Ann");
  await erase("customer=C-1");
  await see(page, "The subject is forgotten");
  await press(page, "Close");
  await see(region(page, "event-store"), "(erased)");
});

await browser.close();
