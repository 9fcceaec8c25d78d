package dev.faultline.family.programs;

import dev.faultline.program.config.ProgramConfig;
import dev.faultline.program.system.ProgramDeployment;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioLanguagePlugin;
import dev.faultline.scenario.SystemSection;
import dev.faultline.scenario.form.Value;
import dev.faultline.workload.WorkloadSettings;
import java.util.Optional;

/** Rejects a scenario whose programs cannot be started, before or after their upgrade. */
public final class ProgramScenarioValidator implements ScenarioLanguagePlugin {

  @Override
  public void validateEnvironment(Scenario scenario, Value root, Protocols protocols) {
    if (!(scenario.system().config() instanceof ProgramConfig)) {
      return;
    }
    Value system = root.get("system").orElseThrow();
    ProgramDeployment programs = deploy(scenario.system(), protocols).orElseThrow();
    validate(
        programs,
        scenario.workload(),
        system.get("config").orElseGet(() -> new Value(system.tree(), system.child("config"))));
    scenario
        .system()
        .upgraded()
        .flatMap(upgraded -> deploy(upgraded, protocols))
        .ifPresent(
            upgraded -> validate(upgraded, Optional.empty(), system.get("upgrade").orElseThrow()));
    programs
        .platformProblem()
        .ifPresent(problem -> {
          throw system.get("protocol").orElseThrow().error(problem);
        });
  }

  private static Optional<ProgramDeployment> deploy(SystemSection system, Protocols protocols) {
    return protocols.deploy(system).capability(ProgramDeployment.class);
  }

  private static void validate(
      ProgramDeployment programs, Optional<WorkloadSettings> workload, Value config) {
    config.checked(() -> {
      programs.validate(workload);
      return programs;
    });
  }
}
