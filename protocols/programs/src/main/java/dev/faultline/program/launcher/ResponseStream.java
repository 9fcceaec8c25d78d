package dev.faultline.program.launcher;

import dev.faultline.program.wire.ResponseBatch;
import dev.faultline.program.wire.WorkerRequest;
import dev.faultline.program.wire.WorkerResponse;
import dev.faultline.values.Hash;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The responses of a simulation that runs ahead in a worker, in order. */
final class ResponseStream {
  /** The length and the hash of a sequence of requests. */
  record Position(long requests, long hash) {}

  private final Supplier<Optional<ResponseBatch>> batches;
  private ResponseBatch batch = new ResponseBatch(List.of(), List.of(), false, Optional.empty());
  private int index;
  private long requests;
  private long hash;
  private boolean isBroken;
  private boolean hasDiverged;

  /**
   * @param batches returns nothing if the worker has died, or another run has taken it over
   */
  ResponseStream(Supplier<Optional<ResponseBatch>> batches) {
    this.batches = batches;
  }

  /** Returns the next response if it is for this request; after one null, all are null. */
  @Nullable WorkerResponse answer(WorkerRequest request) {
    if (!hasNext()) {
      return null;
    }
    isBroken = batch.requests().get(index) != request.digest();
    hasDiverged = isBroken;
    return isBroken ? null : next();
  }

  /** Returns whether a request has differed from the one that the worker made. */
  boolean hasDiverged() {
    return hasDiverged;
  }

  /** Returns the exception with which the worker's simulation has ended, if any. */
  Optional<String> exception() {
    return batch.exception();
  }

  Position skipToEnd() {
    while (hasNext()) {
      next();
    }
    return answered();
  }

  Position answered() {
    return new Position(requests, hash);
  }

  /** Returns whether the processes have handled exactly the requests that were answered. */
  boolean isComplete() {
    return !isBroken && batch.isLast() && index == batch.requests().size();
  }

  private boolean hasNext() {
    while (!isBroken && index == batch.requests().size() && !batch.isLast()) {
      Optional<ResponseBatch> next = batches.get();
      isBroken = next.isEmpty();
      batch = next.orElse(batch);
      index = 0;
    }
    return !isBroken && index < batch.requests().size();
  }

  private WorkerResponse next() {
    requests++;
    hash = Hash.combine(hash, batch.requests().get(index));
    return batch.responses().get(index++);
  }
}
