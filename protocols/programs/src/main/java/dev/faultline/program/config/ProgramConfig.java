package dev.faultline.program.config;

import dev.faultline.program.wire.FailureKind;
import dev.faultline.program.wire.OwnPackages;
import dev.faultline.random.SeededRandom;
import dev.faultline.simulation.external.ExternalProcessConfig;
import dev.faultline.simulation.external.LogLineFactExtractor;
import dev.faultline.values.About;
import dev.faultline.values.Alias;
import dev.faultline.values.Inline;
import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import dev.faultline.values.Share;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.stream.Stream;

/** The configuration of the protocol {@code program}. */
public record ProgramConfig(
    @Inline JvmLaunchConfig launch,
    @Inline StartupConfig startup,
    @About("Options of the java command for all nodes, such as --add-opens, -ea, -Xmx and -D.")
        List<String> jvmOptions,
    @About("Groups of servers with settings of their own, by name.")
        SortedMap<String, ServerRoleConfig> roles,
    @About("The settings that differ for clients.") ClientConfig client,
    @About("A check in Java that runs after the recovery phase, with the settings of client.")
        Optional<FinalCheckConfig> finalCheck,
    @About(
            "Prefixes of the messages or classes of the assertions that neither fail a run nor have to be reached.")
        List<String> ignoredAssertions,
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
            "The time after which a process that has exited by itself starts again; if omitted, such an exit is a violation, unless a disk error or an outage of a dependency explains it.")
        Optional<Duration> restartAfter,
    @About("The time within which clients must succeed again after the faults.")
        @Alias("recoverWithin")
        Duration recoversWithin,
    @About(
            "Prefixes of the methods that are not simulated and throw, so that the program can fall back.")
        List<String> unavailable,
    @About(
            "The time that the servers need for their first start; campaigns inject most faults after it.")
        Duration startsWithin,
    @About(
            "The packages whose coverage campaigns measure and whose threads they stall; by default the domains of the main classes, such as com.example.")
        List<String> ownPackages,
    @About(
            "The most servers that may be down at once, not counting roles with maxDown: 0; if omitted, campaigns may restart all.")
        Optional<Integer> maxDown)
    implements ExternalProcessConfig {

  /** The name of the pattern for becoming leader. Its first group, if any, is the term. */
  public static final String LEADER = LogLineFactExtractor.LEADER;

  public static final String FOLLOWER = LogLineFactExtractor.FOLLOWER;

  /** The name of the fact that a server reports whenever its process starts. */
  public static final String STARTED = "ProcessStarted";

  /**
   * The most by which a drawn delay slows a thread down, for each point at which it can be
   * preempted.
   */
  private static final double MAX_SLOWDOWN_NANOS = 2_000;

  /** Every delay is an event, so delays are drawn only for preemptions that are this rare. */
  private static final double RARE_PREEMPTION = 0.02;

  public static final ProgramConfig DEFAULT =
      new ProgramConfig(
          JvmLaunchConfig.DEFAULT,
          StartupConfig.DEFAULT,
          List.of(),
          Collections.emptySortedMap(),
          ClientConfig.DEFAULT,
          Optional.empty(),
          List.of(),
          Collections.emptySortedMap(),
          new Share(0.02),
          Duration.ZERO,
          new Share(0.01),
          Duration.ofSeconds(30),
          Optional.empty(),
          Duration.ofSeconds(60),
          List.of(),
          Duration.ofSeconds(5),
          List.of(),
          Optional.empty());

  public ProgramConfig {
    Require.withinADay("preemptionDelay", preemptionDelay);
    Require.withinADay("writeback", writeback);
    Require.withinADay("startsWithin", startsWithin);
    Require.positive("recoversWithin", recoversWithin);
    Require.withinADay("recoversWithin", recoversWithin);
    restartAfter.ifPresent(time -> Require.positive("restartAfter", time));
    maxDown.ifPresent(count -> Require.atLeast(0, "maxDown", count));
  }

  /** Returns a copy with random values for the settings that explore races, except those stated. */
  public ProgramConfig vary(Collection<String> stated, SeededRandom random) {
    boolean hasDelay = stated.contains("preemptionDelay");
    // A stated delay is only as harmless as the probability that it was chosen for.
    Share chance =
        stated.contains("preemption") || preemptionDelay.isPositive()
            ? preemption
            : new Share(
                random.at("preemption").pick(List.of(0.0002, 0.0002, 0.002, RARE_PREEMPTION, 0.1)));
    Duration delay =
        hasDelay || chance.isNone() || chance.value() > RARE_PREEMPTION
            ? preemptionDelay
            : Duration.ofNanos(Math.round(Math.min(1e7, MAX_SLOWDOWN_NANOS / chance.value())));
    Share reads =
        stated.contains("partialReads")
            ? partialReads
            : new Share(random.at("partialReads").pick(List.of(0.0, 0.01, 0.1, 0.3)));
    return new ProgramConfig(
        launch,
        startup,
        jvmOptions,
        roles,
        client,
        finalCheck,
        ignoredAssertions,
        facts,
        chance,
        delay,
        reads,
        writeback,
        restartAfter,
        recoversWithin,
        unavailable,
        startsWithin,
        ownPackages,
        maxDown);
  }

  /**
   * Returns the launch settings as written, by the prefix of their paths, such as {@code client.}.
   */
  public SequencedMap<String, JvmLaunchConfig> sections() {
    SequencedMap<String, JvmLaunchConfig> sections = new LinkedHashMap<>();
    sections.put("", launch);
    roles.forEach((name, role) -> sections.put("roles." + name + ".", role.launch()));
    sections.put("client.", client.launch());
    return sections;
  }

  /** Returns the servers' startup settings as written, by the prefix of their paths. */
  public SequencedMap<String, StartupConfig> startups() {
    SequencedMap<String, StartupConfig> startups = new LinkedHashMap<>();
    startups.put("", startup);
    roles.forEach((name, role) -> startups.put("roles." + name + ".", role.startup()));
    return startups;
  }

  /** Returns a role's startup settings, which it inherits unless it has its own main class. */
  public StartupConfig startupOf(String name) {
    ServerRoleConfig role = Objects.requireNonNull(roles.get(name));
    if (role.realServer().isPresent()) {
      return role.startup().over(StartupConfig.listeningOn(role.realServer().get().port()), name);
    }
    return role.launch().main().isPresent() ? role.startup() : role.startup().over(startup, name);
  }

  public StartupConfig startupOf(NodeId server) {
    return roleOf(server).map(this::startupOf).orElse(startup);
  }

  public Optional<String> roleOf(NodeId server) {
    return roles.entrySet().stream()
        .filter(role -> role.getValue().nodes().contains(server))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** Returns the real server that a node runs, if any. */
  public Optional<RealServerConfig> realServerOf(NodeId node) {
    return roleOf(node).flatMap(name -> Objects.requireNonNull(roles.get(name)).realServer());
  }

  public JvmLaunchConfig launchOfClients() {
    return client.launch().over(launch);
  }

  /** Returns the packages of the user's own code. */
  public OwnPackages ownCode() {
    return new OwnPackages(
        ownPackages.isEmpty()
            ? DefaultOwnPackages.of(
                sections().values().stream().flatMap(section -> section.main().stream()).toList())
            : ownPackages);
  }

  public JvmLaunchConfig launchOf(NodeId server) {
    return roleOf(server).map(this::launchOfRole).orElse(launch);
  }

  JvmLaunchConfig launchOfRole(String name) {
    return Objects.requireNonNull(roles.get(name)).launch().over(launch);
  }

  @Override
  public List<String> factNames() {
    return Stream.concat(LogLineFactExtractor.factNames(facts), Stream.of(STARTED))
        .distinct()
        .sorted()
        .toList();
  }

  @Override
  public List<String> failureNames() {
    return Stream.concat(
            Stream.of(FailureKind.values()).map(FailureKind::checkName),
            finalCheck.stream().map(check -> FinalCheckConfig.NAME))
        .toList();
  }

  @Override
  public List<String> installedServers() {
    return realServers().map(server -> server.installation().release()).distinct().toList();
  }

  /** Returns the stated binaries of each real server, by its role and its kind. */
  public Map<List<String>, Optional<Path>> serverBinaries() {
    Map<List<String>, Optional<Path>> binaries = new HashMap<>();
    roles.forEach((name, role) ->
        role.realServer()
            .ifPresent(server -> binaries.put(List.of(name, server.key()), server.binaries())));
    return binaries;
  }

  private Stream<RealServerConfig> realServers() {
    return roles.values().stream().flatMap(role -> role.realServer().stream());
  }

  @Override
  public List<String> inputs() {
    return Stream.concat(
            sections().values().stream()
                .flatMap(section ->
                    Stream.concat(section.classpath().stream(), section.copy().values().stream())),
            realServers().flatMap(server -> server.scripts().stream()))
        .map(Path::toString)
        .toList();
  }
}
