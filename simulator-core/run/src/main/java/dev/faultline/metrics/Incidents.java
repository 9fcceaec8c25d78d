package dev.faultline.metrics;

import dev.faultline.fault.FaultSpan;
import dev.faultline.servicelevel.Dip;
import java.util.ArrayList;
import java.util.List;

/**
 * Groups the faults, by their indexes, that started at the same instant or before service was back.
 */
final class Incidents {
  private Incidents() {}

  static List<List<Integer>> of(List<FaultSpan> faults, DipAttribution dips) {
    List<List<Integer>> incidents = new ArrayList<>();
    // The latest incident with dips stays open while faults without any come and go.
    int open = -1;
    List<Dip> openDips = new ArrayList<>();
    int incident = -1;
    for (int i = 0; i < faults.size(); i++) {
      long start = faults.get(i).from();
      List<Dip> own = dips.dipsOf(i);
      long from = own.isEmpty() ? start : own.getFirst().from();
      long to = own.isEmpty() ? start : own.getFirst().to();
      if (i == 0 || start > faults.get(i - 1).from()) {
        boolean sharesDip = openDips.stream().anyMatch(dip -> dip.from() <= to && from <= dip.to());
        incident = sharesDip ? open : incidents.size();
        if (!sharesDip) {
          incidents.add(new ArrayList<>());
        }
      }
      incidents.get(incident).add(i);
      if (!own.isEmpty() && incident != open) {
        open = incident;
        openDips.clear();
      }
      openDips.addAll(own);
    }
    return incidents;
  }
}
