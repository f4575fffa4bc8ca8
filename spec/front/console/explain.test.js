import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import fs from "node:fs";
import { browser, press, PROGRAM, region, scenario, see, violations } from "./support.js";

const SCRIPT = `local moontide = require "moontide"
return moontide.projection "totals" { on = { Sold = function() error(moontide.permanent "no price") end } }`;

await scenario("a problem, a note and a failure open the explanations of the subcommand", async ({ page, folder, start, database }) => {
  fs.mkdirSync(`${folder}/handlers`);
  fs.writeFileSync(`${folder}/handlers/totals.lua`, SCRIPT);
  const { url } = await start(PROGRAM, ["run", "--listen", "127.0.0.1:0", "--database", database]);
  await page.request.post(`${url}/v1/events`, { data: { aggregate_type: "shop", aggregate_id: "S-1", type: "Sold", payload: {} } });
  const { codes } = JSON.parse(execFileSync(PROGRAM, ["explain", "--json"]));
  assert.deepEqual(await (await page.request.get(`${url}/console/codes.json`)).json(), codes);
  await page.route(/\/v1\/status/, async (route) => {
    const json = await (await route.fetch()).json();
    await route.fulfill({ json: { ...json, notes: ["a source lacks an index"], note_codes: ["plan/source-warning"] } });
  });

  async function explains(scope, code, text) {
    await press(scope, code);
    const drawer = page.getByRole("dialog", { name: code });
    await see(drawer, text);
    await region(drawer, "Remedy").waitFor();
    assert.deepEqual(await violations(page), []);
    await press(drawer, "Close");
  }

  await page.goto(url);
  await region(page, "Problems").getByText("is halted:").click();
  await explains(region(page, "Problems"), "status/halted", "a message has used all its attempts");
  await explains(region(page, "Notes"), "plan/source-warning", "Verdict");
  await page.unrouteAll({ behavior: "wait" });
  await page.goto(`${url}/#/dead-letters`);
  await explains(region(page, "Messages"), "failure/error", "A script raised an error.");
});

await browser.close();
