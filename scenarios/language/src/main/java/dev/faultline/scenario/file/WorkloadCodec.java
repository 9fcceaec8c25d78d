package dev.faultline.scenario.file;

import dev.faultline.scenario.WorkloadSection;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.EnumCodec;
import dev.faultline.scenario.form.RecordCodec;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.service.CustomService;
import dev.faultline.service.DefaultLoad;
import dev.faultline.service.DefaultTimeout;
import dev.faultline.service.Service;
import dev.faultline.values.Capacity;
import dev.faultline.workload.WorkloadSettings;
import dev.faultline.workload.WorkloadSettings.Popularity;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * Codec for the {@code workload} section. The service determines the valid operation kinds.
 *
 * @param services the services that the protocol offers, the default one first
 * @param multiplexes whether a client can have many operations in flight on one session
 */
record WorkloadCodec(List<Service> services, boolean multiplexes, int servers, Codecs codecs)
    implements Codec<WorkloadSettings> {
  static final int MAX_CLIENTS = 10_000;
  static final int MAX_KEYS = 1_000_000;
  private static final int MAX_OPEN = 1_000_000;

  private static final WorkloadSection.Keys KEYS =
      new WorkloadSection.Keys(new Capacity(16), Popularity.UNIFORM);
  private static final WorkloadSection.Keys UNLIMITED_KEYS =
      new WorkloadSection.Keys(Capacity.UNLIMITED, Popularity.UNIFORM);

  /** Returns the default workload: a closed loop with this number of clients. */
  WorkloadSettings usual(int clients) {
    return read(new Value(Tree.mapping("clients", Tree.number(clients)), ""));
  }

  @Override
  public String what() {
    return "what clients do, such as { service: " + services.getFirst().name() + ", clients: 5 }";
  }

  @Override
  public WorkloadSettings read(Value value) {
    // The service is read first, because it determines the keys of the mix.
    Service installed =
        value.get("service").map(names()::read).map(this::named).orElseGet(services::getFirst);
    Service service =
        installed instanceof CustomService
            ? CustomService.withMix(
                installed, value.get("mix").map(CustomOperationSyntax::names).orElse(List.of()))
            : installed;
    RecordCodec<WorkloadSection> keys = record(List.of(service));
    // A fixed number of such keys is soon used up, and later operations only read them.
    if (service.usesUpKeys()) {
      keys.orElse("keys", UNLIMITED_KEYS);
      // The other distributions need a number of keys.
      if (value.get("keys").filter(WorkloadCodec::isUniform).isPresent()) {
        keys.with("keys", keys(UNLIMITED_KEYS, true));
      }
    }
    if (service instanceof DefaultLoad load) {
      useDefaults(load, keys);
    }
    return keys.orElse("service", service.name())
        .orElse("mix", service.defaultMix())
        .orElse("timeout", defaultTimeout(service))
        .as(section -> section.settings(multiplexes, service), this::section)
        .read(value);
  }

  private static boolean isUniform(Value keys) {
    return keys.get("distribution")
        .map(Value::tree)
        .filter(tree ->
            tree instanceof Tree.Scalar word
                && word.kind() != Tree.Kind.NOTHING
                && !word.text().equals("uniform"))
        .isEmpty();
  }

  private void useDefaults(DefaultLoad load, RecordCodec<WorkloadSection> keys) {
    keys.orElse("clients", Math.min(MAX_CLIENTS, load.defaultClients(servers)));
    load.defaultKeys()
        .map(count -> new WorkloadSection.Keys(new Capacity(count), KEYS.distribution()))
        .ifPresent(usual -> keys.with("keys", keys(usual, false)).orElse("keys", usual));
  }

  private Codec<WorkloadSection.Keys> keys(WorkloadSection.Keys usual, boolean mayBeUnlimited) {
    Codec<Capacity> count =
        mayBeUnlimited
            ? Codecs.capacity(1, MAX_KEYS)
            : Codecs.count(1, MAX_KEYS).as(Capacity::new, Capacity::most);
    return codecs.record(usual).with("count", count);
  }

  @Override
  public Tree write(WorkloadSettings value) {
    return record(List.of(named(value.service()))).write(section(value));
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    ObjectNode schema = record(services).leftOut("service").leftOut("mix").schema(schemas);
    return CustomOperationSyntax.restrictMix(schema, services, schemas);
  }

  private WorkloadSection section(WorkloadSettings settings) {
    return WorkloadSection.of(settings, multiplexes);
  }

  private EnumCodec<String> names() {
    return EnumCodec.of(services.stream().map(Service::name).toList());
  }

  private Service named(String name) {
    return services.stream()
        .filter(service -> service.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private RecordCodec<WorkloadSection> record(List<Service> used) {
    return codecs
        .record(WorkloadSection.class)
        .with("service", names())
        .with("clients", Codecs.count(1, MAX_CLIENTS))
        .orElse("clients", 5)
        .with("open", Codecs.capacity(1, MAX_OPEN))
        .with("keys", keys(KEYS, used.stream().anyMatch(Service::usesUpKeys)))
        .orElse("keys", KEYS)
        .with("mix", new OperationMixCodec(used))
        .with("timeout", Codecs.LENGTH)
        .orElse("timeout", defaultTimeout(services.getFirst()));
  }

  private Duration defaultTimeout(Service service) {
    return DefaultTimeout.of(service);
  }
}
