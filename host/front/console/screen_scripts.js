import { action } from "./actions.js";
import { get } from "./api.js";
import { listing } from "./code.js";
import { h } from "./dom.js";
import { empty, heading, href, notice, panel } from "./widgets.js";

/** @param {Context} context */
export async function scripts({ query, status }) {
  const { version, files } = await get("scripts");
  const file = query.file ?? files[0]?.name;
  return [
    heading("Scripts", ["This host runs version ", h("code", {}, version.slice(0, 8))], action("Reload", "scripts/reload", {})),
    status.scripts.map(({ host, error }) => error && notice("bad", `${host} refused a version: ${error}`)),
    file ? h("div", { class: "files" },
      panel("Files", h("nav", { "aria-label": "Script files" }, files.map(({ name }) =>
        h("a", { href: href("scripts", { file: name }), "aria-current": name === file }, name)))),
      panel(file, listing((await get("scripts/source", { file })).source, Number(query.line) || 0)))
      : empty("No scripts", "Add a Lua file to the scripts folder."),
  ];
}
