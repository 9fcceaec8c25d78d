package dev.faultline.service;

import dev.faultline.check.Model;
import dev.faultline.history.Operation;
import java.util.List;

/** A {@link Service} whose operations, such as scans, are checked as separate atomic parts. */
public interface MultiPartOperationService {
  /** A history of parts, each with the id and times of its operation, and their model. */
  record Parts(Model<?, ?, ?> model, List<Operation> history) {}

  Parts decompose(List<Operation> history);

  /** Returns the operation that reads what a write changes. */
  Record readOf(Record write);
}
