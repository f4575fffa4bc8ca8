// Line charts of the status history.
import { h } from "./dom.js";
import { rateOf, samples } from "./history.js";
import { panel } from "./widgets.js";

const COLORS = ["#6474f0", "#14a89a", "#e0901a", "#d6569b", "#3a9fe0"];
const MIN_SPAN_MS = 30000;
const MAX_GAP_MS = 150000; // A longer time without samples is drawn as a gap.
const SECONDS_SHOWN_MS = 10 * 60 * 1000;
/** @type {Map<HTMLCanvasElement, import("chart.js").Chart>} */
const charts = new Map();

/** A placeholder that drawCharts fills. @param {string} title @param {Series} series @param {string} [name] */
export const chart = (title, series, name) => panel(title, h("div", { class: "chart" },
  h("canvas", { role: "img", "aria-label": title, "data-series": series, "data-name": name })));

/** @param {Series} series @param {string} name @param {number} index */
const valueAt = (series, name, index) =>
  series === "topic" || series === "consumer" ? rateOf(series, name, index) : samples[index][series].get(name) ?? 0;

/** The lines with the highest peaks. @param {Series} series @param {string} [only] */
function datasets(series, only) {
  const lines = (only ? [only] : [...new Set(samples.flatMap((sample) => [...sample[series].keys()]))]).sort().map((label) => {
    const data = samples.map(({ at }, i) => ({ x: at, y: valueAt(series, label, i) ?? NaN }));
    return { label, data, peak: Math.max(...data.map(({ y }) => y || 0)) };
  });
  const shown = lines.filter(({ peak }) => only || peak > 0).sort((a, b) => b.peak - a.peak).slice(0, COLORS.length);
  return lines.filter((line) => shown.includes(line)).map(({ label, data }, i) =>
    ({ label, data, borderColor: COLORS[i], backgroundColor: COLORS[i], spanGaps: MAX_GAP_MS }));
}

/** @param {number | string} at */
const clock = (at) => new Date(at).toLocaleTimeString("en-GB");

/** @param {CSSStyleDeclaration} style @returns {import("chart.js").ChartOptions} */
function options({ color, borderColor }) {
  const max = samples[samples.length - 1].at, min = Math.min(samples[0].at, max - MIN_SPAN_MS);
  /** @param {number | string} at */
  const tick = (at) => max - min > SECONDS_SHOWN_MS ? clock(at).slice(0, 5) : clock(at);
  return {
    animation: false, maintainAspectRatio: false, interaction: { mode: "index", intersect: false },
    elements: { point: { radius: 0 }, line: { borderWidth: 2, cubicInterpolationMode: "monotone" } },
    scales: {
      x: {
        type: "linear", min, max, grid: { display: false },
        ticks: { color, callback: tick, count: 3, maxRotation: 0, align: "inner" },
      },
      y: {
        min: 0, suggestedMax: 4, grid: { color: borderColor, drawBorder: false },
        ticks: { color, precision: 0, maxTicksLimit: 5 },
      },
    },
    plugins: {
      legend: { position: "bottom", labels: { color, boxWidth: 6, boxHeight: 6, padding: 6, font: { size: 11 } } },
      tooltip: { callbacks: { title: ([item]) => item ? clock(item.parsed.x) : "" } },
    },
  };
}

export function drawCharts() {
  Chart.defaults.font.family = getComputedStyle(document.body).fontFamily;
  for (const [canvas, drawn] of charts) {
    if (!canvas.isConnected && charts.delete(canvas)) drawn.destroy();
  }
  for (const canvas of document.querySelectorAll("canvas")) {
    if (!samples.length) break;
    const settings = options(getComputedStyle(canvas));
    const drawn = charts.get(canvas) ?? new Chart(canvas, { type: "line", data: { datasets: [] }, options: settings });
    charts.set(canvas, drawn);
    drawn.options = settings;
    // Reusing a dataset keeps a line hidden after a click on the legend.
    drawn.data.datasets = datasets(/** @type {Series} */ (canvas.dataset.series), canvas.dataset.name).map((line) =>
      Object.assign(drawn.data.datasets.find(({ label }) => label === line.label) ?? {}, line));
    drawn.update();
  }
}
