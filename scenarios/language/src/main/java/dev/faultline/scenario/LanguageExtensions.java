package dev.faultline.scenario;

import dev.faultline.check.Validation;
import dev.faultline.diagnostic.DiagnosticPolicy;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.Keys;
import dev.faultline.scenario.form.OneOfCodec;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.schedule.Schedule;
import dev.faultline.servicelevel.ServiceLevelObjective;
import dev.faultline.simulation.Prefix;
import dev.faultline.simulation.loading.PluginLoader;
import dev.faultline.values.About;
import dev.faultline.values.Sections;
import dev.faultline.workload.Pacing;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The optional sections of a scenario, and the gates that plugins add to the language. Each has a
 * key, and a record whose {@link About} describes it.
 */
public final class LanguageExtensions {
  /** Those of every {@link Protocols}. */
  public static final LanguageExtensions BUILT_IN = builtIn();

  private final List<Entry<Record>> sections;
  private final List<Entry<Validation>> gates;

  private record Entry<T>(String key, Class<?> type, Function<Codecs, Codec<T>> codec) {
    String about() {
      return type.getAnnotation(About.class).value();
    }
  }

  private LanguageExtensions(List<Entry<Record>> sections, List<Entry<Validation>> gates) {
    this.sections = sections;

    this.gates = gates;
  }

  private static LanguageExtensions builtIn() {
    LanguageExtensions all =
        new LanguageExtensions(List.of(), List.of())
            .withSection(SloSectionValidator.KEY, ServiceLevelObjective.class)
            .withSection(Pacing.KEY, Pacing.class)
            .withSection(Prefix.KEY, Prefix.class)
            .withSection(
                DiagnosticPolicy.KEY,
                DiagnosticPolicy.class,
                codecs ->
                    codecs
                        .record(DiagnosticPolicy.class)
                        .orElse("ignore", List.of())
                        .orElse("error", List.of()))
            .withSection(SkippedChecks.KEY, SkippedChecks.class, codecs -> SkippedChecks.CODEC)
            .withSection(ExploreSection.KEY, ExploreSection.class, ExploreSection::codec)
            .withSection(Schedule.KEY, Schedule.class, ScheduleCodec::of);
    for (ScenarioLanguagePlugin plugin : PluginLoader.providers(ScenarioLanguagePlugin.class)) {
      all = plugin.extend(all);
    }
    return all;
  }

  /** Returns a copy with an optional top-level section, read into {@link Scenario#extensions}. */
  public <R extends Record> LanguageExtensions withSection(String key, Class<R> type) {
    return withSection(key, type, codecs -> codecs.record(type));
  }

  /** Returns a copy with a section that has a notation of its own. */
  public <R extends Record> LanguageExtensions withSection(
      String key, Class<R> type, Function<Codecs, Codec<R>> codec) {
    Entry<Record> section =
        new Entry<>(key, type, codecs -> codec.apply(codecs).as(read -> read, type::cast));
    return new LanguageExtensions(append(sections, section), gates);
  }

  /** Returns a copy with a gate, read into a {@link Check.Limit}. */
  public <V extends Record & Validation> LanguageExtensions withGate(String key, Class<V> type) {
    return withGate(key, type, codecs -> codecs.record(type));
  }

  /** Returns a copy with a gate that has a notation of its own. */
  public <V extends Validation> LanguageExtensions withGate(
      String key, Class<V> type, Function<Codecs, Codec<V>> codec) {
    Entry<Validation> gate =
        new Entry<>(key, type, codecs -> codec.apply(codecs).as(read -> read, type::cast));
    return new LanguageExtensions(sections, append(gates, gate));
  }

  private static <T> List<T> append(List<T> list, T last) {
    return Stream.concat(list.stream(), Stream.of(last)).toList();
  }

  public List<String> sectionKeys() {
    return sections.stream().map(Entry::key).toList();
  }

  public Sections readSections(Keys scenario, Codecs codecs) {
    return new Sections(
        sections.stream()
            .flatMap(
                section -> scenario.read(section.key(), section.codec().apply(codecs)).stream())
            .toList());
  }

  /** Writes the sections; throws rather than leave out one that has no key. */
  public List<Tree.Entry> writeSections(Sections values, Codecs codecs) {
    return values.values().stream()
        .map(value ->
            sections.stream()
                .filter(section -> section.type().isInstance(value))
                .findFirst()
                .map(found -> Tree.entry(found.key(), found.codec().apply(codecs).write(value)))
                .orElseThrow(() ->
                    new IllegalStateException(
                        "no scenario section is registered that can write " + value)))
        .toList();
  }

  public void addSectionsTo(ObjectNode properties, Schemas schemas, Codecs codecs) {
    for (Entry<Record> section : sections) {
      schemas.addProperty(
          properties, section.key(), section.about(), section.codec().apply(codecs));
    }
  }

  /** Adds the description of each gate, by its key. */
  public void describeGates(Map<String, String> descriptions) {
    gates.forEach(gate -> descriptions.put(gate.key(), gate.about()));
  }

  public OneOfCodec<Validation> addGatesTo(OneOfCodec<Validation> limits, Codecs codecs) {
    OneOfCodec<Validation> all = limits;
    for (Entry<Validation> gate : gates) {
      all = all.or(gate.key(), gate.about(), gate.type()::isInstance, gate.codec().apply(codecs));
    }
    return all;
  }
}
