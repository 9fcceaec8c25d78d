create table entries (key text primary key, value text not null);

-- Without a primary key, a repeated id is no error, and the final check sees it.
create table audit (id bigserial, key text references entries, value text);
