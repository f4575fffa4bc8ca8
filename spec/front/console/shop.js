// The application of `scripts/demo --serve`, without its traffic.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import fs from "node:fs";
import net from "node:net";
import path from "node:path";
import { press, PROGRAM, ROOT, see } from "./support.js";

const SECRET = Buffer.alloc(32, "k");

export const event = (type, id, payload, metadata) =>
  ({ aggregate_type: `shop.${type.split(".")[0]}`, aggregate_id: id, type, payload: { order_id: id, ...payload }, metadata });
export const placed = (id, item, more) => event("order.Placed", id, { item, total: 1000, customer: "C-1", ...more });

export async function shop({ page, folder, start, database }, settings = "", script = "") {
  fs.mkdirSync(`${folder}/handlers`);
  if (script) fs.writeFileSync(`${folder}/handlers/more.lua`, script);
  for (const file of ["scripts/demo.d/shop", "examples/orders/handlers/order", "examples/orders/handlers/order_fulfilment"]) {
    fs.copyFileSync(`${ROOT}${file}.lua`, `${folder}/handlers/${path.basename(file)}.lua`);
  }
  fs.writeFileSync(`${folder}/moontide.conf.lua`, `return { database = "${database}", scripts = "handlers",
    outbox = { relay = true }, secrets = { carrier = "whsec_${SECRET.toString("base64")}" }, ${settings} }`);
  const { url } = await start(PROGRAM, ["run", "--listen", "127.0.0.1:0"]);
  return {
    url,
    open: (screen, query) => page.goto(`${url}/#/${screen}?${new URLSearchParams(query)}`),
    get: async (route) => (await fetch(`${url}/v1/${route}`)).json(),
    async append(events) {
      const response = await fetch(`${url}/v1/events`, {
        method: "POST", headers: { "Content-Type": "application/json" },
        body: typeof events === "string" ? events : JSON.stringify(events),
      });
      assert.ok(response.ok, await response.text());
    },
    edit(from, to) {
      const file = `${folder}/handlers/shop.lua`;
      fs.writeFileSync(file, fs.readFileSync(file, "utf8").replace(from, to));
    },
  };
}

export async function reload(page, host) {
  await host.open("scripts");
  await press(page, "Reload");
  await see(page, "Reload: done");
}

export async function redis({ start }) {
  const probe = net.createServer().listen(0, "127.0.0.1");
  await once(probe, "listening");
  const port = String(probe.address().port);
  await once(probe.close(), "close");
  await start("redis-server", ["--bind", "127.0.0.1", "--port", port, "--save", ""], {}, /Ready to accept/);
  return {
    url: `redis://127.0.0.1:${port}`,
    send: (stream, body) => execFileSync("redis-cli", ["-p", port, "XADD", stream, "*", "data", body]),
  };
}
