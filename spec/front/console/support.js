// Real hosts on loopback ports, and Chromium. MOONTIDE and CHROMIUM name other programs.
// With MOONTIDE_DIALECTS=postgres, each scenario gets a database on the server at POSTGRES_URL.
import assert from "node:assert/strict";
import { execFileSync, execSync, spawn } from "node:child_process";
import { once } from "node:events";
import fs from "node:fs";
import os from "node:os";
import path from "node:path";
import { test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import axe from "axe-core";
import { chromium } from "playwright-core";

export const ROOT = fileURLToPath(new URL("../../..", import.meta.url));
export const PROGRAM = path.resolve(process.env.MOONTIDE ?? `${ROOT}build/release/moontide`);
const PATIENCE_MS = Number(process.env.PATIENCE_MS ?? 60000);

export const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? execSync("command -v chromium").toString().trim(),
  args: ["--disable-gpu", "--disable-quic", "--disable-sync", "--no-proxy-server",
    "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"],
});

export async function until(condition) {
  for (const end = Date.now() + PATIENCE_MS; Date.now() < end; await setTimeout(50)) {
    const value = await condition();
    if (value) return value;
  }
  assert.fail(`timed out: ${condition}`);
}

export const see = (scope, text) => scope.getByText(text).filter({ visible: true }).first().waitFor();
export const press = (scope, name) => scope.getByRole("button", { name, exact: true }).first().click();
export const follow = (scope, name) => scope.getByRole("link", { name, exact: true }).first().click();
export const region = (scope, name) => scope.getByRole("region", { name, exact: true });

export async function confirm(page, name) {
  await press(page, name);
  await press(page.getByRole("dialog", { name: `${name}?` }), name);
}

/** The serious and critical findings of axe-core on the current screen. */
export async function violations(page) {
  if (!await page.evaluate(() => "axe" in window)) await page.evaluate(`${axe.source}; null`);
  const { violations: found } = await page.evaluate(() => window.axe.run({ preload: false, resultTypes: ["violations"] }));
  return found.filter(({ impact }) => ["serious", "critical"].includes(impact))
    .map(({ id, nodes }) => `${id}: ${nodes[0].html} ${nodes[0].failureSummary}`);
}

function createDatabase() {
  if (process.env.MOONTIDE_DIALECTS !== "postgres") return { url: "sqlite:shop.db", drop() {} };
  const name = `console_${crypto.randomUUID().replaceAll("-", "")}`, url = new URL(process.env.POSTGRES_URL);
  const psql = (sql) => execFileSync("psql", [process.env.POSTGRES_URL, "-Xqc", sql]);
  psql(`CREATE DATABASE ${name}`);
  url.pathname = name;
  return { url: url.href, drop: () => psql(`DROP DATABASE ${name} WITH (FORCE)`) };
}

/** A test with a folder, a database, a page and `start`. It also fails on a script error or a policy violation. */
export const scenario = (name, body) => test(name, async () => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), "moontide-console-"));
  const context = await browser.newContext({ viewport: { width: 1360, height: 900 }, reducedMotion: "reduce" });
  context.setDefaultTimeout(PATIENCE_MS);
  const page = await context.newPage(), errors = [], stops = [], database = createDatabase();
  page.on("pageerror", (error) => errors.push(error.stack));
  page.on("console", (line) => {
    if (line.type() === "error" && !line.text().startsWith("Failed to load resource")) errors.push(line.text());
  });

  async function start(program, args, env, ready = /http:\/\/127\.0\.0\.1:\d+/) {
    const child = spawn(program, args, { cwd: folder, env: { ...process.env, DATABASE_URL: undefined, ...env } });
    const exited = once(child, "close");
    const stop = () => { child.kill(); return exited; };
    let output = "";
    stops.push(stop);
    for (const stream of [child.stdout, child.stderr]) stream.on("data", (data) => { output += data; });
    const [url] = await until(() => {
      assert.equal(child.exitCode, null, output);
      return output.match(ready);
    });
    return { url, stop };
  }

  try {
    await body({ page, folder, start, database: database.url });
    assert.deepEqual(errors, []);
  } catch (error) {
    const text = await page.locator("body").innerText();
    throw new Error(`${error.stack}\n${errors}\nThe page shows: ${text.replace(/\s+/g, " ")}`);
  } finally {
    await context.close();
    await Promise.all(stops.map((stop) => stop()));
    database.drop();
    fs.rmSync(folder, { recursive: true });
  }
});
