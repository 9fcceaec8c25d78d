package dev.faultline.check;

import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import org.apiguardian.api.API;

/** Counts the writes that a system acknowledged and then gave up. One object serves one run. */
@API(status = API.Status.STABLE)
public interface LostWrites {
  /** The facts that it has to see. */
  List<Class<? extends Fact>> observes();

  /** How many acknowledged writes turn out to be lost with this fact; mostly none. */
  long on(Fact fact, NodeId node);

  /** How many acknowledged writes are still on their way to the servers that own them. */
  default long unsettled() {
    return 0;
  }
}
