package dev.faultline.testkit.scenario;

import dev.faultline.values.AsText;
import dev.faultline.values.Inline;
import dev.faultline.values.NodeId;
import dev.faultline.values.RecordShape;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists the settings of a configuration with other values for each, as overrides of the command
 * line. A type that it does not know throws, so that no new setting is left out unnoticed.
 */
public final class SettingVariations {
  /**
   * The mappings of {@code services} whose keys the user invents. No one run exercises them all, so
   * {@code EverySettingTakesEffectTest} has a situation for each of their settings.
   */
  private static final Set<String> ARCHITECTURE =
      Set.of("services", "ingress.routes", "ingress.edges", "monitoring.alerts");

  private SettingVariations() {}

  /**
   * @param path in the configuration
   * @param sections the overrides that switch on the sections around it
   * @param values moderate ones first; for a choice, all others
   * @param isChoice does it choose between modes, in which other settings may mean nothing?
   */
  public record Setting(String path, List<String> sections, List<String> values, boolean isChoice) {
    public String override(String value) {
      return "system.config." + path + "=" + value;
    }

    public Setting withValues(List<String> others) {
      return new Setting(path, sections, others, isChoice);
    }
  }

  public static List<Setting> of(Record config) {
    List<Setting> settings = new ArrayList<>();
    collect(config, "", List.of(), settings);
    return settings;
  }

  /** Returns the paths of all settings of a type, with a star for each name and without indexes. */
  public static List<String> paths(Class<? extends Record> config) {
    return paths("", config).toList();
  }

  private static Stream<String> paths(String path, Type type) {
    if (type instanceof ParameterizedType generic) {
      Type inner = lastArgument(generic);
      return paths(
          generic.getActualTypeArguments().length == 2 && isSection(inner) ? path + ".*" : path,
          inner);
    }
    if (!isSection(type)) {
      return Stream.of(path);
    }
    String prefix = path.isEmpty() ? "" : path + ".";
    return RecordShape.of((Class<?>) type).components().stream()
        .flatMap(each -> paths(prefix + RecordShape.key(each), each.getGenericType()));
  }

  /** Returns whether a type is written as a mapping of further settings. */
  private static boolean isSection(Type type) {
    return type instanceof Class<?> plain
        && plain.isRecord()
        && plain.getName().startsWith("dev.faultline.protocols.")
        && !plain.isAnnotationPresent(AsText.class);
  }

  private static Type lastArgument(Type generic) {
    Type[] arguments = ((ParameterizedType) generic).getActualTypeArguments();
    return arguments[arguments.length - 1];
  }

  private static void collect(
      Record section, String prefix, List<String> sections, List<Setting> to) {
    RecordShape shape = RecordShape.of(section.getClass());
    List<RecordComponent> components = shape.components();
    for (int i = 0; i < shape.size(); i++) {
      String path = prefix + shape.key(i);
      Object read = shape.read(section, i);
      Object value = read instanceof Optional<?> optional ? optional.orElse(null) : read;
      Type type = components.get(i).getGenericType();
      type =
          read instanceof Optional ? ((ParameterizedType) type).getActualTypeArguments()[0] : type;
      Optional<Record> defaults = shape.sectionDefaults(i);
      if (value instanceof Map && ARCHITECTURE.contains(path)) {
        continue;
      }
      if (components.get(i).isAnnotationPresent(Inline.class) && value instanceof Record inner) {
        collect(inner, prefix, sections, to);
      } else if (value instanceof Map<?, ?> named && isSection(lastArgument(type))) {
        named.forEach(
            (name, each) -> collect((Record) each, path + "." + name + ".", sections, to));
      } else if (defaults.isPresent() && value instanceof Record inner) {
        collect(inner, path + ".", sections, to);
      } else if (defaults.isPresent()) {
        String on = "system.config." + path + "={}";
        collect(
            defaults.get(),
            path + ".",
            Stream.concat(sections.stream(), Stream.of(on)).toList(),
            to);
      } else if (value instanceof List<?> list && isSection(lastArgument(type))) {
        for (int place = 0; place < list.size(); place++) {
          collect((Record) list.get(place), path + "[" + place + "].", sections, to);
        }
      } else {
        boolean isChoice =
            prefix.indexOf('[') < 0 && (value instanceof Enum || value instanceof Boolean);
        to.add(new Setting(path, sections, others(path, type, value), isChoice));
      }
    }
  }

  private static List<String> others(String path, Type type, @Nullable Object value) {
    if (type instanceof ParameterizedType generic) {
      return collections(path, generic);
    }
    Class<?> plain = MethodType.methodType((Class<?>) type).wrap().returnType();
    if (plain.isEnum()) {
      return Stream.of(plain.getEnumConstants())
          .filter(each -> !each.equals(value))
          .map(SettingVariations::word)
          .toList();
    }
    return switch (plain.getSimpleName()) {
      case "Boolean" -> {
        boolean isOn = value == null ? path.endsWith(".idempotencyKey") : value.equals(true);
        yield List.of(Boolean.toString(!isOn));
      }
      case "Duration" -> {
        long micros =
            value instanceof Duration time && time.isPositive() ? time.toNanos() / 1000 : 100_000;
        yield List.of(micros * 3 / 5 + "us", micros * 2 + "us", "20ms", "2ms", "5s");
      }
      case "DurationRange" -> List.of("170ms..410ms", "2ms..9ms");
      case "Distribution" -> List.of("30ms");
      case "Integer", "Long", "Capacity" -> List.of("2", "1", "3", "5", "1009");
      case "Double" -> List.of("2", "1", "0.5", "10");
      case "Share" -> List.of("90%", "30%", "1%", "100%", "0%");
      case "Drift" -> List.of("30%", "10%");
      case "Memory" -> List.of("1Gi");
      case "Quorum" -> List.of("unanimous");
      case "PolicyName" -> List.of("random", "p2c");
      case "Step" -> List.of("{ do: open, at: orders }");
      case "Amount" -> List.of("3 things");
      case "String" -> List.of(path.endsWith(".at") ? "mail" : "other");
      default -> throw new IllegalArgumentException("cannot change " + path + ", a " + plain);
    };
  }

  private static List<String> collections(String path, ParameterizedType type) {
    Type[] arguments = type.getActualTypeArguments();
    if (arguments.length == 2) {
      return others(path, arguments[1], null).stream().map(each -> "{s1: " + each + "}").toList();
    }
    if (arguments[0] == NodeId.class) {
      return List.of("[n2]", "[n1, n2]");
    }
    if (arguments[0] == String.class) {
      return List.of(path.endsWith("after") ? "[]" : "[mail, shipping, stock, payment]");
    }
    return Stream.concat(Stream.of(""), others(path, arguments[0], null).stream())
        .map(each -> "[" + each + "]")
        .toList();
  }

  private static String word(Object constant) {
    return ((Enum<?>) constant).name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
