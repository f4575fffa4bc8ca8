// Opens the explanation of a code. The build generates codes.json from host/front/codes, as for `moontide explain`.
import { details } from "./actions.js";
import { errorText } from "./code.js";
import { h } from "./dom.js";
import { facts, muted, notice, panel, sentence } from "./widgets.js";

/** The explanations hold no data, so they need no token. @returns {Promise<Api.Explanation[]>} */
async function explanations() {
  const response = await fetch("console/codes.json");
  if (!response.ok) throw new Error(`The explanations cannot be loaded: ${response.status}`);
  return response.json();
}

/** A panel of paragraphs. A line that begins with "* " is an item. @param {string} title @param {string} text */
const section = (title, text) => panel(title, h("div", { class: "explanation" }, text.split("\n").map((line) =>
  line.startsWith("* ") ? h("ul", {}, h("li", {}, sentence(line.slice(2)))) : h("p", {}, sentence(line)))));

/** @param {string} code */
async function explanation(code) {
  const found = (await explanations()).find((item) => item.code === code);
  if (!found) return muted("This release has no explanation for that code.");
  return [
    h("p", {}, h("strong", {}, sentence(found.summary))),
    found.start && facts({ Verdict: found.start }),
    section("Cause", found.cause), section("Risk", found.risk), section("Remedy", found.remedy),
    muted("The manual has more in ", h("code", {}, found.see), "."),
  ];
}

/** A button with the code's name. @param {string | undefined} code */
export const explain = (code) => code ? details(code, () => explanation(code)) : null;

/** The button for the class that a failure's reason begins with. @param {string | null | undefined} reason */
export const explainFailure = (reason) => explain(reason?.match(/^[a-z]+(?=: )/)?.map((name) => `failure/${name}`)[0]);

/** @param {string | null | undefined} reason */
export const failureText = (reason) => reason ? h("span", { class: "failure" }, errorText(reason), " ", explainFailure(reason)) : null;

/** @param {string | null | undefined} reason */
export const failureNotice = (reason) => reason ? notice("bad", h("span", {}, reason, " ", explainFailure(reason))) : null;
