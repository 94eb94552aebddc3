alter table staff
    add column former_app_id text,
    add column former_resident_id bigint references resident on delete set null;

comment on column staff.former_resident_id is 'Their WeChat at the account former_app_id; it is linked again if that account returns';

alter table place_qr add column former_app_id text;

comment on column place_qr.former_app_id is 'The account that the code leads to, while another is served; null: the present one';
