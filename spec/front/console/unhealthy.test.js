import assert from "node:assert/strict";
import { browser, follow, press, PROGRAM, region, ROOT, scenario, see, until, violations } from "./support.js";

const SCREENS = ["", "flow", "flow?focus=saga order-fulfilment", "consumers", "consumers?name=general-ledger", "dead-letters",
  "sagas", "sagas?type=refund&id=R-003", "deadlines", "events", "events?position=1", "aggregates", "read-models",
  "outbox?status=parked", "inbox",
  "jobs?status=failed", "schedules", "scripts", "hosts"];
const KINDS = ["halted", "dead_letters", "paused", "sagas_stuck", "sagas_overdue", "deadlines_dead", "parked", "jobs_failed"];

await scenario("the unhealthy demo is usable on every screen", async ({ page, folder, start, database }) => {
  const { url } = await start("python3",
    [`${ROOT}scripts/demo.d/serve.py`, PROGRAM, folder, "0", "--unhealthy", "--backlog", "200", "--database", database]);
  const get = async (route) => (await fetch(`${url}/v1/${route}`)).json();
  async function open(screen) {
    await page.evaluate((hash) => new Promise((resolve) => {
      addEventListener("hashchange", () => resolve(), { once: true });
      location.hash = hash;
    }), `#/${screen}`);
    await page.locator("main[aria-busy=false] h1").waitFor();
  }
  await until(async () => {
    const { findings } = await get("status?sample=false");
    return KINDS.every((kind) => findings.some((f) => f.kind === kind)) && (await get("history")).samples.length > 1 &&
      (await get("sagas?state=unanswered")).total === 12;
  });

  await page.goto(url);
  await press(page, "Live");
  await open("");
  const span = await page.evaluate(() => {
    const { data } = Chart.getChart(document.querySelector("[data-series=failed]")).data.datasets[0];
    return data.at(-1).x - data[0].x;
  });
  assert.ok(span >= 10000, "the charts begin before the page was opened");
  // On a busy machine, one of the demo's own transactions may hold the mark for a moment.
  const rows = region(page, "Problems").getByRole("listitem").filter({ hasNotText: "the high-water mark waits" });
  assert.match(await rows.first().innerText(), /general-ledger is halted[^]*no ledger account[^]*Resume/);
  assert.doesNotMatch(await region(page, "Problems").innerText(), /moontide /);
  await page.getByRole("navigation").getByRole("link", { name: "Sagas 12" }).click();
  await see(region(page, "Instances"), "12 sagas");

  await open("flow");
  const overflows = () => page.locator("#map").evaluate((m) => m.scrollWidth > m.clientWidth || m.scrollHeight > m.clientHeight);
  await page.locator("path.observed", { hasText: "listener crm-sync → publisher crm" }).waitFor();
  assert.equal(await overflows(), false);
  await press(page, "Zoom in");
  assert.equal(await overflows(), true);
  await press(page, "Fit");
  assert.equal(await overflows(), false);
  await follow(region(page, "Observed connections"), "listener audit");
  await see(region(page, "Connections"), "topic event-capture");

  await open("deadlines?status=DEAD_LETTER");
  await press(page, "remind");
  await see(region(page, "Stack trace"), "unhealthy.lua:");
  await press(page, "Close");

  for (const [colorScheme, width] of [["light", 1360], ["dark", 390]]) {
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize({ width, height: 800 });
    for (const screen of SCREENS) {
      await open(screen);
      const hidden = await page.evaluate(() => [...document.querySelectorAll("main .badge, main .error")]
        .filter((element) => element.getBoundingClientRect().right > innerWidth).map((element) => element.textContent));
      assert.deepEqual([...hidden, ...await violations(page)], [], `${screen} at ${width} pixels`);
    }
  }
});

await browser.close();
