package com.example.orders;

import java.util.List;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;

interface OrderRepository extends JpaRepository<OrderEntity, String> {

  List<OrderEntity> findTop20ByChargeIdIsNullOrderById();

  /** Returns the number of new rows. {@code save} would overwrite an order with the same id. */
  @Modifying
  @Query(
      """
      insert into OrderEntity (id, sku, quantity, amount) values (:id, :sku, :quantity, :amount)
      on conflict (id) do nothing""")
  int insertIfAbsent(String id, String sku, int quantity, int amount);
}
