-- Counts a try in each counter, unless one of them is full: who is turned away waits no longer by trying again.
-- KEYS: the counters
-- ARGV: 1 how long tries count in ms, then the most that each counter may reach
-- The second counter is the account's. Strangers can fill it, so it stops only an address that has tried this account twice.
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
