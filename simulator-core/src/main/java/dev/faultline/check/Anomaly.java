package dev.faultline.check;

import dev.faultline.history.Operation;
import java.util.List;
import org.apiguardian.api.API;

/**
 * A consistency anomaly: how a non-linearizable history appears to clients.
 *
 * @param headline its usual name and what clients saw, without times: {@code "Stale read: c2 read
 *     v5, then nothing"}
 * @param offender the operation whose result does not fit
 * @param operations the operations that show the anomaly, including the offender
 */
@API(status = API.Status.STABLE)
public record Anomaly(String headline, Operation offender, List<Operation> operations) {
  public Anomaly {
    operations = List.copyOf(operations);
  }
}
