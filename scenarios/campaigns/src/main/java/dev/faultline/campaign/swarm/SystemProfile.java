package dev.faultline.campaign.swarm;

import dev.faultline.fault.EventTrigger;
import dev.faultline.random.SeededRandom;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a profiling run showed about one configured system. Times are nanoseconds.
 *
 * @param timeScale the time that the system takes to react to a failure
 * @param timeouts the durations of its timers, and of its reactions to failures
 * @param triggers the facts that servers reported, and the messages that they sent and received
 * @param messages the types of the messages that were sent
 * @param receivers the nodes to which each type was sent; never iterated
 * @param roles the servers, grouped by the types of message that they send without faults
 * @param hasLeader whether the target {@code leader} ever matched a server
 * @param eventsPerOperation the events that follow from an operation
 * @param backgroundEventsPerNano the other events, such as heartbeats
 */
record SystemProfile(
    double timeScale,
    List<Double> timeouts,
    List<Frequency<EventTrigger>> triggers,
    List<Frequency<String>> messages,
    Map<String, Set<NodeId>> receivers,
    List<List<NodeId>> roles,
    boolean hasLeader,
    double syncsPerNano,
    double eventsPerOperation,
    double backgroundEventsPerNano) {
  /**
   * How often an event occurs.
   *
   * @param isRare whether it hardly occurs without faults, as the steps of a recovery do
   */
  record Frequency<E>(E event, double perNano, boolean isRare) {}

  /** Estimates the rate of events under a load. */
  double eventsPerNano(double operationsPerNano) {
    return backgroundEventsPerNano + eventsPerOperation * operationsPerNano;
  }

  /** Draws a server; each role is as likely, whatever its size. */
  NodeId server(SeededRandom random) {
    return any(any(roles, random.at("role")), random.at("member"));
  }

  /** Draws a log-uniform multiple of the time scale. */
  Duration time(double least, double most, SeededRandom random) {
    return ValueRangeSampler.duration(timeScale * random.logUniform(least, most));
  }

  /** Draws a log-uniform multiple of a timeout, which is usually the time scale. */
  Duration aroundTimeout(double least, double most, SeededRandom random) {
    double timeout =
        random.at("usual").chance(0.65) ? timeScale : any(timeouts, random.at("other"));
    return ValueRangeSampler.duration(timeout * random.logUniform(least, most));
  }

  static <E> Frequency<E> any(List<Frequency<E>> events, boolean prefersRare, SeededRandom random) {
    List<Frequency<E>> rare = events.stream().filter(Frequency::isRare).toList();
    return any(prefersRare && !rare.isEmpty() ? rare : events, random);
  }

  static <T> T any(List<T> values, SeededRandom random) {
    return values.get(random.between(0, values.size() - 1));
  }
}
