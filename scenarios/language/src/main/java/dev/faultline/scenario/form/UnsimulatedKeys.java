package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.Tree.Entry;
import dev.faultline.scenario.tree.Tree.Mapping;
import dev.faultline.values.AcceptedConfigKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** Handles the keys that a record lists as {@link dev.faultline.values.NotSimulated}. */
final class UnsimulatedKeys {
  private UnsimulatedKeys() {}

  /** Reports and drops these keys of a section. Their values may be passwords. */
  static Value without(Value section, AcceptedConfigKeys declared) {
    if (!(section.tree() instanceof Mapping mapping)) {
      return section;
    }
    List<Entry> kept = new ArrayList<>();
    for (Entry entry : mapping.entries()) {
      if (declared.ignores(entry.key())) {
        report(section, entry.key(), declared);
      } else {
        kept.add(entry);
      }
    }
    return new Value(new Mapping(kept, mapping.place()), section.path(), section.files());
  }

  /** Adds a key to the scenario's one warning about such keys. */
  static void report(Value section, String key, AcceptedConfigKeys declared) {
    String shown =
        key + declared.closestTo(key).map(setting -> " (see " + setting + ")").orElse("");
    section.files().ifPresent(files -> files.ignore(section.path(), shown));
  }

  /** Makes the schema of a record accept these keys. */
  static void addTo(ObjectNode schema, AcceptedConfigKeys declared) {
    List<String> patterns =
        Stream.concat(
                declared.ignoredKeys().stream().map(key -> key + "$"),
                declared.ignoredPrefixes().stream())
            .toList();
    if (!patterns.isEmpty()) {
      schema
          .withObjectProperty("patternProperties")
          .putObject("^(" + String.join("|", patterns).replace(".", "\\.") + ")")
          .put("description", "Accepted, but not simulated.");
    }
  }
}
