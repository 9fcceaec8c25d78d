package dev.faultline.simulation;

import dev.faultline.check.ConsistencyModel;
import java.util.List;
import org.apiguardian.api.API;

/** A {@link Deployment} that declares which consistency models its histories satisfy. */
@API(status = API.Status.STABLE)
public interface ConsistencyGuarantees {
  /**
   * Returns the strongest models that the system guarantees under its configuration. A scenario
   * that lists no checks is checked against them.
   *
   * @param service one of {@link Protocol#services}
   */
  List<ConsistencyModel> guarantees(String service);
}
