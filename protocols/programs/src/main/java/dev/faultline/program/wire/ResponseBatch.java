package dev.faultline.program.wire;

import java.util.List;
import java.util.Optional;

/**
 * Consecutive responses of a simulation in the worker.
 *
 * @param requests the {@linkplain WorkerRequest#digest digest} of each response's request
 * @param exception what has ended the simulation early, in its last batch
 */
public record ResponseBatch(
    List<Long> requests,
    List<WorkerResponse> responses,
    boolean isLast,
    Optional<String> exception) {}
