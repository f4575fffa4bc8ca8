// Line charts of the status history.
import { h } from "./dom.js";
import { rateOf, samples } from "./history.js";
import { panel } from "./widgets.js";

/** @typedef {"topic" | "consumer" | "lag"} Series */

const COLORS = ["#6474f0", "#14a89a", "#e0901a", "#d6569b", "#3a9fe0", "#8b9a2c"];
const MIN_SPAN_MS = 30000;
/** @type {Map<HTMLCanvasElement, import("chart.js").Chart>} */
const charts = new Map();

/** A placeholder that drawCharts fills. @param {string} title @param {Series} series @param {string} [name] */
export const chart = (title, series, name) => panel(title, h("div", { class: "chart" },
  h("canvas", { role: "img", "aria-label": title, "data-series": series, "data-name": name })));

/** The lines with the highest peaks. @param {Series} series @param {string} [only] */
function datasets(series, only) {
  const lines = (only ? [only] : [...samples.at(-1)?.[series].keys() ?? []]).map((label) => ({
    label,
    data: samples.map(({ at, lag }, i) => ({ x: at, y: (series === "lag" ? lag.get(label) : rateOf(series, label, i)) ?? NaN })),
  }));
  /** @param {typeof lines[0]} line */
  const peak = (line) => Math.max(...line.data.map(({ y }) => y || 0));
  const shown = lines.toSorted((a, b) => peak(b) - peak(a)).slice(0, COLORS.length);
  return lines.filter((line) => shown.includes(line)).map((line, i) =>
    ({ ...line, borderColor: COLORS[i], backgroundColor: `${COLORS[i]}20` }));
}

/** @param {number | string} at */
const clock = (at) => new Date(at).toLocaleTimeString("en-GB");

/** @param {CSSStyleDeclaration} style @returns {import("chart.js").ChartOptions} */
function options({ color, borderColor }) {
  const max = samples[samples.length - 1].at;
  return {
    animation: false, maintainAspectRatio: false, interaction: { mode: "index", intersect: false },
    elements: { point: { radius: 0 }, line: { borderWidth: 2, fill: true, cubicInterpolationMode: "monotone" } },
    scales: {
      x: {
        type: "linear", min: Math.min(samples[0].at, max - MIN_SPAN_MS), max, grid: { display: false },
        ticks: { color, callback: clock, count: 4, maxRotation: 0, align: "inner" },
      },
      y: {
        min: 0, suggestedMax: 4, grid: { color: borderColor, drawBorder: false },
        ticks: { color, precision: 0, maxTicksLimit: 5 },
      },
    },
    plugins: {
      legend: { position: "bottom", labels: { color, boxWidth: 8, boxHeight: 8 } },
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
