package dev.faultline.metrics;

import dev.faultline.fault.FaultSpan;
import dev.faultline.servicelevel.Dip;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Groups the faults, by their indexes, that started at the same instant or before service was back.
 */
final class Incidents {
  private Incidents() {}

  static List<List<Integer>> of(List<FaultSpan> faults, DipAttribution dips) {
    List<List<Integer>> incidents = new ArrayList<>();
    // The latest incident with dips stays open while faults without any come and go.
    List<Integer> open = new ArrayList<>();
    List<Dip> openDips = new ArrayList<>();
    for (List<Integer> together : byStart(faults)) {
      long start = faults.get(together.getFirst()).from();
      List<Dip> own =
          Dip.merged(together.stream().flatMap(fault -> dips.dipsOf(fault).stream()).toList());
      long from = own.isEmpty() ? start : own.getFirst().from();
      long to = own.isEmpty() ? start : own.getFirst().to();
      if (openDips.stream().anyMatch(dip -> dip.from() <= to && from <= dip.to())) {
        open.addAll(together);
      } else {
        incidents.add(together);
        if (!own.isEmpty()) {
          open = together;
          openDips.clear();
        }
      }
      openDips.addAll(own);
    }
    return incidents;
  }

  private static Collection<List<Integer>> byStart(List<FaultSpan> faults) {
    Map<Long, List<Integer>> byStart = new TreeMap<>();
    for (int i = 0; i < faults.size(); i++) {
      byStart.computeIfAbsent(faults.get(i).from(), time -> new ArrayList<>()).add(i);
    }
    return byStart.values();
  }
}
