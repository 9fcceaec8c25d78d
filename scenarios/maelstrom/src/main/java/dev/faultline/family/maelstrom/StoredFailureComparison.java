package dev.faultline.family.maelstrom;

import dev.faultline.fault.FaultKind;
import dev.faultline.maelstrom.system.MaelstromConfig;
import dev.faultline.random.RandomValues;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.FuzzSection;
import dev.faultline.scenario.FuzzSection.Kept;
import dev.faultline.scenario.Scenario;
import dev.faultline.workload.WorkloadSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares a stored failure with what the options of a later campaign claim of a node. */
record StoredFailureComparison(Scenario base, Scenario stored) {

  /** Names the first respect in which the failure is outside that claim. */
  Optional<String> difference() {
    MaelstromConfig ours = (MaelstromConfig) base.system().config();
    if (!(stored.system().config() instanceof MaelstromConfig theirs)) {
      return Optional.empty();
    }
    if (hasOtherProgram()) {
      return Optional.of("another program: " + String.join(" ", program(theirs)));
    }
    return Stream.of(
            when(!service(base).equals(service(stored)), "another workload"),
            otherFault().map(kind -> "the fault " + kind.word()),
            when(!stored.checks().stream().allMatch(this::isClaimed), "stricter checks"),
            when(hasOtherNodes(), "another number of nodes"),
            when(fuzz().clients().isPresent() && clients(stored) > clients(base), "more clients"),
            when(hasMoreLatency(), "more latency"),
            when(!hasSettingsOf(ours, theirs), "other settings"))
        .flatMap(Optional::stream)
        .findFirst();
  }

  boolean hasOtherProgram() {
    return stored.system().config() instanceof MaelstromConfig theirs
        && !program((MaelstromConfig) base.system().config()).equals(program(theirs));
  }

  private static Optional<String> when(boolean differs, String what) {
    return differs ? Optional.of(what) : Optional.empty();
  }

  /** Returns the command with absolute paths, since a file may be named in several ways. */
  private static List<String> program(MaelstromConfig config) {
    return config.command().stream()
        .map(word -> config.file(word).map(Path::toAbsolutePath).map(Path::toString).orElse(word))
        .toList();
  }

  private static Optional<String> service(Scenario scenario) {
    return scenario.workload().map(WorkloadSettings::service);
  }

  private static int clients(Scenario scenario) {
    return scenario.workload().map(WorkloadSettings::clients).orElse(0);
  }

  private FuzzSection fuzz() {
    return base.fuzz().orElse(FuzzSection.USUAL);
  }

  private Optional<FaultKind> otherFault() {
    List<FaultKind> stated = MaelstromShrinkRestrictions.kinds(base);
    return MaelstromShrinkRestrictions.kinds(stored).stream()
        .filter(kind -> !stated.contains(kind))
        .filter(kind -> fuzz().faults().filter(words -> !words.contains(kind.word())).isPresent())
        .findFirst();
  }

  private boolean isClaimed(Check check) {
    if (check instanceof Check.Limit) {
      return base.checks().contains(check);
    }
    return check
        .consistencyModel()
        .map(model ->
            base.checks().stream()
                .flatMap(own -> own.consistencyModel().stream())
                .anyMatch(own -> own.implies(model)))
        .orElse(true);
  }

  private boolean hasOtherNodes() {
    return fuzz().nodes().isEmpty() && !stored.system().nodes().equals(base.system().nodes());
  }

  private boolean hasMoreLatency() {
    return fuzz().keep().contains(Kept.NETWORK) && medianLatency(stored) > medianLatency(base);
  }

  private static long medianLatency(Scenario scenario) {
    return scenario.network().latency().sample(RandomValues.atQuantile(0.5));
  }

  private boolean hasSettingsOf(MaelstromConfig ours, MaelstromConfig theirs) {
    boolean statesPreemption = base.system().stated().orElse(List.of()).contains("preemption");
    return ours.options().equals(theirs.options())
        && ours.environment().equals(theirs.environment())
        && ours.processors() == theirs.processors()
        && !(statesPreemption && ours.preemption().isNone() && !theirs.preemption().isNone());
  }
}
