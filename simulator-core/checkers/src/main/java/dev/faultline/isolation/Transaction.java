package dev.faultline.isolation;

import java.util.List;
import org.apiguardian.api.API;

/** A transaction as a request, or as a result, in which the reads have their values. */
@API(status = API.Status.STABLE)
public record Transaction(List<MicroOp> steps) {
  public Transaction {
    steps = List.copyOf(steps);
  }
}
