-- Counts a login attempt in each counter, unless one is at its limit. Rejected attempts do not extend the wait.
-- KEYS: the counters
-- ARGV: 1 window in ms, then the limit of each counter
-- The second counter is per account. Attackers can fill it, so it blocks only an IP address that has tried this account twice.
local fresh = tonumber(redis.call('GET', KEYS[1]) or '0') < 2
for i, key in ipairs(KEYS) do
  if tonumber(redis.call('GET', key) or '0') >= tonumber(ARGV[i + 1]) and not (i == 2 and fresh) then
    return 0
  end
end
for i, key in ipairs(KEYS) do
  if redis.call('INCR', key) == 1 then
    redis.call('PEXPIRE', key, ARGV[1])
  end
end
return 1
