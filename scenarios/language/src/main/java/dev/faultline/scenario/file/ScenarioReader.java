package dev.faultline.scenario.file;

import dev.faultline.diagnostic.DiagnosticPolicy;
import dev.faultline.fault.Effect;
import dev.faultline.network.Domains;
import dev.faultline.scenario.AvailableChecks;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.CheckSelection;
import dev.faultline.scenario.NetworkSection;
import dev.faultline.scenario.PreparedRunBuilder;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.QuorumOnlyRecoveryValidator;
import dev.faultline.scenario.RttScaledDefaults;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioLanguagePlugin;
import dev.faultline.scenario.SkippedChecks;
import dev.faultline.scenario.SloSectionValidator;
import dev.faultline.scenario.SystemSection;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.EnumCodec;
import dev.faultline.scenario.form.GeographyCodecs;
import dev.faultline.scenario.form.Keys;
import dev.faultline.scenario.form.RecordCodec;
import dev.faultline.scenario.form.ScenarioNodes;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.Tree.Mapping;
import dev.faultline.scenario.tree.Tree.Scalar;
import dev.faultline.schedule.Schedule;
import dev.faultline.service.Service;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.HealingPolicy;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.capability.CombinedTiersConfig;
import dev.faultline.simulation.loading.PluginLoader;
import dev.faultline.values.Durations;
import dev.faultline.values.Sections;
import dev.faultline.values.Semantics;
import dev.faultline.workload.Arrivals;
import dev.faultline.workload.WorkloadSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a whole scenario. The system, the workload and the checks are read first, because they
 * determine what is valid in the other sections.
 *
 * @param folder the base directory of data files
 */
record ScenarioReader(Protocols protocols, Path folder) {
  private static final Pattern CLIENT =
      Pattern.compile("c([1-9][0-9]{0,3}|" + WorkloadCodec.MAX_CLIENTS + ")");

  /** Reads a scenario, which is called {@code name} unless it states a name. */
  Scenario read(Value root, String name) {
    Scenario scenario = decode(root, name);
    for (ScenarioLanguagePlugin plugin : PluginLoader.providers(ScenarioLanguagePlugin.class)) {
      plugin.validateEnvironment(scenario, root, protocols);
    }
    return scenario;
  }

  /** Like {@link #read}, but does not require that this machine can run the scenario. */
  Scenario decode(Value written, String name) {
    if (!(written.tree() instanceof Mapping)) {
      throw written.expected("a scenario: a mapping with keys such as 'system'");
    }
    Value root =
        ScenarioMigration.apply(KeyAliasResolver.resolve(written, protocols), name, protocols);
    Codecs codecs = formsWithoutNodes();
    MisplacedKeyDetector.refuse(root, protocols, codecs);
    Keys keys = topLevelKeys(root, codecs);
    keys.get(SloSectionValidator.KEY).ifPresent(SloSectionValidator::refusePercentiles);
    // A stored run states the servers that it had.
    Scenario read = sections(root, keys, codecs, name, !ScenarioMigration.isStored(root, name));
    // Failures of earlier releases have the section whatever became of their workload.
    if (!ScenarioMigration.isStored(root, name)) {
      keys.get(SloSectionValidator.KEY)
          .ifPresent(slo -> SloSectionValidator.refuse(read, protocols.deploy(read.system()), slo));
      keys.get(DiagnosticPolicy.KEY)
          .ifPresent(section ->
              DiagnosticPolicyValidator.refuse(
                  DiagnosticPolicy.in(read.extensions()),
                  protocols,
                  read.system().protocol(),
                  section));
    }
    // A stored run states the settings with which it ran.
    Scenario scaled = read.isStored() ? read : scaledToNetwork(read, keys, codecs);
    return withAllChecks(compatible(scaled, root), keys);
  }

  private Scenario withAllChecks(Scenario read, Keys keys) {
    AvailableChecks available = AvailableChecks.of(read, protocols);
    Optional<Value> skipped = keys.get(SkippedChecks.KEY);
    skipped.ifPresent(section -> SkippedChecks.refuseUnknown(section, read, available));
    Scenario complete =
        CheckSelection.complete(
            read, keys.get("checks").isPresent(), available, protocols.service(read));
    if (complete.checks().isEmpty()) {
      throw skipped.orElseThrow().error("this leaves none of the scenario's own 'checks'");
    }
    return complete;
  }

  /**
   * Like {@link #decode}, for what {@link ScenarioWriter} encoded in full. That has no misplaced
   * keys, no defaults to scale and no checks to add, which saves half of the time.
   */
  Scenario decodeComplete(Value root, String name) {
    Codecs codecs = formsWithoutNodes();
    return compatible(
        sections(root, topLevelKeys(root, codecs), codecs, name, /* mayCombineTiers= */ false),
        root);
  }

  private Keys topLevelKeys(Value root, Codecs codecs) {
    return codecs
        .record(Scenario.class)
        .alsoAccepting(protocols.language().sectionKeys())
        .keys(root);
  }

  /** The system and workload sections refer to no nodes, so the roster can be empty. */
  private Codecs formsWithoutNodes() {
    return new Codecs(folder, new ScenarioNodes(List.of(), List.of()));
  }

  private Scenario sections(
      Value root, Keys keys, Codecs codecs, String name, boolean mayCombineTiers) {
    SystemSection stated = keys.require("system", new SystemCodec(protocols, codecs));
    SystemSection combined = mayCombineTiers ? withCombinedTiers(stated) : stated;
    if (combined.nodes().equals(stated.nodes())) {
      return sections(root, keys, codecs, name, stated);
    }
    try {
      return sections(root, keys, codecs, name, combined);
    } catch (InputException needsSeparateTiers) {
      // The scenario may name a server that combining removes. Any other error occurs again.
      return sections(root, keys, codecs, name, stated);
    }
  }

  private Scenario sections(
      Value root, Keys keys, Codecs codecs, String name, SystemSection system) {
    Optional<WorkloadSettings> workload = workload(keys, system, codecs);
    workload.ifPresent(load -> refuseTooManyClients(load.clients(), system, keys));
    ScenarioGrammar grammar =
        ScenarioGrammar.of(
            protocols,
            folder,
            system,
            workload,
            end(keys),
            roster -> domains(keys, roster, codecs));
    boolean hasSchedule = keys.get(Schedule.KEY).isPresent();
    HealingPolicy recovery =
        keys.read("recovery", new RecoveryModeCodec())
            .orElse(hasSchedule ? HealingPolicy.NONE : HealingPolicy.ALL);
    List<Check> checks =
        keys.read("checks", grammar.checks()).orElseGet(() -> grammar.available().usual(recovery));
    Deployment<?> deployment = protocols.deploy(system);
    Sections sections = grammar.language().readSections(keys, grammar.codecs());
    RecordCodec<Scenario> scenario =
        grammar
            .scenario(
                EnumCodec.of(grammar.available().violationNames(checks, deployment)), sections)
            .orElse("name", name)
            .orElse("semantics", ScenarioMigration.defaultVersion(root, name))
            .alreadyRead("system", system)
            .alreadyRead("workload", workload)
            .alreadyRead("checks", checks);
    Scenario read = withRequiredTcp(scenario.read(root), root, deployment);
    read.schedule()
        .ifPresent(schedule -> new ScheduleValidator(read, schedule, root).validate(deployment));
    // A rule that a generated scenario can break also belongs in
    // ScenarioValidator.acceptsCombination.
    QuorumOnlyRecoveryValidator.refusal(read, protocols)
        .ifPresent(why -> {
          throw keys.get("recovery").orElse(root).error(why);
        });
    // A stored run may have been shortened, and also records admin commands that were refused.
    if (!read.isStored()) {
      rejectRemovingLastVoter(read, keys);
      rejectLateStarts(read, keys);
    } else {
      SloGateValidator.refuseOtherLoad(read, root.tree());
    }
    List<Value> writtenChecks =
        keys.get("checks").map(list -> list.items(grammar.checks())).orElse(List.of());
    SloGateValidator.refuse(read, writtenChecks, protocols.service(read), deployment);
    for (ScenarioLanguagePlugin plugin : PluginLoader.providers(ScenarioLanguagePlugin.class)) {
      plugin.validate(read, root, deployment);
    }

    new MetricThresholdValidator(read, deployment, protocols.service(read)).refuse(writtenChecks);
    return read;
  }

  private static SystemSection withCombinedTiers(SystemSection system) {
    if (!(system.config() instanceof CombinedTiersConfig config)) {
      return system;
    }
    return config
        .combineTiers(system.nodes())
        .map(combined ->
            new SystemSection(
                system.protocol(),
                combined.nodes(),
                system.spares(),
                combined.config(),
                system.upgrade().map(same -> combined.config()),
                system.flaw(),
                system.serviceTime(),
                system.stated()))
        .orElse(system);
  }

  /**
   * Turns TCP on for a system that needs it. Turning it off is an error for a program, and a
   * warning for a model.
   */
  private static Scenario withRequiredTcp(Scenario read, Value root, Deployment<?> deployment) {
    NetworkSection network = read.network().asRequiredBy(deployment);
    if (network.equals(read.network())) {
      return read;
    }
    // A stored run may be older than the requirement.
    if (!read.isStored()) {
      Optional<Value> turnedOff = root.get("network").flatMap(section -> section.get("tcp"));
      if (!read.system().hasExternalProcesses()) {
        turnedOff.ifPresent(
            tcp -> tcp.warn("false has no effect, as this system always communicates over TCP"));
        root.get("faults").ifPresent(faults -> warnOfRetransmittedDrops(read, faults));
      } else if (turnedOff.isPresent()) {
        throw turnedOff.get().error("this system always communicates over TCP; leave this key out");
      }
    }
    return read.edited(draft -> draft.network = network);
  }

  private static void warnOfRetransmittedDrops(Scenario read, Value faults) {
    if (read.faults().stream()
        .anyMatch(fault ->
            fault.effect() instanceof Effect.MessageFault onMessages
                && onMessages.fate() instanceof Effect.Fate.Drop)) {
      faults.warn(
          "this system always communicates over TCP, which retransmits a dropped message; use 'delay' instead of 'drop' to make a request time out");
    }
  }

  /** Rejects a protocol setting that conflicts with the rest of the scenario. */
  private Scenario compatible(Scenario scenario, Value root) {
    if (scenario.isStored() || scenario.semantics() != Semantics.CURRENT) {
      return scenario; // It has run with these settings on this network, so it gets a warning.
    }
    PreparedRunBuilder.refusal(scenario, protocols)
        .ifPresent(misfit -> {
          throw root.refusal("system.config." + misfit.sentence());
        });
    return scenario;
  }

  /**
   * Scales the defaults of omitted protocol settings to the network's round-trip time. If they then
   * conflict with explicit settings, they stay unscaled, and a precheck warns of timeouts that are
   * too short.
   */
  private Scenario scaledToNetwork(Scenario read, Keys keys, Codecs codecs) {
    SystemCodec codec = new SystemCodec(protocols, codecs, RttScaledDefaults.of(read));
    try {
      SystemSection scaled = keys.require("system", codec);
      SystemSection system =
          scaled.nodes().equals(read.system().nodes()) ? scaled : withCombinedTiers(scaled);
      return read.edited(draft -> draft.system = system);
    } catch (InputException disagreement) {
      return read;
    }
  }

  /**
   * Reads the regions, zones and racks of the {@code network} section. It validates the section's
   * keys first, so that a misspelled key is reported rather than the errors that follow from it.
   */
  private static Domains domains(Keys keys, ScenarioNodes roster, Codecs codecs) {
    return keys.get("network")
        .map(codecs.record(NetworkSection.class)::keys)
        .map(network -> GeographyCodecs.read(network.mapping(), roster))
        .orElse(Domains.NONE);
  }

  private void refuseTooManyClients(int clients, SystemSection system, Keys keys) {
    int most = protocols.deploy(system).mostClients();
    if (clients > most) {
      throw keys.get("workload")
          .flatMap(workload -> workload.get("clients"))
          .orElse(keys.mapping())
          .error(
              "expected at most " + most + " clients for this number of servers, got " + clients);
    }
  }

  /** Rejects a warm-up or a first arrival that does not fit before the end of the run. */
  private static void rejectLateStarts(Scenario scenario, Keys keys) {
    VirtualTimeCodec moment = new VirtualTimeCodec(Optional.of(scenario.duration()));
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
              "no arrival is within the run: times count from its start, it ends at "
                  + Durations.format(scenario.duration())
                  + ", and the first arrival is at "
                  + Durations.format(times.getFirst()));
    }
  }

  private static void rejectRemovingLastVoter(Scenario scenario, Keys keys) {
    LastVoterRemovalPrecheck.removal(scenario.system().nodes(), scenario.faults())
        .ifPresent(command -> {
          throw keys.get("faults")
              .orElseThrow()
              .items(Codecs.TEXT)
              .get(scenario.faults().indexOf(command))
              .get(command.effect().kind().word())
              .orElseThrow()
              .error("this admin command would remove the last voter");
        });
  }

  private Optional<WorkloadSettings> workload(Keys keys, SystemSection system, Codecs codecs) {
    Protocol<?> protocol = protocols.guarded(system.protocol());
    List<Service> services = protocols.offeredBy(protocol);
    Optional<Value> clients = keys.get("workload").or(() -> keys.get("operations"));
    if (services.isEmpty() && clients.isPresent()) {
      throw clients.get().error(system.protocol() + " has no client operations");
    }
    WorkloadCodec codec =
        new WorkloadCodec(services, protocol.multiplexes(), system.nodes().size(), codecs);
    return keys.read("workload", codec)
        .or(() -> keys.get("operations").map(operations -> codec.usual(clients(operations))));
  }

  /** Infers the number of clients from the explicit operations. */
  private static int clients(Value operations) {
    return operations.items(Codecs.TEXT).stream()
        .flatMap(operation -> operation.get("client").stream())
        .map(client -> CLIENT.matcher(client.tree() instanceof Scalar name ? name.text() : ""))
        .filter(Matcher::matches)
        .mapToInt(matcher -> Integer.parseInt(matcher.group(1)))
        .max()
        .orElse(1);
  }

  /**
   * Returns the time before which faults and operations must begin; a recording has no limit, and
   * under a schedule their times only order the operations.
   */
  private static Optional<Duration> end(Keys keys) {
    return keys.get("recorded").isPresent() || keys.get(Schedule.KEY).isPresent()
        ? Optional.empty()
        : Optional.of(
            keys.read("duration", Codecs.LENGTH).orElse(ScenarioGrammar.DEFAULT_DURATION));
  }
}
