package dev.faultline.scenario;

import dev.faultline.scenario.form.Form;
import dev.faultline.scenario.form.Forms;
import dev.faultline.scenario.form.Keys;
import dev.faultline.scenario.form.OneOfForm;
import dev.faultline.scenario.form.RecordForm;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.service.Service;
import dev.faultline.values.RecordShape;
import dev.faultline.workload.PlannedOperation;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** Codec for an operation: {@code { at: 2.1s, client: c3, put: { key: k1, value: v17 } }}. */
final class OperationCodec implements Form<PlannedOperation> {
  private final VirtualTimeCodec when;
  private final Forms forms;
  private final OneOfForm<Record> kinds;
  private final List<String> known;

  OperationCodec(List<Service> services, VirtualTimeCodec when, Forms forms) {
    this.when = when;
    this.forms = forms;
    this.kinds = kinds(services, forms);
    this.known = Stream.concat(Stream.of("at", "client"), kinds.keys().stream()).toList();
  }

  private static OneOfForm<Record> kinds(List<Service> services, Forms forms) {
    OneOfForm<Record> kinds = OneOfForm.of("an operation");
    for (Service service : services) {
      for (Service.Kind kind : service.kinds()) {
        kinds = with(kind.name(), kind.about(), kind.type(), kinds, forms);
      }
    }
    return kinds;
  }

  private static <R extends Record> OneOfForm<Record> with(
      String name, String about, Class<R> type, OneOfForm<Record> kinds, Forms forms) {
    RecordForm<R> form = forms.record(type);
    for (RecordComponent component : RecordShape.of(type).components()) {
      if (component.getType() == List.class) {
        // A list may be omitted; the record's constructor rejects an empty one if necessary.
        form = form.orElse(RecordShape.key(component), List.of());
      }
    }
    return kinds.or(name, about, type, form);
  }

  @Override
  public String what() {
    return "an operation such as { at: 2s, client: c1, " + kinds.keys().getFirst() + ": { … } }";
  }

  @Override
  public PlannedOperation read(Value value) {
    Keys keys = Keys.of(value, known, this);
    return new PlannedOperation(
        keys.require("at", when), keys.require("client", forms.client()), kinds.readOnly(keys));
  }

  @Override
  public Tree write(PlannedOperation value) {
    return Tree.mapping(
        List.of(
            Tree.entry("at", when.write(value.at())),
            Tree.entry("client", forms.client().write(value.client())),
            kinds.entry(value.operation())));
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    ObjectNode properties = schemas.object();
    schemas.addProperty(
        properties,
        "at",
        "The scheduled time of the operation; it starts later if its client is busy.",
        when);
    schemas.addProperty(
        properties, "client", "The client that performs the operation.", forms.client());
    properties.setAll(kinds.properties(schemas));
    ObjectNode schema = schemas.closedObject(properties, List.of("at", "client"));
    return schema.setAll(schemas.exactlyOne(kinds.keys()));
  }
}
