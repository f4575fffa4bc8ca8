// The form of a command, built from the schema of its declared arguments.
import { access, ApiError, messageOf, openApi, runCommand } from "./api.js";
import { h, refreshScreen, render } from "./dom.js";
import { buttons, muted, notice } from "./widgets.js";

/** @type {Record<string, string>} */
const EXAMPLES = {
  "date": "2027-01-31", "date-time": "2027-01-31T12:00:00Z", "decimal": "12.50", "object": "{ }", "array": "[ ]",
};

/** @param {string} aggregate */
export const mayCommand = (aggregate) => ["write", "commands", `commands:${aggregate}`].some((s) => access.scopes.includes(s));

/** Escapes a name as the paths of the OpenAPI document do. @param {string} name */
const segment = (name) => encodeURIComponent(name).replace(/[!'()*]/g, (c) => `%${c.charCodeAt(0).toString(16).toUpperCase()}`);

/** @param {string} aggregate @param {string} name */
async function schemaOf(aggregate, name) {
  const { paths, components } = await openApi();
  const { schema } = paths[`/v1/commands/${segment(aggregate)}/{id}/${segment(name)}`].post.requestBody.content["application/json"];
  return schema.$ref ? components.schemas[schema.$ref.replace(/.*\//, "")] : schema;
}

/** Checks JSON without parsing it into the request, since that would round long numbers.
 * @param {string} name @param {string} text */
function checked(name, text) {
  try {
    JSON.parse(text);
    return text;
  } catch {
    throw new Error(`${name} must be a number or other JSON, not ${text}`);
  }
}

/** @param {string} name @param {Api.Schema} declared @param {boolean} required @param {number} index */
function field(name, declared, required, index) {
  const { type = "", format = "", enum: values } = declared.anyOf?.[0] ?? declared;
  const choices = type === "boolean" ? ["true", "false"] : values, id = `argument-${index}`;
  const attributes = { id, required: required && type !== "string", placeholder: EXAMPLES[format] ?? EXAMPLES[type] };
  const input = choices ? h("select", { id, required }, ["", ...choices].map((value) => h("option", { value }, value)))
    : ["object", "array"].includes(type) ? h("textarea", attributes) : h("input", { ...attributes, autocomplete: "off" });
  return {
    element: h("div", {}, h("label", { for: id }, name, !required && muted(" (optional)")), input),
    /** The value as JSON, or nothing for an empty optional field. */
    read: () => !input.value && !required ? undefined : type === "string" ? JSON.stringify(input.value) : checked(name, input.value),
  };
}

const newKey = () => crypto.getRandomValues(new Uint32Array(4)).join("-");

/** @param {string} aggregate @param {string} id @param {string} name */
export async function commandForm(aggregate, id, name) {
  const { properties, required = [] } = await schemaOf(aggregate, name);
  const entries = Object.entries(properties ?? { Arguments: { type: "object" } })
    .sort(([a], [b]) => Number(required.includes(b)) - Number(required.includes(a)));
  const fields = entries.map(([member, schema], i) => field(member, schema, required.includes(member), i));
  const outcome = h("div", { role: "status" }), run = h("button", { class: "primary" }, `Run ${name}`);
  let key = newKey();

  function body() {
    if (!properties) return fields[0].read() ?? "{}";
    const values = fields.map((one) => one.read());
    return `{${entries.flatMap(([member], i) => values[i] === undefined ? [] : `${JSON.stringify(member)}:${values[i]}`)}}`;
  }

  /** @param {Event} event */
  async function onsubmit(event) {
    event.preventDefault();
    run.disabled = true;
    try {
      const { events } = await runCommand({ aggregate, id, name }, body(), key);
      // The button stays off, so that a double click cannot run the command twice.
      render(outcome, notice("good", `Accepted: ${events.map((e) => e.type).join(", ") || "no events"}`));
      refreshScreen();
    } catch (error) {
      // After an unknown outcome, the same key makes a second try safe.
      if (error instanceof ApiError && error.code >= 400 && error.code < 500) key = newKey();
      render(outcome, notice("bad", messageOf(error)));
      run.disabled = false;
    }
  }

  return h("form", { class: "command stack", onsubmit }, h("p", {}, muted(`${aggregate} ${id}`)),
    fields.map((one) => one.element), buttons(run), outcome);
}
