package dev.faultline.scenario;

import dev.faultline.check.CheckerBackedInvariant;
import dev.faultline.check.Invariant;
import dev.faultline.check.InvariantWithIdleOverride;
import dev.faultline.fault.TriggerDefinitions;
import dev.faultline.figures.MetricCollector;
import dev.faultline.network.Envelope;
import dev.faultline.network.NamedMessage;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.EnumCodec;
import dev.faultline.scenario.form.UnionCodec;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.GuardedDeployment;
import dev.faultline.simulation.LayeredDeployment;
import dev.faultline.simulation.capability.AssertionFactSource;
import dev.faultline.simulation.external.ExternalProcessConfig;
import dev.faultline.trace.SilentFact;
import dev.faultline.values.BuiltInCode;
import dev.faultline.values.ClassValues;
import dev.faultline.values.Sections;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The names of a system's facts and messages, found by reflection on their sealed interfaces.
 *
 * @param facts the facts that campaigns draw triggers from; empty if unknown, and any name is then
 *     accepted
 * @param messages empty if unknown, and any name is then accepted
 */
public record Vocabulary(List<String> facts, List<String> messages) {
  /** Caches the names of all classes of a sealed hierarchy, because reflection is slow. */
  private static final ClassValue<List<String>> MEMBERS =
      ClassValues.of(family -> {
        List<String> names = new ArrayList<>();
        addMembers(family, names);
        return List.copyOf(names);
      });

  /** Like {@link #MEMBERS}, without the silent facts among the direct members. */
  private static final ClassValue<List<String>> TRACED_MEMBERS =
      ClassValues.of(family ->
          !family.isSealed()
              ? List.of()
              : Stream.of(family.getPermittedSubclasses())
                  .filter(member -> !SilentFact.class.isAssignableFrom(member))
                  .flatMap(member -> MEMBERS.get(member).stream())
                  .toList());

  /** The fact that the kit's {@code DurableServer} reports, which is in no protocol's hierarchy. */
  public static final String FOUND_DAMAGE = "FoundDamage";

  public static final Vocabulary ANY = new Vocabulary(List.of(), List.of());

  public Vocabulary {
    facts = List.copyOf(facts);
    messages = List.copyOf(messages);
  }

  public static Vocabulary of(Deployment<?> deployment) {
    // A silent fact triggers no fault, and campaigns do not count it. Users' systems and ours
    // without collectors still list theirs, because the scenarios of their seeds depend on this
    // list.
    boolean withSilent =
        deployment
            .capability(MetricCollector.Provider.class)
            .filter(BuiltInCode::includes)
            .isEmpty();
    return new Vocabulary(
        deployment
            .capability(ExternalProcessConfig.class)
            .map(config -> withAssertions(config.factNames(), deployment))
            .orElseGet(() -> facts(deployment.invariants(), withSilent)),
        LayeredDeployment.of(deployment)
            .map(Vocabulary::messages)
            .orElseGet(() -> messages(GuardedDeployment.typeOf(deployment))));
  }

  /**
   * Returns the names that a scenario may state. Unlike {@link #of}, it finds the messages of a
   * deployment that inherits its interface; campaigns cannot use those, because the scenarios of
   * their seeds depend on the list.
   */
  public static Vocabulary acceptedBy(Deployment<?> deployment) {
    Vocabulary drawn = of(deployment);
    return drawn.messages.isEmpty()
        ? new Vocabulary(
            drawn.facts,
            namesOf(messageType(GuardedDeployment.typeOf(deployment), Map.of()).stream()))
        : drawn;
  }

  /** Returns the type argument of {@link Deployment}, given those of a subtype's subtype. */
  private static Optional<Type> messageType(Type type, Map<Type, Type> outer) {
    Class<?> raw =
        (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
    Map<Type, Type> arguments = new HashMap<>();
    if (type instanceof ParameterizedType generic) {
      Type[] actual = generic.getActualTypeArguments();
      for (int i = 0; i < actual.length; i++) {
        arguments.put(raw.getTypeParameters()[i], outer.getOrDefault(actual[i], actual[i]));
      }
    }
    if (raw == Deployment.class) {
      return arguments.values().stream().findFirst();
    }
    return Stream.concat(
            Stream.ofNullable(raw.getGenericSuperclass()), Stream.of(raw.getGenericInterfaces()))
        .flatMap(parent -> messageType(parent, arguments).stream())
        .findFirst();
  }

  private static List<String> withAssertions(List<String> facts, Deployment<?> deployment) {
    Stream<String> asserted =
        deployment.capability(AssertionFactSource.class).stream()
            .flatMap(source -> source.assertionFactNames().stream());
    return Stream.concat(facts.stream(), asserted).distinct().toList();
  }

  /** Returns a copy that also has the triggers which these sections define. */
  public Vocabulary withTriggersOf(Sections sections) {
    Stream<String> defined =
        sections.all(TriggerDefinitions.class).stream()
            .flatMap(section -> section.triggers().keySet().stream());
    return facts.isEmpty()
        ? this
        : new Vocabulary(Stream.concat(facts.stream(), defined).distinct().toList(), messages);
  }

  /**
   * Returns the codec for the fact that a trigger names. It also accepts {@value #FOUND_DAMAGE},
   * but does not suggest it, because reflection cannot tell whether a system uses the kit.
   */
  public Codec<String> factName() {
    if (facts.isEmpty()) {
      return Codecs.TEXT;
    }
    Codec<String> declared = EnumCodec.of(facts);
    return new UnionCodec<>(
        declared.what(),
        EnumCodec.of(List.of(FOUND_DAMAGE)),
        declared,
        value -> value.tree() instanceof Tree.Scalar name && name.text().equals(FOUND_DAMAGE),
        FOUND_DAMAGE::equals);
  }

  public Codec<String> messageName() {
    return messages.isEmpty() ? Codecs.TEXT : EnumCodec.of(messages);
  }

  private static List<String> facts(List<Invariant> invariants, boolean withSilent) {
    Collection<String> facts = new TreeSet<>();
    Set<Class<?>> families = new LinkedHashSet<>();
    for (Invariant invariant : invariants) {
      // Facts that only diagnose bugs are not offered as fault triggers.
      for (Class<?> fact : invariant.seesCause() ? List.<Class<?>>of() : invariant.observes()) {
        if (!withSilent && SilentFact.class.isAssignableFrom(fact)) {
          continue;
        }
        facts.addAll(MEMBERS.get(fact));
        families.addAll(List.of(fact.getInterfaces()));
      }
    }
    families.forEach(family -> facts.addAll((withSilent ? MEMBERS : TRACED_MEMBERS).get(family)));
    for (Invariant invariant : invariants) {
      if (InvariantWithIdleOverride.unwrap(invariant) instanceof CheckerBackedInvariant shared) {
        shared.checker().untraced().forEach(family -> MEMBERS.get(family).forEach(facts::remove));
      }
    }
    return List.copyOf(facts);
  }

  private static List<String> messages(LayeredDeployment layered) {
    Collection<String> messages = new TreeSet<>(MEMBERS.get(layered.layerMessages()));
    messages.addAll(messages(layered.backend().getClass()));
    return List.copyOf(messages);
  }

  private static List<String> messages(Class<?> deployment) {
    return namesOf(
        Stream.of(deployment.getGenericInterfaces())
            .flatMap(type ->
                type instanceof ParameterizedType generic
                        && Deployment.class.isAssignableFrom((Class<?>) generic.getRawType())
                    ? Stream.of(generic.getActualTypeArguments()[0])
                    : Stream.empty()));
  }

  private static List<String> namesOf(Stream<Type> messageTypes) {
    return messageTypes
        .flatMap(type ->
            type instanceof Class<?> family
                    && !NamedMessage.class.isAssignableFrom(family)
                    && (family.isSealed() || family.isRecord())
                ? MEMBERS.get(family).stream()
                : Stream.<String>empty())
        .distinct()
        .sorted()
        .toList();
  }

  /** Adds the classes of a sealed hierarchy, skipping interfaces and unwrapping envelopes. */
  private static void addMembers(Class<?> family, Collection<String> names) {
    addMembers(family, names, new HashSet<>());
  }

  /** An envelope may contain messages of its own hierarchy. */
  private static void addMembers(Class<?> family, Collection<String> names, Set<Class<?>> seen) {
    if (!seen.add(family)) {
      return;
    }
    if (Envelope.class.isAssignableFrom(family) && family.isRecord()) {
      addMembers(family.getRecordComponents()[0].getType(), names, seen);
    } else if (!family.isInterface()) {
      names.add(family.getSimpleName());
    }
    if (family.isSealed()) {
      for (Class<?> member : family.getPermittedSubclasses()) {
        addMembers(member, names, seen);
      }
    }
  }
}
