package dev.faultline.comparison;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.values.DefinesWork;
import dev.faultline.values.Inline;
import dev.faultline.values.RecordShape;
import dev.faultline.workload.WorkloadSettings;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the settings in which two scenarios do different work, as opposed to doing the same work in
 * different ways: the service, the service time, and the settings marked {@link DefinesWork}.
 */
public final class WorkloadDifferenceFinder {
  private WorkloadDifferenceFinder() {}

  /** Returns the paths of those settings; empty if the scenarios do the same work. */
  public static List<String> between(Scenario one, Scenario other, Protocols protocols) {
    List<String> paths = new ArrayList<>();
    if (!one.workload()
        .map(WorkloadSettings::service)
        .equals(other.workload().map(WorkloadSettings::service))) {
      paths.add("workload.service");
    }
    if (!one.system().serviceTime().equals(other.system().serviceTime())) {
      paths.add("system.serviceTime");
    }
    paths.addAll(
        between(
            one.system().config(),
            defaults(one, protocols),
            other.system().config(),
            defaults(other, protocols)));
    return paths;
  }

  /**
   * Compares two configurations. A setting that both leave at its default is the same work, because
   * each protocol's default is its own version of the built-in application.
   */
  static List<String> between(Record one, Record itsDefaults, Record other, Record otherDefaults) {
    Set<String> changed = new HashSet<>(topLevel(differences("", one, itsDefaults)));
    changed.addAll(topLevel(differences("", other, otherDefaults)));
    return differences("", one, other).stream()
        .filter(path -> changed.contains(topLevel(path)))
        .toList();
  }

  private static Record defaults(Scenario scenario, Protocols protocols) {
    return protocols.guarded(scenario.system().protocol()).defaults();
  }

  private static List<String> topLevel(List<String> paths) {
    return paths.stream().map(WorkloadDifferenceFinder::topLevel).toList();
  }

  private static String topLevel(String path) {
    return path.contains(".") ? path.substring(0, path.indexOf('.')) : path;
  }

  /** A part of a record or mapping; its value is null if it is omitted. */
  private record Part(@Nullable Object value, boolean definesWork) {
    static final Part ABSENT = new Part(null, false);
  }

  private static List<String> differences(
      String path, @Nullable Object one, @Nullable Object other) {
    if (one instanceof List<?> || other instanceof List<?>) {
      return haveSameElements(withWork(one), withWork(other)) ? List.of() : List.of(path);
    }
    SequencedMap<String, Part> first = parts(one);
    SequencedMap<String, Part> second = parts(other);
    SequencedSet<String> keys = new LinkedHashSet<>(first.keySet());
    if (one instanceof Map<?, ?> && keys.stream().anyMatch(second::containsKey)) {
      // An entry that only one has, such as a cache among the services, is a change of design.
      keys.retainAll(second.keySet());
    } else {
      keys.addAll(second.keySet());
    }
    List<String> paths = new ArrayList<>();
    for (String key : keys) {
      Part mine = first.getOrDefault(key, Part.ABSENT);
      Part theirs = second.getOrDefault(key, Part.ABSENT);
      String inner = path.isEmpty() ? key : path + "." + key;
      if (!mine.definesWork() && !theirs.definesWork()) {
        paths.addAll(differences(inner, mine.value(), theirs.value()));
      } else if (!Objects.equals(mine.value(), theirs.value())) {
        paths.add(inner);
      }
    }
    return paths;
  }

  private static SequencedMap<String, Part> parts(@Nullable Object value) {
    SequencedMap<String, Part> parts = new LinkedHashMap<>();
    if (value instanceof Map<?, ?> map) {
      map.forEach((key, entry) -> parts.put(String.valueOf(key), new Part(entry, false)));
    } else if (value instanceof Record record) {
      RecordShape shape = RecordShape.of(record.getClass());
      for (int i = 0; i < shape.size(); i++) {
        RecordComponent component = shape.components().get(i);
        Object read = shape.read(record, i);
        Object given = read instanceof Optional<?> optional ? optional.orElse(null) : read;
        if (component.isAnnotationPresent(Inline.class)) {
          parts.putAll(parts(given));
        } else {
          parts.put(
              shape.key(i), new Part(given, component.isAnnotationPresent(DefinesWork.class)));
        }
      }
    }
    return parts;
  }

  /** Returns the elements of a list that can define work. */
  private static List<?> withWork(@Nullable Object list) {
    return list instanceof List<?> elements
        ? elements.stream().filter(WorkloadDifferenceFinder::canDefineWork).toList()
        : List.of();
  }

  private static boolean canDefineWork(@Nullable Object value) {
    return !withWork(value).isEmpty()
        || parts(value).values().stream()
            .anyMatch(part -> part.definesWork() || canDefineWork(part.value()));
  }

  /** The order of the elements is a matter of design, such as which step comes last. */
  private static boolean haveSameElements(List<?> one, List<?> other) {
    List<Object> unmatched = new ArrayList<>(other);
    for (Object element : one) {
      Optional<Object> same =
          unmatched.stream().filter(each -> differences("", element, each).isEmpty()).findFirst();
      if (same.isEmpty()) {
        return false;
      }
      unmatched.remove(same.get());
    }
    return unmatched.isEmpty();
  }
}
