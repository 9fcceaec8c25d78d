package dev.faultline.protocols.coordination;

/** A watch notification for the change at a revision, numbered from 1 within its session. */
// This name stays, because facts or replicated state contain the record, so fingerprints can hash
// it.
public record Notice(long number, Watch watch, long revision) {}
