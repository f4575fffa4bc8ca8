-- Repeatable random numbers for property specs. MOONTIDE_SPEC_SEED selects another sequence.
local seeded = { seed = tonumber(os.getenv "MOONTIDE_SPEC_SEED") or 1 }

--- Returns a function that draws a whole number from 1 to n.
function seeded.new()
  local value = seeded.seed * 7919 % 2147483646 + 1
  return function(n)
    value = value * 48271 % 2147483647
    return value % n + 1
  end
end

return seeded
