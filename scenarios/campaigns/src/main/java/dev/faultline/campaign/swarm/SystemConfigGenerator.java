package dev.faultline.campaign.swarm;

import dev.faultline.fault.FaultKind;
import dev.faultline.random.Distribution;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.ConfigContracts;
import dev.faultline.scenario.FuzzSection;
import dev.faultline.scenario.GuardedRandomizableConfig;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.SystemSection;
import dev.faultline.scenario.ValueRange;
import dev.faultline.scenario.fault.FaultDescriptors;
import dev.faultline.scenario.file.ScenarioValidator;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.RandomizableConfig;
import dev.faultline.simulation.Timeout;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import dev.faultline.values.RecordShape;
import dev.faultline.values.UniformlySampled;
import dev.faultline.values.Varied;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Draws the number of servers and their protocol settings. If the protocol rejects a value, it is
 * retried a few times, and then the scenario's own value is kept.
 *
 * @param isSuitable a further condition on drawn settings that {@code fuzz.config} does not list
 */
public record SystemConfigGenerator(
    Protocols protocols, FuzzSection fuzz, Predicate<SystemSection> isSuitable) {
  private static final int ATTEMPTS = 8;

  /** A stated value may fit only a small share of the configurations that are drawn whole. */
  private static final int WHOLE_ATTEMPTS = 64;

  /** A drawn timeout must exceed this many round trips, so that there is time to respond. */
  private static final int MIN_ROUND_TRIPS = 2;

  /** The probability that a seed has an upgrade with different settings. */
  private static final double UPGRADE_PROBABILITY = 0.25;

  /** The probability that a seed draws settings which the scenario omits. */
  private static final double FILL_PROBABILITY = 0.7;

  /** The name of an integer setting that is a time, such as {@code leaseMs}. */
  private static final Pattern TIME_IN_NAME =
      Pattern.compile(".*[a-z](Nanos|Micros|Millis|Ms|Secs|Seconds)");

  public SystemConfigGenerator(Protocols protocols, FuzzSection fuzz) {
    this(protocols, fuzz, system -> true);
  }

  SystemSection draw(SystemSection base, boolean keepsNodes, SeededRandom random) {
    Optional<RandomizableConfig> generator = GuardedRandomizableConfig.of(base.config());
    if (generator.isPresent()) {
      return withServiceTime(
          drawWhole(base, generator.get(), keepsNodes, random), random.at("serviceTime"));
    }
    SystemSection sized = keepsNodes ? base : withNodes(base, random.at("nodes"));
    SystemSection configured = withConfig(sized, random.at("config"));
    SystemSection filled =
        withOmitted(configured, DefaultFuzzRanges.of(base.config()), random.at("omitted"));
    return withServiceTime(withUpgrade(filled, random.at("upgrade")), random.at("serviceTime"));
  }

  /**
   * Draws whole configurations until one fits the values of {@code fuzz.config}. If none does, the
   * values are tried on the scenario's own configuration.
   */
  private SystemSection drawWhole(
      SystemSection base, RandomizableConfig generator, boolean keepsNodes, SeededRandom random) {
    SortedMap<String, Object> stated = new TreeMap<>();
    fuzz.config()
        .orElseGet(TreeMap::new)
        .forEach((key, values) ->
            stated.put(key, ValueRangeSampler.draw(values, random.at("stated").at(key))));
    for (int attempt = 0; attempt < WHOLE_ATTEMPTS; attempt++) {
      SeededRandom own = random.at("attempt", attempt);
      int count =
          ValueRangeSampler.draw(fuzz.nodes().orElse(DefaultFuzzRanges.NODES), own.at("nodes"));
      SystemSection resized = base.resized(count, base.spares().size());
      SystemSection sized =
          keepsNodes
              ? base
              : resized.withServers(
                  generator.drawServers(resized.nodes(), own.at("tiers")), resized.spares());
      Optional<SystemSection> drawn =
          ConfigOverrideApplier.with(generator.draw(sized.nodes(), own.at("config")), stated)
              .map(sized::withConfig)
              .filter(this::isValid)
              .filter(system -> isSuitable.test(system) || !isSuitable.test(base));
      if (drawn.isPresent()) {
        return drawn.get();
      }
    }
    if (stated.isEmpty() && !keepsNodes) {
      requireConsistentDraw(base, generator, random.at("consistent"));
    }
    return ConfigOverrideApplier.with(base.config(), stated)
        .map(base::withConfig)
        .filter(this::isValid)
        .orElse(base);
  }

  /** Refuses a generator whose settings always conflict, because a campaign would vary none. */
  private void requireConsistentDraw(
      SystemSection base, RandomizableConfig generator, SeededRandom random) {
    String conflict = "";
    for (int attempt = 0; attempt < WHOLE_ATTEMPTS; attempt++) {
      Record config = generator.draw(base.nodes(), random.at("attempt", attempt));
      try {
        protocols.check(base.withConfig(config).withUpgrade(Optional.empty()));
        return;
      } catch (IllegalArgumentException rejected) {
        conflict = String.valueOf(rejected.getMessage());
      }
    }
    throw ConfigContracts.violation(
        base.config(), "draw", "must return settings that the protocol accepts, but " + conflict);
  }

  /** Draws only what the {@code fuzz} section states, and keeps the rest as written. */
  public SystemSection drawStated(SystemSection base, boolean keepsNodes, SeededRandom random) {
    SystemSection drawn =
        keepsNodes || fuzz.nodes().isEmpty() ? base : withNodes(base, random.at("nodes"));
    for (Map.Entry<Integer, Object> setting :
        proposedValues(base, random.at("config")).entrySet()) {
      if (isStated(base, setting.getKey())) {
        drawn = with(drawn, setting.getKey(), setting.getValue()).orElse(drawn);
      }
    }
    return fuzz.serviceTime().isEmpty() ? drawn : withServiceTime(drawn, random.at("serviceTime"));
  }

  /** For most seeds, draws values for some optional protocol settings that are unset. */
  private SystemSection withOmitted(
      SystemSection base, DefaultFuzzRanges pace, SeededRandom random) {
    if (!random.chance(FILL_PROBABILITY)) {
      return base;
    }
    OptionalSettingGenerator omitted = new OptionalSettingGenerator(base.firstTier(), pace);
    RecordShape shape = RecordShape.of(base.config().getClass());
    List<RecordComponent> components = shape.components();
    SystemSection drawn = base;
    for (int i = 0; i < shape.size(); i++) {
      int setting = i;
      SystemSection before = drawn;
      Object value = shape.read(before.config(), i);
      if (value != null && !isStated(base, i)) {
        Object other =
            omitted.draw(
                value,
                components.get(i).getGenericType(),
                tried -> with(before, setting, tried).isPresent(),
                random.at(shape.name(i)));
        drawn = other.equals(value) ? before : with(before, i, other).orElse(before);
      }
    }
    return drawn;
  }

  /**
   * For some seeds, draws new protocol settings for a rolling upgrade, so that servers temporarily
   * run with different settings. Timeouts do not change, because the liveness check assumes that
   * all servers share them. Nested sections do not change either, because they contain timeouts.
   */
  private SystemSection withUpgrade(SystemSection base, SeededRandom random) {
    if (base.upgrade().isPresent()
        || fuzz.faults().isPresent()
        || !random.chance(UPGRADE_PROBABILITY)) {
      return base;
    }
    SystemSection drawn = base.withUpgrade(Optional.of(base.config()));
    RecordShape shape = RecordShape.of(base.config().getClass());
    for (Map.Entry<Integer, Object> setting : proposedValues(base, random).entrySet()) {
      Object value = setting.getValue();
      if (!(value instanceof Duration || value instanceof DurationRange)
          && shape.sectionDefaults(setting.getKey()).isEmpty()) {
        drawn = upgraded(drawn, setting.getKey(), value).orElse(drawn);
      }
    }
    return drawn.upgrade().equals(Optional.of(base.config())) ? base : drawn;
  }

  /** Changes one setting of the upgraded configuration; empty if the protocol rejects the value. */
  private Optional<SystemSection> upgraded(SystemSection system, int setting, Object value) {
    Record config = system.upgrade().orElseThrow();
    return RecordShape.of(config.getClass())
        .with(config, setting, value)
        .map(changed -> system.withUpgrade(Optional.of((Record) changed)))
        .filter(this::isValid);
  }

  private SystemSection withNodes(SystemSection base, SeededRandom random) {
    ValueRange<Integer> nodes = fuzz.nodes().orElse(DefaultFuzzRanges.NODES);
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      int count = ValueRangeSampler.draw(nodes, random.at("attempt", attempt));
      int spares = spares(base, random.at("spares"));
      SystemSection drawn = base.resized(count, spares);
      if (isValid(drawn)) {
        return drawn;
      }
    }
    return base;
  }

  private int spares(SystemSection base, SeededRandom random) {
    boolean orders = FaultDescriptors.of(FaultKind.ADD).isPossible(protocols.deploy(base), false);
    return orders ? ValueRangeSampler.draw(DefaultFuzzRanges.SPARES, random) : base.spares().size();
  }

  private boolean isValid(SystemSection system) {
    return new ScenarioValidator(protocols).accepts(system);
  }

  private SystemSection withServiceTime(SystemSection base, SeededRandom random) {
    DefaultFuzzRanges usual = DefaultFuzzRanges.of(base.config());
    ValueRange<Duration> possible =
        fuzz.serviceTime()
            .orElseGet(() ->
                GuardedRandomizableConfig.of(base.config())
                    .<ValueRange<Duration>>map(generated ->
                        new ValueRange.Between<>(Duration.ZERO, generated.maxServiceTime()))
                    .orElseGet(() -> usual.serviceTime(clientTimeout(base))));
    Duration time = ValueRangeSampler.draw(possible, random);
    Optional<Distribution> service =
        time.isZero()
            ? Optional.empty()
            : Optional.of(DistributionGenerator.around(time, random.at("shape")));
    return base.withServiceTime(service);
  }

  /** Returns the shortest retry timeout of clients; empty if they do not retry. */
  private Optional<Duration> clientTimeout(SystemSection system) {
    return protocols.deploy(system).timeouts().stream()
        .filter(timeout -> timeout.waiting() == Timeout.Waiting.CLIENTS)
        .map(Timeout::longest)
        .min(Comparator.naturalOrder());
  }

  private SystemSection withConfig(SystemSection base, SeededRandom random) {
    SystemSection drawn = base;
    SortedMap<Integer, Object> proposedValues = proposedValues(base, random);
    // A setting may become valid only after another has changed, so rejected ones are retried.
    for (int round = 0; round < 2; round++) {
      SortedMap<Integer, Object> refused = new TreeMap<>();
      for (Map.Entry<Integer, Object> setting : proposedValues.entrySet()) {
        Optional<SystemSection> changed = with(drawn, setting.getKey(), setting.getValue());
        if (setting.getValue() instanceof Duration
            && !isStated(base, setting.getKey())
            && hasViableTimeouts(drawn)) {
          changed = changed.filter(this::hasViableTimeouts);
        }
        if (!isStated(base, setting.getKey()) && isSuitable.test(drawn)) {
          changed = changed.filter(isSuitable);
        }
        if (changed.isEmpty()) {
          refused.put(setting.getKey(), setting.getValue());
        }
        drawn = changed.orElse(drawn);
      }
      proposedValues = refused;
    }
    return drawn;
  }

  /**
   * Returns whether every timeout leaves time for a response in the recovery phase. With shorter
   * timeouts nothing could succeed, which would not be a bug.
   */
  private boolean hasViableTimeouts(SystemSection system) {
    Deployment<?> deployment = protocols.deploy(system);
    Duration least = deployment.recovery().latency().longest().multipliedBy(2L * MIN_ROUND_TRIPS);
    return deployment.timeouts().stream()
        .allMatch(timeout -> timeout.longest().compareTo(least) > 0);
  }

  /** Returns whether the {@code fuzz} section lists the possible values of a setting. */
  private boolean isStated(SystemSection system, int setting) {
    String key = RecordShape.of(system.config().getClass()).key(setting);
    return fuzz.config().filter(stated -> stated.containsKey(key)).isPresent();
  }

  private SortedMap<Integer, Object> proposedValues(SystemSection base, SeededRandom random) {
    Record config = base.config();
    RecordShape shape = RecordShape.of(config.getClass());
    SettingValueGenerator usually = new SettingValueGenerator(base.nodes(), random);
    SortedMap<String, ValueRange<?>> stated = fuzz.config().orElseGet(TreeMap::new);
    SortedMap<Integer, Object> proposedValues = new TreeMap<>();
    for (int i = 0; i < shape.size(); i++) {
      Object value = shape.read(config, i);
      SeededRandom own = random.at(shape.name(i));
      ValueRange<?> possible = stated.get(shape.key(i));
      if (possible != null) {
        Object drawn = ValueRangeSampler.draw(possible, own);
        boolean bare = value instanceof Optional && !(drawn instanceof Optional);
        proposedValues.put(i, bare ? Optional.of(drawn) : drawn);
      } else if (Optional.empty().equals(value)
          && shape.sectionDefaults(i).orElse(null) instanceof Varied defaults) {
        proposedValues.put(i, usually.drawSection(defaults, own));
      } else if (value instanceof Enum<?> constant
          && constant.getDeclaringClass().isAnnotationPresent(UniformlySampled.class)
          && constant.equals(shape.read(protocols.guarded(base.protocol()).defaults(), i))) {
        proposedValues.put(i, SettingValueGenerator.anyConstant(constant, own));
      } else if (value != null && shape.isListOf(NodeId.class, i)) {
        proposedValues.put(i, usually.drawServers(value, own));
      } else if (value instanceof Long time && TIME_IN_NAME.matcher(shape.name(i)).matches()) {
        proposedValues.put(i, usually.scaled(time));
      } else if (value != null) {
        proposedValues.put(i, usually.draw(value, own));
      }
    }
    return proposedValues;
  }

  /** The system with one setting changed; empty when the protocol refuses it. */
  private Optional<SystemSection> with(SystemSection system, int setting, Object value) {
    Record config = system.config();
    return RecordShape.of(config.getClass())
        .with(config, setting, value)
        .map(changed -> system.withConfig((Record) changed))
        .filter(this::isValid);
  }
}
