// Shows JSON and script source.
import { get, ifMissing } from "./api.js";
import { h } from "./dom.js";
import { shorten } from "./format.js";
import { link, panel } from "./widgets.js";

const HIGHLIGHT_MAX = 50000; // characters
const CONTEXT_LINES = 4;
const TOKEN = new RegExp([
  /(?<comment>--.*)|(?<name>"(?:\\.|[^"\\])*":)|(?<string>"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*')/,
  /(?<literal>\b(?:\d[\w.]*|true|false|nil|null)\b)/,
  /(?<keyword>\b(?:and|do|else|elseif|end|for|function|if|in|local|not|or|repeat|return|then|until|while)\b)/,
  /\w+|\s+|[^]/,
].map((pattern) => pattern.source).join("|"), "g");

/** @param {string} text JSON or Lua */
function highlight(text) {
  if (text.length > HIGHLIGHT_MAX) return text;
  return [...text.matchAll(TOKEN)].map(({ 0: token, groups = {} }) => {
    const kind = Object.keys(groups).find((name) => groups[name]);
    return kind ? h("span", { class: kind }, token) : token;
  });
}

/** @param {unknown} value */
export const json = (value) => h("pre", { class: "json" }, highlight(JSON.stringify(value ?? null, null, 2)));

/** @param {unknown} value */
export const preview = (value) => h("code", { class: "preview" }, shorten(JSON.stringify(value ?? null), 160));

/** @param {string | null | undefined} text */
export const errorText = (text) => text ? h("code", { class: "error", title: shorten(text, 1000) }, shorten(text, 240)) : null;

/** @param {string} text @param {number} marked a line number, or 0 @param {number} [context] */
export const listing = (text, marked, context = Infinity) => h("pre", { class: "source", tabindex: 0 },
  text.trimEnd().split(/\r\n?|\n/).map((line, index) => Math.abs(index + 1 - marked) <= context &&
    h(index + 1 === marked ? "mark" : "div", { "data-line": index + 1 }, highlight(line))));

/** @param {string} text the hunks of a unified diff */
export const difference = (text) => h("pre", { class: "source diff", tabindex: 0 }, text.replace(/\n$/, "").split("\n").map((line) =>
  h(line[0] === "+" ? "ins" : line[0] === "-" ? "del" : "div", {}, line)));

/** @param {{file: string, line: number}} place */
export const sourceLink = ({ file, line }) => link(`${file}:${line}`, "scripts", { file, line });

/** The source around the line that an error names. @param {string | null | undefined} reason */
export async function failingLine(reason) {
  const [, file, digits] = reason?.match(/(?:^|: )([^:]+\.lua):(\d+)/) ?? [];
  const found = file && await get("scripts/source", { file }).catch(ifMissing);
  const line = Number(digits);
  return found && panel("Failing line, in the current release", listing(found.source, line, CONTEXT_LINES),
    sourceLink({ file, line }));
}

/** Each frame links to its line. @param {string} trace one "file:line in name" per line */
export function stackTrace(trace) {
  return panel("Stack trace", h("pre", { class: "json" }, trace.split("\n").map((frame) => {
    const [, file, digits, rest] = frame.match(/^(.+\.lua):(\d+)(.*)$/) ?? [];
    return h("div", {}, file ? [sourceLink({ file, line: Number(digits) }), rest] : frame);
  })));
}
