import assert from "node:assert/strict";
import { reload, shop } from "./shop.js";
import { browser, confirm, press, region, scenario, see, until } from "./support.js";

await scenario("scheduled jobs and messages are listed, run early and deleted", async (t) => {
  const { page } = t, host = await shop(t);
  host.edit('["invoice.Requested"] = discard', `["invoice.Requested"] = function(_, ctx)
    assert(ctx.attempt > 1, "printer is cold")
    ctx:publish("mail", "mail.Survey", {}, { after = "3d" })
  end`);
  await reload(page, host);
  const response = await fetch(`${host.url}/v1/emit`, {
    method: "POST", headers: { "Content-Type": "application/json" },
    body: JSON.stringify({ type: "invoice.Requested", payload: { order_id: "O-1" }, after: "1h", unique: "bill:O-1" }),
  });
  assert.ok(response.ok, await response.text());
  await host.open("jobs", { status: "scheduled" });
  await press(page, "invoice.Requested");
  await see(page.getByRole("dialog"), "bill:O-1");
  await press(page, "Run now");
  await until(async () => (await host.get("jobs?status=done")).jobs.length);
  await host.open("jobs", { status: "done" });
  await press(page, "invoice.Requested");
  await see(region(page, "Errors"), "printer is cold");
  await press(page, "Close");

  await host.open("outbox", { status: "scheduled" });
  await press(page, "mail.Survey");
  await confirm(page, "Delete");
  await see(page, "No messages");
});

await browser.close();
