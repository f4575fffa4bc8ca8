-- Reads /metrics. A series is written without "moontide_" and without its `kind` label.
local process = require "spec.support.process"

local metrics = {}

--- The values by series, and the text. promtool does not detect duplicate series.
function metrics.scrape(api)
  local response, values = api:get "/metrics", {}
  assert(response.code == 200, response.body)
  for series, value in response.body:gmatch "\nmoontide_([^\n]+) (%S+)" do
    series = series:gsub(',kind="[^"]*"', "")
    assert(not values[series], "duplicate series " .. series)
    values[series] = assert(tonumber(value))
  end
  return values, response.body
end

function metrics.await(api, expected)
  local values, text, wrong
  process.wait_until(function()
    values, text = metrics.scrape(api)
    for series, value in pairs(expected) do
      wrong = ("%s to be %s, not %s"):format(series, value, values[series])
      if values[series] ~= value then return false end
    end
    return true
  end, 60, function() return wrong .. "\n" .. api.host:err() end)
  return values, text
end

return metrics
