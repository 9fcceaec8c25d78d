package dev.faultline.scenario.file;

import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.Keys;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.service.CustomService;
import dev.faultline.service.Service;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import dev.faultline.values.Share;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.node.ObjectNode;

/**
 * Codec for the operation mix: the share of each operation kind, adding up to 100%.
 *
 * @param services exactly one for reading and writing; empty if the protocol offers none
 */
record OperationMixCodec(List<Service> services) implements Codec<SortedMap<String, Share>> {
  /** The rounding error that is allowed in the sum of the shares. */
  private static final double TOLERANCE = 1e-6;

  @Override
  public String what() {
    return kinds().stream()
        .findFirst()
        .map(kind -> "a share of each kind of operation such as { " + kind + ": 100% }")
        .orElse("no mix, because the protocol has no client operations");
  }

  @Override
  public SortedMap<String, Share> read(Value value) {
    Keys keys = Keys.of(value, kinds(), this);
    SortedMap<String, Share> mix = new TreeMap<>();
    for (String kind : kinds()) {
      keys.read(kind, Codecs.SHARE).ifPresent(share -> mix.put(kind, share));
    }
    double sum = mix.values().stream().mapToDouble(Share::value).sum();
    if (Math.abs(sum - 1) > TOLERANCE) {
      String total = NumberFormats.percent(sum, Rounding.significant(6));
      throw value.error("expected shares that add up to 100%, got " + NumberFormats.compact(total));
    }
    return mix;
  }

  @Override
  public Tree write(SortedMap<String, Share> value) {
    return Tree.mapping(
        value.entrySet().stream()
            .map(entry -> Tree.entry(entry.getKey(), Codecs.SHARE.write(entry.getValue())))
            .toList());
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    ObjectNode properties = schemas.object();
    for (Service service : services) {
      for (Service.Kind kind : service.kinds()) {
        schemas.addProperty(properties, kind.name(), kind.about(), Codecs.SHARE);
      }
    }
    ObjectNode schema = schemas.closedObject(properties, List.of()).put("minProperties", 1);
    return services.stream().anyMatch(CustomService.class::isInstance)
        ? schema.set("additionalProperties", Codecs.SHARE.schema(schemas))
        : schema;
  }

  private List<String> kinds() {
    return services.stream()
        .flatMap(service -> service.kinds().stream())
        .map(Service.Kind::name)
        .toList();
  }
}
