// The screen of one aggregate, its commands, and the search in job payloads.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import fs from "node:fs";
import { browser, follow, press, PROGRAM, region, scenario, see, violations } from "./support.js";

const SCRIPT = `local moontide = require "moontide"
local t = moontide.types
return {
  moontide.aggregate "room (a)" {
    initial = function() return { nights = 0 } end,
    apply = { Booked = function(state, event) state.nights = state.nights + event.payload.nights end,
      Noted = function(_, event) if event.payload.spoilt then error "cannot apply" end end },
    commands = {
      book = {
        args = { nights = t.integer(), guest = t.text(), code = t.integer { optional = true },
          late = t.boolean { optional = true }, extras = t.list(t.text(), { optional = true }) },
        run = function(_, args)
          if args.nights > 9 then return moontide.reject("too long", { most = 9, code = args.code }) end
          return moontide.event("Booked", args)
        end,
      },
      evict = { internal = true, run = function() end },
      note = function(_, args) return moontide.event("Noted", args) end,
    },
  },
  moontide.projection "rooms" { on = { Booked = function(_, event) return { guest = event.payload.guest } end } },
  moontide.query "guests" { args = { id = t.text(), least = t.integer { optional = true } }, fields = { room = t.text() },
    sql = "SELECT read_model_id AS room FROM rooms WHERE read_model_id = :id AND 1 >= COALESCE(:least, 0)" },
  moontide.event_type "Claimed" { tags = { "name" }, fields = { name = t.text() } },
  moontide.decision "claim" { args = { name = t.text() }, query = function(args) return { { tags = { name = args.name } } } end,
    apply = { Claimed = function(state) state.taken = true end },
    run = function(state, args)
      if state.taken then return moontide.reject "taken" end
      return moontide.event("Claimed", args, { aggregate_type = "name", aggregate_id = args.name })
    end },
  moontide.decision "expire" { internal = true, query = type, apply = { Claimed = type }, run = type },
  moontide.saga "stay" { id = function(event) return event.key end, starts = { "Booked" }, on = { Booked = function(_, event, ctx)
    ctx:emit("Mail", { to = event.payload.guest })
    ctx:emit("Mail", { to = "reception" })
  end } },
  moontide.event_type "Mail" { store = "typed", fields = { to = t.text() } },
  moontide.listener "mail" { delivery = "deferred", on = { Mail = function() error(moontide.permanent "no") end } },
}`;
const [READER, CLERK] = ["r", "c"].map((letter) => letter.repeat(32));

await scenario("an aggregate shows its data, and runs commands with their scope", async ({ page, folder, start, database }) => {
  fs.mkdirSync(`${folder}/handlers`);
  fs.writeFileSync(`${folder}/handlers/room.lua`, SCRIPT);
  fs.writeFileSync(`${folder}/moontide.conf.lua`, `return { database = "${database}", admin = { tokens = {
    reader = { token = "${READER}", scopes = { "read" } }, clerk = { token = "${CLERK}", scopes = { "read", "commands" } } } } }`);
  const { url } = await start(PROGRAM, ["run", "--listen", "127.0.0.1:0"]);
  async function signIn(token) {
    await page.getByLabel("Token").fill(token);
    await press(page, "Sign in");
  }

  await page.goto(`${url}/#/aggregates?id=-`);
  await signIn(CLERK);
  await see(region(page, "State"), "No events yet.");
  await see(region(page, "Commands"), "evict (internal)");
  assert.deepEqual(await region(page, "Commands").getByRole("button").allInnerTexts(), ["book", "note"]);
  await press(page, "book");
  await page.getByLabel("nights").fill("10");
  await page.getByLabel("guest").fill('Ann "A"');
  await page.getByLabel("code").fill("9007199254740993");
  await page.getByLabel("late").selectOption("true");
  await page.getByLabel("extras").fill("[tea]");
  await press(page, "Run book");
  await see(page, "extras must be");
  await page.getByLabel("extras").fill('["tea"]');
  await press(page, "Run book");
  await see(page, "too long");
  await see(page.getByRole("status").last(), /"code": 9007199254740993,\s+"most": 9/);
  assert.deepEqual(await violations(page), []);
  await page.getByLabel("nights").fill("2");
  await page.getByRole("button", { name: "Run book" }).dblclick();
  await see(page, "Accepted: Booked");
  await press(page, "Close");
  await press(page, "note");
  await page.getByLabel("Arguments").fill('{"text": "quiet"}');
  await press(page, "Run note");
  await see(page, "Accepted: Noted");
  await press(page, "Close");
  await see(region(page, "State"), "version 1");
  await see(region(page, "Sagas"), "stay");
  await see(region(page, "Read models"), "Ann");
  assert.deepEqual(await violations(page), []);
  await press(region(page, "Events"), "Booked");
  await see(region(page, "Payload"), "9007199254740993");
  await press(page, "Close");

  await follow(page, "Aggregates");
  await see(region(page, "Decisions"), "expire (internal)");
  await press(region(page, "Decisions"), "claim");
  await page.getByLabel("name").fill("Ann");
  await press(page, "Run claim");
  await see(page, "Accepted: Claimed");
  await press(page, "Close");

  await follow(page, "Read models");
  await press(region(page, "Queries"), "guests");
  await page.getByRole("dialog").getByLabel("id").fill("-");
  await press(page, "Run guests");
  await see(page.getByRole("dialog"), '"-"');
  await page.getByLabel("least").fill("2");
  await press(page, "Run guests");
  await see(page, "No rows.");
  assert.deepEqual(await violations(page), []);
  await press(page, "Close");

  execFileSync(PROGRAM, ["append"], { cwd: folder,
    input: JSON.stringify({ aggregate_type: "room (a)", aggregate_id: "bad", type: "Noted", payload: { spoilt: true } }) });
  await page.goto(`${url}/#/aggregates?id=bad`);
  await see(region(page, "State"), "cannot apply");
  await see(region(page, "Events"), "Noted");

  await page.goto(`${url}/#/jobs?status=failed&payload=${encodeURIComponent('n "A')}`);
  await see(region(page, "Listeners").getByRole("link"), /^2$/);
  await see(region(page, "Jobs"), "Mail");
  assert.equal(await region(page, "Jobs").getByRole("button", { name: "Mail" }).count(), 1);

  await press(page, "Sign out");
  await signIn(READER);
  await follow(page, "Aggregates");
  await follow(region(page, "Recently changed"), "-");
  await see(region(page, "State"), "version 1");
  assert.equal(await region(page, "Commands").count(), 0);
});

await scenario("the overview counts closed and archived streams", async ({ page, folder, start, database }) => {
  fs.mkdirSync(`${folder}/handlers`);
  fs.writeFileSync(`${folder}/handlers/till.lua`, 'return require("moontide").aggregate "till" { closes = true, apply = {} }');
  const run = (args, input) => execFileSync(PROGRAM, [...args, "--database", database], { cwd: folder, input });
  const close = (id) => run(["append"], JSON.stringify({ aggregate_type: "till", aggregate_id: id, type: "stream.Closed", payload: {} }));
  close("A");
  run(["run", "--until-idle"]);
  run(["archive", "--closed-before", "1ms", "--to", "tills.archive"]);
  ["B", "C"].forEach(close);
  const { url } = await start(PROGRAM, ["run", "--listen", "127.0.0.1:0", "--database", database]);
  await page.goto(url);
  await see(region(page, "Archives"), "tills.archive");
  assert.match(await region(page, "Streams").innerText(), /till\s+2\s+1/);
});

await browser.close();
