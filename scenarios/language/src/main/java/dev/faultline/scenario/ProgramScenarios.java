package dev.faultline.scenario;

import dev.faultline.network.TcpSettings;
import dev.faultline.scenario.form.Value;
import dev.faultline.simulation.ProgramSettings;
import dev.faultline.simulation.ProgramSystem;
import dev.faultline.workload.WorkloadSettings;
import java.util.Optional;

/** The rules for scenarios whose system is a {@link ProgramSystem}. */
public final class ProgramScenarios {

  private ProgramScenarios() {}

  public static boolean includes(Scenario scenario) {
    return scenario.system().config() instanceof ProgramSettings;
  }

  /** Returns a registry that rejects the scenarios of all other protocols with this message. */
  public static Protocols only(Protocols protocols, String message) {
    return protocols.onlyForPrograms(message);
  }

  /** Returns the scenario's network, which for programs always has TCP. */
  public static NetworkSection network(Scenario scenario) {
    NetworkSection written = scenario.network();
    return includes(scenario) && written.tcp().isEmpty()
        ? written.over(Optional.of(TcpSettings.DEFAULT))
        : written;
  }

  /** Turns TCP on for programs, and rejects a scenario that turns it off. */
  static Scenario withTcp(Scenario read, Value root) {
    if (!includes(read) || read.network().tcp().isPresent()) {
      return read;
    }
    root.get("network")
        .flatMap(network -> network.get("tcp"))
        .ifPresent(tcp -> {
          throw tcp.error("programs always communicate over TCP; leave this key out");
        });
    return read.edited(draft -> draft.network = network(read));
  }

  /** Rejects a scenario whose programs cannot be started, before or after their upgrade. */
  static void validate(Scenario scenario, Value root, Protocols protocols) {
    if (!includes(scenario)) {
      return;
    }
    Value system = root.get("system").orElseThrow();
    ProgramSystem programs = ProgramSystem.of(protocols.deploy(scenario.system())).orElseThrow();
    validate(
        programs,
        scenario.workload(),
        system.get("config").orElseGet(() -> new Value(system.tree(), system.child("config"))));
    scenario
        .system()
        .upgraded()
        .flatMap(upgraded -> ProgramSystem.of(protocols.deploy(upgraded)))
        .ifPresent(
            upgraded -> validate(upgraded, Optional.empty(), system.get("upgrade").orElseThrow()));
    programs
        .platformProblem()
        .ifPresent(problem -> {
          throw system.get("protocol").orElseThrow().error(problem);
        });
  }

  private static void validate(
      ProgramSystem programs, Optional<WorkloadSettings> workload, Value config) {
    config.checked(() -> {
      programs.validate(workload);
      return programs;
    });
  }
}
