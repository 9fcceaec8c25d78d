package dev.faultline.scenario.file;

import dev.faultline.clock.ClockSettings;
import dev.faultline.disk.DiskSettings;
import dev.faultline.network.Domains;
import dev.faultline.network.MessageDelay;
import dev.faultline.random.EventFork;
import dev.faultline.random.RandomnessOverrides;
import dev.faultline.scenario.AvailableChecks;
import dev.faultline.scenario.BoundsSection;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.ClocksSection;
import dev.faultline.scenario.DiskSection;
import dev.faultline.scenario.Expectation;
import dev.faultline.scenario.Found;
import dev.faultline.scenario.FuzzSection;
import dev.faultline.scenario.LanguageExtensions;
import dev.faultline.scenario.NetworkSection;
import dev.faultline.scenario.PreparedRunBuilder;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Recording;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioLanguagePlugin;
import dev.faultline.scenario.SystemSection;
import dev.faultline.scenario.Vocabulary;
import dev.faultline.scenario.fault.ContainerFaultDescriptor;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.EnumCodec;
import dev.faultline.scenario.form.ExtraNodeNames;
import dev.faultline.scenario.form.GeographyCodecs;
import dev.faultline.scenario.form.LazyCodec;
import dev.faultline.scenario.form.RecordCodec;
import dev.faultline.scenario.form.ScenarioNodes;
import dev.faultline.schedule.Schedule;
import dev.faultline.service.Service;
import dev.faultline.simulation.ByzantineFaultSupport;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.HealingPolicy;
import dev.faultline.simulation.LossRetransmission;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.RunSettings.Bounds;
import dev.faultline.simulation.TierNames;
import dev.faultline.simulation.capability.DefaultLatencies;
import dev.faultline.simulation.capability.PartitionedTopics;
import dev.faultline.simulation.loading.PluginLoader;
import dev.faultline.values.Drift;
import dev.faultline.values.NodeId;
import dev.faultline.values.Sections;
import dev.faultline.values.Semantics;
import dev.faultline.workload.PlannedOperation;
import dev.faultline.workload.WorkloadSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The grammar of scenarios: builds the codec of each section. */
record ScenarioGrammar(
    Codecs codecs,
    GeographyCodecs geography,
    SystemCodec system,
    WorkloadCodec workload,
    NetworkSection defaultNetwork,
    boolean retransmitsByDefault,
    List<Service> services,
    AvailableChecks available,
    Vocabulary vocabulary,
    FaultCodec.Capabilities capabilities,
    VirtualTimeCodec time,
    Codec<FuzzSection> fuzz,
    LanguageExtensions language) {
  static final Codec<String> NAME =
      Codecs.pattern(
          "a name of up to 100 letters, digits, '-', '_' and '.', a letter or a digit first",
          "^[\\p{L}\\p{N}][\\p{L}\\p{M}\\p{N}_.-]{0,99}$",
          // Python's regular expressions have no Unicode properties.
          "^([A-Za-z0-9]|[^\\x00-\\x7F])([A-Za-z0-9_.-]|[^\\x00-\\x7F]){0,99}$");

  private static final Codec<Long> FINGERPRINT =
      Codecs.text(
          "a fingerprint of 16 hexadecimal digits",
          "^[0-9a-f]{16}$",
          ScenarioGrammar::parseFingerprint,
          HexFormat.of()::toHexDigits);

  private static final Codec<Drift> MAX_DRIFT =
      Codecs.DRIFT.as(ScenarioGrammar::notNegative, drift -> drift);

  static final Codec<String> CHECK_NAME =
      Codecs.pattern("the name of a check", "^[a-z][A-Za-z0-9./-]*$");
  static final Codec<Semantics> SEMANTICS =
      Codecs.whole(1, Semantics.CURRENT.number())
          .as(Semantics::of, version -> (long) version.number());

  static final Duration DEFAULT_DURATION = Duration.ofSeconds(60);

  /**
   * Returns the grammar for one system.
   *
   * @param folder the base directory of data files
   * @param end faults and operations must begin before this time; empty for no limit
   * @param domains returns the regions, zones and racks for the scenario's nodes
   */
  static ScenarioGrammar of(
      Protocols protocols,
      Path folder,
      SystemSection system,
      Optional<WorkloadSettings> workload,
      Optional<Duration> end,
      Function<ScenarioNodes, Domains> domains) {
    Protocol<?> protocol = protocols.guarded(system.protocol());
    Deployment<?> deployment = PreparedRunBuilder.deploy(protocol, system);
    int clients = workload.map(WorkloadSettings::clients).orElse(0);
    Map<String, List<NodeId>> tiers = new LinkedHashMap<>();
    TierNames.of(protocol).forEach((name, tier) -> tiers.put(name, tier.among(system.nodes())));
    ScenarioNodes roster =
        new ScenarioNodes(
                system.servers(), ScenarioNodes.numbered("c", clients), groups(deployment, system))
            .withTiers(tiers)
            .withClientFailover(ContainerFaultDescriptor.runsContainers(deployment));
    GeographyCodecs geography =
        new GeographyCodecs(folder, roster.with(familyNames(deployment)), domains.apply(roster));
    Codecs codecs = geography.codecs();
    SystemCodec systems = new SystemCodec(protocols, codecs);
    Optional<Service> service = workload.map(load -> protocols.serviceOf(system, load));
    List<Service> offered = protocols.offeredBy(protocol);
    Optional<Service> drawn = service.or(() -> offered.stream().findFirst());
    Codec<FuzzSection> fuzz =
        new LazyCodec<>(() ->
            FuzzCodec.of(
                new FuzzConfigCodec(Optional.of(systems.config(protocol, system.nodes()))),
                drawn.stream().toList(),
                MAX_DRIFT,
                codecs));
    return new ScenarioGrammar(
        codecs,
        geography,
        systems,
        new WorkloadCodec(offered, protocol.multiplexes(), system.nodes().size(), codecs),
        deployment
            .capability(DefaultLatencies.class)
            .map(own -> NetworkSection.calm(own.serverLatency()))
            .orElse(NetworkSection.CALM),
        LossRetransmission.isDefaultOf(deployment),
        service.stream().toList(),
        AvailableChecks.of(protocol.name(), deployment, service),
        Vocabulary.acceptedBy(deployment),
        new FaultCodec.Capabilities(
            protocol.name(),
            kind -> kind.isSupported(deployment, system.upgrade().isPresent()),
            ByzantineFaultSupport.of(deployment)
                .map(ByzantineFaultSupport::lieNames)
                .orElse(List.of()),
            (effect, written) -> {
              PartitionFaultValidator.check(effect, written, protocol.name(), deployment);
              ErrorFaultValidator.check(
                  effect, written, protocol.name(), deployment, codecs.roster());
            }),
        new VirtualTimeCodec(end),
        fuzz,
        protocols.language());
  }

  private static SequencedMap<String, List<NodeId>> groups(
      Deployment<?> deployment, SystemSection system) {
    SequencedMap<String, List<NodeId>> groups = new LinkedHashMap<>(deployment.groups());
    deployment
        .capability(PartitionedTopics.class)
        .ifPresent(topics ->
            groups.computeIfPresent(
                topics.groupOfSpares(),
                (name, servers) ->
                    Stream.concat(servers.stream(), system.spares().stream()).toList()));
    return groups;
  }

  private static ExtraNodeNames familyNames(Deployment<?> system) {
    return PluginLoader.providers(ScenarioLanguagePlugin.class).stream()
        .flatMap(family -> family.names(system).stream())
        .findFirst()
        .orElse(ExtraNodeNames.NONE);
  }

  /** Returns the grammar that covers all protocols, for the JSON Schema. */
  static ScenarioGrammar any(Protocols protocols) {
    Codecs codecs =
        new Codecs(
            Path.of(""),
            new ScenarioNodes(ScenarioNodes.numbered("n", 1), ScenarioNodes.numbered("c", 1)));
    List<Service> services = List.copyOf(protocols.services());
    return new ScenarioGrammar(
        codecs,
        new GeographyCodecs(Path.of(""), codecs.roster(), Domains.NONE),
        new SystemCodec(protocols, codecs),
        new WorkloadCodec(services, true, 1, codecs),
        NetworkSection.CALM,
        /* retransmitsByDefault= */ false,
        services,
        new AvailableChecks("", List.of(), List.of(), true, true),
        Vocabulary.ANY,
        new FaultCodec.Capabilities(
            "the protocol", kind -> true, List.of(), (effect, written) -> {}),
        new VirtualTimeCodec(Optional.empty()),
        FuzzCodec.of(new FuzzConfigCodec(Optional.empty()), services, MAX_DRIFT, codecs),
        protocols.language());
  }

  Codec<List<Check>> checks() {
    return Codecs.list(
        new CheckCodec(available, services, vocabulary, language, codecs),
        "a list of at least one check");
  }

  /**
   * Returns the codec of a whole scenario. The caller supplies the defaults of {@code name} and
   * {@code checks}; all other optional keys have theirs.
   *
   * @param violationNames the codec for the name of a check whose violation can be expected
   * @param sections the scenario's extensions, which the caller reads and writes
   */
  RecordCodec<Scenario> scenario(Codec<String> violationNames, Sections sections) {
    Optional<Schedule> schedule = sections.get(Schedule.class);
    FaultCodec fault =
        new FaultCodec(capabilities, time, vocabulary.withTriggersOf(sections), language, codecs);
    return codecs
        .record(Scenario.class)
        .alsoAccepting(language.sectionKeys())
        .alreadyRead("extensions", sections)
        .with("name", NAME)
        .orElse("about", "")
        .with("recorded", codecs.record(Recording.class).with("fingerprint", FINGERPRINT))
        .with("semantics", SEMANTICS)
        .leftOut("semantics")
        .with("seed", Codecs.SEED)
        .orElse("seed", 1L)
        .with("randomness", chance())
        .with("duration", Codecs.LENGTH)
        .orElse("duration", schedule.map(Schedule::duration).orElse(DEFAULT_DURATION))
        .with("system", system)
        .with("network", retransmitsByDefault ? new OpenTransportCodec(network()) : network())
        .orElse("network", defaultNetwork)
        .with("disk", disk())
        .orElse("disk", DiskSettings.DEFAULT)
        .with("clocks", clocks())
        .orElse("clocks", ClockSettings.TRUE)
        .with("workload", workload)
        .with("operations", new LazyCodec<>(this::operations))
        .orElse("operations", List.of())
        .with("faults", new FaultsCodec(fault))
        .orElse("faults", List.of())
        .with("checks", checks())
        .with("expect", ExpectedVerdictCodec.of(violationNames))
        .orElse("expect", new Expectation.Pass())
        .with("recovery", new RecoveryModeCodec())
        .orElse("recovery", schedule.isPresent() ? HealingPolicy.NONE : HealingPolicy.ALL)
        .with("bounds", bounds())
        .orElse("bounds", Bounds.DEFAULT)
        .with("fuzz", fuzz)
        .with("found", found());
  }

  private Codec<RandomnessOverrides> chance() {
    Codec<List<Duration>> changes = Codecs.listOrNone(Codecs.DURATION, "a list of times");
    return codecs
        .record(RandomnessOverrides.PLAIN)
        .with(
            "salts",
            Codecs.listOrNone(codecs.record(RandomnessOverrides.Salt.class), "a list of salts"))
        .with(
            "priorities",
            codecs
                .record(RandomnessOverrides.Priorities.class)
                .with("changes", changes)
                .orElse("changes", List.of()))
        .with("forks", Codecs.listOrNone(codecs.record(EventFork.class), "a list of forks"));
  }

  private Codec<List<PlannedOperation>> operations() {
    return Codecs.listOrNone(new OperationCodec(services, time, codecs), "a list of operations");
  }

  private Codec<NetworkSection> network() {
    RecordCodec<NetworkSection.Link> link =
        codecs
            .record(NetworkSection.Link.class)
            .with("from", codecs.nodes())
            .orElse("from", List.of())
            .with("to", codecs.nodes())
            .orElse("to", List.of());
    return geography
        .addTo(codecs.record(defaultNetwork))
        .with("links", Codecs.listOrNone(link, "a list of links that differ"))
        .with("delays", Codecs.listOrNone(messageDelay(), "a list of { messages, by }"));
  }

  private Codec<MessageDelay> messageDelay() {
    Codec<String> type =
        vocabulary.messages().isEmpty() ? Codecs.TEXT : EnumCodec.of(vocabulary.messages());
    return codecs
        .record(MessageDelay.class)
        .with("messages", Codecs.list(type, "a list of message types"));
  }

  private Codec<DiskSettings> disk() {
    return codecs
        .record(DiskSection.of(DiskSettings.DEFAULT))
        .as(DiskSection::settings, DiskSection::of);
  }

  private Codec<ClockSettings> clocks() {
    return codecs
        .record(ClocksSection.of(ClockSettings.TRUE))
        .with("drift", MAX_DRIFT)
        .as(ClocksSection::settings, ClocksSection::of);
  }

  private Codec<Bounds> bounds() {
    return codecs
        .record(BoundsSection.of(Bounds.DEFAULT))
        .with("events", Codecs.whole(1, Long.MAX_VALUE))
        .with("eventsPerInstant", Codecs.whole(1, Long.MAX_VALUE))
        .as(BoundsSection::bounds, BoundsSection::of);
  }

  private Codec<Found> found() {
    return codecs
        .record(Found.class)
        .with("check", CHECK_NAME)
        .with("witness", Codecs.list(Codecs.TEXT, "a list of facts in words"));
  }

  private static Drift notNegative(Drift drift) {
    if (drift.partsPerBillion() < 0) {
      throw new IllegalArgumentException("the maximum drift must not be negative, got " + drift);
    }
    return drift;
  }

  private static long parseFingerprint(String text) {
    if (!text.matches("[0-9a-f]{16}")) {
      throw new IllegalArgumentException(
          "expected a fingerprint of 16 hexadecimal digits, got '" + text + "'");
    }
    return HexFormat.fromHexDigitsToLong(text);
  }
}
