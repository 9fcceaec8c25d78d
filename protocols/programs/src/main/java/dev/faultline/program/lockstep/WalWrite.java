package dev.faultline.program.lockstep;

/** A write to a segment of the write-ahead log, for which a process waits. */
@SuppressWarnings("ArrayRecordComponent") // It is never compared.
public record WalWrite(int process, String segment, long offset, byte[] bytes) {}
