// node emmett.mjs PACKAGES URL: appends with Emmett. ../sources_writers.py describes the protocol.
import { createRequire } from "node:module";
import { createInterface } from "node:readline";

const [packages, url] = process.argv.slice(2);
const emmett = createRequire(`${packages}/`)("@event-driven-io/emmett-postgresql");
const lines = createInterface({ input: process.stdin })[Symbol.asyncIterator]();
const rollback = new Error("rolled back");

// An inline projection runs in the append's transaction, after the insert.
const pause = emmett.postgreSQLProjection({
  name: "pause",
  canHandle: ["Added"],
  handle: async () => {
    console.log("open");
    if ((await lines.next()).value !== "commit") throw rollback;
  },
});
const store = emmett.getPostgreSQLEventStore(url, {
  projections: [{ type: "inline", projection: pause }],
});

await store.schema.migrate();
console.log("ready");
for (let line = await lines.next(); !line.done; line = await lines.next()) {
  const [stream, version, ...numbers] = line.value.split(" ");
  try {
    await store.appendToStream(stream, numbers.map((/** @type {string} */ n) => (
      { type: "Added", data: { n: Number(n) } })), { expectedStreamVersion: BigInt(version) });
  } catch (error) {
    if (error !== rollback) throw error;
  }
  console.log("done");
}
await store.close();
