package dev.faultline.scenario;

import dev.faultline.check.Validation;
import dev.faultline.scenario.form.Form;
import dev.faultline.scenario.form.Forms;
import dev.faultline.scenario.form.OneOfForm;
import dev.faultline.scenario.form.RenamedKeys;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Mapping;
import dev.faultline.service.Service;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** Codec for a check: {@code linearizable}, a protocol's invariants, one of them, or a gate. */
final class CheckCodec implements Form<Check> {
  private static final RenamedKeys RENAMED = RenamedKeys.of(Check.class);

  private final Judged judged;
  private final OneOfForm<Validation> limits;

  CheckCodec(Judged judged, List<Service> services) {
    this.judged = judged;
    this.limits =
        ThresholdCheckRegistry.forms(
            services.stream()
                .flatMap(service -> service.kinds().stream())
                .map(Service.Kind::name)
                .toList());
  }

  @Override
  public String what() {
    String others = judged.protocol() + ", one of its invariants, or " + limits.what();
    return judged.hasModel() ? "linearizable, " + others : others;
  }

  @Override
  public Check read(Value value) {
    return value.tree() instanceof Mapping
        ? new Check.Limit(limits.read(RENAMED.normalize(value)))
        : named(value, Forms.TEXT.read(value));
  }

  private Check named(Value value, String name) {
    if (name.equals("liveness")) {
      throw value.error(
          "liveness is checked automatically in the recovery phase; leave it out of checks");
    }
    if (!judged.names().contains(name)) {
      throw value.unknownWord(
          what(), Stream.concat(judged.names().stream(), limits.keys().stream()).toList());
    }
    if (name.equals(judged.protocol())) {
      return new Check.Rules(name);
    }
    return name.equals(Judged.LINEARIZABLE) ? new Check.Linearizable() : new Check.Rule(name);
  }

  @Override
  public Tree write(Check value) {
    return switch (value) {
      case Check.Linearizable linearizable -> Tree.text(Judged.LINEARIZABLE);
      case Check.Rules(String protocol) -> Tree.text(protocol);
      case Check.Rule(String name) -> Tree.text(name);
      case Check.Limit(Validation threshold) -> limits.write(threshold);
    };
  }

  /** Accepts any invariant name, because the names are known only once a system is deployed. */
  @Override
  public ObjectNode schema(Schemas schemas) {
    return schemas.anyOf(
        List.of(
            schemas.text("^[a-z][A-Za-z0-9-]*(/[A-Za-z0-9-]+)?$"),
            RENAMED.addTo(limits.schema(schemas))));
  }
}
