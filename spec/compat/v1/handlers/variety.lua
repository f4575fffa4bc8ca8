-- Declarations that the examples lack. Their fingerprints are in the dumps.
local moontide = require "moontide"
local t = moontide.types

local GROUPS = { prefix = "group-", size = 2, nested = { true, 1.5 } }
local function group(n) return GROUPS.prefix .. n % GROUPS.size end
local function zero() return { total = 0 } end
local function add(state, event) state.total = state.total + event.payload.n end

-- Fails on 13 until the row "fixed" exists. `digits` shows the order of delivery.
local function fragile(name, on_error, retry)
  return moontide.sql_projection(name) {
    on_error = on_error, retry = retry,
    tables = { sqlite = "sql/seen.sql", postgres = "sql/seen.sql", mysql = "sql/seen.sql" },
    on = { ["meter.Read"] = function(event, ctx)
      local function digits(key) return (ctx:query("SELECT digits FROM seen WHERE name = ?", key)[1] or {}).digits end
      if event.payload.n == 13 and not digits "fixed" then error "unlucky" end
      ctx:upsert("seen", { name = name }, { digits = (digits(name) or 0) * 100 + event.payload.n })
    end },
  }
end

return {
  moontide.aggregate "meter" {
    initial = zero,
    commands = {
      read = function(meter, args)
        return { moontide.event("meter.Read", { n = args.n, before = meter.total }) }
      end,
    },
    apply = { ["meter.Read"] = add },
    snapshot = { every = 2, version = 3 },
  },

  moontide.event_type "sample.Taken" {
    revision = 2,
    upcast = {
      [0] = { rename = { amount = "n" }, default = { unit = "g" }, remove = { "junk" } },
      [1] = function(payload) return { n = payload.n * 10, unit = payload.unit } end,
    },
    fields = { n = t.integer(), unit = t.text(), sizes = t.list(t.integer(), { optional = true }),
      place = t.record({ tags = t.set(t.text()) }, { optional = true }) },
  },

  moontide.projection "samples" {
    source = "event-capture", table = "all_types", revision = 4, distribution = "single-owner",
    key = moontide.by "unit",
    fields = {
      total = t.integer(), label = t.text { unique = true }, ratio = t.double(), price = t.decimal(10, 2),
      good = t.boolean(), on_day = t.date(), at_time = t.time(), taken = t.timestamp(), ref = t.uuid(),
      grade = t.enum { "a", "b" }, raw = t.bytes(), absent = t.text { optional = true },
    },
    initial = function()
      return { total = 0, label = "Zoë's \\ 茶 🍵", ratio = 0.25, price = "12.50", good = true, on_day = "2019-02-28",
        at_time = "23:59:01", taken = "2019-02-28T23:59:01.000001Z", ref = "00000000-0000-4000-8000-000000000001",
        grade = "b", raw = "AP8=", sizes = { 3, 1 }, tags = { "x" }, place = { city = "Köln" },
        large = 9007199254740993LL }
    end,
    on = { ["sample.Taken"] = add },
  },

  moontide.projection "groups" {
    aggregates = { "meter" }, topic = true, changes = "every", on_change = "rebuild",
    key = function(event) return group(event.payload.n), "all" end,
    initial = zero,
    on = { ["meter.Read"] = add },
  },

  moontide.projection "mirror" {
    source = "read-model:account-summary", on_missing_history = "continue",
    on = {
      ["read-model.Changed"] = function(_, event) return { balance = event.payload.balance } end,
      ["read-model.Deleted"] = function() return moontide.delete end,
    },
  },

  moontide.projection "paused" { initial = zero, on = { ["meter.Read"] = add } },
  fragile("blocked", "dead_letter_key"),
  fragile("buried", function() return "dead_letter" end),
  fragile("skipping", "skip"),
  fragile("halted", "halt"),
  fragile("retrying", "halt", { attempts = 2, delay = "1h", max_delay = "1h" }),
}
