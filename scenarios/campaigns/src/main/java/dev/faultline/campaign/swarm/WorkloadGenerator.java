package dev.faultline.campaign.swarm;

import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.FuzzSection;
import dev.faultline.scenario.Scenario;
import dev.faultline.service.Service;
import dev.faultline.simulation.RandomizableConfig;
import dev.faultline.values.Capacity;
import dev.faultline.values.Rate;
import dev.faultline.values.RecordShape;
import dev.faultline.values.Share;
import dev.faultline.workload.Arrivals;
import dev.faultline.workload.WorkloadSettings;
import dev.faultline.workload.WorkloadSettings.Popularity;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Draws the workload. It is always open-loop, so a fast system does not lengthen the run. */
public record WorkloadGenerator(FuzzSection fuzz, DefaultFuzzRanges usual) {
  private static final List<Integer> WEIGHTS = List.of(0, 1, 1, 4);

  private static final List<Integer> READ_WEIGHTS = List.of(1, 4, 4, 12);

  /** A targeted seed has about this many kinds of operation, so that each is frequent. */
  private static final int TARGETED_KINDS = 4;

  private static final List<Double> KEYS_PER_OPERATION = List.of(0.2, 0.5, 1.0, 4.0);
  private static final int MAX_KEYS = 20_000;
  private static final List<Capacity> OPEN =
      List.of(Capacity.UNLIMITED, Capacity.UNLIMITED, new Capacity(4), Capacity.ONE);

  /** This many operations of typical work time must fit into the clients' timeout. */
  private static final int WORKS_PER_TIMEOUT = 20;

  /**
   * Draws a workload: the number of clients, the request rate, the keys, the operation mix and the
   * timeout.
   *
   * @param duration how long clients issue operations
   * @param base the scenario whose operation mix limits which kinds of operation may be drawn
   */
  public WorkloadSettings draw(
      Service service, Scenario base, Duration duration, SeededRandom random) {
    Rate rate = ValueRangeSampler.draw(fuzz.rate().orElseGet(usual::rate), random.at("rate"));
    double operations = duration.toNanos() / rate.meanNanos();
    return new WorkloadSettings(
        service.name(),
        ValueRangeSampler.draw(fuzz.clients().orElseGet(usual::clients), random.at("clients")),
        Optional.of(rate),
        new WorkloadSettings.Keys(
            keys(service, base.system().config(), operations, random.at("keys")),
            random.at("popularity").pick(distributions(base))),
        fuzz.mix()
            .<SortedMap<String, Share>>map(mixes -> ValueRangeSampler.draw(mixes, random.at("mix")))
            .orElseGet(() -> mix(service, base, random.at("mix"))),
        ValueRangeSampler.draw(fuzz.timeout().orElseGet(usual::timeout), random.at("timeout")));
  }

  /**
   * Returns the key distributions to draw from: two with many conflicts, and the scenario's own.
   */
  private static List<Popularity> distributions(Scenario base) {
    Set<Popularity> all = EnumSet.of(Popularity.UNIFORM, Popularity.ZIPF);
    base.workload().ifPresent(load -> all.add(load.keys().distribution()));
    return List.copyOf(all);
  }

  /** Draws a concurrency limit and an arrival pattern for clients with many open operations. */
  WorkloadSettings multiplexed(WorkloadSettings drawn, SeededRandom random) {
    Arrivals bursts =
        new Arrivals.Bursts(
            usual.drawn(0.1, 2, random.at("on")), usual.drawn(0.1, 2, random.at("off")));
    Arrivals arrivals =
        random
            .at("arrivals")
            .pick(List.of(new Arrivals.Poisson(), new Arrivals.Constant(), bursts));
    return drawn.withOpen(random.at("open").pick(OPEN)).withArrivals(drawn.rate(), arrivals);
  }

  /**
   * Returns the workload with a random processing time per operation. It is short enough that this
   * many servers with one worker each can normally keep up.
   */
  static WorkloadSettings withWork(WorkloadSettings drawn, int servers, SeededRandom random) {
    double carried =
        random.logUniform(0.05, 0.6) * servers * drawn.rate().orElseThrow().meanNanos();
    double awaited = (double) drawn.timeout().toNanos() / WORKS_PER_TIMEOUT;
    return drawn.withWork(
        DistributionGenerator.around(
            ValueRangeSampler.duration(Math.min(carried, awaited)), random.at("shape")));
  }

  /**
   * Draws the number of keys. It is small, so that operations conflict. If each operation uses up a
   * key, the number is instead scaled to the number of operations in the run.
   */
  private int keys(Service service, Record config, double operations, SeededRandom random) {
    if (fuzz.keys().isEmpty()
        && config instanceof RandomizableConfig generated
        && !generated.keyCounts().isEmpty()) {
      return random.pick(generated.keyCounts());
    }
    if (fuzz.keys().isPresent() || !service.usesUpKeys()) {
      return ValueRangeSampler.draw(fuzz.keys().orElseGet(usual::keys), random);
    }
    return (int) Math.clamp(operations * random.pick(KEYS_PER_OPERATION), 1, MAX_KEYS);
  }

  /**
   * Returns the kinds of operation that may be drawn: those in the scenario's operation mix, or all
   * that the service offers if the scenario uses the default mix.
   */
  static List<String> kinds(Service service, Scenario base) {
    Optional<Map<String, Share>> stated = statedMix(service, base);
    return service.kinds().stream()
        .map(Service.Kind::name)
        .filter(
            kind -> stated.map(mix -> !mix.getOrDefault(kind, Share.NONE).isNone()).orElse(true))
        .toList();
  }

  private static Optional<Map<String, Share>> statedMix(Service service, Scenario base) {
    return base.workload()
        .map(WorkloadSettings::mix)
        .filter(mix -> !mix.equals(service.defaultMix()));
  }

  /**
   * Returns the workload with long operations, whose work takes up to the system's longest timeout,
   * such as a lease, or three times that in a targeted seed. The rate is low enough for most
   * operations to get their turn.
   */
  WorkloadSettings withLongWork(
      WorkloadSettings drawn, DefaultFuzzRanges pace, SeededRandom random) {
    double longest = usual.targeted() ? 3 : 1;
    Duration work = pace.times(longest * (0.2 + 0.8 * random.at("length").uniform()));
    Duration timeout =
        usual.targeted() && fuzz.timeout().isEmpty() ? work.multipliedBy(4) : drawn.timeout();
    double load = random.at("load").logUniform(0.5, 4);
    Rate rate = new Rate(ValueRangeSampler.rounded(load * 1e9 / (double) work.toNanos()));
    return new WorkloadSettings(
            drawn.service(),
            drawn.clients(),
            Optional.of(rate),
            usual.targeted() && fuzz.keys().isEmpty()
                ? new WorkloadSettings.Keys(1, drawn.keys().distribution())
                : drawn.keys(),
            drawn.mix(),
            timeout)
        .withWork(DistributionGenerator.around(work, random.at("shape")));
  }

  /**
   * For most targeted seeds, keeps only the kinds of write that have a duration, if there are any.
   * Long work leaves a run few operations, and other kinds would take most of them.
   */
  WorkloadSettings withTimedKinds(
      WorkloadSettings drawn, Service service, Scenario base, SeededRandom random) {
    List<String> allowed = kinds(service, base);
    SortedMap<String, Integer> weights = new TreeMap<>();
    service.kinds().stream()
        .filter(kind -> allowed.contains(kind.name()) && !kind.readsOnly() && hasDuration(kind))
        .forEach(kind -> weights.put(kind.name(), 1));
    boolean applies = usual.targeted() && fuzz.mix().isEmpty() && !weights.isEmpty();
    return applies && random.chance(0.6)
        ? new WorkloadSettings(
            drawn.service(),
            drawn.clients(),
            drawn.rate(),
            drawn.keys(),
            percent(weights),
            drawn.timeout())
        : drawn;
  }

  private static boolean hasDuration(Service.Kind kind) {
    return RecordShape.of(kind.type()).components().stream()
        .anyMatch(field -> field.getType() == Duration.class);
  }

  /** Draws an operation mix that omits some kinds and favours others, but always has a write. */
  private SortedMap<String, Share> mix(Service service, Scenario base, SeededRandom random) {
    List<String> allowed = kinds(service, base);
    SortedMap<String, Integer> weights = new TreeMap<>();
    boolean writes = false;
    double enabled = usual.targeted() ? (double) TARGETED_KINDS / allowed.size() : 1;
    for (Service.Kind kind : service.kinds()) {
      int weight = allowed.contains(kind.name()) ? random.at(kind.name()).pick(WEIGHTS) : 0;
      // Without reads, a history check sees little of what the targeted faults did.
      if (usual.targeted() && kind.readsOnly() && allowed.contains(kind.name())) {
        weight = random.at(kind.name()).pick(READ_WEIGHTS);
      }
      if (!random.at(kind.name()).at("enabled").chance(enabled)) {
        weight = 0;
      }
      weights.put(kind.name(), weight);
      writes |= weight > 0 && !kind.readsOnly();
    }
    return writes
        ? percent(weights)
        : new TreeMap<>(statedMix(service, base).orElseGet(service::defaultMix));
  }

  /**
   * Converts weights to shares in whole percent. The last entry gets the remainder of rounding, so
   * the shares sum to 100 %.
   */
  private static SortedMap<String, Share> percent(SortedMap<String, Integer> weights) {
    int total = weights.values().stream().mapToInt(weight -> weight).sum();
    List<Map.Entry<String, Integer>> present = new ArrayList<>(weights.entrySet());
    present.removeIf(kind -> kind.getValue() == 0);
    SortedMap<String, Share> mix = new TreeMap<>();
    int left = 100;
    for (Map.Entry<String, Integer> kind : present) {
      int share = 100 * kind.getValue() / total;
      left -= share;
      mix.put(kind.getKey(), share(share));
    }
    String last = present.getLast().getKey();
    mix.put(last, share(left + 100 * present.getLast().getValue() / total));
    return mix;
  }

  private static Share share(int percent) {
    return new Share(BigDecimal.valueOf(percent, 2).doubleValue());
  }
}
