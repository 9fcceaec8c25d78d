package dev.faultline.family.services.importer.accounting;

import dev.faultline.scenario.tree.Place;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The disposition of every item of an import, in the order of reading. */
public record ImportAccounting(List<Entry> entries) {

  public record Entry(ItemKind kind, String name, Place place, Disposition disposition) {}

  /** Items that share a line, because they have the same name and the same reason. */
  private record Group(ItemKind kind, String name, String reason) {}

  /** Returns a line for each kind that the input has: {@code 9 spans: 7 imported, 2 left out}. */
  public List<String> totals() {
    return Stream.of(ItemKind.values())
        .filter(kind -> ofKind(kind).findAny().isPresent())
        .map(this::total)
        .toList();
  }

  private String total(ItemKind kind) {
    long all = ofKind(kind).count();
    long imported =
        ofKind(kind).filter(entry -> entry.disposition() instanceof Disposition.Imported).count();
    return kind.count(all)
        + ": "
        + NumberFormats.count(imported)
        + " imported, "
        + NumberFormats.count(all - imported)
        + " left out";
  }

  private Stream<Entry> ofKind(ItemKind kind) {
    return entries.stream().filter(entry -> entry.kind() == kind);
  }

  /** Returns lines that name the items that are left out without harm, with their reasons. */
  public List<String> leftOut() {
    return grouped(
        given -> given instanceof Disposition.LeftOut(String reason) ? reason : null,
        (subject, reason) -> subject + ": " + reason);
  }

  /** Returns the items whose absence can change a result. */
  public List<Omission> omissions() {
    return grouped(
        given -> given instanceof Disposition.NotSimulated(String reason) ? reason : null,
        Omission::new);
  }

  private <T> List<T> grouped(
      Function<Disposition, @Nullable String> reasonOf,
      BiFunction<String, String, T> ofSubjectAndReason) {
    Map<Group, List<Place>> groups = new LinkedHashMap<>();
    for (Entry entry : entries) {
      String reason = reasonOf.apply(entry.disposition());
      if (reason != null) {
        groups
            .computeIfAbsent(
                new Group(entry.kind(), entry.name(), reason), absent -> new ArrayList<>())
            .add(entry.place());
      }
    }
    return groups.entrySet().stream()
        .sorted(Comparator.comparing(group -> group.getKey().kind()))
        .map(group ->
            ofSubjectAndReason.apply(
                subject(group.getKey(), group.getValue()), group.getKey().reason()))
        .toList();
  }

  private static String subject(Group group, List<Place> places) {
    String counted = group.kind().count(places.size());
    return switch (group.kind()) {
      case OBJECT -> places.size() == 1 ? group.name() : counted + " " + group.name();
      case ADDRESS -> counted + " in " + group.name();
      case SPAN -> counted + " of " + group.name() + ", first at " + places.getFirst();
    };
  }
}
