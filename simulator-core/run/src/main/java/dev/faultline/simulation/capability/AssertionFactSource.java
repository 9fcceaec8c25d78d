package dev.faultline.simulation.capability;

import dev.faultline.simulation.Deployment;
import java.util.List;

/** A {@linkplain Deployment#capability capability} of a system whose code names facts itself. */
public interface AssertionFactSource {
  /** Returns the names of these facts, which can trigger faults. */
  List<String> assertionFactNames();
}
