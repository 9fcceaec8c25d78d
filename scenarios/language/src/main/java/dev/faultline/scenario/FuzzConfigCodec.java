package dev.faultline.scenario;

import dev.faultline.scenario.form.Form;
import dev.faultline.scenario.form.Keys;
import dev.faultline.scenario.form.RecordForm;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.node.ObjectNode;

/**
 * Codec for {@code fuzz.config}: the possible values of each protocol setting.
 *
 * @param settings the codec of the protocol's configuration; empty for any protocol
 */
record FuzzConfigCodec(Optional<RecordForm<?>> settings)
    implements Form<SortedMap<String, Possible<?>>> {
  @Override
  public String what() {
    return "possible values of the protocol's settings";
  }

  @Override
  public SortedMap<String, Possible<?>> read(Value value) {
    RecordForm<?> known = settings.orElseThrow();
    Keys keys = known.keys(value);
    SortedMap<String, Possible<?>> possible = new TreeMap<>();
    for (String name : known.names()) {
      keys.read(name, form(name))
          .ifPresent(values -> possible.put(known.renamed().former(name), values));
    }
    return possible;
  }

  @Override
  public Tree write(SortedMap<String, Possible<?>> value) {
    List<Entry> entries = new ArrayList<>();
    value.forEach((component, values) -> {
      String name = settings.orElseThrow().renamed().current(component);
      entries.add(Tree.entry(name, write(form(name), values)));
    });
    return Tree.mapping(entries);
  }

  // The cast is safe, because the possible values were created for the setting's type.
  @SuppressWarnings("unchecked")
  private static <T> Tree write(Form<Possible<T>> form, Possible<?> values) {
    return form.write((Possible<T>) values);
  }

  private Form<Possible<Object>> form(String name) {
    RecordForm<?> known = settings.orElseThrow();
    return ValueRangeCodec.of(known.valueClass(name), known.form(name));
  }

  /** Accepts any mapping, because the protocol is not known at this point of the schema. */
  @Override
  public ObjectNode schema(Schemas schemas) {
    return schemas.object().put("type", "object");
  }
}
