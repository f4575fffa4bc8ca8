// The client of the HTTP API.

const READ_TIMEOUT_MS = 30000;
const TOKEN_KEY = `moontide.token:${location.pathname}`;

export const token = {
  get: () => sessionStorage.getItem(TOKEN_KEY),
  /** @param {string} value */
  set: (value) => sessionStorage.setItem(TOKEN_KEY, value),
  clear: () => sessionStorage.removeItem(TOKEN_KEY),
};

/** What the token allows. */
export const access = { operate: false, forget: false, scopes: /** @type {string[]} */ ([]) };

export class ApiError extends Error {
  /** @param {number} code 0 without a response @param {string} message @param {unknown} [details] of a rejection
   * @param {Api.Status} [report] the readable part of a status */
  constructor(code, message, details, report) {
    super(message);
    this.code = code;
    this.details = details;
    this.report = report;
  }
}

/** A number that prints as it was written, because a double would round it. */
class ExactNumber extends Number {
  /** @param {string} source */
  constructor(source) {
    super(source);
    this.source = source;
  }
  toString() { return this.source; }
  toJSON() { return JSON.rawJSON(this.source); }
}

/** @param {string} _key @param {unknown} value @param {{source: string}} [parsed] */
function keepDigits(_key, value, parsed) {
  if (typeof value !== "number") return value;
  if (!parsed) throw new Error("This browser cannot read 64-bit numbers exactly. Update it to use the console.");
  return String(value) === parsed.source ? value : new ExactNumber(parsed.source);
}

/** Omits undefined values. @param {Api.Args} args */
export function queryString(args) {
  const pairs = Object.entries(args).flatMap(([name, values]) =>
    [values ?? []].flat().map((value) => `${encodeURIComponent(name)}=${encodeURIComponent(value)}`));
  return pairs.length ? `?${pairs.join("&")}` : "";
}

/** Moves the values of the placeholders from `args` into the path. @param {string} route @param {Api.Args} args */
const pathOf = (route, args) => "v1/" + route.replace(/\{(\w+)\}/g, (_, name) => {
  const value = String(args[name] ?? "");
  // Browsers remove a dot segment even if it is escaped. The segment "-" takes the value from the arguments.
  if (["", ".", "..", "-"].includes(value)) return "-";
  delete args[name];
  return encodeURIComponent(value);
});

/** @param {string} url @param {string} [body] makes it a POST @param {Record<string, string>} [more] headers */
async function request(url, body, more) {
  const headers = new Headers({ "Content-Type": "application/json", ...more });
  if (token.get()) headers.set("Authorization", `Bearer ${token.get()}`);
  const sent = fetch(url, body === undefined ? { headers, signal: AbortSignal.timeout(READ_TIMEOUT_MS) }
    : { method: "POST", headers, body });
  const response = await sent.catch(() => { throw new ApiError(0, "The host does not respond."); });
  if (response.ok) return JSON.parse(await response.text(), keepDigits);
  const problem = await response.text().then((text) => JSON.parse(text, keepDigits)).catch(() => ({}));
  throw new ApiError(response.status, problem.detail ?? `The server returned status ${response.status}.`, problem.details,
    problem.findings && problem);
}

/**
 * @template {keyof Api.Results} Route
 * @param {Route} route @param {Api.Args} [args] @returns {Promise<Api.Results[Route]>}
 */
export const get = (route, { ...args } = {}) => request(pathOf(route, args) + queryString(args));

/** @param {string} route @param {Api.Args} args @returns {Promise<Record<string, unknown>>} */
export const post = (route, { ...args }) => request(pathOf(route, args), JSON.stringify(args));

/**
 * @param {Api.Args} target `aggregate`, `id` and `name`, or `decision` @param {string} body the arguments as JSON
 * @param {string} key the command's id @returns {Promise<{events: Api.Event[], repeated: boolean}>}
 */
export const runCommand = ({ ...target }, body, key) => request(
  pathOf("decision" in target ? "decisions/{decision}" : "commands/{aggregate}/{id}/{name}", target) + queryString(target),
  body, { "Idempotency-Key": key });

/** @param {string} query @param {Api.Args} args @returns {Promise<{rows: Record<string, unknown>[], truncated: boolean}>} */
export const runQuery = (query, args) => request(pathOf("queries/{query}", { query }) + queryString(args));

/** Parses JSON without rounding its numbers. @param {string} text */
export const parseExact = (text) => JSON.parse(text, keepDigits);

/** @returns {Promise<Api.OpenApi>} */
export const openApi = () => request("openapi.json?application=true");

/** For `catch`: turns a 404 into null. @param {unknown} error */
export function ifMissing(error) {
  if (error instanceof ApiError && error.code === 404) return null;
  throw error;
}

/** For `catch`: returns the message of a refused argument. @param {unknown} error */
export function ifInvalid(error) {
  if (error instanceof ApiError && error.code === 400) return error.message;
  throw error;
}

/** @param {unknown} error */
export const messageOf = (error) => error instanceof Error ? error.message : String(error);
