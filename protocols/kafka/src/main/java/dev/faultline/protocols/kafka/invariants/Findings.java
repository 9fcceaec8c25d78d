package dev.faultline.protocols.kafka.invariants;

import dev.faultline.check.Sighting;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The violations that the current fact has shown. */
final class Findings {
  /**
   * A violation, with the fact that is contradicted, and its cause unless that is the current fact.
   */
  record Finding(
      Property property, @Nullable Sighting earlier, @Nullable Sighting cause, String message) {}

  final List<Finding> all = new ArrayList<>();

  void add(Property property, String message) {
    add(property, null, message);
  }

  void add(Property property, @Nullable Sighting earlier, String message) {
    add(property, earlier, null, message);
  }

  void add(
      Property property, @Nullable Sighting earlier, @Nullable Sighting cause, String message) {
    all.add(new Finding(property, earlier, cause, message));
  }
}
