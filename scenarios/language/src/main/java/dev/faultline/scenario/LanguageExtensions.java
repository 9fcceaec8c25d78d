package dev.faultline.scenario;

import dev.faultline.check.Validation;
import dev.faultline.fault.Effect;
import dev.faultline.fault.EffectExtension;
import dev.faultline.scenario.fault.ExtensionCodec;
import dev.faultline.scenario.form.Form;
import dev.faultline.scenario.form.Forms;
import dev.faultline.scenario.form.Keys;
import dev.faultline.scenario.form.OneOfForm;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.values.About;
import dev.faultline.values.Extensions;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The sections, faults and gates that are added to the scenario language without a new component or
 * subtype of a stable type. Each has a key, and a record whose {@link About} describes it.
 */
public final class LanguageExtensions {
  /** Those of every {@link Protocols}. */
  public static final LanguageExtensions BUILT_IN =
      new LanguageExtensions(List.of(), List.of(), List.of());

  private final List<Entry<Record>> sections;
  private final List<Entry<Effect>> faults;
  private final List<Entry<Validation>> gates;

  private record Entry<T>(String key, Class<?> type, Function<Forms, Form<T>> codec) {
    String about() {
      return type.getAnnotation(About.class).value();
    }
  }

  private LanguageExtensions(
      List<Entry<Record>> sections, List<Entry<Effect>> faults, List<Entry<Validation>> gates) {
    this.sections = sections;
    this.faults = faults;
    this.gates = gates;
  }

  /** Returns a copy with an optional top-level section, read into {@link Scenario#extensions}. */
  public <R extends Record> LanguageExtensions withSection(String key, Class<R> type) {
    Entry<Record> section =
        new Entry<>(key, type, forms -> forms.record(type).as(read -> read, type::cast));
    return new LanguageExtensions(append(sections, section), faults, gates);
  }

  /** Returns a copy with a fault; the key must be its {@link EffectExtension#kind}. */
  public <E extends Record & EffectExtension> LanguageExtensions withFault(
      String key, Class<E> type) {
    Entry<Effect> fault = new Entry<>(key, type, forms -> ExtensionCodec.of(type, forms));
    return new LanguageExtensions(sections, append(faults, fault), gates);
  }

  /** Returns a copy with a gate, read into a {@link Check.Limit}. */
  public <V extends Record & Validation> LanguageExtensions withGate(String key, Class<V> type) {
    Entry<Validation> gate =
        new Entry<>(key, type, forms -> forms.record(type).as(read -> read, type::cast));
    return new LanguageExtensions(sections, faults, append(gates, gate));
  }

  private static <T> List<T> append(List<T> list, T last) {
    return Stream.concat(list.stream(), Stream.of(last)).toList();
  }

  List<String> sectionKeys() {
    return sections.stream().map(Entry::key).toList();
  }

  Extensions readSections(Keys scenario, Forms forms) {
    return new Extensions(
        sections.stream()
            .flatMap(section -> scenario.read(section.key(), section.codec().apply(forms)).stream())
            .toList());
  }

  /** Writes the sections; throws rather than leave out one that has no key. */
  List<Tree.Entry> writeSections(Extensions values, Forms forms) {
    return values.values().stream()
        .map(value ->
            sections.stream()
                .filter(section -> section.type().isInstance(value))
                .findFirst()
                .map(found -> Tree.entry(found.key(), found.codec().apply(forms).write(value)))
                .orElseThrow(() -> new IllegalStateException("no section for " + value)))
        .toList();
  }

  void addSectionsTo(ObjectNode properties, Schemas schemas, Forms forms) {
    for (Entry<Record> section : sections) {
      schemas.addProperty(properties, section.key(), section.about(), section.codec().apply(forms));
    }
  }

  OneOfForm<Effect> addFaultsTo(OneOfForm<Effect> effects, Forms forms) {
    return addTo(effects, faults, EffectExtension::unwrap, forms);
  }

  OneOfForm<Validation> addGatesTo(OneOfForm<Validation> limits, Forms forms) {
    return addTo(limits, gates, gate -> gate, forms);
  }

  private static <T> OneOfForm<T> addTo(
      OneOfForm<T> alternatives, List<Entry<T>> entries, Function<T, Object> unwrap, Forms forms) {
    OneOfForm<T> all = alternatives;
    for (Entry<T> entry : entries) {
      all =
          all.or(
              entry.key(),
              entry.about(),
              value -> entry.type().isInstance(unwrap.apply(value)),
              entry.codec().apply(forms));
    }
    return all;
  }
}
