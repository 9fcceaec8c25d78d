package dev.faultline.family.programs;

import dev.faultline.family.programs.ReachedCode.Site;
import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultKind;
import dev.faultline.fault.Target;
import dev.faultline.program.config.ProgramConfig;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.fault.FaultDescriptors;
import dev.faultline.scenario.fault.FaultGenerationContext;
import dev.faultline.trace.CallSite.Call;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The faults that one seed has so far, and the choices that all kinds of episode have in common.
 *
 * @param kinds the kinds of fault that may be drawn
 * @param faults grows as episodes are drawn
 */
record FaultPlan(
    ProgramFaultGenerator general,
    CallSiteFaultGenerator atSites,
    SiteEnumerator sites,
    EpisodeScheduler times,
    List<FaultKind> kinds,
    List<Fault> faults) {

  FaultGenerationContext scene() {
    return general.parameters().scene();
  }

  DowntimeFaultFilter downtime() {
    return new DowntimeFaultFilter(general.settings(), scene());
  }

  /** Returns whether outages must follow each other. */
  boolean isLimited() {
    return times.isLimited();
  }

  boolean allows(FaultKind kind) {
    return kinds.contains(kind);
  }

  boolean allowsRestarts() {
    return allows(FaultKind.CRASH) || allows(FaultKind.KILL);
  }

  /** Returns the servers that are part of the system, unlike those of protected roles. */
  List<NodeId> replicas() {
    return downtime().limits().tolerated().servers();
  }

  List<NodeId> realServers() {
    return scene().servers().stream()
        .filter(server -> general.settings().realServerOf(server).isPresent())
        .toList();
  }

  /** Returns the servers of the roles that a server depends on. */
  List<NodeId> dependenciesOf(NodeId server) {
    ProgramConfig config = general.settings();
    List<String> roles = config.startupOf(server).dependsOn();
    return scene().servers().stream()
        .filter(other -> config.roleOf(other).filter(roles::contains).isPresent())
        .toList();
  }

  String id(String kind) {
    int number = faults.size() + 1;
    List<String> taken = faults.stream().map(Fault::id).toList();
    while (taken.contains(kind + "-" + number)) {
      number++;
    }
    return kind + "-" + number;
  }

  boolean add(Fault fault, SeededRandom random) {
    Optional<Fault> allowed =
        Optional.of(fault)
            .filter(drawn -> general.isAllowed(drawn.effect()))
            .filter(drawn -> times.allowsOutages() || !DowntimeFaultFilter.isOutage(drawn.effect()))
            .flatMap(drawn -> downtime().confine(drawn, random.at("downtime")));
    allowed.ifPresent(faults::add);
    return allowed.isPresent();
  }

  /** Names the server to wait for if it must be known, and sometimes to get past the busiest. */
  Optional<NodeId> server(Site site, SeededRandom random) {
    List<NodeId> allowed = stoppable(site);
    boolean mustName =
        isLimited() || !scene().servers().stream().allMatch(downtime().limits()::mayStop);
    return mustName || random.at("oneServer").chance(site.isFrequent() ? 0.5 : 0.15)
        ? Optional.of(random.at("server").pick(allowed.isEmpty() ? scene().servers() : allowed))
        : Optional.empty();
  }

  /** Returns the servers that may reach a site and be stopped there. A real server has none. */
  List<NodeId> stoppable(Site site) {
    return downtime().limits().stoppableServers().stream()
        .filter(server -> site.servers().isEmpty() || site.servers().contains(server))
        .filter(server -> general.settings().realServerOf(server).isEmpty())
        .toList();
  }

  boolean isCrashPoint(Site site) {
    return !site.isSwitchPoint() && !stoppable(site).isEmpty();
  }

  boolean canFail(Site site) {
    return allows(FaultKind.DISK)
        && isCrashPoint(site)
        && List.of(Call.WRITE, Call.CREATE, Call.SYNC).contains(site.call().call());
  }

  /** Returns the error that makes the calls at a site fail. */
  static Effect diskErrorAt(Site site) {
    return site.call().call() == Call.SYNC
        ? new Effect.FailSyncs(new Target.Reporter())
        : new Effect.FullDisk(new Target.Reporter());
  }

  Optional<Effect> restartEffect(Target target, SeededRandom random) {
    boolean kills = allows(FaultKind.KILL);
    if (allows(FaultKind.CRASH) && !(kills && random.at("kill").chance(0.2))) {
      return Optional.of(new Effect.Crash(target, false));
    }
    return kills ? Optional.of(new Effect.Kill(target)) : Optional.empty();
  }

  Target outageTarget(SeededRandom random) {
    return general.hasLeaders() && random.at("leader").chance(0.7)
        ? new Target.Leader()
        : new Target.Named(List.of(random.at("server").pick(scene().servers())));
  }

  /** Clients that still reach a server which is cut off show whether it serves stale data. */
  Effect outageEffect(Target target, SeededRandom random) {
    List<Effect> effects = new ArrayList<>();
    if (allows(FaultKind.PAUSE)) {
      effects.addAll(List.of(new Effect.Pause(target), new Effect.Pause(target)));
    }
    if (allows(FaultKind.PARTITION)) {
      Effect isolation = new Effect.Partition(new Cut.Isolate(target));
      effects.addAll(List.of(isolation, isolation));
      if (!(target instanceof Target.Reporter) && scene().servers().size() > 1) {
        effects.add(new Effect.Partition(minorityWithClient(random)));
        effects.add(
            FaultDescriptors.of(FaultKind.PARTITION).draw(general.parameters(), random.at("cut")));
      }
    }
    restartEffect(target, random).ifPresent(effects::add);
    return effects.get(random.at("absence").between(0, effects.size() - 1));
  }

  /** Keeps one client with a minority, and sends the others to its successor. */
  private Cut minorityWithClient(SeededRandom random) {
    List<NodeId> few =
        new ArrayList<>(
            shuffled(scene().servers(), random)
                .subList(0, random.at("size").between(1, (replicas().size() - 1) / 2)));
    scene().clients().stream().limit(1).forEach(few::add);
    Predicate<NodeId> isOther = node -> !few.contains(node);
    return new Cut.Groups(
        List.of(
            few,
            Stream.concat(scene().servers().stream(), scene().clients().stream())
                .filter(isOther)
                .toList()));
  }

  static List<NodeId> shuffled(List<NodeId> nodes, SeededRandom random) {
    return nodes.stream()
        .sorted(Comparator.comparingDouble(node -> random.at("order").at(node.name()).uniform()))
        .toList();
  }
}
