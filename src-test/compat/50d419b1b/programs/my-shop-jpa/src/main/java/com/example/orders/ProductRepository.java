package com.example.orders;

import jakarta.persistence.LockModeType;
import java.util.Optional;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Lock;

interface ProductRepository extends JpaRepository<Product, String> {

  @Lock(LockModeType.PESSIMISTIC_WRITE)
  Optional<Product> findLockedBySku(String sku);
}
