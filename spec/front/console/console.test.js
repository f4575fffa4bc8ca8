import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import fs from "node:fs";
import { event, placed, redis, reload, shop } from "./shop.js";
import { browser, confirm, follow, press, region, scenario, see, until, violations } from "./support.js";

await scenario("dead letters lead to their script line, and drain after a fix", async (t) => {
  const { page } = t, host = await shop(t);
  await host.append([placed("O-1", "kite"), placed("O-2", "kite"), placed("O-3", "drum"), placed("O-4", "tea")]);
  await host.open("");
  await follow(page, "Inspect");
  await follow(region(page, "Causes"), "3 messages");
  await region(page, "Messages").waitFor();
  await see(page.locator("mark"), "no tax rate for");
  // The key is typed but not applied.
  await page.getByLabel("key").fill("drum");
  await press(page, "Delete all");
  await see(page.getByRole("dialog"), "1 message matches");
  await see(page.getByRole("dialog"), "drum");
  await press(page, "Cancel");
  assert.equal((await host.get("dead-letters")).total, 3);
  await confirm(page, "Delete all");
  await see(page, "1 deleted");
  await page.waitForURL(/key=drum/);

  // A rebuild would apply the dead letters by itself.
  host.edit('on_error = "dead_letter"', 'on_error = "dead_letter", on_change = "continue"');
  host.edit("book = 7", "kite = 10, book = 7");
  await reload(page, host);
  await host.open("dead-letters");
  await press(page, "order.Placed");
  await see(region(page, "Payload"), "O-1");
  await see(region(page, "Stack trace"), ".lua:");
  await press(page, "Retry");
  await see(page, "Retry: 1 retried");
  await press(page, "Retry all");
  await see(page, "No dead letters");
  await host.open("read-models", { where: "orders>1 && tax>=200" });
  await see(page, '{"orders":2,"tax":200}');
  assert.equal(await page.locator("tbody tr").count(), 1);
});

await scenario("a saga's timeline follows replies and compensations", async (t) => {
  const { page } = t, host = await shop(t);
  const step = (name) => page.getByRole("listitem").filter({ hasText: name });
  await host.append([placed("O-1", "tea"), placed("O-2", "tea")]);
  await host.open("flow");
  await page.locator("path", { hasText: "saga order-fulfilment → publisher payments" }).waitFor();
  await page.locator(".flow").getByRole("link", { name: "saga order-fulfilment" }).click();
  await page.locator(".flow").getByRole("link", { name: "projection tax-by-item" }).waitFor({ state: "detached" });
  await follow(page, "Open order-fulfilment");
  await follow(region(page, "Declaration"), "Sagas");
  await follow(page, "O-1");
  await see(step("payment"), "sent");
  await see(step("stock"), "not started");
  await host.append([event("payment.Authorized", "O-1"), event("stock.SoldOut", "O-1")]);
  await see(step("stock"), "failed");
  await see(step("payment"), "payment.Void");
  await confirm(page, "Confirm");
  await see(step("payment"), "compensated");
  await see(page.locator("h1"), "compensated");
  await follow(page, "Events with this key");
  await press(page, "order.Cancelled");
  await page.getByRole("dialog").getByRole("link").last().click();
  await page.getByRole("button", { name: "payment.Authorized" }).waitFor({ state: "detached" });
  await see(page, "order.Cancelled");
  assert.equal(await page.getByText("O-2").count(), 0);
  await region(page, "event-store").getByRole("link").filter({ hasText: /^\d+$/ }).first().click();
  await page.reload();
  await see(page.locator("h1"), "order.Cancelled");
  await host.open("sagas", { outcome: "compensated" });
  await see(page, /^1 saga$/);
  await host.open("flow");
  await see(region(page, "Observed connections"), "aggregate shop.order");
});

await scenario("a projection can be paused, resumed and rebuilt with visible progress", async (t) => {
  const { page } = t, host = await shop(t);
  const tax = async () => (await host.get("read-models/tax-by-item/tea")).state?.tax;
  await host.open("consumers", { name: "tax-by-item" });
  await press(page, "Pause");
  await see(page.locator("h1"), "paused");
  await host.append([placed("O-1", "tea"), placed("O-2", "tea")]);
  await press(page, "Resume");
  await until(async () => await tax() === 140);

  // A halt holds the replay in place, so that its progress can be observed.
  host.edit('on_error = "dead_letter"', 'on_error = "halt", on_change = "rebuild"');
  host.edit("tea = 7", "tea = nil");
  await reload(page, host);
  await host.open("consumers", { name: "tax-by-item" });
  await confirm(page, "Rebuild");
  await see(page.locator("h1"), "halted");
  await see(region(page, "Rebuild"), /position \d of 2/);
  host.edit("tea = nil", "tea = 50");
  await reload(page, host);
  await host.open("consumers", { name: "tax-by-item" });
  await until(async () => await tax() === 1000);
  await see(page.locator("h1"), "running");
  await region(page, "Rebuild").waitFor({ state: "detached" });
});

await scenario("markup stays text, and numbers stay exact", async (t) => {
  const broker = await redis(t);
  const { page } = t, host = await shop(t, `brokers = { redis = { url = "${broker.url}" } }`);
  const markup = "<img src=x onerror=alert(1)><i>'&amp;/?#%+ ü</i>";
  async function shows(scope) {
    await see(scope, markup);
    assert.equal(await page.locator("i, [onerror]").count(), 0);
  }
  async function inspect(name, part) {
    await press(page, name);
    await shows(region(page.getByRole("dialog"), part));
  }
  host.edit("book = 7", `["${markup}!"] = 1, book = 7`);
  host.edit('"http:", secret = "carrier"', '"redis:parcels"');
  host.edit("] = discard", "] = function(event) error(moontide.permanent(event.key)) end");
  host.edit("a guest has no mail address", markup);
  await reload(page, host);
  await host.append([placed(markup, markup, { customer: "guest" }), placed("O-2", `${markup}!`),
    ...["payment.Authorized", "stock.Reserved", "shipment.Accepted"].map((type) => event(type, markup))]);
  await host.append(JSON.stringify(event("big.Number", "N", { n: "@" })).replace('"@"', "[9223372036854775807,1.10]"));
  broker.send("parcels", markup);
  for (const [screen, query, part, ...details] of [
    ["consumers", { name: "tax-by-item" }, "Causes"],
    ["scripts", { file: "handlers/shop.lua" }, "handlers/shop.lua"],
    ["sagas", { type: "order-fulfilment", id: markup }, "State"],
    ["dead-letters", { key: markup }, "Messages", "order.Placed", "Payload"],
    ["events", { key: markup }, "event-store", "order.Placed", "Payload"],
    ["read-models", { key: `${markup}!` }, "tax-by-item"],
    ["jobs", { status: "failed" }, "Jobs", "invoice.Requested", "Payload"],
    ["outbox", { status: "parked" }, "Messages", "mail.ConfirmOrder", "Payload"],
  ]) {
    await host.open(screen, query);
    await shows(region(page, part));
    if (details.length) await inspect(...details);
  }
  await confirm(page, "Delete");
  await see(page, "No messages");
  await host.open("flow");
  await page.getByRole("link", { name: "print-invoice: 1 failed" }).click();
  await follow(page, "Open print-invoice");
  await press(page, "Retry failed");
  await see(page, "Retry failed: 1 changed");
  await until(async () => (await host.get("jobs?status=failed")).jobs.length);
  await confirm(page, "Delete failed");
  await see(page, "No jobs");
  await host.open("inbox");
  await inspect(await until(async () => (await host.get("inbox")).dead_letters[0]?.id), "Body");
  await press(page, "Retry");
  await see(page, "1 refused");
  await confirm(page, "Delete all");
  await see(page, "No dead letters");
  await host.open("consumers", { name: markup });
  await shows(page.getByRole("alert"));
  await host.open("events");
  await see(page, "[9223372036854775807,1.10]");
});

await scenario("schedules are paused and run, and a failed job request is shown and deleted", async (t) => {
  const { page, folder, database } = t, host = await shop(t);
  fs.writeFileSync(`${folder}/handlers/nightly.lua`, `local moontide = require "moontide"
    return { moontide.schedule "nightly" { cron = "0 0 29 2 *", emit = "report.Due" },
      moontide.event_type "report.Mail" { store = "typed", fields = {} } }`);
  await reload(page, host);
  await host.open("schedules");
  await press(page, "nightly");
  await see(region(page, "Next due times"), "-02-29T00:00:00Z");
  await press(page, "Close");
  await press(page, "Run now");
  await until(async () => (await host.get("events?topic=event-capture&type=report.Due")).events.length === 1);
  await press(page, "Pause");
  await see(region(page, "Schedules"), "paused");
  await press(page, "Resume");
  await see(region(page, "Schedules"), "active");

  const insert = `INSERT INTO MOONTIDE_JOB_REQUESTS (event_type, payload) VALUES ('report.Mail', '{"to": 1}')`;
  if (database.startsWith("sqlite:")) execFileSync("sqlite3", ["-cmd", ".timeout 30000", database.slice(7), insert], { cwd: folder });
  else execFileSync("psql", [database, "-Xc", insert]);
  await see(region(page, "Job requests"), "payload has no field to");
  assert.deepEqual(await violations(page), []);
  await press(page, (await host.get("job-requests")).requests[0].id);
  await see(region(page, "Payload"), '{"to": 1}');
  await press(page, "Close");
  await confirm(page, "Delete");
  await see(page, "No job requests");
});

await scenario("filters live in the URL, and typing survives refreshes and outages", async (t) => {
  const { page } = t, host = await shop(t);
  await host.open("events");
  await see(page, "No events");
  await page.keyboard.type("/a.");
  await host.append([event("a.One", "K"), event("a.Two", "K")]);
  await see(page, "a.Two");
  await page.context().setOffline(true);
  await see(page.getByRole("alert"), "Showing data from");
  await page.context().setOffline(false);
  await page.getByRole("alert").waitFor({ state: "hidden" });
  await page.keyboard.type("One\n");
  await page.waitForURL(/type=a\.One$/);
  await press(page, "Theme");
  await page.reload();
  await see(page, "a.One");
  assert.equal(await page.getByText("a.Two").count(), 0);
  assert.equal(await page.evaluate(() => getComputedStyle(document.body).colorScheme), "dark");
});

await scenario("a token is requested under a base path, and its scopes apply", async (t) => {
  const { page } = t, urls = [];
  const host = await shop(t, 'admin = { base_path = "/m", tokens = { viewer = { token = "s3cret", scopes = { "read" } } } }');
  page.on("request", (request) => urls.push(request.url()));
  const response = await page.goto(`${host.url}/m#/consumers?name=tax-by-item`);
  assert.match(response.headers()["content-security-policy"], /default-src 'none'; script-src 'self';/);
  await page.getByLabel("Token").fill("wrong");
  await press(page, "Sign in");
  await see(page, "did not accept");
  await page.keyboard.type("s3cret\n");
  await see(page, "read-only");
  await see(page.locator("h1"), "running");
  assert.deepEqual(await page.getByRole("main").getByRole("button").allInnerTexts(), []);
  await press(page, "Sign out");
  await page.getByLabel("Token").waitFor();
  assert.deepEqual(urls.filter((url) => !url.startsWith(`${host.url}/m`) || url.includes("s3cret")), []);
});

await browser.close();
