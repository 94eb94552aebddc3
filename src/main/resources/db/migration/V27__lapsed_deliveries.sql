-- The relay looks for lapsed deliveries before each batch. Without these indexes it reads all that are waiting.
create index delivery_claimed on delivery (claimed_until) where status = 'sending';
create index delivery_repeated on delivery (template_since) where status = 'pending' and template_since is not null;
