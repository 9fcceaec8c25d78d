package com.example.orders;

import dev.faultline.program.FinalCheck;
import dev.faultline.program.HistoryEntry;
import dev.faultline.service.CustomOperation;
import dev.faultline.standin.HttpEffect;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Runs after the faults have ended. While it fails, Faultline repeats it for up to 30 s, which
 * gives the relay time to catch up.
 */
public record OrdersAreConsistent(List<String> servers)
    implements FinalCheck<CustomOperation, String> {
  private static final String WRONG_STOCK =
      """
      select sku from products p
      where stock <> 10000 - (select coalesce(sum(quantity), 0) from orders o where o.sku = p.sku)
      """;

  @Override
  public void check(List<HistoryEntry<CustomOperation, String>> history) throws Exception {
    try (Connection database = DriverManager.getConnection("jdbc:postgresql://n2/orders")) {
      assert column(database, "select id from outbox").isEmpty() : "the outbox is not drained";
      assert column(database, WRONG_STOCK).isEmpty() : "the stock does not match the orders";

      List<String> stored = column(database, "select id from orders");
      List<String> charged =
          HttpEffect.fetchAll("http://n3:8080").stream()
              .map(charge -> charge.body().replaceFirst(".*\"orderId\":\"([^\"]*)\".*", "$1"))
              .toList();
      for (var entry : history) {
        String id = entry.operation().requestId();
        boolean wasAccepted = entry.result().equals(Optional.of("202"));
        int charges = Collections.frequency(charged, id);
        if (stored.contains(id)) {
          assert charges > 0 : "order " + id + " is stored, but was never charged";
          assert charges == 1 : "order " + id + " was charged more than once";
        } else {
          assert !wasAccepted : "order " + id + " was accepted, but is not stored";
          assert charges == 0 : "order " + id + " was charged, but is not stored";
        }
      }
    }
  }

  private static List<String> column(Connection database, String query) throws SQLException {
    try (ResultSet rows = database.createStatement().executeQuery(query)) {
      List<String> values = new ArrayList<>();
      while (rows.next()) {
        values.add(rows.getString(1));
      }
      return values;
    }
  }
}
