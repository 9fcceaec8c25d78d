package dev.faultline.trace;

import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * The fact that a node sent a message, or reported a fact, of a class that an invariant watches.
 *
 * @param content the message without its envelopes, or the fact
 * @param to the receiver, if the content is a message
 * @param unsynced the node's cells and journals that had unsynced writes; empty in a sync callback,
 *     where such writes belong to later requests
 */
@API(status = API.Status.STABLE)
public record Emitted<C>(C content, Optional<NodeId> to, List<String> unsynced)
    implements SilentFact {
  public Emitted {
    unsynced = List.copyOf(unsynced);
  }

  /** Describes what the node did, without the state of its disk: {@code sent Yes to n1}. */
  public String action() {
    return content instanceof Fact fact && to.isEmpty()
        ? fact.describe()
        : "sent "
            + Objects.requireNonNull(content).getClass().getSimpleName()
            + to.map(receiver -> " to " + receiver).orElse("");
  }

  @Override
  public String describe() {
    return unsynced.isEmpty() ? action() : action() + " before its sync";
  }
}
