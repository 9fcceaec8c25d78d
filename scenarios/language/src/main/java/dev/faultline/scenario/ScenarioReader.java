package dev.faultline.scenario;

import dev.faultline.network.Domains;
import dev.faultline.scenario.form.EnumForm;
import dev.faultline.scenario.form.Forms;
import dev.faultline.scenario.form.GeographyForms;
import dev.faultline.scenario.form.Keys;
import dev.faultline.scenario.form.RecordForm;
import dev.faultline.scenario.form.RenamedKeys;
import dev.faultline.scenario.form.Roster;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.Tree.Mapping;
import dev.faultline.service.Service;
import dev.faultline.simulation.Protocol;
import dev.faultline.values.Durations;
import dev.faultline.values.Semantics;
import dev.faultline.workload.Arrivals;
import dev.faultline.workload.WorkloadSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads a whole scenario. Some sections decide what others can say, so those are read first: the
 * system, the workload, the checks.
 */
final class ScenarioReader {
  private static final Pattern CLIENT = Pattern.compile("c([1-9][0-9]{0,3})");

  private final Protocols protocols;
  private final Path folder;

  /**
   * Reads scenarios.
   *
   * @param folder where files that a scenario names are looked up
   */
  ScenarioReader(Protocols protocols, Path folder) {
    this.protocols = protocols;
    this.folder = folder;
  }

  /**
   * Reads a scenario.
   *
   * @param name of a scenario that says none
   */
  Scenario read(Value root, String name) {
    if (!(root.tree() instanceof Mapping)) {
      throw root.expected("a scenario, which has a system and more");
    }
    // Neither a system nor a workload names nodes.
    Forms forms = new Forms(folder, new Roster(List.of(), List.of()));
    MisplacedKeys.refuse(root, protocols, forms);
    Keys keys = forms.record(Scenario.class).keys(root);
    SystemSection system = keys.require("system", new SystemForm(protocols, forms));
    Semantics semantics =
        keys.read("semantics", Language.SEMANTICS).orElse(Scenario.unstated(isStored(keys, name)));
    Optional<WorkloadSettings> workload = workload(keys, system, forms, semantics);
    workload.ifPresent(load -> refuseTooManyClients(load.clients(), system, keys));
    Language language =
        Language.of(
            protocols,
            folder,
            system,
            workload,
            semantics,
            end(keys),
            roster -> domains(keys, roster, forms));
    List<Check> checks = keys.read("checks", language.checks()).orElseGet(language.judged()::usual);
    RecordForm<Scenario> scenario =
        language
            .scenario(EnumForm.of(language.judged().violable(checks)))
            .orElse("name", name)
            .orElse("semantics", semantics)
            .orElse("checks", checks);
    workload.ifPresent(usual -> scenario.orElse("workload", Optional.of(usual)));
    Scenario read = scenario.read(root);
    CoreRecovery.refusal(read, protocols)
        .ifPresent(why -> {
          throw keys.get("recovery").orElse(root).error(why);
        });
    refuseLastRemoval(read, keys, language.faults());
    refuseLateBeginnings(read, keys);
    ImpossibleGates.refuse(
        read,
        keys.get("checks").map(list -> list.items(language.checks())).orElse(List.of()),
        protocols.service(read));
    Scenario fitted = fitted(read, keys, forms);
    refuseMisfit(fitted, root);
    return fitted;
  }

  /**
   * Did the program write it? A run that never ended has no mark: its file is called {@code
   * scenario.yaml} and spells out every default.
   */
  private static boolean isStored(Keys keys, String fileName) {
    Predicate<String> has = key -> keys.get(key).isPresent();
    return has.test("recorded")
        || has.test("found")
        || (fileName.equals("scenario")
            && Stream.of(
                    "name",
                    "about",
                    "seed",
                    "network",
                    "disk",
                    "clocks",
                    "expect",
                    "recovery",
                    "bounds")
                .allMatch(has));
  }

  /** What was recorded or found happened, on whatever network was drawn for it. */
  private void refuseMisfit(Scenario scenario, Value root) {
    if (scenario.isStored()) {
      return;
    }
    Preparation.refusal(scenario, protocols)
        .ifPresent(misfit -> {
          throw root.refusal(
              "system.config."
                  + RenamedKeys.of(scenario.system().config().getClass())
                      .inMessage(misfit.sentence()));
        });
  }

  /**
   * What a configuration leaves open fits the network. Where that does not go together with what it
   * says, the defaults are as always, and a look ahead names what cannot work.
   */
  private Scenario fitted(Scenario read, Keys keys, Forms forms) {
    SystemForm form = new SystemForm(protocols, forms, NetworkPace.of(read));
    try {
      SystemSection system = keys.require("system", form);
      return read.edited(draft -> draft.system = system);
    } catch (InputException disagreement) {
      return read;
    }
  }

  /** A misspelt key is named before what its absence leads to. */
  private static Domains domains(Keys keys, Roster roster, Forms forms) {
    return keys.get("network")
        .map(forms.record(NetworkSection.class)::keys)
        .map(network -> GeographyForms.read(network.mapping(), roster))
        .orElse(Domains.NONE);
  }

  private void refuseTooManyClients(int clients, SystemSection system, Keys keys) {
    int most = protocols.deploy(system).mostClients();
    if (clients > most) {
      throw keys.get("workload")
          .flatMap(workload -> workload.get("clients"))
          .orElse(keys.mapping())
          .error("expected at most " + most + " clients for so many servers, got " + clients);
    }
  }

  /**
   * A warm-up ends, and listed arrivals begin, before the end; a search may have cut a run short.
   */
  private static void refuseLateBeginnings(Scenario scenario, Keys keys) {
    if (scenario.isStored()) {
      return;
    }
    MomentForm moment = new MomentForm(Optional.of(scenario.duration()));
    keys.get("measure").flatMap(measure -> measure.get("from")).ifPresent(moment::read);
    if (scenario
                .workload()
                .filter(load -> load.rate().isEmpty())
                .flatMap(WorkloadSettings::arrivals)
                .orElse(null)
            instanceof Arrivals.Times(List<Duration> times)
        && times.getFirst().compareTo(scenario.duration()) >= 0) {
      throw keys.get("workload")
          .flatMap(workload -> workload.get("arrivals"))
          .orElseThrow()
          .error(
              "times count from the start of the run, which ends at "
                  + Durations.format(scenario.duration())
                  + ", and the first is "
                  + Durations.format(times.getFirst()));
    }
  }

  /** What was recorded or found happened, orders that were refused included. */
  private static void refuseLastRemoval(Scenario scenario, Keys keys, FaultsForm form) {
    if (scenario.isStored()) {
      return;
    }
    LastVoter.removal(scenario.system().nodes(), scenario.faults())
        .ifPresent(order -> {
          throw keys.get("faults")
              .orElseThrow()
              .items(form)
              .get(scenario.faults().indexOf(order))
              .get(form.fault().kind(order))
              .orElseThrow()
              .error("the last voter stays, and this order leaves nobody with a vote");
        });
  }

  private Optional<WorkloadSettings> workload(
      Keys keys, SystemSection system, Forms forms, Semantics semantics) {
    Protocol<?> protocol = protocols.guarded(system.protocol());
    List<Service> services = protocols.offeredBy(protocol);
    Optional<Value> clients = keys.get("workload").or(() -> keys.get("operations"));
    if (services.isEmpty() && clients.isPresent()) {
      throw clients.get().error(system.protocol() + " offers nothing to clients");
    }
    WorkloadForm form = new WorkloadForm(services, protocol.multiplexes(), forms, semantics);
    return keys.read("workload", form)
        .or(() -> keys.get("operations").map(operations -> form.usual(clients(operations))));
  }

  /** How many clients there are when only explicit operations tell. */
  private static int clients(Value operations) {
    return operations.items(Forms.TEXT).stream()
        .flatMap(operation -> operation.get("client").stream())
        .map(client -> CLIENT.matcher(client.tree().description().replace("'", "")))
        .filter(Matcher::matches)
        .mapToInt(matcher -> Integer.parseInt(matcher.group(1)))
        .max()
        .orElse(1);
  }

  /** What is recorded happened; everything else happens before the end. */
  private static Optional<Duration> end(Keys keys) {
    return keys.get("recorded").isPresent()
        ? Optional.empty()
        : Optional.of(keys.read("duration", Forms.LENGTH).orElse(Language.USUAL_LENGTH));
  }
}
