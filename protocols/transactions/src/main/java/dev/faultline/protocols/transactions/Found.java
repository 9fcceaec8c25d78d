package dev.faultline.protocols.transactions;

import java.util.List;
import java.util.Optional;

/**
 * The read result of a committed transaction.
 *
 * @param values of the keys that it read, in their order; empty for an absent key
 */
public record Found(List<Optional<String>> values) {
  public Found {
    values = List.copyOf(values);
  }
}
