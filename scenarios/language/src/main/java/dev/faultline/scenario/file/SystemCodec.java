package dev.faultline.scenario.file;

import dev.faultline.scenario.PreparedRunBuilder;
import dev.faultline.scenario.PropertySectionFinder;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.RttScaledDefaults;
import dev.faultline.scenario.SystemSection;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.EnumCodec;
import dev.faultline.scenario.form.ImpliedSettings;
import dev.faultline.scenario.form.Keys;
import dev.faultline.scenario.form.RecordCodec;
import dev.faultline.scenario.form.ScenarioNodes;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.form.ValidationMessage;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Entry;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.Tier;
import dev.faultline.simulation.TierNames;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Codec for the {@code system} section. The protocol determines the keys of its configuration.
 *
 * @param roundTrip the round-trip time to scale defaults to; empty for the plain defaults
 */
record SystemCodec(Protocols protocols, Codecs codecs, Optional<Duration> roundTrip)
    implements Codec<SystemSection> {
  static final List<String> KNOWN =
      List.of("protocol", "nodes", "spares", "config", "upgrade", "flaw", "serviceTime");

  static final int MAX_NODES = 10_000;
  private static final int MAX_SPARES = 100;
  private static final String NO_FLAW = "none";

  SystemCodec(Protocols protocols, Codecs codecs) {
    this(protocols, codecs, Optional.empty());
  }

  @Override
  public String what() {
    return "a system such as { protocol: " + String.join(" | ", protocols.names()) + ", nodes: 3 }";
  }

  @Override
  public SystemSection read(Value value) {
    Keys keys = Keys.of(value, KNOWN, this);
    String what = "a protocol on the class path (" + String.join(", ", protocols.names()) + ")";
    Value written = keys.get("protocol").orElseThrow(() -> keys.missing("protocol", what));
    String name = Codecs.TEXT.read(written);
    protocols.requireUsefulClassPath(name);
    if (protocols.find(name).isEmpty()) {
      throw written.unknownWord(what, protocols.names());
    }
    Protocol<?> protocol = protocols.guarded(name);
    return read(protocol, Keys.of(withImpliedSettings(value, protocol), KNOWN, this));
  }

  private Value withImpliedSettings(Value system, Protocol<?> protocol) {
    return ScenarioLoader.configClass(protocol)
        .filter(PropertySectionFinder::areIn)
        .map(config ->
            ImpliedSettings.addTo(
                system,
                codecs.record(config.asSubclass(Record.class)),
                protocol.tiers().getFirst().name()))
        .orElse(system);
  }

  private <C extends Record> SystemSection read(Protocol<C> protocol, Keys keys) {
    ServerTiersCodec tiers = new ServerTiersCodec(protocol);
    List<NodeId> members = keys.read("nodes", tiers).orElseGet(tiers::usual);
    int spares = keys.read("spares", Codecs.count(0, MAX_SPARES)).orElse(0);
    Tier first = protocol.tiers().getFirst();
    int nodes = first.among(members).size();
    C defaults = RttScaledDefaults.defaults(protocol, roundTrip);
    List<NodeId> spareNodes = first.numbered(nodes + spares).subList(nodes, nodes + spares);
    List<NodeId> servers = Stream.concat(members.stream(), spareNodes.stream()).toList();
    RecordCodec<C> codec = config(defaults, servers);
    Optional<Tree> written = keys.get("config").map(Value::tree);

    C read = keys.read("config", codec).orElse(defaults);
    C config =
        protocol.adaptDefaults(
            read, Set.copyOf(written.map(ExplicitSettingsFinder::in).orElse(List.of())));
    Stream<String> chosen =
        keys.get("config").stream()
            .flatMap(value -> Stream.of(value, withFiles(value, codec)).map(Value::tree).distinct())
            .flatMap(tree -> ExplicitSettingsFinder.chosenIn(tree, read, defaults, codec).stream());
    Stream<String> confirmed =
        keys.get("config").stream().flatMap(value -> codec.confirmedSettings(value).stream());
    List<String> stated = Stream.concat(chosen, confirmed).distinct().toList();
    SystemSection system =
        new SystemSection(
            protocol.name(),
            members,
            spareNodes,
            config,
            keys.read("upgrade", config(config, servers)).map(Record.class::cast),
            keys.read("flaw", flaws(protocol)).filter(flaw -> !flaw.equals(NO_FLAW)),
            keys.read("serviceTime", codecs.distribution()),
            Optional.of(stated));
    check(protocol, system, keys, codec);
    return system;
  }

  /** Returns valid settings with the keys of their files in place of the files' names. */
  private static Value withFiles(Value config, RecordCodec<?> codec) {
    return PropertySectionFinder.areIn(codec.type())
        ? PropertySectionFinder.withFiles(config, codec)
        : config;
  }

  /** Checks that the system can be deployed, before and after an upgrade. */
  private static void check(
      Protocol<?> protocol, SystemSection system, Keys keys, RecordCodec<?> codec) {
    Value config =
        keys.get("config").map(written -> withFiles(written, codec)).orElse(keys.mapping());
    Deployment<?> deployment = config.checked(() -> deploy(protocol, system, keys));
    if (deployment.administrator().isEmpty() && !system.spares().isEmpty()) {
      throw keys.get("spares")
          .orElseThrow()
          .error(
              protocol.name()
                  + " supports no admin commands, so a spare server could never be added");
    }
    keys.get("upgrade")
        .ifPresent(
            upgrade -> upgrade.checked(() -> PreparedRunBuilder.checkedUpgrade(protocol, system)));
  }

  /** A refusal of the key {@code nodes.TIER} is reported there, not at the settings. */
  private static Deployment<?> deploy(Protocol<?> protocol, SystemSection system, Keys keys) {
    try {
      return PreparedRunBuilder.checkedVersion(protocol, system);
    } catch (IllegalArgumentException e) {
      ValidationMessage message = new ValidationMessage(String.valueOf(e.getMessage()));
      throw protocol.tiers().stream().anyMatch(tier -> message.key().equals("nodes." + tier.name()))
          ? keys.mapping().refusal(message.text())
          : e;
    }
  }

  @Override
  public Tree write(SystemSection value) {
    Protocol<?> protocol = protocols.guarded(value.protocol());
    List<Entry> entries = new ArrayList<>();
    entries.add(Tree.entry("protocol", Tree.text(value.protocol())));
    entries.add(Tree.entry("nodes", new ServerTiersCodec(protocol).write(value.nodes())));
    entries.add(Tree.entry("spares", Tree.number(value.spares().size())));
    entries.add(Tree.entry("config", config(protocol, value)));
    value
        .upgraded()
        .ifPresent(upgraded -> entries.add(Tree.entry("upgrade", config(protocol, upgraded))));
    value.flaw().ifPresent(flaw -> entries.add(Tree.entry("flaw", Tree.text(flaw))));
    value
        .serviceTime()
        .ifPresent(
            time -> entries.add(Tree.entry("serviceTime", codecs.distribution().write(time))));
    return Tree.mapping(entries);
  }

  private <C extends Record> Tree config(Protocol<C> protocol, SystemSection system) {
    return config(protocol, system.servers())
        .write(PreparedRunBuilder.config(protocol, system.config()));
  }

  <C extends Record> RecordCodec<C> config(Protocol<C> protocol, List<NodeId> servers) {
    return config(RttScaledDefaults.defaults(protocol, Optional.empty()), servers);
  }

  private <C extends Record> RecordCodec<C> config(C defaults, List<NodeId> servers) {
    return codecs.with(new ScenarioNodes(servers, List.of())).record(defaults);
  }

  private static Codec<String> flaws(Protocol<?> protocol) {
    Stream<String> ids = protocol.flaws().stream().map(Flaw::id);
    return protocol.flaws().isEmpty()
        ? Codecs.pattern(
            "no flaw, because " + protocol.name() + " defines none", "^" + NO_FLAW + "$")
        : EnumCodec.of(Stream.concat(ids, Stream.of(NO_FLAW)).toList());
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    ObjectNode properties = schemas.object();
    properties.set(
        "protocol",
        schemas.described("A protocol on the class path.", schemas.words(protocols.names())));
    properties.set(
        "nodes",
        schemas.described(
            "The number of initial members, or a count per tier if there are several tiers.",
            schemas.object()));
    schemas.addProperty(
        properties,
        "spares",
        "The number of standby servers that an admin command can add as members.",
        Codecs.count(0, MAX_SPARES));
    properties.set(
        "config",
        schemas.described("The settings of the protocol.", schemas.object().put("type", "object")));
    properties.set(
        "upgrade",
        schemas.described(
            "The settings of upgraded servers; omitted settings stay as in config.",
            schemas.object().put("type", "object")));
    properties.set(
        "flaw",
        schemas.described(
            "A known bug to enable in the protocol, to test that it is detected.",
            schemas.object().put("type", "string")));
    schemas.addProperty(
        properties,
        "serviceTime",
        "The time that a server needs to process one message; zero if omitted.",
        codecs.distribution());
    ObjectNode schema = schemas.closedObject(properties, List.of("protocol"));
    return schema.setAll(
        schemas.allOf(
            protocols.names().stream()
                .map(protocols::guarded)
                .map(protocol -> ofProtocol(protocol, schemas))
                .toList()));
  }

  private ObjectNode ofProtocol(Protocol<?> protocol, Schemas schemas) {
    ObjectNode given = schemas.object();
    given.set("protocol", schemas.words(List.of(protocol.name())));
    ObjectNode then = schemas.object();
    ObjectNode config = config(protocol, ScenarioNodes.numbered("n", 1)).schema(schemas);
    then.set("nodes", new ServerTiersCodec(protocol).schema(schemas, TierNames.of(protocol)));
    then.set("config", config);
    then.set("upgrade", config.deepCopy());
    then.set("flaw", flaws(protocol).schema(schemas));
    ObjectNode condition = schemas.object();
    condition.set("if", schemas.object().set("properties", given));
    condition.set("then", schemas.object().set("properties", then));
    return condition;
  }
}
