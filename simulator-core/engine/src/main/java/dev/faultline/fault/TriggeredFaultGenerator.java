package dev.faultline.fault;

import dev.faultline.engine.Engine;
import dev.faultline.random.Choices;
import dev.faultline.random.Decision;
import dev.faultline.random.Ordinals;
import dev.faultline.random.RandomValues;
import dev.faultline.trace.CallSite;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Generates the faults of a rule that reacts to a trigger. Whether the rule fires is drawn for each
 * occurrence of the trigger, keyed by node and time, so adding or removing one occurrence does not
 * change the draws of the others.
 */
final class TriggeredFaultGenerator {
  private static final int DRAWS = 3;

  private final FaultRule rule;
  private final FaultRule.Each each;
  private final FaultInjector injector;
  private final Engine engine;
  private final Choices choices;
  private final Optional<CallSite> site;
  private final long key;
  private final long from;
  private final long until;
  private final Ordinals ordinals = new Ordinals();

  /** How often a disk trigger has occurred on each node; never iterated. */
  private final Map<NodeId, Integer> seen = new HashMap<>();

  private long number;
  private boolean busy;
  private long cooldownUntil;

  TriggeredFaultGenerator(
      FaultRule rule, FaultRule.Each each, FaultInjector injector, Engine engine, Choices choices) {
    this.rule = rule;
    this.each = each;
    this.injector = injector;
    this.engine = engine;
    this.choices = choices;
    this.site = CallTrigger.of(each.trigger()).map(CallTrigger::site);
    this.key = Hash.of(rule.id());
    this.until = each.until().map(Duration::toNanos).orElse(injector.end());
    this.from = each.from().toNanos();
    this.cooldownUntil = from;
  }

  void subscribe() {
    if (site.isPresent()) {
      injector.calls().subscribe(site.get(), each.trigger().node(), this::isReady, this::on);
    } else {
      injector.subscribe(each.trigger(), this::on);
    }
  }

  private boolean isReady(long now) {
    return !busy && now >= cooldownUntil && now < until;
  }

  private void on(NodeId node, long now) {
    int nth =
        each.trigger() instanceof FaultRule.DiskReached ? seen.merge(node, 1, Integer::sum) : 0;
    if (now < from || now >= until) {
      return; // Most rules of a campaign are active for a small part of the run.
    }
    long who = key ^ node.key();
    long ordinal = (long) DRAWS * ordinals.next(who, now);
    if (isReady(now) && RandomValues.chance(draw(who, now, ordinal), each.chance().value())) {
      busy = true;
      Optional<Duration> duration =
          rule.duration().map(range -> Duration.ofNanos(range.draw(draw(who, now, ordinal + 1))));
      switch (each.trigger()) {
        case FaultRule.EventOccurred call when site.isPresent() ->
            injectAtCall(node, call.after().draw(draw(who, now, ordinal + 2)), duration);
        case FaultRule.EventOccurred reported ->
            injectLater(node, now + reported.after().draw(draw(who, now, ordinal + 2)), duration);
        case FaultRule.DiskReached reached ->
            inject(
                node,
                new StartCondition.OnDisk(reached.point(), Optional.of(node), nth),
                duration,
                0);
      }
    }
  }

  private long draw(long who, long now, long ordinal) {
    return choices.bits(Decision.STRIKE, who, now, ordinal);
  }

  /** Schedules the fault at least 1 ns from now, because the triggering handler has already run. */
  private void injectLater(NodeId node, long time, Optional<Duration> duration) {
    long next = Math.max(engine.now() + 1, time);
    long leaderTimeout = duration.map(Duration::toNanos).orElse(injector.end());
    injector.at(
        next,
        () -> inject(node, new StartCondition.At(Duration.ofNanos(next)), duration, leaderTimeout));
  }

  private void injectAtCall(NodeId node, long delay, Optional<Duration> duration) {
    String id = rule.idOf(++number);
    injector
        .calls()
        .schedule(
            site.orElseThrow(),
            node,
            Duration.ofNanos(delay),
            call -> new FaultAction(id, call, duration, rule.effect()),
            this::startCooldown);
  }

  private void inject(
      NodeId node, StartCondition anchor, Optional<Duration> duration, long leaderTimeout) {
    number++;
    FaultAction action = new FaultAction(rule.idOf(number), anchor, duration, rule.effect());
    injector.begin(injector.bindReporter(action, node), leaderTimeout, this::startCooldown);
  }

  private void startCooldown() {
    busy = false;
    // A recording counts the calls of a whole instant, so the rule must not wake up within one.
    cooldownUntil = engine.now() + Math.max(site.isPresent() ? 1 : 0, each.stability().toNanos());
  }
}
