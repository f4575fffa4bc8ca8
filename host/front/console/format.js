// Numbers and times as text.
import { h } from "./dom.js";

/** @param {number} value an integer */
export const count = (value) => String(value).replace(/\B(?=(\d{3})+$)/g, ",");

/** @param {number} value @param {string} noun */
export const plural = (value, noun) => `${count(value)} ${noun}${value === 1 ? "" : "s"}`;

/** @param {number[]} values */
export const sum = (values) => values.reduce((a, b) => a + b, 0);

/** @param {number | undefined} value */
export function rate(value) {
  if (value === undefined) return "–";
  return `${value.toLocaleString("en", { maximumFractionDigits: value < 10 ? 1 : 0 })}/s`;
}

/** @param {number} seconds */
export function duration(seconds) {
  for (const [unit, size] of Object.entries({ d: 86400, h: 3600, min: 60, s: 1 })) {
    if (seconds >= size) return `${Math.round(seconds / size)} ${unit}`;
  }
  return `${Math.round(seconds * 1000)} ms`;
}

/** A relative time, with the exact one as its tooltip. @param {string | null | undefined} timestamp */
export function time(timestamp) {
  if (!timestamp) return null;
  const age = (Date.now() - Date.parse(timestamp)) / 1000;
  const text = age < 0 ? `in ${duration(-age)}` : `${duration(age)} ago`;
  return h("time", { datetime: timestamp, title: timestamp }, Math.abs(age) < 1 ? "now" : text);
}

/** "DEAD_LETTER" becomes "dead letter". @param {string} name */
export const words = (name) => name.toLowerCase().replaceAll("_", " ");

/** @param {string} text @param {number} length */
export const shorten = (text, length) => text.length > length ? `${text.slice(0, length - 1)}…` : text;
