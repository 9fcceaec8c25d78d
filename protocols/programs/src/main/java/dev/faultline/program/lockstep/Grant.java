package dev.faultline.program.lockstep;

/**
 * What a process learns at the start of its turn. Times are nanoseconds.
 *
 * @param signal the signal that it receives, or 0
 * @param exited its child that has just exited, or 0
 * @param error the {@code errno} of the write or sync for which it waits, or 0
 */
record Grant(long monotonic, long wall, int signal, int exited, int error) {}
