package dev.faultline.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Invariant;
import dev.faultline.check.InvariantRunner;
import dev.faultline.check.Violation;
import dev.faultline.trace.Emitted;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A test harness that feeds facts, including silent ones, to one invariant as a run does: filtered
 * by class, and with timestamps.
 */
public final class FilteringInvariantHarness {
  private final InvariantRunner invariantRunner;
  private long time;
  private long events;

  /** Selects the invariant with this name. */
  public FilteringInvariantHarness(List<Invariant> rules, String name) {
    List<Invariant> named = rules.stream().filter(rule -> rule.name().equals(name)).toList();
    assertThat(named).hasSize(1);
    invariantRunner = new InvariantRunner(named);
  }

  public FilteringInvariantHarness after(Duration duration) {
    time += duration.toNanos();
    return this;
  }

  public FilteringInvariantHarness sees(String node, Fact... facts) {
    for (Fact fact : facts) {
      invariantRunner.on(fact, NodeId.of(node), time, ++events);
    }
    return this;
  }

  /** Simulates sending a message, which the invariant sees if it watches that class. */
  public FilteringInvariantHarness sends(
      String node, Object message, String to, String... unsynced) {
    return emits(node, new Emitted<>(message, Optional.of(NodeId.of(to)), List.of(unsynced)));
  }

  /** Simulates reporting a fact, which the invariant sees if it watches that class. */
  public FilteringInvariantHarness reports(String node, Fact fact, String... unsynced) {
    return emits(node, new Emitted<>(fact, Optional.empty(), List.of(unsynced)));
  }

  private FilteringInvariantHarness emits(String node, Emitted<?> emitted) {
    return invariantRunner.watched().stream().anyMatch(type -> type.isInstance(emitted.content()))
        ? sees(node, emitted)
        : this;
  }

  /** Asserts that these are the messages of all violations so far. */
  public FilteringInvariantHarness finds(String... messages) {
    assertThat(invariantRunner.violations())
        .extracting(Violation::message)
        .containsExactly(messages);
    return this;
  }

  public FilteringInvariantHarness findsNothing() {
    assertThat(invariantRunner.violations()).isEmpty();
    return this;
  }
}
