-- The relay looks for lapsed deliveries before each batch. Without these indexes it reads all that are waiting.
create index delivery_claimed on delivery (claimed_until) where status = 'sending';
create index delivery_repeated on delivery (template_since) where status = 'pending' and template_since is not null;

-- Each message asks whether something waits for its sender. The condition is that of Outbox.HELD.
create index delivery_waiting_for_resident on delivery (resident_id)
    where status = 'held' or status = 'pending' and channel is not null and template_id is null;
