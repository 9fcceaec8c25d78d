package dev.faultline.simulation;

import dev.faultline.fault.Forgery;
import dev.faultline.trace.BecameTraitor;
import java.util.SequencedMap;
import org.apiguardian.api.API;

/**
 * A {@link Deployment} that supports the fault {@code traitor}. A traitor runs the same program as
 * a loyal server, and the simulator omits, delays or forges what it sends. Invariants learn who is
 * not loyal from {@link BecameTraitor}.
 *
 * @param <M> the messages of the protocol, as in the deployment
 */
@API(status = API.Status.STABLE)
public interface ByzantineFaults<M> {
  /** Returns how many different servers may become traitors in one run. Campaigns draw no more. */
  int toleratedTraitors();

  /**
   * Creates the forgeries for one run, by the names that scenarios use. The first is the default.
   * The names {@code nothing} and {@code original} are reserved.
   */
  SequencedMap<String, Forgery<M>> forgeries();
}
