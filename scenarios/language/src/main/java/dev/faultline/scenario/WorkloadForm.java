package dev.faultline.scenario;

import dev.faultline.scenario.form.EnumForm;
import dev.faultline.scenario.form.Form;
import dev.faultline.scenario.form.Forms;
import dev.faultline.scenario.form.RecordForm;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.service.Service;
import dev.faultline.values.Semantics;
import dev.faultline.workload.WorkloadSettings;
import dev.faultline.workload.WorkloadSettings.Popularity;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** What clients do. The service decides which kinds of operation a mix can have. */
final class WorkloadForm implements Form<WorkloadSettings> {
  static final int MOST_CLIENTS = 10_000;
  static final int MOST_KEYS = 1_000_000;
  private static final int MOST_OPEN = 1_000_000;

  private static final WorkloadSection.Keys KEYS = new WorkloadSection.Keys(16, Popularity.UNIFORM);

  private final List<Service> services;
  private final boolean multiplexes;
  private final Forms forms;
  private final Semantics semantics;

  /** For a protocol that offers these services, the usual one first. */
  WorkloadForm(List<Service> services, boolean multiplexes, Forms forms, Semantics semantics) {
    this.semantics = semantics;
    this.multiplexes = multiplexes;
    this.services = services;
    this.forms = forms;
  }

  /** What clients do when a scenario says nothing about it: a closed loop. */
  WorkloadSettings usual(int clients) {
    return read(new Value(Tree.mapping("clients", Tree.number(clients)), ""));
  }

  @Override
  public String what() {
    return "what clients do, such as { service: " + services.getFirst().name() + ", clients: 5 }";
  }

  @Override
  public WorkloadSettings read(Value value) {
    // The service first: it decides what a mix looks like.
    Service service =
        value.get("service").map(names()::read).map(this::named).orElseGet(services::getFirst);
    return record(new MixForm(List.of(service)))
        .orElse("service", service.name())
        .orElse("mix", service.defaultMix(semantics))
        .as(section -> section.settings(multiplexes, service), this::section)
        .read(value);
  }

  @Override
  public Tree write(WorkloadSettings value) {
    return record(new MixForm(List.of(named(value.service())))).write(section(value));
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return record(new MixForm(services)).leftOut("service").leftOut("mix").schema(schemas);
  }

  private WorkloadSection section(WorkloadSettings settings) {
    return WorkloadSection.of(settings, multiplexes);
  }

  private EnumForm<String> names() {
    return EnumForm.of(services.stream().map(Service::name).toList());
  }

  private Service named(String name) {
    return services.stream()
        .filter(service -> service.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private RecordForm<WorkloadSection> record(MixForm mix) {
    return forms
        .record(WorkloadSection.class)
        .with("service", names())
        .with("clients", Forms.count(1, MOST_CLIENTS))
        .orElse("clients", 5)
        .with("open", Forms.capacity(1, MOST_OPEN))
        .with("keys", forms.record(KEYS).with("count", Forms.count(1, MOST_KEYS)))
        .orElse("keys", KEYS)
        .with("mix", mix)
        .with("timeout", Forms.LENGTH)
        .orElse("timeout", Duration.ofSeconds(1));
  }
}
