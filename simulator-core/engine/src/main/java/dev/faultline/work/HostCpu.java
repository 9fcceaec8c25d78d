package dev.faultline.work;

import dev.faultline.values.Require;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The cores of a host. Containers get what they ask for while it is available, and otherwise their
 * weighted max-min fair share, as under Linux's Completely Fair Scheduler (CFS).
 */
public final class HostCpu {
  private static final Comparator<ContainerCpu> BY_DEMAND_PER_WEIGHT =
      Comparator.comparingDouble(container -> container.demand() / container.weight());

  private final int cores;

  /** The containers that want at least one core. */
  private final List<ContainerCpu> runnable = new ArrayList<>();

  private int demand;

  public HostCpu(int cores) {
    Require.atLeast(1, "cores", cores);
    this.cores = cores;
  }

  /** Divides the cores again after the demand of a container has changed from {@code before}. */
  void demandChanged(ContainerCpu container, int before) {
    boolean wasSaturated = demand > cores;
    demand += container.demand() - before;
    if (before == 0 && container.demand() > 0) {
      runnable.add(container);
    } else if (before > 0 && container.demand() == 0) {
      runnable.remove(container);
    }
    boolean isContended = wasSaturated || demand > cores;
    if (!isContended || container.demand() == 0) {
      container.allot(container.demand());
    }
    if (isContended) {
      shareFairly(container);
    }
  }

  /** Progressive filling: what a container does not need of its share goes to the others. */
  private void shareFairly(ContainerCpu changed) {
    runnable.sort(BY_DEMAND_PER_WEIGHT);
    double weights = 0;
    for (ContainerCpu container : runnable) {
      weights += container.weight();
    }
    double left = cores;
    for (ContainerCpu container : runnable) {
      double share = left * Math.min(1, container.weight() / weights);
      double allotted = Math.min(container.demand(), share);
      left -= allotted;
      weights -= container.weight();
      if (container == changed || allotted != container.cores()) {
        container.allot(allotted);
      }
    }
  }
}
