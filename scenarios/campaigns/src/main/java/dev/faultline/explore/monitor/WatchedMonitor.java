package dev.faultline.explore.monitor;

import dev.faultline.explore.model.CallWatcher;
import dev.faultline.trace.Fact;
import dev.faultline.values.IgnoredInStateHash;
import dev.faultline.values.NodeId;
import java.util.Optional;

/** Reports each call of a monitor to a watcher. */
public final class WatchedMonitor implements Monitor {
  private final Monitor monitor;
  @IgnoredInStateHash private final CallWatcher watcher;

  public WatchedMonitor(Monitor monitor, CallWatcher watcher) {
    this.monitor = monitor;
    this.watcher = watcher;
  }

  @Override
  public boolean observes(Fact fact) {
    return monitor.observes(fact);
  }

  @Override
  public void on(Fact fact, NodeId node, long event) {
    watch(() -> monitor.on(fact, node, event));
  }

  @Override
  public void atRest(long event) {
    watch(() -> monitor.atRest(event));
  }

  @Override
  public boolean seesEvents() {
    return monitor.seesEvents();
  }

  @Override
  public Optional<String> judge(SearchCoverage coverage) {
    return watcher.during(() -> monitor.judge(coverage));
  }

  @Override
  public boolean isFinished() {
    return monitor.isFinished();
  }

  private void watch(Runnable call) {
    watcher.during(() -> {
      call.run();
      return true;
    });
  }
}
