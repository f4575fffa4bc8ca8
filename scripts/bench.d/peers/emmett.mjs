// node emmett.mjs URL TABLE [EVENTS]: appends the NDJSON file EVENTS to Emmett's store. Without
// a file, runs an asynchronous raw SQL projection into TABLE and prints the seconds taken.
import { readFileSync } from "node:fs";
import { sql } from "@event-driven-io/dumbo";
import * as emmett from "@event-driven-io/emmett-postgresql";

const [url, table, file] = process.argv.slice(2);

if (file) {
  const store = emmett.getPostgreSQLEventStore(url);
  const events = readFileSync(file, "utf8").trim().split("\n").map((line) => JSON.parse(line));
  // The projection reads the whole store, so one stream is enough and loads faster.
  await store.appendToStream("accounts", events.map((e) => ({ type: e.type, data: e.payload })));
  await store.close();
} else {
  const began = performance.now();
  const consumer = emmett.postgreSQLEventStoreConsumer({
    connectionString: url,
    stopWhen: { noMessagesLeft: true },
    pulling: { batchSize: 5000, pullingFrequencyInMs: 0 },
  });
  consumer.projector({
    processorId: table,
    projection: emmett.postgreSQLRawSQLProjection({
      name: table,
      canHandle: ["Deposited", "Withdrawn"],
      /** @param {{type: string, data: {account: string, amount: number}}} event */
      evolve: ({ type, data }) => sql(
        `INSERT INTO %I AS t VALUES (%L, %s, 1) ON CONFLICT (read_model_id)
         DO UPDATE SET balance = t.balance + excluded.balance, events = t.events + 1`,
        table, data.account, type === "Withdrawn" ? -data.amount : data.amount),
    }),
  });
  await consumer.start();
  console.log((performance.now() - began) / 1000);
  await consumer.close();
}
