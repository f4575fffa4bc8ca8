import assert from "node:assert/strict";
import { event, placed, reload, shop } from "./shop.js";
import { browser, confirm, follow, press, region, scenario, see, until, violations } from "./support.js";

await scenario("a list has pages, and only the selected rows are changed", async (t) => {
  const { page } = t, host = await shop(t), list = region(page, "Messages");
  await host.append(Array.from({ length: 52 }, (_, i) => placed(`O-${i}`, `item-${i}`)));
  await host.open("dead-letters");
  await see(list, "52 messages");
  await see(page.getByRole("link", { name: "Dead letters" }), "52");
  await follow(list, "Next page");
  await see(list, "First page");
  assert.equal(await list.locator("tbody tr").count(), 2);
  const key = await list.locator("[data-title=Key]").first().innerText();
  await page.getByLabel("Select row 1").check();
  await confirm(page, "Delete selected");
  await see(list, "51 messages");
  assert.equal((await host.get(`dead-letters?key=${key}`)).total, 0);
  await page.getByLabel("until").fill("2020-01-31 12:00");
  await press(page, "Filter");
  await see(list, "No dead letters");
  await page.getByLabel("until").fill("soon");
  await press(page, "Filter");
  await see(page, "RFC 3339");
});

await scenario("a deletion spares older rows that start to match while its dialog is open", async (t) => {
  const { page } = t, host = await shop(t);
  const post = (route, body) => fetch(`${host.url}/v1/${route}`,
    { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(body) });
  const failed = async () => (await host.get("jobs?status=failed")).jobs.map(({ listener }) => listener);
  host.edit("return {\n", `local function refuse(name) return moontide.listener(name) { delivery = "deferred",
    on = { Due = function() error(moontide.permanent "no") end } } end
    return { moontide.event_type "Due" { store = "typed", fields = {} }, refuse "early", refuse "late",`);
  await reload(page, host);
  await post("jobs/pause", { listener: "late" });
  await post("emit", { type: "Due", payload: {} });
  await until(async () => (await failed()).length === 1);
  await host.open("jobs", { status: "failed" });
  await press(page, "Delete failed");
  await see(page.getByRole("dialog"), "1 job matches");
  await post("jobs/resume", { listener: "late" });
  await until(async () => (await failed()).length === 2);
  await press(page.getByRole("dialog"), "Delete failed");
  await see(page, "Delete failed: 1 changed");
  assert.deepEqual(await failed(), ["late"]);
});

await scenario("unusual ids and every topic can be opened", async (t) => {
  const { page } = t, host = await shop(t);
  host.edit("return {\n", `return {
    moontide.listener "watch" { source = "read-model:tax-by-item", start = "beginning", on = { ["read-model.Changed"] = discard } },`);
  await reload(page, host);
  await host.append([...[".", "..", "-"].map((id) => placed(id, "tea")), placed("O-1", "a\u202Eb")]);
  await host.open("events");
  await see(region(page, "read-model:tax-by-item"), "tea");
  await see(page, "a\\u202eb");
  for (const id of [".", "..", "-"]) {
    await host.open("sagas", { type: "order-fulfilment", id });
    await page.getByRole("heading", { name: `${id} active`, exact: true }).waitFor();
  }
  await confirm(page, "Delete");
  await see(page, "Not found");
  assert.deepEqual((await host.get("sagas")).sagas.map(({ id }) => id), [".", "..", "O-1"]);
});

await scenario("sagas can be repaired, and cancelled together", async (t) => {
  const { page } = t, host = await shop(t), dialog = page.getByRole("dialog");
  await host.append([placed("O-1", "tea"), placed("O-2", "tea")]);
  await until(async () => (await host.get("sagas")).total === 2);
  await host.open("sagas", { type: "order-fulfilment", id: "O-1" });
  await press(page, "Send fresh");
  await dialog.getByRole("checkbox").check();
  await press(dialog, "Send fresh");
  await see(page, "An operator replaced the command");
  await press(page, "Confirm");
  await dialog.getByLabel("Payload").fill("{");
  await press(dialog, "Confirm");
  await press(dialog, "Close");
  await dialog.getByLabel("Payload").fill('{"order_id":"O-1","authorization":"A-7"}');
  await press(dialog, "Confirm");
  await see(page, "An operator confirmed the command");
  await confirm(page, "Cancel saga");
  await see(page, "Cancel saga: 1 changed");
  await host.open("sagas");
  await press(page, "Delete all");
  await see(dialog, "2 sagas cannot be changed");
  await press(dialog, "Close");
  await confirm(page, "Cancel all");
  await see(page, "Cancel all: 1 changed");
});

await scenario("a saga's calls are shown, and its problem is resolved with a note", async (t) => {
  const { page } = t, dialog = page.getByRole("dialog");
  const host = await shop(t, "", `local m = require "moontide"
    return m.saga "trip" { id = function(e) return e.key end, starts = { "trip.Booked" }, steps = {
      { name = "hotel", timeout = "1h", call = function() return { room = "R-12" } end, compensate = { call = function() end } },
      { name = "flight", timeout = "1h", pivot = true, retry = { delay = "1ms" },
        call = function(_, ctx) return ctx.attempt > 1 and m.reject "full" or error "timeout" end } } }`);
  await host.append(["T-1", "T-2", "T-3"].map((id) => event("trip.Booked", id)));
  await until(async () => (await host.get("sagas?state=unresolved&outcome=compensated")).total === 3);
  await host.open("flow");
  await page.locator("path", { hasText: "saga trip → call trip:hotel:compensation" }).waitFor({ state: "attached" });
  await host.open("");
  await see(region(page, "Problems"), "has 3 sagas that only a person can settle");
  await page.getByRole("navigation").getByRole("link", { name: "Sagas 3" }).click();
  await follow(page, "T-1");
  await see(region(page, "Problems"), "The step flight may have run");
  await see(region(page, "Steps"), "R-12");
  assert.deepEqual(await violations(page), []);
  await press(page, "Resolve");
  await dialog.getByLabel("What was done").fill("no seat was booked");
  await press(dialog, "Resolve");
  await see(region(page, "Problems"), "no seat was booked");
  await host.open("sagas", { state: "unresolved" });
  await page.getByLabel("Select row 1").check();
  for (const label of ["Resolve selected", "Resolve all"]) {
    await press(page, label);
    await dialog.getByLabel("What was done").fill(label);
    await press(dialog, label);
    await see(page, `${label}: 1 changed`);
  }
  assert.deepEqual((await host.get("sagas?type=trip")).sagas.map((s) => s.problems[0].note),
    ["no seat was booked", "Resolve selected", "Resolve all"]);
});

await browser.close();
