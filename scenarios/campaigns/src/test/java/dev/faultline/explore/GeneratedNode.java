package dev.faultline.explore;

import dev.faultline.disk.Journal;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.random.KeyedRandom;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/**
 * A state machine whose rules are drawn from a seed. Each input may cause only so many further
 * ones, so it has few states.
 */
final class GeneratedNode extends ToyNode {
  static final String TIMEOUT = "timeout";
  static final String IMMEDIATE = "immediate";
  static final String CELL = "cell";
  static final String JOURNAL = "journal";

  enum Feature {
    TIMERS,
    IMMEDIATE_TIMERS,
    /** Its timeouts are random. */
    JITTER,
    CLOCK,
    DISK,
    CHOICES,
    RANDOM_IDS,
    OWN_MESSAGES
  }

  private static final int PHASES = 3;

  private final long seed;
  private final List<Feature> features;
  private final Timer timeout;
  private final Set<Long> ids = new HashSet<>();
  private long startedAt;
  private long elapsedSeconds;
  private String recovered = "";
  private String lastInput = "";

  private GeneratedNode(Context<Note> context, long seed, List<Feature> features) {
    super(context);
    this.seed = seed;
    this.features = features;
    this.timeout = context.timer(TIMEOUT, () -> react(TIMEOUT, 1));
  }

  static ToyProtocol protocol(long seed, List<Feature> features) {
    return ToyProtocol.of(context -> new GeneratedNode(context, seed, features));
  }

  @Override
  public void start() {
    if (has(Feature.CLOCK)) {
      startedAt = context.nanoTime();
    }
    if (has(Feature.DISK)) {
      Journal<Integer> journal = context.disk().journal(JOURNAL);
      recovered =
          context.disk().cell(CELL).read()
              + " "
              + LongStream.range(0, journal.size()).mapToObj(journal::read).toList();
    }
    if (has(Feature.TIMERS)) {
      restartTimeout(2);
    }
    enter(0);
    context.send(peer(), new Note("a", 1));
    if (isFirst()) {
      context.send(peer(), new Note("b", has(Feature.DISK) || has(Feature.TIMERS) ? 0 : 1));
    }
  }

  @Override
  public void receive(NodeId from, Note note) {
    if (rule("ignores " + note.text()).nextInt(4) > 0) {
      react(note.text(), note.number());
    }
  }

  private void react(String input, int consequences) {
    RandomGenerator rule = rule(input);
    lastInput = input;
    int next = rule.nextInt(PHASES);
    if (has(Feature.CHOICES) && rule.nextBoolean()) {
      context.report(new Drew(PHASES));
      next = context.random().nextInt(PHASES);
    }
    if (next != phase) {
      enter(next);
    }
    if (has(Feature.CLOCK)) {
      elapsedSeconds = Duration.ofNanos(context.nanoTime() - startedAt).toSeconds();
    }
    if (has(Feature.RANDOM_IDS) && rule.nextBoolean()) {
      ids.add(context.random().nextLong());
    }
    if (has(Feature.TIMERS)) {
      switch (rule.nextInt(4)) {
        case 0 -> timeout.cancel();
        case 1, 2 -> restartTimeout(1 + rule.nextInt(3));
        default -> {}
      }
    }
    if (consequences > 0) {
      cause(rule, consequences - 1);
    }
  }

  private void cause(RandomGenerator rule, int consequences) {
    String text = "c" + rule.nextInt(2);
    if (has(Feature.DISK)) {
      context.disk().journal(JOURNAL).append(phase);
      if (rule.nextBoolean()) {
        context.disk().cell(CELL).write(phase);
      }
      context.disk().sync(() -> react(text, consequences));
    } else if (has(Feature.IMMEDIATE_TIMERS)) {
      context.timer(IMMEDIATE, () -> react(text, consequences)).restart(0);
    } else {
      boolean isOwn = has(Feature.OWN_MESSAGES) && rule.nextInt(3) > 0;
      context.send(isOwn ? context.self() : peer(), new Note(text, consequences));
    }
  }

  private void restartTimeout(int seconds) {
    timeout.restart(
        Duration.ofSeconds(seconds)
            .plusNanos(has(Feature.JITTER) ? context.random().nextInt(1000) : 0));
  }

  private RandomGenerator rule(String input) {
    return new KeyedRandom(Hash.of(seed + " " + context.self() + " " + phase + " " + input));
  }

  private boolean has(Feature feature) {
    return features.contains(feature);
  }

  @Override
  public Record view() {
    return new View(
        phase,
        lastInput
            + " "
            + elapsedSeconds
            + "s "
            + ids.size()
            + " ids "
            + timeout.isRunning()
            + " "
            + recovered);
  }
}
