create table products (
  sku   text primary key,
  price integer not null,
  stock integer not null check (stock >= 0)
);

create table orders (
  id        text primary key,
  sku       text not null references products,
  quantity  integer not null,
  amount    integer not null,
  charge_id text
);

create table outbox (
  id       bigserial primary key,
  order_id text not null references orders
);

insert into products values ('tea', 450, 10000), ('coffee', 900, 10000);
