// Calls the API through the generated types. Each @ts-expect-error line must fail the type check.
import createClient from "openapi-fetch";
import type { components, paths } from "./api.js";

declare const process: { argv: string[] };
const api = createClient<paths>({ baseUrl: process.argv[2] });
const params = { path: { id: "T-1" } };
const item = { sku: "tea", quantity: 2, price: "4.50" };
const stream = { aggregate_type: "shop.cart", aggregate_id: "T-1" };

function expect(actual: unknown, wanted: unknown): void {
  if (actual !== wanted) throw new Error(`got ${JSON.stringify(actual)}, expected ${JSON.stringify(wanted)}`);
}

const added = await api.POST("/v1/commands/shop.cart/{id}/add", { params, body: item });
expect(added.data?.version, 0);
const wait = added.response.headers.get("Moontide-Position") ?? "";
const read = await api.GET("/v1/read-models/carts/{key}", {
  params: { path: { key: "T-1" }, query: { wait, timeout: "60s" } },
});
const price: string | undefined = read.data?.state.price;
expect(price, "4.50");

const rejected = await api.POST("/v1/commands/shop.cart/{id}/add", { params, body: { ...item, quantity: 0 } });
expect(rejected.error?.type === "urn:moontide:problem:rejected" && rejected.error.reason, "too few");
expect((await api.POST("/v1/commands/shop.cart/{id}/clear", { params, body: { why: "test" } })).data?.version, 1);
expect((await api.POST("/v1/events", { body: [{ ...stream, type: "cart.Added", payload: item }] })).data?.appended, 1);
expect((await api.POST("/v1/emit", { body: { type: "Other", revision: 0, payload: 1 } })).data?.emitted, 1);
const typed = await api.POST("/v1/emit", { body: { type: "mail.Sent", payload: { to: "a" } } });
expect(typed.data?.events[0].position, null);
const page = await api.GET("/v1/events", { params: { query: { key: "T-1" } } });
const event = page.data?.events[0] as components["schemas"]["DeclaredEvent"];
expect(event.type === "cart.Added" && event.payload.quantity, 2);
expect((await api.GET("/v1/status")).data?.consumers.length, 2);

const query = { where: ["key^=T-", "quantity in 2,3"], count: true, limit: 1 };
const second = await api.POST("/v1/commands/shop.cart/{id}/add", { params: { path: { id: "T-2" } }, body: item });
const listed = await api.GET("/v1/read-models/carts", {
  params: { query: { ...query, wait: second.response.headers.get("Moontide-Position") ?? "", timeout: "60s" } },
});
const total: number | undefined = listed.data?.total;
expect(`${listed.data?.read_models.map((cart) => cart.key)} of ${total}`, "T-1 of 2");
for (const where of [["key^=X", "quantity in 2,3"], ["key^=T-", "quantity in 3,4"]]) {
  expect((await api.GET("/v1/read-models/carts", { params: { query: { ...query, where } } })).data?.total, 0);
}

export async function mistakes(): Promise<void> {
  // @ts-expect-error a misspelt command
  await api.POST("/v1/commands/shop.cart/{id}/ad", { params, body: item });
  // @ts-expect-error a missing argument
  await api.POST("/v1/commands/shop.cart/{id}/add", { params, body: { sku: "tea", price: "1" } });
  // @ts-expect-error a decimal as a number
  await api.POST("/v1/commands/shop.cart/{id}/add", { params, body: { ...item, price: 4.5 } });
  // @ts-expect-error a word that the enum lacks
  await api.POST("/v1/commands/shop.cart/{id}/add", { params, body: { ...item, size: "huge" } });
  // @ts-expect-error a misspelt projection
  await api.GET("/v1/read-models/cart");
  // @ts-expect-error a flag as text
  await api.GET("/v1/read-models/carts", { params: { query: { count: "yes" } } });
  // @ts-expect-error a misspelt event type
  await api.POST("/v1/events", { body: { ...stream, type: "cart.Aded", payload: item } });
  // @ts-expect-error a wrong payload
  await api.POST("/v1/events", { body: { ...stream, type: "cart.Added", payload: { sku: "tea" } } });
}
