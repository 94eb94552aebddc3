create table pending_transcript (
    message_id    bigint primary key references message on delete cascade,
    media_id      text        not null,
    wide_media_id text        not null,
    confidential  boolean     not null,
    question      text        not null,
    due_at        timestamptz not null
);
comment on table pending_transcript is 'Voice messages that could not be transcribed in their turn, and when to try again';
comment on column pending_transcript.wide_media_id is 'WeChat''s id of the 16 kHz copy; empty if there is none';
comment on column pending_transcript.question is 'Identifies the question that was open when the resident spoke; empty if none was';
