package dev.faultline.isolation;

import java.util.List;

/** A transaction as a request, or as a result, in which the reads have their values. */
public record Transaction(List<MicroOp> steps) {
  public Transaction {
    steps = List.copyOf(steps);
  }
}
