package dev.faultline.program.config;

import dev.faultline.values.About;
import dev.faultline.values.Inline;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** The configuration of the protocol {@code program}. */
public record ProgramConfig(
    @Inline Launch launch,
    @About("Groups of servers with settings of their own, by name.") SortedMap<String, Role> roles,
    @About("The settings that differ for clients.") Launch client,
    @About(
            "Regular expressions for the log lines that become facts, by name; leader and follower track leadership.")
        SortedMap<String, String> facts,
    @About(
            "The probability that a thread is preempted at a lock or at a volatile or atomic access.")
        Share preemption,
    @About("The longest time for which a preempted thread does not run.") Duration preemptionDelay,
    @About("The probability that a read from a socket returns only a part of the available bytes.")
        Share partialReads,
    @About("The time after which the kernel writes back data that was not synced.")
        Duration writeback,
    @About(
            "The time after which a process that has exited by itself starts again; if omitted, such an exit is a violation.")
        Optional<Duration> restartAfter,
    @About("The time within which clients must succeed again after the faults.")
        Duration recoversWithin,
    @About(
            "Prefixes of the methods that are not simulated and throw, so that the program can fall back.")
        List<String> unavailable) {

  public static final ProgramConfig DEFAULT =
      new ProgramConfig(
          Launch.DEFAULT,
          Collections.emptySortedMap(),
          Launch.DEFAULT,
          Collections.emptySortedMap(),
          new Share(0.02),
          Duration.ZERO,
          new Share(0.01),
          Duration.ofSeconds(30),
          Optional.empty(),
          Duration.ofSeconds(60),
          List.of());

  public Launch launchOf(NodeId server) {
    return roles.values().stream()
        .filter(role -> role.nodes().contains(server))
        .findFirst()
        .map(role -> role.launch().over(launch))
        .orElse(launch);
  }
}
