package dev.faultline.scenario;

import dev.faultline.scenario.form.Forms;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.form.Words;
import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.Spelling;
import dev.faultline.scenario.tree.Tree;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** Tells where a key belongs that was written into another section. */
final class MisplacedKeys {
  /** The keys of each section, by what their paths begin with. */
  private final SequencedMap<String, List<String>> sections = new LinkedHashMap<>();

  private MisplacedKeys(Optional<Record> config, Forms forms) {
    sections.put("", forms.record(Scenario.class).names());
    sections.put("system.", SystemForm.KNOWN);
    config.ifPresent(own -> sections.put("system.config.", forms.record(own.getClass()).names()));
    sections.put("workload.", forms.record(WorkloadSection.class).names());
    sections.put("network.", forms.record(NetworkSection.class).names());
    sections.put("measure.", forms.record(MeasureSection.class).names());
  }

  /** Throws an {@link InputException} at the first such key. */
  static void refuse(Value root, Protocols protocols, Forms forms) {
    Optional<Record> config =
        root.get("system")
            .flatMap(system -> system.get("protocol"))
            .map(name -> name.tree() instanceof Tree.Scalar scalar ? scalar.text() : "")
            .filter(protocols.names()::contains)
            .map(name -> NetworkPace.defaults(protocols.guarded(name), Optional.empty()));
    new MisplacedKeys(config, forms).check("", root.tree());
  }

  private void check(String section, Tree tree) {
    List<String> known = sections.get(section);
    if (known == null || !(tree instanceof Tree.Mapping mapping)) {
      return;
    }
    for (Tree.Entry entry : mapping.entries()) {
      if (known.contains(entry.key())) {
        check(section + entry.key() + ".", entry.value());
      } else if (!homes(entry.key()).isEmpty()) {
        throw new InputException(
            entry.place(),
            section
                + entry.key()
                + ": unknown key here, it belongs at "
                + Words.either(homes(entry.key()))
                + Spelling.hint(entry.key(), known));
      }
    }
  }

  private List<String> homes(String key) {
    return sections.entrySet().stream()
        .filter(section -> section.getValue().contains(key))
        .map(section -> section.getKey().isEmpty() ? "the top level" : section.getKey() + key)
        .toList();
  }
}
