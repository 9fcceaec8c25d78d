package dev.faultline.testkit.scripted;

import dev.faultline.servicelevel.OperationSubject;
import dev.faultline.testkit.scripted.Incident.Symptom;
import dev.faultline.values.Capacity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;

/** Draws the script of a seed. */
final class ScriptGenerator {
  private static final long MILLI = 1_000_000;

  private final SplittableRandom random;
  private final double rate;
  private final long duration;
  private final int shards;
  private final int regions;
  private final long latency;
  private final Script.Load load;
  private final Optional<Long> objective;

  private ScriptGenerator(long seed) {
    random = new SplittableRandom(seed);
    rate = pick(0.2, 0.5, 2.0, 5.0, 20.0, 50.0, 200.0, 500.0, 2_000.0);
    duration = Math.max(4_000 * MILLI, (long) (pick(300, 1_000, 2_500) / rate * 1e9));
    shards = pick(1, 2, 3, 8);
    regions = pick(1, 1, 2, 3);
    latency = Math.min(pick(1, 5, 20, 150) * MILLI, duration / 400);
    load = load();
    objective = random.nextInt(3) == 0 ? Optional.of(pick(4, 10) * latency) : Optional.empty();
  }

  static Script generate(long seed) {
    return new ScriptGenerator(seed).script(seed);
  }

  private Script script(long seed) {
    List<Incident> incidents = new ArrayList<>();
    int count = pick(1, 1, 1, 2, 2, 3);
    boolean areApart = random.nextBoolean();
    for (int i = 0; i < count; i++) {
      incidents.add(
          incident(
              areApart
                  ? new Interval(duration * i / count, duration * (i + 1) / count)
                  : new Interval(0, duration)));
    }
    return new Script(
        seed,
        duration,
        load,
        shards,
        regions,
        latency,
        pick(0.0, 0.0, 0.0, 0.002, 0.02),
        objective,
        random.nextBoolean(),
        incidents);
  }

  private Script.Load load() {
    Script.Loop loop = pick(Script.Loop.values());
    // Without incidents, clients are busy for at most a fifth of the time.
    double needed = 5 * rate * 2 * latency / 1e9;
    int clients = regions * pick(1, 2, 4);
    int open = Math.max(pick(1, 1, 4), (int) Math.ceil(needed / clients));
    long timeout = Math.max(pick(0L, duration / 30, duration / 4), 500 * MILLI + 10 * latency);
    double readShare = pick(0.2, 0.5, 0.9);
    if (loop != Script.Loop.CLOSED) {
      Capacity capacity = random.nextBoolean() ? Capacity.UNLIMITED : new Capacity(open);
      return new Script.Load(loop, rate, clients, capacity, 0, timeout, readShare);
    }
    int busyLoops = (int) Math.round(rate * 1.5 * latency / 1e9 / clients);
    if (busyLoops > 0 && random.nextBoolean()) {
      return new Script.Load(loop, rate, clients, new Capacity(busyLoops), 0, timeout, readShare);
    }
    long think = (long) (clients * open / rate * 1e9 - 1.5 * latency);
    return new Script.Load(loop, rate, clients, new Capacity(open), think, timeout, readShare);
  }

  /** Draws an incident that starts, and usually ends, in a part of the run. */
  private Incident incident(Interval part) {
    long from = part.from() + (long) (part.length() * random.nextDouble(0.1, 0.5));
    long length =
        Math.max(200 * MILLI, (long) (part.length() * pick(0.02, 0.1, 0.25, 0.4, 0.4) * jitter()));
    boolean isEndless = part.to() == duration && random.nextInt(8) == 0;
    Interval period = new Interval(from, isEndless ? duration : from + length);
    Optional<Interval> fault = Optional.of(fault(period, length, part));
    OperationSubject subject = subject();
    return switch (random.nextInt(12)) {
      case 0 -> new Incident(Symptom.NONE, OperationSubject.ALL, period, 0, 0, fault);
      case 1 -> outage(subject, period, Optional.empty());
      case 2, 3, 4 -> errorRate(subject, period, fault);
      case 5, 6, 7 -> slowdown(subject, period, fault);
      default -> outage(subject, period, fault);
    };
  }

  /** A system may recover before the fault ends or after it, and may fail some time into it. */
  private Interval fault(Interval period, long length, Interval part) {
    long from = period.from();
    return switch (random.nextInt(6)) {
      case 0 -> new Interval(from, Math.min(duration, period.to() + length / 4));
      case 1, 2 -> new Interval(from, from + length / 2);
      case 3 -> new Interval(Math.max(part.from() + 1, from - length / 8), period.to());
      default -> period;
    };
  }

  /**
   * A stall without a fault needs a stated objective: the default comes from the run without
   * faults, whose waits are therefore normal.
   */
  private Incident outage(OperationSubject subject, Interval period, Optional<Interval> fault) {
    Symptom symptom =
        fault.isPresent() || objective.isPresent()
            ? pick(Symptom.ERROR, Symptom.TIMEOUT, Symptom.STALL)
            : pick(Symptom.ERROR, Symptom.TIMEOUT);
    return new Incident(symptom, subject, period, 1, 0, fault);
  }

  /** Rates near 100 % are left out: no client could tell them from a series of outages. */
  private Incident errorRate(OperationSubject subject, Interval period, Optional<Interval> fault) {
    double probability = pick(0.05, 0.2, 0.4, 0.6);
    boolean timesOut = random.nextBoolean() && hasClientsFor(probability * load.timeout());
    Symptom symptom = timesOut ? Symptom.TIMEOUT : Symptom.ERROR;
    return new Incident(symptom, subject, period, probability, 0, fault);
  }

  /**
   * A slowdown that lasts only a few times its delay is left out, because no client could tell it
   * from a stall.
   */
  private Incident slowdown(OperationSubject subject, Interval period, Optional<Interval> fault) {
    long longest = Math.min(period.length() / 6, load.timeout() / 4);
    long delay = Math.min(pick(4 * latency, 20 * latency, 300 * MILLI, 2_000 * MILLI), longest);
    double probability = pick(0.1, 0.5, 1.0, 1.0);
    return load.loop() == Script.Loop.CLOSED || hasClientsFor(probability * delay)
        ? new Incident(Symptom.DELAY, subject, period, probability, delay, fault)
        : errorRate(subject, period, fault);
  }

  /**
   * Returns whether clients remain free if each operation takes this much longer. Error rates and
   * slowdowns that occupy all clients are left out, because no operation succeeds meanwhile, as in
   * an outage.
   */
  private boolean hasClientsFor(double nanos) {
    return load.open().isUnlimited()
        || 5 * rate * nanos / 1e9 < load.clients() * load.open().most();
  }

  private OperationSubject subject() {
    if (random.nextInt(3) == 0) {
      return OperationSubject.ALL;
    }
    int first = random.nextInt(3);
    int second = random.nextInt(4) == 0 ? random.nextInt(3) : first;
    Set<Integer> dimensions = new TreeSet<>(List.of(first, second));
    return new OperationSubject(
        Optional.of(pick(OperationSubject.READ, OperationSubject.WRITE))
            .filter(kind -> dimensions.contains(0)),
        Optional.of(Request.shardSubject(random.nextInt(shards)))
            .filter(shard -> dimensions.contains(1) && shards > 1),
        Optional.of(Request.regionName(random.nextInt(regions)))
            .filter(region -> dimensions.contains(2) && regions > 1));
  }

  private double jitter() {
    return random.nextDouble(0.7, 1);
  }

  @SafeVarargs
  private <T> T pick(T... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
