create table announcement (
    id bigint generated always as identity primary key,
    text text not null,
    venue text not null,
    author_id bigint references staff on delete set null,
    created_at timestamptz not null,
    expires_at timestamptz not null,
    stopped boolean not null default false
);

create index message_announcement on message ((facts ->> 'number')) where notice = 'announcement';
