-- Acquires the resident's lock for one message, unless the message is already handled or must wait.
-- KEYS: 1 cached reply, 2 lock, 3 queue, 4 heartbeats, 5 state, 6 last turn, 7 kept messages (all of one resident)
-- ARGV: 1 message key, 2 lease id, 3 lease in ms, 4 timeout in ms for a waiter that stops polling,
--       5 rate window in ms, 6 the earliest arrival in ms of a kept message that still counts
-- Returns: {'done', reply} | {'wait'} | {'begun', fencing token, state, number of turns in the rate window,
--          then the keys of the kept messages that arrived before this one}
local reply, holder, state, last = unpack(redis.call('MGET', KEYS[1], KEYS[2], KEYS[5], KEYS[6]))
if reply then
  redis.call('ZREM', KEYS[3], ARGV[1])
  redis.call('HDEL', KEYS[4], ARGV[1])
  return {'done', reply}
end

local time = redis.call('TIME')
local micros = time[1] * 1000000 + time[2]
local millis = math.floor(micros / 1000)

if holder and string.sub(holder, string.find(holder, '|', 1, true) + 1) == ARGV[1] then
  return {'wait'} -- another delivery of this message is being processed
end

-- Most messages find the lock free and skip the queue.
if holder or redis.call('EXISTS', KEYS[3]) == 1 then
  redis.call('ZADD', KEYS[3], 'NX', micros, ARGV[1])
  redis.call('HSET', KEYS[4], ARGV[1], millis)
  redis.call('PEXPIRE', KEYS[3], 600000)
  redis.call('PEXPIRE', KEYS[4], 600000)
  if holder then
    return {'wait'}
  end

  local first = redis.call('ZRANGE', KEYS[3], 0, 0)[1]
  while first ~= ARGV[1] do
    local beat = tonumber(redis.call('HGET', KEYS[4], first) or '0')
    if millis - beat <= tonumber(ARGV[4]) then
      return {'wait'}
    end
    redis.call('ZREM', KEYS[3], first)
    redis.call('HDEL', KEYS[4], first)
    first = redis.call('ZRANGE', KEYS[3], 0, 0)[1]
  end

  redis.call('ZREM', KEYS[3], ARGV[1])
  redis.call('HDEL', KEYS[4], ARGV[1])
end

redis.call('SET', KEYS[2], ARGV[2] .. '|' .. ARGV[1], 'PX', ARGV[3])

-- The last turn is stored as: fencing token, end of the rate window in ms, turns in that window.
local fence, window, pace = string.match(last or '0 0 0', '(%d+) (%d+) (%d+)')
fence = string.format('%d', math.max(fence + 1, micros))
if millis >= tonumber(window) then
  window, pace = string.format('%d', millis + ARGV[5]), 0
end
pace = string.format('%d', pace + 1)
redis.call('SET', KEYS[6], fence .. ' ' .. window .. ' ' .. pace, 'PX', '86400000')

local begun = {'begun', fence, state or '', pace}
if redis.call('EXISTS', KEYS[7]) == 1 then
  local arrived = redis.call('ZSCORE', KEYS[7], ARGV[1]) or '+inf'
  for _, kept in ipairs(redis.call('ZRANGEBYSCORE', KEYS[7], ARGV[6], arrived)) do
    if kept == ARGV[1] then
      break
    end
    table.insert(begun, kept)
  end
end
return begun
