import assert from "node:assert/strict";
import { reload, shop } from "./shop.js";
import { browser, follow, press, region, scenario, see, violations } from "./support.js";

const MARKUP = '<img src="x" onerror="alert(1)">';

await scenario("the Scripts screen shows the hosts, the deployments, their files and their differences", async (scene) => {
  const { page } = scene, host = await shop(scene);
  const row = (number) => region(page, "Deployments").locator(`tr[data-key="${number}"]`);

  host.edit("book = 7", `book = 8 --[[${MARKUP}]]`);
  await host.open("scripts");
  await see(region(page, "Hosts"), "awaits reload");
  await reload(page, host);
  await see(row(2), "current");
  await see(row(2), "reload on");
  await see(row(1), "start on");
  assert.deepEqual(await violations(page), []);

  await follow(row(2), "Difference");
  const file = region(page, "handlers/shop.lua");
  await see(file.locator("del"), "book = 7");
  await see(file.locator("ins"), MARKUP);
  assert.equal(await page.locator("main img").count(), 0);
  assert.deepEqual(await violations(page), []);

  await follow(page, "All releases");
  await follow(row(1), "Files");
  await follow(region(page, "Files"), "handlers/shop.lua");
  await see(file, "book = 7");

  host.edit("book = 8", "book = = 8");
  await host.open("scripts");
  await press(page, "Reload");
  await press(page.getByRole("dialog", { name: "Reload failed" }), "Close");
  await see(region(page, "Hosts"), "refused");
  await see(region(page, "Hosts"), "handlers/shop.lua");
});

await browser.close();
