// The dialogs that forget a subject: enter it, review a dry run, and confirm by typing it again.
import { confirm, inform } from "./actions.js";
import { access, messageOf, post } from "./api.js";
import { h, refreshScreen } from "./dom.js";
import { count } from "./format.js";
import { notice, panel, table } from "./widgets.js";

/** @param {Api.Args} args */
const request = async (args) => /** @type {Api.Erasure} */ (/** @type {unknown} */ (await post("subjects/forget", args)));

/** @param {string} title @param {Api.ErasureEntry[]} entries */
const section = (title, entries) => entries.length > 0 && panel(title, table(entries, (e) => JSON.stringify(e), {
  Place: (e) => e.place, Name: (e) => e.name, Rows: (e) => e.count && count(e.count), Reason: (e) => e.reason,
}));

/** @param {Api.Erasure} report */
const describe = (report) => [
  h("p", {}, `Personal events of the subject: ${count(report.events)}`),
  section(report.dry_run ? "Will be erased" : "Erased", report.erased),
  section("Not reached", report.remaining), section("Obstacles", report.obstacles),
  section("Warnings", report.warnings ?? []),
  !!report.unsearched?.length && notice("warn", `Not searched; check these tables yourself: ${report.unsearched.join(", ")}`),
];

/** Resolves to the text that was entered, or to "" after Cancel.
 * @param {string} title @param {Child} text @param {string} label @param {boolean} destructive */
async function prompt(title, text, label, destructive) {
  const input = /** @type {HTMLInputElement} */ (h("input", { type: "text", autocomplete: "off", placeholder: "customer=C-17" }));
  return await confirm(title, [text, h("label", { class: "stack" }, label, input)], destructive) ? input.value : "";
}

async function forget() {
  const subject = await prompt("Preview erasure", h("p", {}, "The preview changes nothing."), "Subject", false);
  if (!subject) return;
  try {
    const preview = await request({ subject, dry_run: true });
    if (preview.refused) {
      await inform("The subject cannot be erased now", describe(preview));
      return;
    }
    const repeated = await prompt("Erase", [describe(preview), notice("warn", "This cannot be undone.")],
      "Type the subject again", true);
    if (!repeated) return;
    const report = await request({ subject, confirm: repeated });
    refreshScreen();
    await inform(report.complete ? "The subject is forgotten" : "Copies may remain", describe(report));
  } catch (error) {
    await inform("Erasure failed", h("p", {}, messageOf(error)));
  }
}

/** Returns null if the token lacks the scope. */
export const forgetButton = () => access.forget ? h("button", { class: "careful", onclick: forget }, "Forget a subject") : null;
