package dev.faultline.scenario;

import dev.faultline.check.Validation;
import dev.faultline.metrics.WindowedThreshold;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.EnumCodec;
import dev.faultline.scenario.form.Keys;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.tree.Tree;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** The keys that limit a gate to part of a run: {@code window: 10s}, {@code during: faults}. */
public final class SloScopeSettings {
  public static final String WINDOW = "window";
  private static final String DURING = "during";
  private static final String FAULTS = "faults";
  private static final Codec<String> PARTS = EnumCodec.of(List.of(FAULTS));

  private SloScopeSettings() {}

  /** Returns a gate's own keys followed by the scope keys. */
  static List<String> appendedTo(List<String> keys) {
    return Stream.concat(keys.stream(), Stream.of(WINDOW, DURING)).toList();
  }

  /** Restricts a gate to the scope that the keys specify, if any. */
  static Validation read(Keys keys, Validation gate) {
    Optional<Duration> window = keys.read(WINDOW, Codecs.DURATION);
    if (window.filter(Duration::isZero).isPresent()) {
      throw keys.get(WINDOW).orElseThrow().expected("a duration above 0");
    }
    if (keys.read(DURING, PARTS).isEmpty()) {
      return window.isEmpty() ? gate : new WindowedThreshold(gate, window);
    }
    if (window.isPresent()) {
      throw keys.mapping().error("expected either 'window' or 'during', got both");
    }
    return new WindowedThreshold(gate, Optional.empty());
  }

  /** Writes a gate's own entries followed by those of its scope. */
  static Tree write(Stream<Tree.Entry> entries, Validation check) {
    Stream<Tree.Entry> scope = Stream.empty();
    if (check instanceof WindowedThreshold scoped) {
      scope =
          Stream.of(
              scoped
                  .window()
                  .map(length -> Tree.entry(WINDOW, Codecs.DURATION.write(length)))
                  .orElseGet(() -> Tree.entry(DURING, Tree.text(FAULTS))));
    }
    return Tree.mapping(Stream.concat(entries, scope).toList());
  }

  /** Adds the keys to the schema of a gate's properties. */
  static ObjectNode describe(ObjectNode properties, Schemas schemas) {
    schemas.addProperty(
        properties, WINDOW, "Applies the limit to every window of this length.", Codecs.DURATION);
    schemas.addProperty(
        properties,
        DURING,
        "Applies the limit during each fault, until service has recovered.",
        PARTS);
    return properties;
  }
}
