import { placed, reload, shop } from "./shop.js";
import { browser, region, scenario, see, until } from "./support.js";

await scenario("the consumers' time and busiest keys are shown", async (t) => {
  const { page } = t, host = await shop(t, 'grants = { "os" }, limits = { time = "60s" }');
  // Only the last message takes time. A save between the two would see no repeated key.
  host.edit(/^return \{/m, `return { moontide.listener "busy" { start = "beginning", key = function() return "hot-key" end,
    on = { ["order.Placed"] = function(event)
      local ends = os.clock() + (event.key == "O-2" and 0.6 or 0)
      repeat until os.clock() >= ends
    end } },`);
  await host.append([placed("O-1", "lamp"), placed("O-2", "lamp")]);
  await reload(page, host);
  await until(async () => (await host.get("consumers/busy")).activity?.[0].messages === 2);
  for (const query of [{ name: "busy" }, {}]) {
    await host.open("consumers", query);
    await see(region(page, "Time spent"), "hot-key · 100%");
  }
});

await browser.close();
