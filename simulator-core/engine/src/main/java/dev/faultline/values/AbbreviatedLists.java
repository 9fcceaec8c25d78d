package dev.faultline.values;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the first items of a list, and counts the others. */
public final class AbbreviatedLists {
  private AbbreviatedLists() {}

  /** Returns one line, such as {@code a, b and 3 more}. */
  public static <T> String inLine(Collection<T> items, int shown, Function<T, String> text) {
    return items.stream().limit(shown).map(text).collect(Collectors.joining(", "))
        + (items.size() > shown ? " " + more(items.size() - shown) : "");
  }

  /** Returns a line for each item that is shown, and one such as {@code and 3 more}. */
  public static <T> List<String> lines(Collection<T> items, int shown, Function<T, String> text) {
    return Stream.concat(
            items.stream().limit(shown).map(text),
            items.size() > shown ? Stream.of(more(items.size() - shown)) : Stream.empty())
        .toList();
  }

  /** Lists the names of checks, and counts those of a protocol if it has several. */
  public static String checks(Collection<String> checks) {
    Map<String, List<String>> byProtocol =
        checks.stream()
            .sorted(Comparator.comparing(name -> name.contains("/")))
            .collect(
                Collectors.groupingBy(
                    name -> name.split("/", 2)[0], LinkedHashMap::new, Collectors.toList()));
    return byProtocol.entrySet().stream()
        .map(each ->
            each.getValue().size() == 1
                ? each.getValue().getFirst()
                : each.getValue().size() + " invariants of " + each.getKey())
        .collect(Collectors.joining(", "));
  }

  private static String more(int count) {
    return "and " + NumberFormats.count(count) + " more";
  }
}
