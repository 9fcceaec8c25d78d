package dev.faultline.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;

import com.tngtech.archunit.core.domain.JavaClass;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The code of protocol families and of programs, and the platform's types that still use it. */
final class FamilyCode {
  private static final String ROOT = "dev.faultline.";

  private static final Predicate<JavaClass> KIT =
      resideInAnyPackage(
          Stream.of(
                  "client",
                  "detector",
                  "durable",
                  "gossip",
                  "hashing",
                  "kit",
                  "quorum",
                  "replicated")
              .map(name -> ROOT + "protocols." + name + "..")
              .toArray(String[]::new));

  private static final Predicate<JavaClass> PACKAGES =
      resideInAnyPackage(
          ROOT + "protocols..", ROOT + "program..", ROOT + "family..", ROOT + "callgraph");

  /**
   * Matches a family's types in the platform's packages. Containers are part of the world model.
   */
  private static final Pattern NAMES =
      Pattern.compile("(Kafka|CallGraph|Orchestrat|Paging|TimeToPage|FalseAlert|CallEdge).*");

  /** Do not add to these: use a capability of the deployment, or a family's service interface. */
  static final Set<String> EXCEPTIONS =
      Stream.of(
              "campaign.swarm.ScenarioGenerator",
              "fault.ContainerGroups",
              "history.Readings",
              "scenario.ScenarioGrammar",
              "scenario.fault.ContainerFaultDescriptor",
              "scenario.fault.ErrorsDescriptor",
              "scenario.fault.TargetCodec",
              "scenario.form.Codecs",
              "scenario.form.NodeCodec",
              "scenario.form.NodeRangeCodec",
              "scenario.form.Roster",
              "scenario.form.ServerGroupCodec",
              "simulation.RunResult",
              "simulation.SimulationAssembler")
          .map(ROOT::concat)
          .collect(Collectors.toUnmodifiableSet());

  private FamilyCode() {}

  static boolean includes(JavaClass type) {
    return (PACKAGES.test(type) && !KIT.test(type))
        || (type.getName().startsWith(ROOT) && NAMES.matcher(type.getSimpleName()).matches());
  }
}
