package dev.faultline.protocols.transactions;

import java.util.List;
import java.util.Optional;

/**
 * What a transaction that took effect found.
 *
 * @param values of the keys that it read, in their order; empty for a key without one
 */
public record Found(List<Optional<String>> values) {
  public Found {
    values = List.copyOf(values);
  }
}
