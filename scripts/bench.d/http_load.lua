-- The requests that wrk sends for http_api.py. Each written account gets ten events.
-- luacheck: globals wrk init request
local KEYS, READ = 10000, "/v1/read-models/account-summary/A-"
local sent, load, position = -2, nil, nil -- wrk discards the first request

local function account() return math.floor(sent / 10000) * 1000 + sent % 1000 end

local loads = {}

function loads.append()
  return "POST", "/v1/events", { ["Content-Type"] = "application/json" },
    ('{"aggregate_type":"bank.account","aggregate_id":"A-%d","type":"account.Deposited","payload":{"amount":100}}')
      :format(account())
end

function loads.command()
  local opens = sent % 10000 < 1000
  return "POST", ("/v1/commands/bank.account/A-%d/%s"):format(account(), opens and "open" or "deposit"),
    { ["Content-Type"] = "application/json", ["Idempotency-Key"] = "key-" .. sent },
    opens and '{"iban":"DE01"}' or '{"amount":100}'
end

function loads.decision()
  return "POST", "/v1/decisions/deposit",
    { ["Content-Type"] = "application/json", ["Idempotency-Key"] = "key-" .. sent },
    ('{"account":"A-%d","amount":100}'):format(account())
end

function loads.read() return "GET", READ .. math.random(0, KEYS - 1) end
function loads.wait() return "GET", READ .. sent % KEYS .. "?timeout=60s&wait=" .. position end
function loads.stream() return "GET", "/v1/events", { Accept = "text/event-stream" } end

function init(args) load, position = loads[args[1]], args[2] end

function request()
  sent = sent + 1
  return wrk.format(load())
end
