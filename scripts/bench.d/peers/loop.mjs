// node loop.mjs URL TABLE: the projection that a team would write by hand. It folds 5,000 events
// into one upsert and saves its checkpoint in the same transaction. Prints the seconds taken.
import pg from "pg";

const [url, table] = process.argv.slice(2);
const began = performance.now();
const db = new pg.Client(url);
await db.connect();
for (let position = "0"; ;) {
  const { rows } = await db.query({
    name: "page", rowMode: "array", values: [position],
    text: `SELECT global_position, aggregate_id, event_type, payload FROM event_store
           WHERE global_position > $1 ORDER BY global_position LIMIT 5000`,
  });
  if (rows.length === 0) break;
  /** @type {Map<string, {balance: number, events: number}>} */
  const accounts = new Map();
  for (const [, id, type, payload] of rows) {
    const account = accounts.get(id) ?? { balance: 0, events: 0 };
    account.balance += type === "Withdrawn" ? -payload.amount : payload.amount;
    account.events += 1;
    accounts.set(id, account);
  }
  position = rows.at(-1)[0];
  const sums = [...accounts.values()];
  await db.query("BEGIN");
  await db.query({
    name: "add",
    values: [[...accounts.keys()], sums.map((sum) => sum.balance), sums.map((sum) => sum.events)],
    text: `INSERT INTO ${table} AS t SELECT * FROM unnest($1::text[], $2::bigint[], $3::bigint[])
           ON CONFLICT (read_model_id) DO UPDATE
           SET balance = t.balance + excluded.balance, events = t.events + excluded.events`,
  });
  await db.query({ name: "move", values: [position], text: "UPDATE peer_checkpoint SET at = $1" });
  await db.query("COMMIT");
}
await db.end();
console.log((performance.now() - began) / 1000);
