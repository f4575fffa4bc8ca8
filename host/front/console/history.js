// Samples of the status, from the host's history and from the refreshes of this page. Rates and charts come from these.
import { get } from "./api.js";

/** @typedef {{at: number} & Record<Series, Map<string, number>>} Sample */

const KEEP_MS = 60 * 60 * 1000;
const RATE_SPAN_MS = 5000;
const MIN_INTERVAL_MS = 500;

/** The host's samples, followed by newer ones of this page. Times are on the host's clock. @type {Sample[]} */
export let samples = [];
/** @type {Sample[]} */
let stored = [];
/** The time of the last stored sample, as the host wrote it. @type {string | undefined} */
let after;
let offset = 0; // How far the host's clock is ahead of the browser's.

export const hostNow = () => Date.now() + offset;

/** Fetches the samples that the host has taken since the last call. */
export async function follow() {
  const history = await get("history", { after });
  offset = Date.parse(history.now) - Date.now();
  /** @param {Record<string, number>} values */
  const map = (values) => new Map(Object.entries(values));
  const fresh = history.samples.map((s) => ({
    at: Date.parse(s.at), topic: map(s.topics), consumer: map(s.positions), lag: map(s.lag), failed: map(s.failed_messages),
  })).filter(({ at }) => at > (stored.at(-1)?.at ?? 0));
  after = history.samples.at(-1)?.at ?? after;
  stored = [...stored, ...fresh].filter(({ at }) => at > hostNow() - KEEP_MS);
}

/**
 * Checkpoints of partitions without messages are saved late, so the lag tells better how far a consumer has read.
 * @param {Api.Consumer} c @param {Api.Status["topics"]} topics
 */
function positionOf(c, topics) {
  if (c.sources || c.state !== "RUNNING") return c.position;
  if (c.lag?.position) return c.lag.position - 1;
  return c.lag?.messages === 0 && topics.find((t) => t.name === c.source)?.mark || c.position;
}

/** @param {Api.Status} status */
export function record({ topics, consumers }) {
  const at = hostNow(), last = stored.at(-1)?.at ?? at - KEEP_MS;
  samples = [...stored, ...samples.filter((sample) => sample.at > last)];
  if (at - (samples.at(-1)?.at ?? 0) < MIN_INTERVAL_MS) return;
  samples.push({
    at,
    topic: new Map(topics.flatMap((t) => t.end === null ? [] : [[t.name, t.end]])),
    consumer: new Map(consumers.map((c) => [c.name, positionOf(c, topics)])),
    lag: new Map(consumers.map((c) => [c.name, c.lag?.messages ?? 0])),
    failed: new Map(consumers.map((c) => [c.name, c.failed_messages])),
  });
}

/** Positions per second. @param {"topic" | "consumer"} kind @param {string} name @param {number} [index] */
export function rateOf(kind, name, index = samples.length - 1) {
  if (index < 1) return undefined;
  const last = samples[index];
  let start = index - 1;
  while (start > 0 && last.at - samples[start].at < RATE_SPAN_MS) start--;
  const first = samples[start], from = first[kind].get(name), to = last[kind].get(name);
  return from === undefined || to === undefined ? undefined : Math.max(0, to - from) * 1000 / (last.at - first.at);
}
