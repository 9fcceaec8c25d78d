package dev.faultline.scenario.file;

import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultKind;
import dev.faultline.fault.FaultRule;
import dev.faultline.fault.FaultRule.AtRandom;
import dev.faultline.fault.FaultRule.Each;
import dev.faultline.fault.FaultRule.Every;
import dev.faultline.fault.FaultRule.Schedule;
import dev.faultline.fault.LinkEnds;
import dev.faultline.fault.StartCondition;
import dev.faultline.fault.Target;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.FaultIds;
import dev.faultline.scenario.LanguageExtensions;
import dev.faultline.scenario.Vocabulary;
import dev.faultline.scenario.fault.FaultDescriptor;
import dev.faultline.scenario.fault.FaultDescriptors;
import dev.faultline.scenario.file.TriggerKeys.RecurringTrigger;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.Keys;
import dev.faultline.scenario.form.OneOfCodec;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Entry;
import dev.faultline.scenario.tree.WordListFormatter;
import dev.faultline.values.DurationRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Codec for one fault: its start ({@code at}, {@code on}, {@code each}, {@code every} or {@code
 * random}), its duration, and exactly one effect. A missing id is generated from start and effect.
 */
final class FaultCodec implements Codec<Fault> {
  private static final List<String> STARTS = List.of("at", "on", "each", "every", "random");

  /** The trigger keys that allow the target {@code reporter}, the node that fired the trigger. */
  private static final List<String> WITH_REPORTER = List.of("on", "each");

  /** The duration of a one-time fault, which cannot be a range. */
  private static final Codec<Duration> SINGLE_DURATION =
      Codecs.RANGE.as(FaultCodec::single, DurationRange::of);

  private static final List<String> RECURRING_KEYS = List.of("from", "until", "stability");

  private final Capabilities capabilities;
  private final VirtualTimeCodec time;
  private final Codec<StartCondition> on;
  private final Codec<RecurringTrigger> each;
  private final OneOfCodec<Effect> effects;
  private final List<String> known;

  /**
   * Whether a system accepts admin commands, has {@code system.upgrade} and runs containers.
   *
   * @param lieNames what its traitors can send; empty if it supports none
   */
  record Capabilities(
      String protocol,
      Predicate<FaultDescriptor<?>> supports,
      List<String> lieNames,
      BiConsumer<Effect, Value> validator) {}

  FaultCodec(
      Capabilities capabilities,
      VirtualTimeCodec time,
      Vocabulary vocabulary,
      LanguageExtensions language,
      Codecs codecs) {
    this.capabilities = capabilities;
    this.time = time;
    TriggerCodecs triggers =
        new TriggerCodecs(vocabulary.factName(), vocabulary.messageName(), codecs);
    this.on = triggers.once();
    this.each = triggers.recurring();
    this.effects = FaultDescriptors.codec(vocabulary.messages(), capabilities.lieNames(), codecs);
    this.known =
        Stream.of(List.of("id"), STARTS, RECURRING_KEYS, List.of("for"), effects.keys())
            .flatMap(List::stream)
            .toList();
  }

  @Override
  public String what() {
    return "a fault such as { at: 10s, for: 5s, crash: { target: leader } }";
  }

  @Override
  public Fault read(Value value) {
    Keys keys = Keys.of(value, known, this);
    String id = keys.read("id", FaultIds.CODEC).orElse("");
    Effect effect = effects.readOnly(keys);
    Value written = keys.get(effect.kind().word()).orElseThrow();
    rejectUnsupported(effect, written);
    String start = start(keys);
    if (LinkEnds.uses(effect, new Target.Reporter()) && !WITH_REPORTER.contains(start)) {
      throw written.error("the target 'reporter' can be used only with the trigger 'on' or 'each'");
    }
    checkCallTrigger(keys.get(start).orElseThrow().get("call"), effect, written);
    return switch (start) {
      case "at" -> once(id, new StartCondition.At(keys.require("at", time)), keys, effect);
      case "on" -> once(id, keys.require("on", on), keys, effect);
      case "each" -> repeated(id, each(keys), keys, effect);
      case "every" -> repeated(id, every(keys), keys, effect);
      default -> repeated(id, random(keys), keys, effect);
    };
  }

  private static String start(Keys keys) {
    List<String> given = STARTS.stream().filter(key -> keys.get(key).isPresent()).toList();
    if (given.size() != 1) {
      String got = given.isEmpty() ? "none" : String.join(" and ", given);
      throw keys.mapping()
          .error("expected exactly one of " + WordListFormatter.either(STARTS) + ", got " + got);
    }
    return given.getFirst();
  }

  private void rejectUnsupported(Effect effect, Value written) {
    FaultDescriptor<?> kind = FaultDescriptors.of(effect);
    if (!capabilities.supports().test(kind)) {
      throw written.error(kind.whyNever(capabilities.protocol()));
    }
    capabilities.validator().accept(effect, written);
    if (effect instanceof Effect.Traitor && capabilities.lieNames().isEmpty()) {
      throw written.error(
          capabilities.protocol()
              + " supports no Byzantine faults ('traitor'); its deployment does not implement ByzantineFaults");
    }
  }

  /** Only a system whose threads can stall has call sites. */
  private void checkCallTrigger(Optional<Value> call, Effect effect, Value written) {
    if (call.isPresent() && !capabilities.supports().test(FaultDescriptors.of(FaultKind.STALL))) {
      throw call.get()
          .error(
              "can be used only with the protocol program; "
                  + capabilities.protocol()
                  + " has the triggers 'fact', 'message' and 'disk'");
    }
    if (call.isEmpty() && effect.kind() == FaultKind.STALL) {
      throw written.error(
          "must be triggered by a call, as in on: { call: switch-point, stack: [Store.put:41] }");
    }
  }

  private static Fault once(String id, StartCondition anchor, Keys keys, Effect effect) {
    refuse(keys, RECURRING_KEYS, "'each', 'every' or 'random'");
    Optional<Duration> duration = keys.read("for", SINGLE_DURATION);
    return new Fault.Once(new FaultAction(id, anchor, duration, effect));
  }

  private static Duration single(DurationRange range) {
    if (!range.min().equals(range.max())) {
      throw new IllegalArgumentException(
          "expected one duration, got '"
              + range
              + "'; a range is allowed only with 'each', 'every' or 'random'");
    }
    return range.min();
  }

  private Fault repeated(String id, Schedule schedule, Keys keys, Effect effect) {
    Optional<DurationRange> duration = keys.read("for", Codecs.RANGE);
    if (duration.isEmpty() && effect.isLasting()) {
      throw keys.missing("for", "the duration of each occurrence, such as 5s or 1s..3s");
    }
    return new Fault.Repeated(new FaultRule(id, schedule, duration, effect));
  }

  private Schedule every(Keys keys) {
    refuse(keys, List.of("stability"), "'each' or 'random'");
    return new Every(keys.require("every", Codecs.LENGTH), from(keys), until(keys));
  }

  private Schedule each(Keys keys) {
    RecurringTrigger recurring = keys.require("each", each);
    return new Each(
        recurring.trigger(), recurring.chance(), stability(keys), from(keys), until(keys));
  }

  private static Duration stability(Keys keys) {
    return keys.read("stability", Codecs.DURATION).orElse(Duration.ZERO);
  }

  private Schedule random(Keys keys) {
    return new AtRandom(
        keys.require("random", Codecs.RATE), stability(keys), from(keys), until(keys));
  }

  private Duration from(Keys keys) {
    return keys.read("from", time).orElse(Duration.ZERO);
  }

  private Optional<Duration> until(Keys keys) {
    Optional<Duration> until = keys.read("until", Codecs.DURATION);
    if (until.isPresent() && until.get().compareTo(from(keys)) <= 0) {
      throw keys.get("until").orElseThrow().expected("a time after 'from'");
    }
    return until;
  }

  private static void refuse(Keys keys, List<String> names, String goesWith) {
    for (String name : names) {
      if (keys.get(name).isPresent()) {
        throw keys.get(name).orElseThrow().error("can be used only with " + goesWith);
      }
    }
  }

  @Override
  public Tree write(Fault value) {
    List<Entry> entries = new ArrayList<>();
    entries.add(Tree.entry("id", FaultIds.CODEC.write(value.id())));
    switch (value) {
      case Fault.Once(FaultAction action) -> {
        entries.add(start(action.start()));
        addIfPresent(entries, "for", action.duration(), Codecs.DURATION);
        entries.add(effects.entry(action.effect()));
      }
      case Fault.Repeated(FaultRule rule) -> {
        entries.addAll(start(rule.schedule()));
        addIfPresent(entries, "for", rule.duration(), Codecs.RANGE);
        entries.add(effects.entry(rule.effect()));
      }
    }
    return Tree.mapping(entries);
  }

  private Entry start(StartCondition anchor) {
    return anchor instanceof StartCondition.At(Duration at)
        ? Tree.entry("at", time.write(at))
        : Tree.entry("on", on.write(anchor));
  }

  private List<Entry> start(Schedule schedule) {
    List<Entry> entries = new ArrayList<>();
    entries.add(
        switch (schedule) {
          case Each on ->
              Tree.entry("each", each.write(new RecurringTrigger(on.trigger(), on.chance())));
          case Every every -> Tree.entry("every", Codecs.DURATION.write(every.period()));
          case AtRandom random -> Tree.entry("random", Codecs.RATE.write(random.rate()));
        });
    entries.add(Tree.entry("from", time.write(schedule.from())));
    addIfPresent(entries, "until", schedule.until(), Codecs.DURATION);
    addIfPresent(entries, "stability", stability(schedule), Codecs.DURATION);
    return entries;
  }

  private static <T> void addIfPresent(
      List<Entry> entries, String key, Optional<T> value, Codec<T> codec) {
    value.ifPresent(present -> entries.add(Tree.entry(key, codec.write(present))));
  }

  private static Optional<Duration> stability(Schedule schedule) {
    return switch (schedule) {
      case Each each -> Optional.of(each.stability());
      case Every every -> Optional.empty();
      case AtRandom random -> Optional.of(random.stability());
    };
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    ObjectNode properties = schemas.object();
    schemas.addProperty(
        properties, "id", "The name of the fault; unique in the scenario.", FaultIds.CODEC);
    schemas.addProperty(properties, "at", "The time at which the fault is injected.", time);
    schemas.addProperty(properties, "on", "The event that triggers the fault, once.", on);
    schemas.addProperty(
        properties,
        "each",
        "Injects the fault with some probability each time this event occurs; injections never overlap.",
        each);
    schemas.addProperty(
        properties, "every", "Injects the fault periodically, at this interval.", Codecs.DURATION);
    schemas.addProperty(
        properties, "random", "Injects the fault at random times, at this mean rate.", Codecs.RATE);
    schemas.addProperty(properties, "from", "The earliest time of injection.", time);
    schemas.addProperty(properties, "until", "The latest time of injection.", Codecs.DURATION);
    schemas.addProperty(
        properties,
        "stability",
        "The minimum gap between the end of one injection and the start of the next.",
        Codecs.DURATION);
    schemas.addProperty(
        properties,
        "for",
        "The duration of the fault; until the fault phase ends if omitted. A range is sampled for each injection.",
        Codecs.RANGE);
    properties.setAll(effects.properties(schemas));
    ObjectNode schema = schemas.closedObject(properties, List.of());
    return schema.setAll(
        schemas.allOf(List.of(schemas.exactlyOne(STARTS), schemas.exactlyOne(effects.keys()))));
  }
}
