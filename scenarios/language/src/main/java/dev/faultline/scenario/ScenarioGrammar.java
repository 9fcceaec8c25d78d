package dev.faultline.scenario;

import dev.faultline.clock.ClockSettings;
import dev.faultline.disk.DiskSettings;
import dev.faultline.network.Domains;
import dev.faultline.network.MessageDelay;
import dev.faultline.random.Chance;
import dev.faultline.scenario.form.EnumForm;
import dev.faultline.scenario.form.Form;
import dev.faultline.scenario.form.Forms;
import dev.faultline.scenario.form.GeographyForms;
import dev.faultline.scenario.form.LazyCodec;
import dev.faultline.scenario.form.OrchestratedNames;
import dev.faultline.scenario.form.RecordForm;
import dev.faultline.scenario.form.Roster;
import dev.faultline.service.Service;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Healing;
import dev.faultline.simulation.Orchestration;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.RunSettings.Bounds;
import dev.faultline.simulation.TraitorSupport;
import dev.faultline.values.Drift;
import dev.faultline.values.Extensions;
import dev.faultline.values.Semantics;
import dev.faultline.workload.PlannedOperation;
import dev.faultline.workload.WorkloadSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The grammar of scenarios: builds the codec of each section. */
record ScenarioGrammar(
    Forms forms,
    GeographyForms geography,
    SystemCodec system,
    WorkloadCodec workload,
    List<Service> services,
    Judged judged,
    Vocabulary vocabulary,
    FaultCodec.Capabilities capabilities,
    VirtualTimeCodec time,
    Form<FuzzSection> fuzz,
    LanguageExtensions language) {
  static final Form<String> NAME =
      Forms.pattern(
          "a name of up to 100 letters, digits, '-', '_' and '.', a letter or a digit first",
          "^[\\p{L}\\p{N}][\\p{L}\\p{M}\\p{N}_.-]{0,99}$");

  private static final Form<Long> FINGERPRINT =
      Forms.text(
          "a fingerprint of 16 hexadecimal digits",
          "^[0-9a-f]{16}$",
          ScenarioGrammar::parseFingerprint,
          HexFormat.of()::toHexDigits);

  private static final Form<Drift> MAX_DRIFT =
      Forms.DRIFT.as(ScenarioGrammar::notNegative, drift -> drift);

  static final Form<String> CHECK_NAME =
      Forms.pattern("the name of a check", "^[a-z][A-Za-z0-9./-]*$");
  static final Form<Semantics> SEMANTICS =
      Forms.whole(1, Semantics.CURRENT.number())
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
      Semantics semantics,
      Optional<Duration> end,
      Function<Roster, Domains> domains) {
    Protocol<?> protocol = protocols.guarded(system.protocol());
    Deployment<?> deployment = PreparedRunBuilder.deploy(protocol, system);
    int clients = workload.map(WorkloadSettings::clients).orElse(0);
    Roster roster =
        new Roster(system.servers(), Roster.numbered("c", clients), deployment.groups());
    GeographyForms geography =
        new GeographyForms(
            folder, roster.with(OrchestratedNames.of(deployment)), domains.apply(roster));
    Forms forms = geography.forms();
    SystemCodec systems = new SystemCodec(protocols, forms);
    Optional<Service> service = workload.map(settings -> protocols.service(settings.service()));
    List<Service> offered = protocols.offeredBy(protocol);
    Optional<Service> drawn = service.or(() -> offered.stream().findFirst());
    Form<FuzzSection> fuzz =
        new LazyCodec<>(() ->
            FuzzCodec.of(
                new FuzzConfigCodec(Optional.of(systems.config(protocol, system.nodes()))),
                drawn.stream().toList(),
                MAX_DRIFT,
                forms));
    return new ScenarioGrammar(
        forms,
        geography,
        systems,
        new WorkloadCodec(offered, protocol.multiplexes(), forms, semantics),
        service.stream().toList(),
        Judged.of(protocol.name(), deployment, service),
        Vocabulary.of(deployment),
        new FaultCodec.Capabilities(
            protocol.name(),
            deployment.administrator().isPresent(),
            system.upgrade().isPresent(),
            Orchestration.of(deployment).isPresent(),
            TraitorSupport.of(deployment).map(TraitorSupport::lieNames).orElse(List.of())),
        new VirtualTimeCodec(end),
        fuzz,
        protocols.language());
  }

  /** Returns the grammar that covers all protocols, for the JSON Schema. */
  static ScenarioGrammar any(Protocols protocols) {
    Forms forms =
        new Forms(Path.of(""), new Roster(Roster.numbered("n", 1), Roster.numbered("c", 1)));
    List<Service> services = List.copyOf(protocols.services());
    return new ScenarioGrammar(
        forms,
        new GeographyForms(Path.of(""), forms.roster(), Domains.NONE),
        new SystemCodec(protocols, forms),
        new WorkloadCodec(services, true, forms, Semantics.CURRENT),
        services,
        new Judged("", List.of(), List.of(), true, true),
        Vocabulary.ANY,
        new FaultCodec.Capabilities("the protocol", true, true, true, List.of()),
        new VirtualTimeCodec(Optional.empty()),
        FuzzCodec.of(new FuzzConfigCodec(Optional.empty()), services, MAX_DRIFT, forms),
        protocols.language());
  }

  Form<List<Check>> checks() {
    return Forms.list(
        new CheckCodec(judged, services, language, forms), "a list of at least one check");
  }

  /**
   * Returns the codec of a whole scenario. The caller supplies the defaults of {@code name} and
   * {@code checks}; all other optional keys have theirs.
   *
   * @param violationNames the codec for the name of a check whose violation can be expected
   * @param sections the scenario's extensions, which the caller reads and writes
   */
  RecordForm<Scenario> scenario(Form<String> violationNames, Extensions sections) {
    FaultCodec fault =
        new FaultCodec(capabilities, time, vocabulary.withTriggersOf(sections), language, forms);
    return forms
        .record(Scenario.class)
        .alsoAccepting(language.sectionKeys())
        .with("name", NAME)
        .orElse("about", "")
        .with("recorded", forms.record(Recording.class).with("fingerprint", FINGERPRINT))
        .with("semantics", SEMANTICS)
        .leftOut("semantics")
        .with("seed", Forms.SEED)
        .orElse("seed", 1L)
        .with("randomness", chance())
        .with("duration", Forms.LENGTH)
        .orElse("duration", DEFAULT_DURATION)
        .with("system", system)
        .with("network", network())
        .orElse("network", NetworkSection.CALM)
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
        .with("expect", ExpectCodec.of(violationNames))
        .orElse("expect", new Expectation.Pass())
        .with("recovery", new RecoveryCodec())
        .orElse("recovery", Healing.ALL)
        .with("bounds", bounds())
        .orElse("bounds", Bounds.DEFAULT)
        .with("fuzz", fuzz)
        .with("found", found());
  }

  private Form<Chance> chance() {
    Form<List<Duration>> changes = Forms.listOrNone(Forms.DURATION, "a list of times");
    return forms
        .record(Chance.PLAIN)
        .with("salts", Forms.listOrNone(forms.record(Chance.Salt.class), "a list of salts"))
        .with(
            "priorities",
            forms
                .record(Chance.Priorities.class)
                .with("changes", changes)
                .orElse("changes", List.of()));
  }

  private Form<List<PlannedOperation>> operations() {
    return Forms.listOrNone(new OperationCodec(services, time, forms), "a list of operations");
  }

  private Form<NetworkSection> network() {
    RecordForm<NetworkSection.Link> link =
        forms
            .record(NetworkSection.Link.class)
            .with("from", forms.nodes())
            .orElse("from", List.of())
            .with("to", forms.nodes())
            .orElse("to", List.of());
    return geography
        .addTo(forms.record(NetworkSection.CALM))
        .with("links", Forms.listOrNone(link, "a list of links that differ"))
        .with("delays", Forms.listOrNone(messageDelay(), "a list of { messages, by }"));
  }

  private Form<MessageDelay> messageDelay() {
    Form<String> type =
        vocabulary.messages().isEmpty() ? Forms.TEXT : EnumForm.of(vocabulary.messages());
    return forms
        .record(MessageDelay.class)
        .with("messages", Forms.list(type, "a list of message types"));
  }

  private Form<DiskSettings> disk() {
    return forms
        .record(DiskSection.of(DiskSettings.DEFAULT))
        .as(DiskSection::settings, DiskSection::of);
  }

  private Form<ClockSettings> clocks() {
    return forms
        .record(ClocksSection.of(ClockSettings.TRUE))
        .with("drift", MAX_DRIFT)
        .as(ClocksSection::settings, ClocksSection::of);
  }

  private Form<Bounds> bounds() {
    return forms
        .record(BoundsSection.of(Bounds.DEFAULT))
        .with("events", Forms.whole(1, Long.MAX_VALUE))
        .with("eventsPerInstant", Forms.whole(1, Long.MAX_VALUE))
        .as(BoundsSection::bounds, BoundsSection::of);
  }

  private Form<Found> found() {
    return forms
        .record(Found.class)
        .with("check", CHECK_NAME)
        .with("witness", Forms.list(Forms.TEXT, "a list of facts in words"));
  }

  private static Drift notNegative(Drift drift) {
    if (drift.partsPerBillion() < 0) {
      throw new IllegalArgumentException("the greatest drift must not be negative, got " + drift);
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
