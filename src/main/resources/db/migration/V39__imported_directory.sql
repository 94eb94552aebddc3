create table imported_directory_value (
    digest text primary key
);
comment on table imported_directory_value is 'A digest of each row and cell that the directory files had at the last start. A start applies only what differs, so that edits of staff stay';
