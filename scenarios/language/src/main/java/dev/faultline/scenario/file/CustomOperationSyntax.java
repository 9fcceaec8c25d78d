package dev.faultline.scenario.file;

import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.OneOfCodec;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.Tree.Entry;
import dev.faultline.scenario.tree.Tree.Mapping;
import dev.faultline.service.CustomOperation;
import dev.faultline.service.CustomService;
import dev.faultline.service.Service;
import dev.faultline.values.About;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/** The syntax of the service {@code custom}, whose operations have the user's own names. */
final class CustomOperationSyntax {
  private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9_-]{0,62}");

  /** The other keys of an entry of {@code operations}. */
  private static final List<String> RESERVED = List.of("at", "client");

  private record CustomArguments(
      @About("An id that no other operation of the run has.") String requestId,
      @About("The key that the operation works on.") String key,
      @About("The seed for the operation's further arguments.") long seed) {}

  private CustomOperationSyntax() {}

  /** Returns the names that a mix defines; none if it is no mapping, which its codec reports. */
  static List<String> names(Value mix) {
    if (!(mix.tree() instanceof Mapping mapping)) {
      return List.of();
    }
    for (Entry entry : mapping.entries()) {
      if (!NAME.matcher(entry.key()).matches() || RESERVED.contains(entry.key())) {
        throw new InputException(
            entry.place(),
            mix.child(entry.key())
                + ": expected the name of an operation: a letter, then up to 62 letters, digits, - or _, other than 'at' and 'client'");
      }
    }
    return mapping.entries().stream().map(Entry::key).toList();
  }

  /** Adds an alternative such as {@code order: { requestId: c1-7, key: k3, seed: 412 }}. */
  static OneOfCodec<Record> add(Service.Kind kind, OneOfCodec<Record> kinds, Codecs codecs) {
    return kinds.or(
        kind.name(),
        kind.about(),
        operation ->
            operation instanceof CustomOperation custom && custom.name().equals(kind.name()),
        arguments(codecs)
            .as(
                read -> new CustomOperation(kind.name(), read.requestId, read.key, read.seed),
                operation -> arguments((CustomOperation) operation)));
  }

  private static CustomArguments arguments(CustomOperation operation) {
    return new CustomArguments(operation.requestId(), operation.key(), operation.seed());
  }

  private static Codec<CustomArguments> arguments(Codecs codecs) {
    return codecs.record(CustomArguments.class).orElse("key", "k1").orElse("seed", 1L);
  }

  /** Returns the schema of an operation's arguments. */
  static ObjectNode schema(Codecs codecs, Schemas schemas) {
    return arguments(codecs).schema(schemas);
  }

  /** Makes a workload's schema accept the user's own names only with this service. */
  static ObjectNode restrictMix(ObjectNode workload, List<Service> services, Schemas schemas) {
    List<String> known =
        services.stream()
            .flatMap(service -> service.kinds().stream())
            .map(Service.Kind::name)
            .distinct()
            .toList();
    ObjectNode condition = schemas.object();
    ObjectNode isCustom = condition.putObject("if");
    isCustom.putArray("required").add("service");
    isCustom.withObject("/properties/service").put("const", CustomService.NAME);
    condition.withObject("/else/properties/mix").set("propertyNames", schemas.words(known));
    return schemas.allOf(List.of(workload, condition));
  }
}
