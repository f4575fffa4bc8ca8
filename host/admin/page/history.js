// Samples of the status since the page was opened. Rates and charts come from these.

const KEEP_MS = 10 * 60 * 1000;
const RATE_SAMPLES = 3;
const MIN_INTERVAL_MS = 500;

/** @type {{at: number, topic: Map<string, number>, consumer: Map<string, number>, lag: Map<string, number>}[]} */
export const samples = [];

/** @param {Api.Status} status */
export function record({ topics, consumers }) {
  const at = Date.now();
  if (at - (samples.at(-1)?.at ?? 0) < MIN_INTERVAL_MS) return;
  samples.push({
    at,
    topic: new Map(topics.map((t) => [t.name, t.end])),
    // A consumer without lag has read its whole topic, although idle checkpoints are saved late.
    consumer: new Map(consumers.map((c) =>
      [c.name, !c.sources && c.lag?.messages === 0 && c.state === "RUNNING"
        && topics.find((t) => t.name === c.source)?.mark || c.position])),
    lag: new Map(consumers.flatMap((c) => c.lag ? [[c.name, c.lag.messages]] : [])),
  });
  while (samples[0].at < at - KEEP_MS) samples.shift();
}

/** Positions per second. @param {"topic" | "consumer"} kind @param {string} name @param {number} [index] */
export function rateOf(kind, name, index = samples.length - 1) {
  if (index < 1) return undefined;
  const first = samples[Math.max(0, index - RATE_SAMPLES)], last = samples[index];
  const from = first[kind].get(name), to = last[kind].get(name);
  return from === undefined || to === undefined ? undefined : Math.max(0, to - from) * 1000 / (last.at - first.at);
}
