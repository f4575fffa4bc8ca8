// Runs jobs with one upsert each in another queue, and prints the seconds that they took.
//   node job_queues.mjs pg-boss|pg-boss-bulk|graphile-worker URL COUNT KEYS
import { setTimeout as sleep } from "node:timers/promises";
import * as graphile from "graphile-worker";
import pg from "pg";
import { PgBoss } from "pg-boss";

/** @typedef {{ account: string, amount: number }} Payload */
/** @typedef {{ start: () => Promise<unknown>, unfinished: string }} Queue */

const [name, connectionString, count, keys] = process.argv.slice(2);
const pool = new pg.Pool({ connectionString, max: 8 });
const ON_CONFLICT = "ON CONFLICT (account) DO UPDATE SET total = totals.total + excluded.total";
const payloads = Array.from({ length: Number(count) }, (_, n) => ({ account: `a${n % Number(keys)}`, amount: n }));
let handled = 0;

/** @param {Payload} payload */
async function upsert({ account, amount }) {
  await pool.query({ name: "one", text: `INSERT INTO totals VALUES ($1, $2) ${ON_CONFLICT}`, values: [account, amount] });
  handled++;
}

/** @param {Payload[]} batch */
async function upsertTogether(batch) {
  await pool.query(
    `INSERT INTO totals SELECT a, sum(n) FROM unnest($1::text[], $2::bigint[]) AS u(a, n)
     GROUP BY a ORDER BY a ${ON_CONFLICT}`,
    [batch.map((one) => one.account), batch.map((one) => one.amount)]);
  handled += batch.length;
}

/** @returns {Promise<Queue>} */
async function fillBoss() {
  const boss = await new PgBoss({ connectionString, supervise: false, schedule: false }).start();
  await boss.createQueue("add");
  await boss.insert("add", payloads.map((data) => ({ data })));
  const options = { batchSize: 500, localConcurrency: 4, burstWhenBatchFull: true, pollingIntervalSeconds: 0.5 };
  return {
    start: () => boss.work("add", options, async (jobs) => {
      const batch = jobs.map((job) => job.data);
      await (name === "pg-boss" ? Promise.all(batch.map(upsert)) : upsertTogether(batch));
    }),
    unfinished: "pgboss.job WHERE state < 'completed'",
  };
}

/** @returns {Promise<Queue>} */
async function fillGraphile() {
  const logger = new graphile.Logger(() => () => {});
  const utils = await graphile.makeWorkerUtils({ connectionString, logger });
  await utils.addJobs(payloads.map((payload) => ({ identifier: "add", payload })));
  const worker = { concurrentJobs: 8, localQueue: { size: 500 }, completeJobBatchDelay: 10, failJobBatchDelay: 10 };
  return {
    start: () => graphile.run({ connectionString, logger, taskList: { add: upsert }, preset: { worker } }),
    unfinished: "graphile_worker.jobs",
  };
}

const queue = await (name === "graphile-worker" ? fillGraphile() : fillBoss());
await pool.query("VACUUM ANALYZE");
await pool.query("CHECKPOINT");
const began = performance.now();
await queue.start();
while (handled < payloads.length || (await pool.query(`SELECT FROM ${queue.unfinished} LIMIT 1`)).rowCount) {
  await sleep(5);
}
process.stdout.write(`${(performance.now() - began) / 1000}\n`, () => process.exit(0));
