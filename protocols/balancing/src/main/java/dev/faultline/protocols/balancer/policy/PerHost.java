package dev.faultline.protocols.balancer.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.apiguardian.api.API;

/** A map from each host to a policy's state for it. */
@API(status = API.Status.STABLE)
public final class PerHost<T> {
  private final List<T> values = new ArrayList<>();
  private final Supplier<T> fresh;

  /**
   * @param fresh creates the initial state of a host
   */
  public PerHost(Supplier<T> fresh) {
    this.fresh = fresh;
  }

  public T of(Host host) {
    while (values.size() <= host.index()) {
      values.add(fresh.get());
    }
    return values.get(host.index());
  }
}
