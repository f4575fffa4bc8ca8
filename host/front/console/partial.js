// The status of a database with a locked table. The host sends it as an error, with null for each unread figure.
import { ApiError, get } from "./api.js";

/** Members that a complete status may omit, so the screens do without them. */
const OPTIONAL = ["activity", "streams", "archives"];

/** @param {Api.Consumer} consumer */
const isIncomplete = ({ position, undelivered, owners }) => [position, undelivered, owners].some((figure) => figure === null);

/** Reading an unread member throws the error, so that no screen shows a zero for it.
 * @param {Api.Status} report @param {ApiError} error */
function guarded(report, error) {
  const unread = Object.entries(report).filter(([name, value]) => value === null && !OPTIONAL.includes(name)).map(([name]) => name);
  if (report.consumers?.some(isIncomplete)) unread.push("consumers");
  for (const name of unread) Object.defineProperty(report, name, { get() { throw error; } });
  return report;
}

/** @param {boolean} sample @returns {Promise<Api.Status>} */
export const getStatus = (sample) => get("status", { sample }).catch((error) => {
  if (error instanceof ApiError && error.report) return guarded(error.report, error);
  throw error;
});

/** @param {Api.Status} status */
export const isPartial = (status) => status.findings.some((finding) => finding.kind === "table_locked");

/** The result of `read`, or `fallback` if it needs an unread member.
 * @template T, F @param {() => T} read @param {F} fallback @returns {T | F} */
export function unlessUnread(read, fallback) {
  try {
    return read();
  } catch (error) {
    if (error instanceof ApiError && error.report) return fallback;
    throw error;
  }
}
