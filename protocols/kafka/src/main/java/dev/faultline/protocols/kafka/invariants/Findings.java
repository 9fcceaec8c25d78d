package dev.faultline.protocols.kafka.invariants;

import dev.faultline.check.Sighting;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The violations that the current fact has shown. */
final class Findings {
  /** A violation, with the earlier fact that the current one contradicts, if it is known. */
  record Finding(Property property, @Nullable Sighting earlier, String message) {}

  final List<Finding> all = new ArrayList<>();

  void add(Property property, String message) {
    add(property, null, message);
  }

  void add(Property property, @Nullable Sighting earlier, String message) {
    all.add(new Finding(property, earlier, message));
  }
}
