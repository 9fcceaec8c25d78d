package dev.faultline.campaign.swarm;

import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.ConfigContracts;
import dev.faultline.values.Capacity;
import dev.faultline.values.NodeId;
import dev.faultline.values.RecordShape;
import dev.faultline.values.Share;
import dev.faultline.values.Varied;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Draws values for optional protocol settings that are off by default, based on their types. These
 * are probabilities in list elements (such as how often a saga step refuses), timeouts in nested
 * sections, per-server shares and weights, and limits for unlimited capacities.
 */
final class OptionalSettingGenerator {
  private static final List<Share> SHARES =
      List.of(new Share(0.05), new Share(0.2), new Share(0.5));
  private static final List<Capacity> LIMITS =
      List.of(Capacity.ONE, new Capacity(2), new Capacity(8));
  private static final double FILL_PROBABILITY = 0.3;

  private final List<NodeId> servers;
  private final DefaultFuzzRanges pace;

  /** Timeouts are drawn on the time scale of {@code pace}. Clients wait at least twice as long. */
  OptionalSettingGenerator(List<NodeId> servers, DefaultFuzzRanges pace) {
    this.servers = servers;
    this.pace = pace;
  }

  /** Returns whether a configuration has per-server weights, which may make loads unequal. */
  static boolean hasWeights(Record config) {
    RecordShape shape = RecordShape.of(config.getClass());
    for (int i = 0; i < shape.size(); i++) {
      if (shape.read(config, i) instanceof Map<?, ?> map
          && map.values().stream().anyMatch(Integer.class::isInstance)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the value of one protocol setting, with random values for some of the optional parts
   * that it leaves unset.
   *
   * @param isValid tests whether the protocol accepts a value; it is called for each change
   */
  Object draw(Object value, Type type, Predicate<Object> isValid, SeededRandom random) {
    Object drawn =
        switch (value) {
          case List<?> list -> elements(list, isValid, random);
          case Optional<?> section when section.orElse(null) instanceof Record present ->
              Optional.of(
                  components(
                      present, changed -> isValid.test(Optional.of(changed)), false, random));
          case Optional<?> given when given.orElse(null) instanceof List<?> list ->
              Optional.of(elements(list, changed -> isValid.test(Optional.of(changed)), random));
          case Capacity limit when limit.isUnlimited() && random.chance(FILL_PROBABILITY) ->
              random.at("limit").pick(LIMITS);
          case Map<?, ?> map when map.isEmpty() && random.chance(FILL_PROBABILITY) ->
              perServer(type, random).orElse(value);
          default -> value;
        };
    return drawn.equals(value) || isValid.test(drawn) ? drawn : value;
  }

  private List<?> elements(List<?> list, Predicate<Object> isValid, SeededRandom random) {
    List<Object> drawn = new ArrayList<>(list);
    for (int i = 0; i < drawn.size(); i++) {
      if (drawn.get(i) instanceof Record element) {
        int place = i;
        Predicate<Object> fits =
            changed -> {
              List<Object> tried = new ArrayList<>(drawn);
              tried.set(place, changed);
              return isValid.test(List.copyOf(tried));
            };
        SeededRandom own = random.at("element", i);
        drawn.set(i, variant(components(element, fits, true, own), fits, own.at("variant")));
      }
    }
    return List.copyOf(drawn);
  }

  /** For some seeds, replaces a list element with one of the variants that it offers. */
  private Object variant(Object element, Predicate<Object> isValid, SeededRandom random) {
    List<? extends Varied> variants =
        element instanceof Varied varied ? ConfigContracts.variants(varied, servers) : List.of();
    if (variants.isEmpty() || !random.chance(FILL_PROBABILITY)) {
      return element;
    }
    Object drawn = random.at("choice").pick(variants);
    return isValid.test(drawn) ? drawn : element;
  }

  private Object components(
      Record record, Predicate<Object> isValid, boolean isElement, SeededRandom random) {
    RecordShape shape = RecordShape.of(record.getClass());
    List<RecordComponent> components = shape.components();
    Object drawn = record;
    for (int i = 0; i < shape.size(); i++) {
      if (Optional.empty().equals(shape.read(record, i))) {
        Optional<?> value = omitted(components.get(i), isElement, random.at(shape.name(i)));
        if (value.isPresent()) {
          drawn = shape.with(drawn, i, value).filter(isValid).orElse(drawn);
        }
      }
    }
    return drawn;
  }

  private Optional<?> omitted(RecordComponent component, boolean isElement, SeededRandom random) {
    List<Type> held = arguments(component.getGenericType());
    if (isElement && held.equals(List.of(Share.class)) && random.chance(FILL_PROBABILITY)) {
      return Optional.of(random.at("share").pick(SHARES));
    }
    boolean isTimeout =
        held.equals(List.of(Duration.class)) && component.getName().endsWith("Timeout");
    return isTimeout && random.chance(2 * FILL_PROBABILITY)
        ? Optional.of(pace.drawn(0.4, 1.5, random.at("timeout")))
        : Optional.empty();
  }

  private Optional<Object> perServer(Type type, SeededRandom random) {
    List<Type> held = arguments(type);
    SortedMap<NodeId, Object> drawn = new TreeMap<>();
    if (held.equals(List.of(NodeId.class, Share.class))) {
      drawn.put(random.at("server").pick(servers), random.at("share").pick(SHARES));
    } else if (held.equals(List.of(NodeId.class, Integer.class))) {
      servers.forEach(server -> drawn.put(server, random.at(server.toString()).between(1, 4)));
    }
    return drawn.isEmpty() ? Optional.empty() : Optional.of(drawn);
  }

  private static List<Type> arguments(Type type) {
    return type instanceof ParameterizedType generic
        ? List.of(generic.getActualTypeArguments())
        : List.of();
  }
}
