package dev.faultline.scenario.file;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Validation;
import dev.faultline.scenario.AvailableChecks;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.LanguageExtensions;
import dev.faultline.scenario.ThresholdCheckRegistry;
import dev.faultline.scenario.Vocabulary;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.EnumCodec;
import dev.faultline.scenario.form.OneOfCodec;
import dev.faultline.scenario.form.RenamedScenarioKeys;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Mapping;
import dev.faultline.service.ConsistencyCheckLookup;
import dev.faultline.service.Service;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** Codec for a check: {@code linearizable}, a protocol's invariants, one of them, or a gate. */
final class CheckCodec implements Codec<Check> {
  private static final RenamedScenarioKeys RENAMED = RenamedScenarioKeys.of(Check.class);

  private final AvailableChecks available;
  private final List<Service> services;
  private final OneOfCodec<Validation> limits;

  CheckCodec(
      AvailableChecks available,
      List<Service> services,
      Vocabulary vocabulary,
      LanguageExtensions language,
      Codecs codecs) {
    this.available = available;
    this.services = services;
    this.limits =
        language.addGatesTo(
            ThresholdCheckRegistry.codecs(
                services.stream()
                    .flatMap(service -> service.kinds().stream())
                    .map(Service.Kind::name)
                    .toList(),
                vocabulary),
            codecs);
  }

  @Override
  public String what() {
    String others = available.protocol() + ", one of its invariants, or " + limits.what();
    return switch (available.models().size()) {
      case 0 -> others;
      case 1 -> available.models().getFirst().key() + ", " + others;
      default -> "a consistency model, " + others;
    };
  }

  @Override
  public Check read(Value value) {
    return value.tree() instanceof Mapping
        ? new Check.Limit(limits.read(value))
        : named(value, Codecs.TEXT.read(value));
  }

  private Check named(Value value, String name) {
    if (name.equals("liveness")) {
      throw value.error(
          "liveness is checked automatically in the recovery phase; remove it from 'checks'");
    }
    // A user's protocol or invariant may have the name of a model.
    boolean isOwn =
        name.equals(available.protocol())
            || available.rules().contains(name)
            || available.ofService().contains(name);
    Optional<ConsistencyModel> model = ConsistencyModel.named(name);
    if (model.isPresent() && !isOwn) {
      return consistency(value, model.get());
    }
    if (!isOwn) {
      throw value.unknownWord(
          what(), Stream.concat(available.names().stream(), limits.keys().stream()).toList());
    }
    if (name.equals(available.protocol())) {
      return new Check.Rules(name);
    }
    return new Check.Rule(name);
  }

  private Check consistency(Value value, ConsistencyModel model) {
    if (available.models().contains(model)) {
      return Check.of(model);
    }
    throw value.error(
        services.isEmpty()
            ? model.key() + " checks what clients saw, so it needs a workload or operations"
            : ConsistencyCheckLookup.unsupported(services.getFirst(), model));
  }

  @Override
  public Tree write(Check value) {
    return switch (value) {
      case Check.Linearizable linearizable -> Tree.text(AvailableChecks.LINEARIZABLE);
      case Check.Consistency(ConsistencyModel model) -> Tree.text(model.key());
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
            EnumCodec.of(Stream.of(ConsistencyModel.values()).map(ConsistencyModel::key).toList())
                .schema(schemas),
            schemas.text("^[a-z][A-Za-z0-9-]*(/[A-Za-z0-9-]+)?$"),
            RENAMED.addTo(limits.schema(schemas))));
  }
}
